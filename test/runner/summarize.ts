/** Formats the last lines of a test run, and decides whether it has passed. */
import { type AllowedSkip, allowedSkips } from './allowedSkips.ts';

export interface SkippedTest {
  readonly file: string;
  readonly title: string;
  /** The titles of the suites and of the test. */
  readonly fullTitle: string;
  /** The value of `EDDY_CLUSTER`. */
  readonly cluster: string;
  /** Set if `requireFeature` has skipped the test. A strict run still requires an entry in the list. */
  readonly reason?: string;
}

export interface TestTotals {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: readonly SkippedTest[];
  /** The files that did not start. Their tests are unknown, so each file counts as one skipped test. */
  readonly omittedFileCount?: number;
}

export interface SummaryOptions {
  /** Counts a skip as a failure unless `allowedSkips.ts` lists it. */
  readonly isStrict?: boolean;
  /** Prints the number of skips on its own line, so that the last line is exactly "N passed, N failed". */
  readonly separatesSkips?: boolean;
}

export function summarize(
  { passed, failed, skipped, omittedFileCount = 0 }: TestTotals,
  { isStrict = process.env.EDDY_STRICT_SKIPS === '1', separatesSkips = false }: SummaryOptions = {},
): { readonly text: string; readonly hasPassed: boolean } {
  const rejected = skipped.filter((test) => isStrict && findAllowedSkip(test) === undefined);
  const accepted = skipped.filter((test) => !rejected.includes(test));
  const skipCounts = new Map<string, number>();
  for (const text of accepted.map(describeSkip)) skipCounts.set(text, (skipCounts.get(text) ?? 0) + 1);
  const lines = Array.from(skipCounts, ([text, count]) => `skipped: ${count} in ${text}`);
  if (omittedFileCount > 0) lines.push(`skipped: ${omittedFileCount} of the files, because the build failed`);
  for (const test of rejected) lines.push(`unlisted skip: ${formatEntry(test)}`);
  if (rejected.length > 0)
    lines.push(
      'Install what these tests need in .ci/run, or add them with a reason to test/runner/allowedSkips.ts.',
    );

  const failedCount = failed + rejected.length;
  const skippedCount = accepted.length + omittedFileCount;
  lines.push('');
  if (separatesSkips && skippedCount > 0)
    lines.push(`${skippedCount} skipped`, formatCounts(passed, failedCount, 0));
  else lines.push(formatCounts(passed, failedCount, skippedCount));
  return { text: lines.join('\n'), hasPassed: failedCount === 0 && passed > 0 };
}

export function formatCounts(passed: number, failed: number, skipped: number): string {
  const counts = `${passed} passed, ${failed} failed`;
  return skipped === 0 ? counts : `${counts}, ${skipped} skipped`;
}

function findAllowedSkip(test: SkippedTest): AllowedSkip | undefined {
  return allowedSkips.find(
    ({ file, title = '', clusters = [test.cluster] }) =>
      file === test.file && test.fullTitle.includes(title) && clusters.includes(test.cluster),
  );
}

function describeSkip(test: SkippedTest): string {
  const reason = test.reason ?? findAllowedSkip(test)?.reason;
  return reason === undefined ? test.file : `${test.file}: ${reason}`;
}

function formatEntry({ file, title, cluster }: SkippedTest): string {
  return `{ file: '${file}', title: ${JSON.stringify(title)}, clusters: ['${cluster}'], reason: '' },`;
}
