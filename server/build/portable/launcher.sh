#!/bin/sh
if ! node -e "require('node:sqlite').StatementSync.prototype.columns.name" >/dev/null 2>&1; then
  echo "Faultline needs Node.js 22.16 or later. Install the LTS version from https://nodejs.org, then start Faultline again." >&2
  exit 1
fi
exec node --max-semi-space-size=64 "$(dirname "$0")/app/dist/main.js" "$@"
