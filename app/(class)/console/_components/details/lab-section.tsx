"use client";
import { type ReactNode, useState } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { eraseLab, type LabFile, readLabFile } from "@/app/_shared/lab/api";
import { fragmentWith } from "@/app/_shared/lab/console-link";
import { formatExpiry } from "@/app/_shared/lab/expiry";
import { groupNameOf } from "@/app/_shared/site/names";
import { Button, buttonClass } from "@/app/_shared/ui/button";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { CopyLinkButton } from "@/app/_shared/ui/copy-link";
import { download } from "@/app/_shared/ui/download";
import { TextField } from "@/app/_shared/ui/field";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { limits } from "@/lib/protocol/limits";
import { type JoinAddress, JoinPanel } from "../join-panel";
import { TakeHomeButton } from "../take-home-button";
import { TeachAgain } from "../teach-again";

/** Lab administration: joining, locking, renaming, downloads, reset and deletion. */
export function LabSection({
  lab,
  labKey,
  address,
  run,
}: {
  readonly lab: LabSnapshot;
  readonly labKey: string;
  readonly address: JoinAddress;
  readonly run: RunCommands;
}) {
  const [problem, setProblem] = useState<string | null>(null);
  return (
    <div className="grid max-w-6xl gap-x-16 gap-y-8 lg:grid-cols-2">
      <div className="space-y-8">
        <JoinPanel code={lab.code} address={address} />
        <Row
          title={lab.locked ? "The lab is locked: nobody else can join." : "Anyone with the code can join."}
          action={
            lab.locked ? (
              <Button onClick={() => void run("The lab is unlocked", { do: "unlock" })}>
                Unlock the lab
              </Button>
            ) : (
              <Button onClick={() => void run("The lab is locked", { do: "lock" })}>Lock the lab</Button>
            )
          }
        />
        <Row
          title="Anyone with the console link controls this lab. Keep it private."
          action={
            <CopyLinkButton
              label="Copy console link"
              link={async () => `${address.origin}/console/${lab.code}${fragmentWith(labKey)}`}
              className={buttonClass("plain", "normal")}
            />
          }
        />
        <TextForm
          label="Phase name, for scripts that read the lab’s state"
          action="Set phase"
          initial={lab.phase}
          maxLength={64}
          onSubmit={(name) => void run(`Phase set: ${name}`, { do: "phase", name })}
        />
      </div>
      <div className="space-y-8">
        <TextForm
          label="Lab name, for the report and the home page"
          action="Rename"
          initial={lab.title}
          maxLength={limits.labTitleChars}
          onSubmit={(title) => void run(`The lab is now called “${title.trim()}”`, { do: "rename", title })}
        />
        {lab.pods.map((pod) => (
          <Downloads
            key={pod.id}
            lab={lab}
            pod={pod}
            labKey={labKey}
            onProblem={setProblem}
            isOnly={lab.pods.length === 1}
          />
        ))}
        {lab.pods.length > 0 && <ResetRow run={run} />}
        <TakeHomeButton lab={lab} labKey={labKey} />
        {lab.lesson !== null && <TeachAgain lab={lab} labKey={labKey} />}
        <Row
          title={retentionOf(lab)}
          action={
            <ConfirmButton
              text="Delete the lab"
              question="Delete this lab?"
              explain="This disconnects all students and deletes the lab’s data from the server. It cannot be undone."
              confirm="Delete permanently"
              onConfirm={() =>
                void eraseLab(lab.code, labKey).then((erased) =>
                  setProblem(erased.ok ? null : `The lab was not deleted. ${erased.error.message}`),
                )
              }
            />
          }
        />
        <p role="alert">{problem}</p>
      </div>
    </div>
  );
}

function ResetRow({ run }: { readonly run: RunCommands }) {
  return (
    <Row
      title="Clear all data and faults. Students stay connected."
      action={
        <ConfirmButton
          text="Reset the lab"
          question="Reset the lab?"
          explain="This clears all data and faults. Students keep their sites."
          confirm="Reset"
          onConfirm={() => void run("The lab has been reset", { do: "reset" })}
        />
      }
    />
  );
}

function Row({ title, action }: { readonly title: string; readonly action: ReactNode }) {
  return (
    <div className="flex flex-wrap items-center gap-3">
      <p className="min-w-48 flex-1 text-words">{title}</p>
      {action}
    </div>
  );
}

type TextFormProps = {
  readonly label: string;
  readonly action: string;
  readonly initial: string;
  readonly maxLength: number;
  readonly onSubmit: (text: string) => void;
};

function TextForm({ label, action, initial, maxLength, onSubmit }: TextFormProps) {
  const [typed, setTyped] = useState(initial);
  return (
    <form
      className="flex items-end gap-2"
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit(typed);
      }}
    >
      <TextField
        label={label}
        className="flex-1"
        required
        maxLength={maxLength}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
      <Button type="submit" disabled={typed.trim() === ""}>
        {action}
      </Button>
    </form>
  );
}

/** Download buttons for a pod's report and trace. */
function Downloads({
  lab,
  pod,
  labKey,
  onProblem,
  isOnly,
}: {
  readonly lab: LabSnapshot;
  readonly pod: PodSnapshot;
  readonly labKey: string;
  readonly onProblem: (problem: string | null) => void;
  readonly isOnly: boolean;
}) {
  async function save(file: LabFile): Promise<void> {
    const text = await readLabFile(lab.code, labKey, pod.id, file);
    onProblem(text.ok ? null : text.error.message);
    if (text.ok)
      download(`faultline-${lab.code}-${pod.id}-${file}.${file === "trace" ? "jsonl" : "json"}`, text.value);
  }
  return (
    <Row
      title={isOnly ? "Download this lab’s results." : `Download the results of ${groupNameOf(pod.id)}.`}
      action={
        <>
          <Button onClick={() => void save("report")}>Report</Button>
          <Button onClick={() => void save("trace")}>Trace</Button>
        </>
      }
    />
  );
}

function retentionOf({ expiresAt, keptForDays }: LabSnapshot): string {
  const until = `The server keeps this lab until ${formatExpiry(expiresAt)}`;
  return keptForDays === undefined ? `${until}.` : `${until}, ${keptForDays} days after its last use.`;
}
