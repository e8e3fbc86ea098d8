/** Selects the tests for a list of changed files. None of these tests needs a build. */
import type { RelatedTests } from '../mutate/relatedTests.ts';

export interface TestSelection {
  readonly tests: readonly string[];
  /** The changed files that no selected test imports or reads. */
  readonly untested: readonly string[];
}

/** These tests read files instead of importing them. */
const readingTests: readonly (readonly [paths: RegExp, test: string])[] = [
  [/\.md$/, 'test/unit/docs.test.ts'],
  [/^docs\//, 'test/unit/manual.test.ts'],
  [/^(l10n\/|package\.nls)/, 'test/unit/l10n.test.ts'],
  [/^test\/simulation\/scenarios\//, 'test/simulation/scenarios.test.ts'],
];

export function selectTests(changed: readonly string[], related: RelatedTests): TestSelection {
  const tests = changed.flatMap((path) => findTests(path, related));
  if (changed.some((path) => /^(src|webview)\/.*\.ts$/.test(path)))
    tests.push('test/tidy.test.ts', 'test/unit/l10n.test.ts');
  return {
    tests: [...new Set(tests)].sort(),
    untested: changed.filter((path) => findTests(path, related).length === 0),
  };
}

function findTests(path: string, related: RelatedTests): readonly string[] {
  if (!path.endsWith('.ts'))
    return readingTests.filter(([paths]) => paths.test(path)).map(([, test]) => test);
  const near = related.findNear(path);
  return near.length > 0 ? near : related.findFar(path);
}
