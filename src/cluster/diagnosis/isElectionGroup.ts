/** Distinguishes the groups that consume from those that only coordinate their members. */

/** The type is empty if the group's consumers assign their partitions themselves. */
const consumingProtocolTypes: ReadonlySet<string> = new Set(['', 'consumer', 'share', 'streams']);

/**
 * Returns true for the workers of Kafka Connect (`connect`), a schema registry (`sr`) and similar groups.
 * They have no partitions, lag or status. A group retains its protocol type while it is empty.
 */
export function isElectionGroup({
  protocolType = '',
}: {
  readonly protocolType?: string | undefined;
}): boolean {
  return !consumingProtocolTypes.has(protocolType);
}
