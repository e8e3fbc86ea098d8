/** Explains why a consumer group has no partitions yet, for the callers that wait for a group. */

/** Returns a description of the group's state, or undefined if the group is stable and has partitions. */
export function checkAssignment(
  state: string,
  memberCount: number,
  hasPartitions: boolean,
): string | undefined {
  if (memberCount === 0) return `Its state is ${state}, and it has no members. Start a consumer.`;
  const summary = `Its state is ${state}. Members: ${memberCount}.`;
  if (state !== 'Stable') return `${summary} The rebalance has not finished.`;
  if (hasPartitions) return undefined;
  return `${summary} No partition is assigned. Check that the subscribed topics exist.`;
}
