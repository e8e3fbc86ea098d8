/**
 * Runs before `npm start` and `npm test`, whose scripts are TypeScript files. They normally run on the Node.js
 * that `npm ci` installs into node_modules. Without it, an older Node.js would report only an unknown file type.
 */
if (!process.features.typescript || import.meta.main === undefined) {
  console.error(
    `Eddy's scripts cannot run on Node.js ${process.versions.node}. They use the Node.js that "npm ci" installs.\n` +
      'Run "npm ci" with Node.js 20.12 or later, and without --ignore-scripts or --omit=dev.',
  );
  process.exit(1);
}
