/** Recognizes a group ID that a tool or a framework has probably generated for one run. */

/** Contains a UUID, a timestamp or a random suffix, as in `console-consumer-41234`. */
const generatedGroupId = /[\da-f]{8}-[\da-f]{4}|\d{5}|^console-consumer-|^_confluent|[-_.][\da-f]{8,}$/i;

export function isGeneratedGroupId(groupId: string): boolean {
  return generatedGroupId.test(groupId);
}
