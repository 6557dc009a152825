import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ClassReport } from "../../lib/protocol/lab/class-report";
import type { LessonSnapshot } from "../../lib/protocol/lab/lesson";
import type { Mechanism } from "../../lib/protocol/lab/mechanism";
import type { Recordings } from "../../lib/protocol/lab/recordings";
import type { LabStore } from "../../server/store/lab-store";
import { openDatabase } from "../../server/store/sqlite.js";
import { createSqliteStore } from "../../server/store/sqlite-store";
import { type Release, released, releasedFile } from "./released";

/** A lab recorded with an earlier release: three tabs wrote `keys` and were then closed. */
type ReleasedLab = {
  readonly preset: string;
  readonly code: string;
  readonly key: string;
  readonly replayToken: string;
  readonly sites: readonly string[];
  /** Each tab's URL, with its seat in the fragment. */
  readonly urls: readonly string[];
  readonly keys: Readonly<Record<string, unknown>>;
  /** Only if two tabs edited the shared page during a partition: what all showed after it healed. */
  readonly page?: object;
  /** The browser's IndexedDB rows, by database and object store. */
  readonly journals: Databases;
};
export type Databases = Readonly<
  Record<
    string,
    Readonly<Record<string, readonly (readonly [key: string | number | [string, number], value: unknown])[]>>
  >
>;

export const labsOf = (release: Release) => released<readonly ReleasedLab[]>(release, "labs");

/** A lab with one cluster. It was reset to `preset` with one student, and then grew by two. The projector shows the map. */
type ReleasedOneClusterLab = ReleasedLab & { readonly recordings: Recordings };

export const oneClusterLabOf = (release: Release) =>
  released<ReleasedOneClusterLab>(release, "one-cluster-lab");

/** A lab whose server was stopped during the second act of the `taster` lesson. */
type ReleasedLessonLab = Pick<ReleasedLab, "code" | "key" | "keys" | "journals"> & {
  readonly reportToken: string;
  readonly report: ClassReport;
  readonly act: { readonly id: string; readonly step: string };
  /** `answer` is the student's prediction in the second act. */
  readonly students: readonly { readonly site: string; readonly url: string; readonly answer: number }[];
  /** The site that a stand-in bot was still running. */
  readonly heldByStandIn: string;
  /** The site that a stand-in bot had run until its student returned. */
  readonly handedBack: string;
};

export const lessonLabOf = (release: Release) =>
  withoutUnreadFields(released<ReleasedLessonLab>(release, "lesson-lab"));

/** No page drew these, and no manual named them. */
const unreadFields =
  "writers nearMs farMs isTooShort lostVotes otherLostVotes worstCity lostToSimultaneous".split(" ");

function withoutUnreadFields<Served>(served: Served): Served {
  return JSON.parse(JSON.stringify(served), (name, value) => {
    if (name === "foreground") delete value.conflicts;
    if (name === "result" && value?.merges === null) delete value.mergeRule;
    if (name === "mechanism" && value?.votes) return { ...value.votes, kind: `${value.kind}-votes` };
    return unreadFields.includes(name) || (name === "sides" && value === 1) ? undefined : value;
  });
}

/** A class that played a lesson, and what the release served for it. The title says what happened. */
type ReleasedClass = Pick<ReleasedLessonLab, "code" | "key" | "reportToken" | "report"> & {
  readonly title: string;
  readonly lesson: LessonSnapshot;
  readonly recordings: Recordings;
  /** The `acts` of the lab report. */
  readonly actRows: readonly object[];
  /** Only if a choice was open: the console's tally. */
  readonly picks?: object;
  /** Only if the teacher pressed Back from a prediction. */
  readonly reportBeforeBack?: ClassReport;
  /** Only if the server was stopped during an act. An offline phone's votes are still in its trace outbox. */
  readonly students?: readonly (ReleasedLessonLab["students"][number] & {
    /** Its votes in the open poll. */
    readonly votes?: object;
    readonly isOffline: boolean;
    /** The votes that this phone saw acknowledged in that act. */
    readonly saved: number;
    readonly journals: Databases;
  })[];
};

export const classesOf = (release: Release) =>
  withoutUnreadFields(released<readonly ReleasedClass[]>(release, "classes"));

/** A lab without a lesson, and what the release served for it. The title says what happened. */
type ReleasedExperimentLab = Pick<ReleasedClass, "title" | "code" | "key" | "reportToken"> & {
  /** Not typed as `Experiment`, because the recorded shape stays when that type changes. */
  readonly report: {
    readonly experiments: readonly { readonly merges?: object; readonly mechanisms: readonly Mechanism[] }[];
  };
  /** The result that was on the projector. */
  readonly shown: { readonly id: number; readonly slide: string };
};

export const experimentLabsOf = (release: Release) =>
  released<readonly ReleasedExperimentLab[]>(release, "experiments");

/** Opens a release's data folder with the current store, after setting its labs to expire in an hour and running `sql`. */
export async function openReleased(
  release: Release,
  sql = "",
): Promise<{ readonly store: LabStore; readonly folder: string; readonly remove: () => void }> {
  const folder = mkdtempSync(join(tmpdir(), "faultline-released-"));
  const file = join(folder, "faultline.db");
  writeFileSync(file, releasedFile(release, "faultline.db"));
  const database = openDatabase(file);
  database.run(
    "UPDATE events SET json = json_set(json, '$.expiresAtMs', ?) WHERE json_extract(json, '$.type') = 'created'",
    Date.now() + 3_600_000,
  );
  database.exec(sql);
  database.close();
  const store = await createSqliteStore(folder);
  return { store, folder, remove: () => rmSync(folder, { recursive: true, force: true }) };
}
