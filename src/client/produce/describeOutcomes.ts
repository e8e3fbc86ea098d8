/** Reports which messages of a failed run are acknowledged, which may be stored, and which are not stored. */
import type { Localizer } from '../../base/localizer.ts';
import { countInDoubt, SendError } from './send/sendError.ts';
import type { StreamPublishFailure } from './streamPublisher.ts';

const maxListedRanges = 10;

/** @param messageCount undefined if the input was not read to its end */
export function describeOutcomes(
  { error }: Pick<StreamPublishFailure, 'error'>,
  sent: number,
  messageCount: number | undefined,
  l10n: Localizer,
): string {
  const possiblyStored = countInDoubt(error);
  // A file can grow after its messages were counted.
  const isCounted = messageCount !== undefined && messageCount >= sent + possiblyStored;
  const unsent = isCounted ? messageCount - sent - possiblyStored : l10n.t('all others');
  return l10n.t('Acknowledged: {0}. Possibly stored: {1}. Not sent: {2}.', sent, possiblyStored, unsent);
}

/** Locates the outcomes in the input. They can alternate, because each partition succeeds or fails alone. */
export function describeOutcomeLines(
  { error, lines }: Pick<StreamPublishFailure, 'error' | 'lines'>,
  l10n: Localizer,
): readonly string[] {
  const { acknowledged = [], inDoubt = new Set() } = error instanceof SendError ? error : {};
  const isUnsent = (index: number): boolean => acknowledged[index] === undefined && !inDoubt.has(index);
  const attempted = lines.slice(0, lines.findLastIndex((_, index) => !isUnsent(index)) + 1);
  const doubtful = formatRanges(attempted, (index) => inDoubt.has(index), l10n);
  const skipped = formatRanges(attempted, isUnsent, l10n);
  const texts: string[] = [];
  if (doubtful !== '')
    texts.push(l10n.t('Lines that may be stored: {0}. Sending them again can create duplicates.', doubtful));
  if (skipped !== '') texts.push(l10n.t('Lines that were not sent: {0}.', skipped));
  const [firstLine, lastAttempted] = [lines[0], attempted.at(-1)];
  if (lastAttempted !== undefined) texts.push(l10n.t('Nothing after line {0} was sent.', lastAttempted));
  else if (firstLine !== undefined) texts.push(l10n.t('The first unsent message is in line {0}.', firstLine));
  return texts;
}

function formatRanges(
  lines: readonly number[],
  isIncluded: (index: number) => boolean,
  l10n: Localizer,
): string {
  const ranges: { readonly first: number; last: number }[] = [];
  for (const [index, line] of lines.entries()) {
    if (!isIncluded(index)) continue;
    const range = ranges.at(-1);
    if (range !== undefined && isIncluded(index - 1)) range.last = line;
    else ranges.push({ first: line, last: line });
  }
  if (ranges.length > maxListedRanges)
    return l10n.t('some of {0}', `${ranges[0]?.first}-${ranges.at(-1)?.last}`);
  return ranges.map(({ first, last }) => (first === last ? first : `${first}-${last}`)).join(', ');
}
