import type { RunCommands } from "../fault-controls/commands";
import { Button } from "../ui/button";
import { ignoreRepeatedClick } from "./next";

/** Ends a "What if?". */
export function BackToLesson({ run }: { readonly run: RunCommands }) {
  return (
    <Button
      tone="main"
      onClickCapture={ignoreRepeatedClick}
      onClick={() => void run("", { do: "backToLesson" })}
    >
      Back to the lesson
    </Button>
  );
}
