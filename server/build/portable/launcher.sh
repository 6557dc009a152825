#!/bin/sh
if ! node -e "require('node:sqlite').StatementSync.prototype.columns.name" >/dev/null 2>&1; then
  echo "Faultline needs Node.js 22.16 or later. Install the LTS version from https://nodejs.org, then start Faultline again." >&2
  exit 1
fi
# This script may have been started through a link.
main=$(node -p "path.join(fs.realpathSync(process.argv[1]), '../app/dist/main.js')" "$0")
if [ ! -f "$main" ]; then
  echo "Keep this launcher beside the folder app. To start it from elsewhere, make a link to it." >&2
  exit 1
fi
exec node --max-semi-space-size=64 "$main" "$@"
