/** Summarizes where records were written, as `partition 0, offset 12` or as offset ranges per partition. */

import type { Localizer } from '../../base/localizer.ts';
import type { SentOffsets } from '../../client/produce/send/sentOffsets.ts';

const maxPartitions = 3;

export function summarizeSent({ ranges, count }: SentOffsets, l10n: Localizer): string {
  const [range] = ranges;
  if (range === undefined) {
    return l10n.t('nothing sent');
  }
  if (range.first < 0) {
    return l10n.t('{0} messages, not acknowledged (acks=0)', count);
  }
  if (count === 1) {
    return l10n.t('partition {0}, offset {1}', range.partition, range.first);
  }
  const labels = ranges.slice(0, maxPartitions).map(({ partition, first, last }) => {
    const offsets = first === last ? String(first) : `${first}–${last}`;
    return `${partition}: ${offsets}`;
  });
  const overflowNote =
    ranges.length > maxPartitions ? [l10n.t('and {0} more', ranges.length - maxPartitions)] : [];
  return l10n.t('{0} messages, {1}', count, [...labels, ...overflowNote].join(', '));
}
