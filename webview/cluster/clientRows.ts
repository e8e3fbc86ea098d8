/** Selects and summarizes the clients for the table in the Cluster view. Pure. */
import type { ClientSummary } from '../../src/views/dashboard/dashboardProtocol.ts';

export interface PublishingSummary {
  readonly messagesPerSecond: number;
  /** The distinct values, such as `all` or `1, all`. */
  readonly acks: string;
  /** True if the last batch for every topic was idempotent. */
  readonly isIdempotent: boolean;
  readonly messagesPerBatch: number;
  readonly bytesPerBatch: number;
}

export function filterClients(
  clients: readonly ClientSummary[],
  filter: string,
  showsEddy: boolean,
): readonly ClientSummary[] {
  const toSearchText = (client: ClientSummary): string =>
    [
      client.clientId,
      formatLibrary(client),
      ...client.writes.map(({ topic }) => topic),
      ...client.reads,
      client.lastError?.error,
    ].join(' ');
  const filterText = filter.trim().toLowerCase();
  return clients
    .filter(({ family }) => showsEddy || family !== 'eddy')
    .filter((client) => toSearchText(client).toLowerCase().includes(filterText));
}

/** KafkaJS reports no name, but its default client ID reveals it. */
export function formatLibrary({ library, version, family }: ClientSummary): string {
  return `${library} ${version}`.trim() || (family === 'kafkajs' ? 'KafkaJS' : '');
}

/** Returns undefined if the client has not published. */
export function summarizePublishing({ writes }: ClientSummary): PublishingSummary | undefined {
  if (writes.length === 0) return undefined;
  const sum = (field: 'messagesPerSecond' | 'messageCount' | 'batchCount' | 'sizeBytes'): number =>
    writes.reduce((total, topic) => total + topic[field], 0);
  return {
    messagesPerSecond: sum('messagesPerSecond'),
    acks: [...new Set(writes.map(({ acks }) => (acks === -1 ? 'all' : String(acks))))].sort().join(', '),
    isIdempotent: writes.every(({ isIdempotent }) => isIdempotent),
    messagesPerBatch: sum('messageCount') / sum('batchCount'),
    bytesPerBatch: Math.round(sum('sizeBytes') / sum('batchCount')),
  };
}
