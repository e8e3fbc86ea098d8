/**
 * Recognizes a group ID that was generated for one run. Eddy offers to delete such groups, so this is
 * stricter than `isGeneratedGroupId`, which only suppresses a warning: a date or a number is not enough.
 */

const toolId = /^(?:console|perf)-consumer-\d+$|^_confluent-ksql-.*transient_(?:.*_)?\d+_\d{13}$/;
/** Connectors, ksqlDB's persistent queries and Confluent's services resume from their offsets. */
const persistentId = /^(?:connect-|_confluent)/;
const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;
/** Seconds, milliseconds, microseconds or nanoseconds since the epoch, from 2020 to 2033. */
const epochTime = /(?<!\d)1[6-9]\d{8}(?:\d{3}){0,3}(?!\d)/;
/** A letter between digits excludes words, and numbers with a prefix or a revision, such as `20261230a`. */
const hexSuffix = /(?:^|[-_.])(?=[\da-f]{8,64}$).*\d[a-f]+\d/i;
const randomFraction = /0\.\d{12,}$/;

export function isTemporaryGroupId(groupId: string): boolean {
  if (toolId.test(groupId)) return true;
  if (persistentId.test(groupId)) return false;
  return [uuid, epochTime, hexSuffix, randomFraction].some((pattern) => pattern.test(groupId));
}

/** Returns a temporary ID with `*` for the parts that can differ between runs, such as a process ID. */
export function getFixedPart(groupId: string): string {
  const masked = groupId.split(uuid).join('*').split(epochTime).join('*');
  // A short word with a digit is a name, such as `v2` or `k8s`.
  return masked.replace(/[a-z\d]{5,}|(?<![a-z\d])\d+/gi, (word) => (/\d/.test(word) ? '*' : word));
}
