/** The oracle. It computes the lag from raw offsets, and imports nothing from Eddy. */

export interface LogRange {
  readonly topic: string;
  readonly partition: number;
  readonly start: number;
  readonly end: number;
}

export interface RawPartition extends LogRange {
  readonly group: string;
  readonly committed: number | undefined;
  readonly isSubscribed: boolean;
  /** True if a member has ever subscribed to the topic. */
  readonly wasSubscribed: boolean;
}

/** A whole group, one of its topics, or one partition. */
export interface LagScope {
  readonly group: string;
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
}

export interface ExpectedLag {
  /** The lag behind the commits. An estimate must not be lower. */
  readonly min: number;
  /** The correct results. There are several only if the group has stopped reading a topic. */
  readonly exact: readonly number[];
  /** True if the offsets alone determine the lag, so that no view may show it as unknown. */
  readonly isCertain: boolean;
}

type LagPart = Omit<ExpectedLag, 'isCertain'>;

export function expectLag(all: readonly RawPartition[], scope: LagScope): ExpectedLag {
  const inScope = all
    .filter(({ group }) => group === scope.group)
    .filter(({ topic }) => topic === (scope.topic ?? topic))
    .filter(({ partition }) => partition === (scope.partition ?? partition));
  const isRunning = all.some(({ group, isSubscribed }) => group === scope.group && isSubscribed);
  const parts = [...new Set(inScope.map(({ topic }) => topic))].map((name) => {
    const partitions = inScope.filter(({ topic }) => topic === name);
    if (scope.partition !== undefined) return expectCurrent(partitions);
    if (scope.topic !== undefined) return expectTopic(partitions, isRunning);
    return expectShareOfTotal(partitions, isRunning);
  });
  const min = parts.reduce((sum, part) => sum + part.min, 0);
  const exact = listSums(parts.map((part) => part.exact));
  const counted = inScope.filter(
    ({ isSubscribed }) => isSubscribed || !isRunning || scope.topic !== undefined,
  );
  return { min, exact, isCertain: counted.some(hasCommit) && exact.every((total) => total === min) };
}

/** Returns the scopes that a view must not omit. */
export function listRequiredScopes(all: readonly RawPartition[]): readonly LagScope[] {
  return all.flatMap((item): LagScope[] => {
    const { group, topic, partition } = item;
    if (hasCommit(item)) return [{ group }, { group, topic }, { group, topic, partition }];
    return item.isSubscribed ? [{ group }, { group, topic }] : [];
  });
}

function expectCurrent(partitions: readonly RawPartition[]): LagPart {
  return { min: sumLags(partitions.filter(hasCommit)), exact: [sumLags(partitions)] };
}

/** If the group runs without the topic, a partition without a commit need not count. */
function expectTopic(partitions: readonly RawPartition[], isRunning: boolean): LagPart {
  const current = expectCurrent(partitions);
  if (!isRunning || partitions.some(({ isSubscribed }) => isSubscribed)) return current;
  const optional = partitions.filter((item) => !hasCommit(item)).map((item) => [0, sumLags([item])]);
  return { ...current, exact: listSums([[current.min], ...optional]) };
}

/**
 * The total of a running group has its subscribed topics, and that of a stopped group has its committed ones.
 * The topic of a former member may also count, because the offsets do not show whether that member failed.
 */
function expectShareOfTotal(partitions: readonly RawPartition[], isRunning: boolean): LagPart {
  const expected = expectTopic(partitions, isRunning);
  if (partitions.some((item) => (isRunning ? item.isSubscribed : hasCommit(item)))) return expected;
  if (partitions.some(({ wasSubscribed }) => wasSubscribed)) return { min: 0, exact: [0, ...expected.exact] };
  return { min: 0, exact: [0] };
}

/** Returns every sum that takes one value from each list. */
function listSums(lists: readonly (readonly number[])[]): readonly number[] {
  let sums = [0];
  for (const values of lists) sums = sums.flatMap((sum) => values.map((value) => sum + value));
  return [...new Set(sums)];
}

/** Deleted messages are not lag. Without a commit, the test's members begin at the log's start. */
function sumLags(partitions: readonly RawPartition[]): number {
  return partitions.reduce((sum, { start, end, committed = 0 }) => sum + end - Math.max(start, committed), 0);
}

function hasCommit({ committed }: RawPartition): boolean {
  return committed !== undefined;
}
