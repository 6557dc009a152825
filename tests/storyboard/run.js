// React chooses its build as it loads, and the development build takes twice as long to draw a lesson.
process.env.NODE_ENV = "production";
// Browser libraries probe it as they load, which makes Node 26 print a warning.
delete globalThis.localStorage;
await import("../../lib/cli/run-bundled.js");
