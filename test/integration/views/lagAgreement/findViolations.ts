/** Compares the lags that the views show with the oracle, and with each other. */
import {
  type ExpectedLag,
  expectLag,
  type LagScope,
  listRequiredScopes,
  type RawPartition,
} from './expectLag.ts';

export interface ShownLag extends LagScope {
  /** Undefined if the view shows the lag as unknown. */
  readonly lag: number | undefined;
  readonly isApproximate: boolean;
}

type Level = 'group' | 'topic' | 'partition';

export interface ViewReading {
  readonly view: string;
  /** The levels at which the view must show a lag. */
  readonly levels: readonly Level[];
  readonly lags: readonly ShownLag[];
}

export function findViolations(
  readings: readonly ViewReading[],
  partitions: readonly RawPartition[],
  isRemote: boolean,
): readonly string[] {
  const violations = readings.flatMap((reading) => findOmissions(reading, partitions));
  const firstByScope = new Map<string, { readonly view: string; readonly text: string }>();
  for (const { view, lags } of readings) {
    for (const shown of lags) {
      const scope = formatScope(shown);
      const text = formatLag(shown);
      const expected = expectLag(partitions, shown);
      if (!isCorrect(shown, expected, isRemote))
        violations.push(
          `${scope}: ${view} shows ${text}, but the offsets give ${expected.exact.join(' or ')}`,
        );
      // On a remote cluster, an estimate depends on how long each program has watched the group.
      if (isRemote) continue;
      const first = firstByScope.get(scope) ?? { view, text };
      firstByScope.set(scope, first);
      if (text !== first.text)
        violations.push(`${scope}: ${view} shows ${text}, but ${first.view} shows ${first.text}`);
    }
  }
  return [...new Set(violations)];
}

function isCorrect(
  { lag, isApproximate }: ShownLag,
  { min, exact, isCertain }: ExpectedLag,
  isRemote: boolean,
): boolean {
  if (lag === undefined) return !isCertain && min === 0;
  if (!isApproximate) return exact.includes(lag);
  // A remote lag is an estimate until Eddy has read the messages.
  if (isCertain && !isRemote) return false;
  return lag >= min && lag <= Math.max(...exact);
}

function findOmissions(
  { view, levels, lags }: ViewReading,
  partitions: readonly RawPartition[],
): readonly string[] {
  const shown = new Set(lags.map(formatScope));
  return listRequiredScopes(partitions)
    .filter((scope) => levels.includes(getLevel(scope)) && !shown.has(formatScope(scope)))
    .map((scope) => `${formatScope(scope)}: ${view} omits it`);
}

function getLevel({ topic, partition }: LagScope): Level {
  if (topic === undefined) return 'group';
  return partition === undefined ? 'topic' : 'partition';
}

function formatScope({ group, topic, partition }: LagScope): string {
  return [group, topic, partition].filter((part) => part !== undefined).join('/');
}

function formatLag({ lag, isApproximate }: ShownLag): string {
  if (lag === undefined) return 'unknown';
  return isApproximate ? `~${lag}` : String(lag);
}
