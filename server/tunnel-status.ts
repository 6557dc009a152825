import { tunnelDomain } from "../lib/protocol/tunnel";

const probeEveryMs = 5_000;
/** One lost probe is no drop: this computer may have been busy or asleep. */
const missesForDrop = 2;

const restartAdvice =
  "pause the class, restart Faultline and open the new link. Your labs and results are kept, but students must join again at the new address, without their sites' data. Once they have, resume, press Restart act and remove the absent students. Without a lesson, start a new lab.";

/** `dropped` comes from cloudflared's log. `silent` comes from our probes, while that log reports nothing. */
type Phase = "connected" | "dropped" | "silent" | "closed";

/** Whether an open tunnel works. It reports each change in the terminal. */
export class TunnelStatus {
  #phase: Phase = "connected";
  /** Until a probe gets through, a miss may only mean that this network blocks the address, which phones can reach. */
  #hasAnswered = false;
  #misses = 0;

  readonly isDown = (): boolean => this.#phase !== "connected";

  onConnected(): void {
    // The laptop may be on another network now.
    if (this.isDown()) this.#hasAnswered = false;
    this.#misses = 0;
    this.#enter("connected");
  }

  onDropped(): void {
    this.#enter("dropped");
  }

  onClosed(output: string): void {
    this.#phase = "closed";
    print(`The tunnel has closed. To go on, ${restartAdvice}\n  ${output}`);
  }

  /** Requests our own public address at intervals: over HTTP/2, cloudflared may not notice a dead link for minutes. */
  watch(publicUrl: URL, ended: AbortSignal): void {
    let pending: AbortController | null = null;
    const timer = setInterval(async () => {
      if (ended.aborted) return clearInterval(timer);
      if (pending !== null) this.#onMiss();
      pending?.abort();
      const probe = new AbortController();
      pending = probe;
      if (!(await isAnswering(publicUrl, probe.signal)) || pending !== probe) return;
      pending = null;
      this.#onAnswer();
    }, probeEveryMs).unref();
  }

  #onAnswer(): void {
    this.#hasAnswered = true;
    this.#misses = 0;
    if (this.#phase === "silent") this.#enter("connected");
  }

  #onMiss(): void {
    this.#misses += 1;
    if (this.#phase !== "connected" || this.#misses !== missesForDrop) return;
    if (this.#hasAnswered) this.#enter("silent");
    else
      print(
        `This computer cannot open the class's address. The network may block ${tunnelDomain}, or have looked the name up too early. Run the room check.`,
      );
  }

  #enter(phase: Exclude<Phase, "closed">): void {
    const wasDown = this.isDown();
    this.#phase = phase;
    if (this.isDown() === wasDown) return;
    print(
      wasDown
        ? "The tunnel is back, at the same address."
        : `The tunnel has dropped. Check your internet connection. If it is not back in a minute, ${restartAdvice}`,
    );
  }
}

/** Cloudflare answers 429 for a tunnel that is full, and 5xx for one that it cannot reach. */
async function isAnswering(publicUrl: URL, signal: AbortSignal): Promise<boolean> {
  try {
    const response = await fetch(new URL("/healthz", publicUrl), { signal, redirect: "manual" });
    await response.arrayBuffer();
    return response.ok || response.status === 429;
  } catch {
    return false;
  }
}

export function print(text: string): void {
  process.stdout.write(`  ${text}\n`);
}
