/** Creates the sample for a front end that waits only a limited time for the types in the code. */
import type { TopicPayloads } from './declaredPayload.ts';
import { createPayloadSample, type PayloadSample } from './payloadSample.ts';

/**
 * @param found undefined if the code has not been read. The value is then `{}`, and the label gives the
 * reason.
 */
export function createKnownSample(
  topic: string,
  found: TopicPayloads | undefined,
  options: Parameters<typeof createPayloadSample>[2],
): PayloadSample {
  if (found !== undefined) return createPayloadSample(topic, found, options);
  const empty = createPayloadSample(topic, { payloads: [], useCount: 0, unreadCount: 0 }, options);
  const template = 'The fields are unknown, because the code that uses {0} has not been read yet';
  return { ...empty, label: { template, values: [topic] } };
}
