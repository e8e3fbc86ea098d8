/** The note about the UTC time of a timestamp in a file, if it is only a date. */
import type { Localizer } from '../../../base/localizer.ts';
import { differsFromLocalDate } from '../../../base/time/parseTime.ts';
import type { Zone } from '../../../base/time/timeZone.ts';
import type { ParsedMessage } from './readJsonLine.ts';

const dayMs = 86_400_000;

/** Returns undefined if the timestamp has the same meaning in a field. */
export function describeUtcDate(
  timestamp: string,
  l10n: Localizer,
  zone: Zone = 'process',
): string | undefined {
  if (!differsFromLocalDate(timestamp, zone)) return undefined;
  return l10n.t(
    'The date {0} means midnight UTC, not local midnight. To choose the time zone, write it like {0}T00:00Z or {0}T00:00+09:00.',
    timestamp,
  );
}

/** Like `describeUtcDate`, for a message of a file. */
export function describeMessageUtcDate(
  { message, members }: ParsedMessage,
  l10n: Localizer,
  zone?: Zone,
): string | undefined {
  // Files can have millions of rows, so a source is parsed again only at midnight UTC.
  if (message.timestamp === undefined || message.timestamp % dayMs !== 0) return undefined;
  return describeUtcDate(String(JSON.parse(members.get('timestamp') ?? 'null')), l10n, zone);
}
