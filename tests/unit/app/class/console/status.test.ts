import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { ConsoleFooter } from "@/app/(class)/console/_components/console-footer";
import { ConsoleStatus, describeTrouble } from "@/app/(class)/console/_components/console-status";
import { aLab, aLesson, aPod, aSite } from "../../../../pictures/lab-builders";
import { site } from "../../../../pictures/seat-fixtures";

const sites = ["mumbai", "london", "tokyo", "lagos", "lima"].map(site);
const pod = aPod(sites.map((id) => aSite(id)));

test.each<[string, Parameters<typeof aLesson>[1]]>([
  [
    "The class is predicting the outcome.",
    { step: "predict", question: { ask: "", answers: [], soon: null } },
  ],
  ["The cluster is starting.", { step: "break", isForming: true }],
  ["The class is voting.", { step: "break" }],
  [
    "Waiting for Mumbai and London to go offline.",
    { step: "break", byHand: { do: "isolate", sites, done: sites.slice(2) } },
  ],
  ["The projector shows the result.", { step: "explain" }],
  ["The projector shows the takeaway.", { step: "explain", showsTakeaway: true }],
])("the headline follows the act: %s", (headline, act) => {
  const lab = aLab({ pods: [pod], lesson: aLesson(0, act) });
  const status = createElement(ConsoleStatus, { lab, pod, server: "connected", latest: undefined });
  expect(renderToStaticMarkup(status)).toContain(headline);
});

test("the footer uses the singular for one student, and names a third city rather than counting it", () => {
  const teacher = { say: "", next: "", counts: [], done: 1, quiet: sites.slice(2), isStopped: false };
  const pod = aPod(sites.slice(1).map((id) => aSite(id)));
  const lab = aLab({ cities: [], pods: [pod], lesson: aLesson(0, { step: "break" }), teacher });
  const footer = renderToStaticMarkup(
    ConsoleFooter({ lab, pod, run: async () => true, onDetails: () => {}, children: null }),
  );
  expect(footer).toContain("1</b>has voted");
  expect(footer).toContain("Tokyo, Lagos and Lima");
});

test.each<[string, Parameters<typeof aSite>[1]]>([
  ["down", {}],
  ["unreachable", { presence: "unreachable" }],
  ["reconnecting", { presence: "reconnecting" }],
  ["not connected", { presence: "not-connected" }],
])("a site that the coordinator has declared dead may be %s, whatever the last action was", (word, known) => {
  const pod = aPod([aSite(site("mumbai"), { status: "dead", ...known })]);
  const latest = { id: 1, text: "Everything is healed", state: "done", note: null } as const;
  const status = createElement(ConsoleStatus, {
    lab: aLab({ pods: [pod] }),
    pod,
    server: "connected",
    latest,
  });
  expect(renderToStaticMarkup(status)).toContain(`>Mumbai is ${word}.<`);
});

test("sites that have yet to connect to a new cluster are not called faulty", () => {
  const pod = aPod(sites.slice(0, 3).map((id) => aSite(id, { status: "dead", presence: "not-connected" })));
  expect(describeTrouble(pod, null)).toBe("3 sites are not connected.");
});

test("a refused change is not repeated above the decision that explains it, but other refusals are shown", () => {
  const blocked = { ...pod, blockedChange: { cluster: pod.view.cluster, sites: sites.slice(4) } };
  function statusAfter(isChange: boolean): string {
    const latest = { id: 1, text: "Done", state: "refused", note: "Not now.", isChange } as const;
    const lab = aLab({ pods: [blocked] });
    return renderToStaticMarkup(
      createElement(ConsoleStatus, { lab, pod: blocked, server: "connected", latest }),
    );
  }
  expect(statusAfter(true)).not.toContain("That did not work");
  expect(statusAfter(false)).toContain("That did not work. Not now.");
});
