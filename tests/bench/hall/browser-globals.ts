/** `sdp` identifies the sender's peer connection. */
type FrameListener = (frame: Uint8Array, sdp: string) => void;
let onDirectFrame: FrameListener | undefined;

/** An in-memory data channel. Frames arrive in a later task, as they do in a browser. */
class Channel {
  readyState = "connecting";
  bufferedAmount = 0;
  sdp = "";
  remote: Channel | undefined;
  onopen: (() => void) | null = null;
  onclose: (() => void) | null = null;
  onmessage: ((event: { data: ArrayBuffer | string }) => void) | null = null;

  send(frame: Uint8Array | string): void {
    onDirectFrame?.(typeof frame === "string" ? Buffer.from(frame) : frame, this.sdp);
    const data = typeof frame === "string" ? frame : new Uint8Array(frame).buffer;
    setImmediate(() => this.remote?.onmessage?.({ data }));
  }
}

const connections = new Map<string, PeerConnection>();

/** Connects two seats of this process. Offers and answers still pass through the server; their SDP is just an id. */
class PeerConnection {
  readonly localDescription = { sdp: crypto.randomUUID() };
  readonly channels: Channel[] = [];
  onicecandidate: ((event: { candidate: null }) => void) | null = null;

  createDataChannel(): Channel {
    const channel = new Channel();
    channel.sdp = this.localDescription.sdp;
    this.channels.push(channel);
    return channel;
  }

  async setLocalDescription(): Promise<void> {
    connections.set(this.localDescription.sdp, this);
    this.onicecandidate?.({ candidate: null });
  }

  async setRemoteDescription({ type, sdp }: { type: string; sdp: string }): Promise<void> {
    const other = connections.get(sdp);
    if (type !== "answer" || other === undefined) return;
    for (const [i, channel] of this.channels.entries()) channel.remote = other.channels[i];
    for (const [i, channel] of other.channels.entries()) channel.remote = this.channels[i];
    const all = [...this.channels, ...other.channels];
    for (const channel of all) channel.readyState = "open";
    for (const channel of all) channel.onopen?.();
  }

  getConfiguration = () => ({});
  setConfiguration(): void {}

  close(): void {
    connections.delete(this.localDescription.sdp);
    for (const channel of this.channels) {
      channel.readyState = "closed";
      setImmediate(() => channel.remote?.onclose?.());
    }
  }
}

/** Gives Node what a seat needs of a browser. There is no IndexedDB, so seats keep their journals in memory. */
export function installBrowserGlobals(origin: string, listener?: FrameListener): void {
  onDirectFrame = listener;
  const { fetch } = globalThis;
  const events = { addEventListener() {}, removeEventListener() {} };
  Object.assign(globalThis, {
    window: { ...events, location: new URL(origin), history: { replaceState() {} } },
    document: { ...events, hidden: false, documentElement: { dataset: {} } },
    screen: { width: 390, height: 844 },
    RTCPeerConnection: PeerConnection,
    fetch: (path: string, init?: RequestInit) => fetch(new URL(path, origin), init),
  });
  Object.defineProperty(globalThis, "navigator", { value: { onLine: true } });
}
