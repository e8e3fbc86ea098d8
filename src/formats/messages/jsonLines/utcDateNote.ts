/** The note about the UTC time of a timestamp in a file, if it has an ambiguous zone or is only a date. */
import type { Localizer } from '../../../base/localizer.ts';
import { describeDoubtfulTime, differsFromLocalDate } from '../../../base/parseTime.ts';
import type { ParsedMessage } from './readJsonLine.ts';

const dayMs = 86_400_000;

/** Returns undefined if the timestamp has the same meaning in a field. */
export function describeUtcDate(timestamp: string, l10n: Localizer): string | undefined {
  if (!differsFromLocalDate(timestamp)) return describeDoubtfulTime(timestamp, l10n);
  return l10n.t(
    'The date {0} means midnight UTC, not local midnight. To choose the time zone, write it like {0}T00:00Z or {0}T00:00+09:00.',
    timestamp,
  );
}

/** Like `describeUtcDate`, for a message of a file. */
export function describeMessageUtcDate(
  { message, members }: ParsedMessage,
  l10n: Localizer,
): string | undefined {
  if (message.timestamp === undefined) return undefined;
  const source = members.get('timestamp') ?? 'null';
  // Files can have millions of rows, so a source is parsed again only at midnight UTC or with a zone name.
  if (message.timestamp % dayMs !== 0 && !/[a-z]t\b/i.test(source)) return undefined;
  return describeUtcDate(String(JSON.parse(source)), l10n);
}
