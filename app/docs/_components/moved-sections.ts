import { presets } from "@/lib/scenario/presets/all";

/** The current URL of each section that has left a page, by its old anchor. */
export type MovedSections = Readonly<Record<string, string>>;

/** Browsers never send the fragment to the server, so the old page has to redirect these itself. */
export const movedSectionsByTopic: Readonly<Record<string, MovedSections>> = {
  "": {
    "first-lesson": "/docs/no-lesson",
    "own-lesson": "/docs/lesson-editor",
    alone: "/docs/sandbox",
    presets: "/docs/presets",
    lessons: "/docs/lessons#sources",
    shapes: "/docs/joining#shapes",
    class: "/docs/teaching",
    joining: "/docs/joining#troubleshooting",
  },
  merging: { own: "/docs/merge-functions" },
  operating: {
    settings: "/docs/settings",
    watching: "/docs/monitoring",
    backup: "/docs/backup#backup",
    upgrade: "/docs/backup#upgrade",
    files: "/docs/export",
    capacity: "/docs/performance#capacity",
  },
  failover: { outages: "/docs/performance#failover" },
  privacy: { browsers: "/docs/browsers" },
  scripting: {
    verbs: "/docs/commands",
    http: "/docs/http",
    simulator: "/docs/simulator",
    errors: "/docs/errors",
  },
  presets: Object.fromEntries(presets.map(({ name }) => [name, `/docs/presets/${name}`])),
};
