import { ReportSheet } from "@/app/report/_components/report-sheet";
import { ScreenView } from "@/app/screen/_components/screen-view";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { loadLab, loadLabAfter, loadReport } from "./load-labs";
import type { PageState } from "./page-state";

const screen = (name: string, simulate: () => LabSnapshot, on: PageState["on"] = ["wall"]): PageState => ({
  name: `screen-load-${name}`,
  on,
  draw: () => <ScreenView lab={simulate()} server="connected" origin="http://lab.example.edu" />,
});

/** Results about load and standbys. Each act is simulated when it is first drawn. */
export const loadStates: readonly PageState[] = [
  ...["primary", "lag", "writes", "headroom", "forty"].map((id) => screen(id, () => loadLab(id))),
  screen("survivor", () => loadLab("survivor"), ["wall", "phone"]),
  screen("live", () => loadLab("survivor", "see")),
  screen("standbys", () => loadLabAfter("hot")),
  screen("closing", () => loadLabAfter("forty", { isOver: true, act: null, reportToken: "token" })),
  {
    name: "report-load",
    on: ["phone", "laptop"],
    draw: () => (
      <ReportSheet
        report={loadReport(["lag", "survivor", "headroom"])}
        mine={null}
        onSelectCity={() => undefined}
        actions={null}
      />
    ),
  },
];
