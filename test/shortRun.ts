/**
 * Shortens long tests in `npm test`, which sets `EDDY_SHORT=1`. The suite `full` runs every test file that
 * imports this module again with all cases. Mocha alone also runs all cases.
 */
export const isShortRun: boolean = process.env.EDDY_SHORT === '1';

const shortRunDivisor = 10;

/** Returns the number of random cases to run: `fullCount`, or a tenth of it in a short run. */
export function scaleRuns(fullCount: number): number {
  return isShortRun ? Math.ceil(fullCount / shortRunDivisor) : fullCount;
}

/** Returns the cases to run: all, or every tenth in a short run. `offset` selects which tenth. */
export function selectCases<Case>(cases: readonly Case[], offset = 0): readonly Case[] {
  if (!isShortRun) return cases;
  const step = Math.min(shortRunDivisor, cases.length);
  return cases.filter((_, index) => index % step === offset % step);
}
