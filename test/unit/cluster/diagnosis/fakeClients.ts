/** Creates entries of a client list for the tests of views. */
import type { ClientSummary, TopicWrites } from '../../../../src/cluster/diagnosis/clientList.ts';

export function createWrites(changes: Partial<TopicWrites> = {}): TopicWrites {
  const totals = { messageCount: 20, batchCount: 2, sizeBytes: 1_000, messagesPerSecond: 4 };
  return {
    topic: 'orders',
    ...totals,
    acks: -1,
    isIdempotent: true,
    lastSentAt: 0,
    isConnected: true,
    ...changes,
  };
}

export function createClient(clientId: string, changes: Partial<ClientSummary> = {}): ClientSummary {
  const identity = { clientId, family: 'librdkafka', library: 'librdkafka', version: '2.3.0' } as const;
  return { ...identity, connectionCount: 1, writes: [createWrites()], reads: [], ...changes };
}
