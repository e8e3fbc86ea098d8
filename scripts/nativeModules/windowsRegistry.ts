/**
 * Replaces `@vscode/windows-registry`, without which the workbench cannot serve its page on Windows. Every
 * value is missing. VS Code then has no machine ID for telemetry, and reads the Windows version from Node.js.
 */
const readMissingValue = (): undefined => undefined;

export { readMissingValue as GetDWORDRegKey, readMissingValue as GetStringRegKey };
