/** Rejects a version of Node.js that the command line and the npm package do not run on. */

/**
 * Eddy requires Node.js 26, but the editor also runs the command line, and VS Code 1.101 has Node.js 22.15.
 * That version and 23.10 added zstd and the system's CAs.
 * @returns the error message, or undefined for a supported version
 */
export function checkNodeVersion(version = process.versions.node): string | undefined {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major > 23 || (major === 23 && minor >= 10) || (major === 22 && minor >= 15)) return undefined;
  return `Eddy does not run on Node.js ${version}, so install Node.js 26.`;
}
