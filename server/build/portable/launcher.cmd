@echo off
if not exist "%~dp0app\dist\main.js" (
  echo Keep this launcher beside the folder app. If it is still in the zip file, right-click that and choose Extract All.
  goto failed
)
for %%p in (node.exe) do if "%%~$PATH:p"=="" goto needs_node
node -e "require('node:sqlite').StatementSync.prototype.columns.name" >nul 2>&1
if errorlevel 1 goto needs_node
node --max-semi-space-size=64 "%~dp0app\dist\main.js" %*
if not errorlevel 1 exit /b 0
goto failed

:needs_node
echo Faultline needs Node.js 22.16 or later. Install the LTS version from https://nodejs.org, then start Faultline again.

:failed
rem After a double click, the window would close before anybody could read it.
if "%~1"=="" pause
exit /b 1
