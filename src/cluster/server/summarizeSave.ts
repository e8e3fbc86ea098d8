/** Describes the data of a running cluster for the summary file that a stop writes. */
import type { SaveSummary } from '../../base/storedData/saveSummary.ts';
import { schemasTopic } from '../../formats/schema/schemasTopic.ts';
import type { KafkaServer } from './server.ts';
import { isDisturbed } from './status.ts';

export function summarizeSave(server: KafkaServer, cause: SaveSummary['cause']): SaveSummary {
  const savedAtMs = Date.now();
  // The counts would omit the partitions that have no leader.
  if (!server.isReady || isDisturbed(server.nodes, undefined)) return { savedAtMs, cause };
  const partitions = server.monitor.groups
    .countMessages(undefined)
    .filter(({ topic }) => topic !== schemasTopic);
  if (partitions.some(({ isApproximate }) => isApproximate)) return { savedAtMs, cause };
  const topics = new Set(partitions.map(({ topic }) => topic)).size;
  const messages = partitions.reduce((sum, { count }) => sum + count, 0);
  return { savedAtMs, cause, counts: { topics, messages } };
}
