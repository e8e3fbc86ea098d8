/** Reports the builds of `npm run watch`. */
import type { Message, Plugin } from 'esbuild';

/**
 * Returns a function that creates the esbuild plugin of each named build. The plugins report overlapping
 * builds as one, so that the debugger waits for all bundles. `.vscode/tasks.json` matches the printed lines.
 */
export function createWatchReporter(names: readonly string[]): (name: string) => Plugin {
  const pending = new Set(names);
  const problemsByBuild = new Map<string, readonly string[]>();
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

function formatProblem(severity: string, { location, text }: Message): string {
  // VS Code needs a file for each problem, but the error of a missing entry point has none.
  const { file, line, column } = location ?? { file: 'scripts/build/bundles.ts', line: 1, column: 0 };
  return `${file}:${line}:${column + 1}: ${severity}: ${text}`;
}
