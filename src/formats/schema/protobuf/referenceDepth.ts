/** Detects message types that would overflow the call stack of the Protobuf library. */
import type { DescField, DescMessage } from './library.ts';

/**
 * Limits chains of message references, because the Protobuf library makes one recursive call per referenced
 * message. The call stack can hold three times this depth.
 */
export const maxReferenceDepth = 1000;

export function hasTooLongReferenceChain(message: DescMessage): boolean {
  const byNumber = (a: DescField, b: DescField): number => a.number - b.number;
  return referenceDepth(message) > maxReferenceDepth || referenceDepth(message, byNumber) > maxReferenceDepth;
}

/**
 * Returns the recursion depth that the Protobuf library needs for a message. The library visits fields in
 * declaration order when it reads, and in field number order when it writes.
 */
function referenceDepth(first: DescMessage, order?: (a: DescField, b: DescField) => number): number {
  const seen = new Set<DescMessage>();
  const stack: Iterator<DescField>[] = [];
  let maxDepth = 0;
  const enter = (message: DescMessage): void => {
    seen.add(message);
    stack.push((order ? message.fields.toSorted(order) : message.fields).values());
    maxDepth = Math.max(maxDepth, stack.length);
  };
  enter(first);
  for (let last = stack.at(-1); last !== undefined; last = stack.at(-1)) {
    const { value, done } = last.next();
    if (done) stack.pop();
    else if (value.message !== undefined && !seen.has(value.message)) enter(value.message);
  }
  return maxDepth;
}
