@echo off
rem Runs Holdfast on Windows, on a Java 25 of the machine.
rem 0, 1 and 2 are answers, so no failure before Holdfast runs may end with one of them.
setlocal
set "HOLDFAST_HOME=%~dp0.."
if not exist "%HOLDFAST_HOME%\lib\order" goto incomplete

set "HOLDFAST_JAVA=java.exe"
if exist "%JAVA_HOME%\bin\java.exe" set "HOLDFAST_JAVA=%JAVA_HOME%\bin\java.exe"

set "HOLDFAST_OPTIONS=command.jvm"
for %%c in (serve demo page) do if "%~1"=="%%c" set "HOLDFAST_OPTIONS=serve.jvm"
if "%~1"=="report" set "HOLDFAST_OPTIONS=report.jvm"

rem A JVM that cannot start ends with 1. This one loads the main class and runs nothing.
"%HOLDFAST_JAVA%" --dry-run "@%HOLDFAST_HOME%\%HOLDFAST_OPTIONS%" -cp "%HOLDFAST_HOME%\lib\*" dev.holdfast.app.Main 1>&2
if not "%ERRORLEVEL%"=="0" goto nojava

"%HOLDFAST_JAVA%" "@%HOLDFAST_HOME%\%HOLDFAST_OPTIONS%" "-Dholdfast.home=%HOLDFAST_HOME%" -cp "%HOLDFAST_HOME%\lib\*" dev.holdfast.app.Main %*
exit /b %ERRORLEVEL%

:incomplete
echo holdfast: cannot read "%HOLDFAST_HOME%\lib\order"; unpack the whole archive, and put its folder bin on the PATH 1>&2
exit /b 70

:nojava
echo holdfast: Java does not start. It needs Java 25 or newer: set JAVA_HOME to one, or put it on the PATH. 1>&2
exit /b 69
