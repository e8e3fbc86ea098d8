/** Selects the tests for a list of changed files. */
import type { RelatedTests } from '../mutate/relatedTests.ts';
import { fallbackTests, outputTests } from './bundleTests.ts';
import { findTests } from './findTests.ts';

export interface TestSelection {
  readonly tests: readonly string[];
  /** The changed files that no selected test imports, reads or runs. */
  readonly untested: readonly string[];
}

/** These tests read files instead of importing them. */
const readingTests: readonly (readonly [paths: RegExp, test: string])[] = [
  [/\.md$/, 'test/unit/docs.test.ts'],
  [/^docs\//, 'test/unit/manual.test.ts'],
  [/^(l10n\/|package\.nls)/, 'test/unit/l10n.test.ts'],
  [/^\.ci\/run$/, 'test/integration/ciStages.test.ts'],
  [/^package\.json$/, 'test/unit/manifest.test.ts'],
  [/^test\/simulation\/scenarios\//, 'test/simulation/scenarios.test.ts'],
];

/** These quick tests check every file, text, command or option, so any change of the source can fail them. */
const projectWideTests: readonly string[] = [
  'test/tidy.test.ts',
  'test/unit/cli/help/help.test.ts',
  'test/unit/l10n.test.ts',
  'test/unit/manifest.test.ts',
  'test/unit/manual.test.ts',
  'test/unit/views/commands/palette.test.ts',
];

const allTests: ReadonlySet<string> = new Set(findTests(['**/*']));

export function selectTests(changed: readonly string[], related: RelatedTests): TestSelection {
  const tests = changed.flatMap((path) => findGuardingTests(path, related));
  if (changed.some((path) => /^(src|webview)\/.*\.ts$/.test(path))) tests.push(...projectWideTests);
  return {
    tests: [...new Set(tests)].sort(),
    untested: changed.filter((path) => findGuardingTests(path, related).length === 0),
  };
}

function findGuardingTests(path: string, related: RelatedTests): readonly string[] {
  if (allTests.has(path)) return [path];
  const patterns = outputTests.filter(([paths]) => paths.test(path)).map(([, pattern]) => pattern);
  const tests = [...findDirectTests(path, related), ...findTests(patterns)];
  if (tests.length > 0) return tests;
  const [, fallback] = fallbackTests.find(([paths]) => paths.test(path)) ?? [];
  return fallback === undefined ? [] : findTests([fallback]);
}

/** Returns the tests that import or read the file. */
function findDirectTests(path: string, related: RelatedTests): readonly string[] {
  if (!path.endsWith('.ts'))
    return readingTests.filter(([paths]) => paths.test(path)).map(([, test]) => test);
  const near = related.findNear(path);
  return near.length > 0 ? [...near, ...related.findThroughCallers(path)] : related.findFar(path);
}
