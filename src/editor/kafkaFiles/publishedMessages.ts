/** Formats published messages like consumed ones, and locates them for the Messages view. */

import type { Localizer } from '../../base/localizer.ts';
import type { Zone } from '../../base/time/timeZone.ts';
import type { SentOffsets } from '../../client/produce/send/sentOffsets.ts';
import { plainText } from '../../formats/kafkaFile/formats.ts';
import { formatRecord } from '../../services/run/formatRecord.ts';
import type { BlockPublishResult } from '../../services/run/publishBlock.ts';
import type { MessagesStart } from '../../views/dashboard/dashboardProtocol.ts';

export function formatPublishedMessages(
  { sent, messages }: BlockPublishResult,
  zone: Zone,
  l10n: Localizer,
): string {
  const toBytes = (text: string | null) => (text === null ? null : Buffer.from(text));
  const entries = messages.map((message) => {
    const headers = message.headers.map(({ key, value }) => ({ key, value: toBytes(value) }));
    const record = { ...message, key: toBytes(message.key), value: toBytes(message.value), headers };
    return formatRecord(record, { keyFormat: plainText, valueFormat: plainText, zone }, l10n);
  });
  const note = `— ${l10n.t('Only the last {0} messages are listed.', messages.length)}`;
  return [...(sent.count > messages.length ? [note] : []), ...entries].join('\n');
}

/**
 * Returns the first offset if all messages are in one partition, and otherwise the time when publishing
 * started.
 */
export function messagesStartFor({ ranges }: SentOffsets, startMs: number): MessagesStart {
  const [range] = ranges;
  if (range === undefined || range.first < 0 || ranges.length > 1) return { time: startMs };
  return { partition: range.partition, offset: range.first };
}
