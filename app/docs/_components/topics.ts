/** The manual's navigation: each reader's pages, as titles by path below /docs. */
export const topicsByReader = {
  Teachers: {
    practice: "Practising alone",
    teaching: "Running a class",
    lessons: "Bundled lessons",
    "hands-on": "Hands-on faults",
    results: "Takeaways and reports",
    moderation: "Removing student text",
    "no-lesson": "Lab without a lesson",
    "lesson-editor": "Lesson editor",
    "lesson-format": "Lesson format",
  },
  Students: {
    joining: "Joining a class",
    challenges: "Challenges and homework",
    sandbox: "Studying alone",
    capacity: "Capacity and load",
    merging: "Merge rules",
    "merge-functions": "Merge functions",
    presets: "Systems compared",
    glossary: "Glossary",
  },
  Operators: {
    operating: "Deployment",
    settings: "Settings",
    monitoring: "Monitoring",
    backup: "Backup and upgrade",
    failover: "Server failover",
    export: "Static export",
    privacy: "Privacy",
    browsers: "Browsers",
    performance: "Performance",
  },
  Contributors: {
    contributing: "Contributing",
    scripting: "Browser scripting",
    http: "HTTP API",
    commands: "Commands and faults",
    simulator: "Simulator",
    checker: "History checker",
    errors: "Operation errors",
  },
} as const;

/** The overview ("") and every page in the navigation. The generated system pages are not listed here. */
export const topicNames = ["", ...Object.values(topicsByReader).flatMap((titles) => Object.keys(titles))];

export const topicUrl = (topic: string) => (topic === "" ? "/docs" : `/docs/${topic}`);

/** The overview is a README so that code hosts show it as the folder's index. */
export const topicFile = (topic: string) => `${topic || "README"}.md`;
