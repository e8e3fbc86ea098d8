/** Summarizes where records were written, as `partition 0, offset 12` or as offset ranges per partition. */

import type { Localizer } from '../base/localizer.ts';
import type { SentRecord } from '../client/model.ts';

const maxPartitions = 3;

export function summarizeSent(sent: readonly SentRecord[], l10n: Localizer): string {
  const [first] = sent;
  if (first === undefined) {
    return l10n.t('nothing sent');
  }
  if (first.offset < 0) {
    return l10n.t('{0} messages, not acknowledged (acks=0)', sent.length);
  }
  if (sent.length === 1) {
    return l10n.t('partition {0}, offset {1}', first.partition, first.offset);
  }
  const ranges = offsetRanges(sent);
  const labels = ranges.slice(0, maxPartitions).map(({ partition, from, to }) => {
    const offsets = from === to ? String(from) : `${from}–${to}`;
    return `${partition}: ${offsets}`;
  });
  const overflowNote =
    ranges.length > maxPartitions ? [l10n.t('and {0} more', ranges.length - maxPartitions)] : [];
  return l10n.t('{0} messages, {1}', sent.length, [...labels, ...overflowNote].join(', '));
}

interface OffsetRange {
  readonly partition: number;
  readonly from: number;
  readonly to: number;
}

function offsetRanges(sent: readonly SentRecord[]): readonly OffsetRange[] {
  const ranges = new Map<number, OffsetRange>();
  for (const { partition, offset } of sent) {
    const range = ranges.get(partition);
    const from = Math.min(range?.from ?? offset, offset);
    ranges.set(partition, { partition, from, to: Math.max(range?.to ?? offset, offset) });
  }
  return [...ranges.values()].sort((a, b) => a.partition - b.partition);
}
