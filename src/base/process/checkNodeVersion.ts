/** Rejects a version of Node.js that the command line and the npm package do not run on. */

/**
 * Node.js 20.12 and 21.7 added `util.styleText`, `crypto.hash` and `Dirent.parentPath`. `engines.node` in
 * package.json declares the same range.
 * @returns the error message, or undefined for a supported version
 */
export function checkNodeVersion(version = process.versions.node): string | undefined {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major > 21 || (major === 21 && minor >= 7) || (major === 20 && minor >= 12)) return undefined;
  const minimum = major === 21 ? '21.7' : '20.12';
  return `Node.js ${minimum} or later is required, but this is ${version}. Install a newer Node.js.`;
}
