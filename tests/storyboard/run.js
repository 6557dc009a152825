// React chooses its build as it loads, and the development build takes twice as long to draw a lesson.
process.env.NODE_ENV = "production";
await import("../../lib/cli/run-bundled.js");
