/**
 * Returns a function that creates the esbuild plugin of each named build. The plugins report overlapping
 * builds as one, so that the debugger waits for all bundles. `.vscode/tasks.json` matches the printed lines.
 */
export function createWatchReporter(names) {
  const pending = new Set(names);
  const problemsByBuild = new Map();
  console.log('build started');
  return (name) => ({
    name: 'watch-reporter',
    setup(build) {
      build.onStart(() => {
        if (pending.size === 0) console.log('build started');
        pending.add(name);
      });
      build.onEnd(({ errors, warnings }) => {
        problemsByBuild.set(name, [
          ...errors.map((error) => formatProblem('error', error)),
          ...warnings.map((warning) => formatProblem('warning', warning)),
        ]);
        pending.delete(name);
        if (pending.size > 0) return;
        // VS Code removes each problem that a build does not repeat, so include those of unchanged bundles.
        const problems = new Set([...problemsByBuild.values()].flat());
        for (const problem of problems) console.log(problem);
        console.log(`build finished, problems: ${problems.size}`);
      });
    },
  });
}

function formatProblem(severity, { location, text }) {
  // VS Code needs a file for each problem, but the error of a missing entry point has none.
  const { file, line, column } = location ?? { file: 'scripts/build/bundles.mjs', line: 1, column: 0 };
  return `${file}:${line}:${column + 1}: ${severity}: ${text}`;
}
