/** Creates the messages of the used scene. */
import type { Message } from 'kafkajs';

/** Spreads the messages evenly over the partitions. */
export function createMessages(count: number, partitionCount: number, timestampMs = Date.now()): Message[] {
  return Array.from({ length: count }, (_, index) => ({
    key: `c-${index}`,
    value: JSON.stringify({ customerId: `c-${index}`, channel: 'WEB' }),
    partition: index % partitionCount,
    timestamp: String(timestampMs),
  }));
}
