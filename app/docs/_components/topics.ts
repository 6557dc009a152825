/** The manual's navigation, guides first: each group's pages, as titles by path below /docs. */
export const topicsByGroup = {
  Teach: {
    teaching: "Running a class",
    lessons: "Bundled lessons",
    "hands-on": "Hands-on faults",
    results: "Reading the results",
    "no-lesson": "Lab without a lesson",
    "lesson-editor": "Lesson editor",
    challenges: "Challenges and homework",
  },
  Learn: {
    joining: "Joining and troubleshooting",
    sandbox: "Studying alone",
    merging: "Merge rules",
  },
  Host: {
    operating: "Deployment",
    "multiple-servers": "Running several servers",
    privacy: "Privacy",
    performance: "Performance",
    changelog: "Changelog",
  },
  Reference: {
    presets: "Systems compared",
    glossary: "Glossary",
    classroom: "Rules of a live class",
    "lesson-format": "Lesson format",
    settings: "Settings",
    scripting: "Browser scripting",
    http: "HTTP API",
    commands: "Commands and faults",
    simulator: "Simulator",
    contributing: "Contributing",
  },
} as const;

/** The overview ("") and every page in the navigation. The generated system pages are not listed here. */
export const topicNames = ["", ...Object.values(topicsByGroup).flatMap((titles) => Object.keys(titles))];

export const topicUrl = (topic: string) => (topic === "" ? "/docs" : `/docs/${topic}`);

/** The overview is a README so that code hosts show it as the folder's index. */
export const topicFile = (topic: string) => `${topic || "README"}.md`;
