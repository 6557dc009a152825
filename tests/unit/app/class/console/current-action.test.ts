// @vitest-environment happy-dom
import { act, createElement } from "react";
import { createRoot } from "react-dom/client";
import { expect, test, vi } from "vitest";
import { useCurrentAction } from "@/app/(class)/console/_components/console-status";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { aLab, aPod, aSite } from "../../../../pictures/lab-builders";
import { site } from "../../../../pictures/seat-fixtures";

vi.stubGlobal("IS_REACT_ACT_ENVIRONMENT", true);

const refused = { id: 1, text: "Done", state: "refused", note: "Not now.", isChange: false } as const;
const Note = ({ pod }: { readonly pod: PodSnapshot }) =>
  useCurrentAction(aLab({ pods: [pod] }), pod, refused)?.note;

test("a refusal stays while the cluster's trouble changes, and gives way to a new result", () => {
  const element = document.createElement("div");
  const root = createRoot(element);
  function noteFor(pod: PodSnapshot) {
    act(() => root.render(createElement(Note, { pod })));
    return element.textContent;
  }
  const healthy = aPod([aSite(site("mumbai"))]);
  const down = aPod([aSite(site("mumbai"), { status: "dead", presence: "crashed" })]);
  const result: PodSnapshot["result"] = {
    id: 1,
    kind: "failover",
    slide: "result",
    headline: [],
    detail: "",
  };
  expect([healthy, down, { ...down, result }].map(noteFor)).toEqual(["Not now.", "Not now.", ""]);
});
