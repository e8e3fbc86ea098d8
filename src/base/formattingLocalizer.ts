/** A localizer that also formats numbers and times. */

import { englishLocalizer, type Localizer } from './localizer.ts';
import { toDateTimeText, toTimeText } from './time/timeText.ts';
import { getZoneName, processZones, type UserZones } from './time/timeZone.ts';

export interface FormattingLocalizer extends Localizer, UserZones {
  /** A language tag such as `ko`. */
  readonly language: string;
  /** Formats a count with digit grouping. Not for offsets, which are identifiers. */
  count(value: number): string;
  /** Formats a time as `14:02:10`, with its date unless it is from today. The dashboard does the same. */
  time(timestampMs: number): string;
  /** Formats a timestamp with its date, such as `2026-03-01 14:02:10`. */
  dateTime(timestampMs: number): string;
  /** Like `dateTime`, followed by the name of the zone. It confirms a time that the user has typed. */
  zonedDateTime(timestampMs: number): string;
}

/** Adds number and time formatting to a localizer. */
export function createFormattingLocalizer(
  l10n: Localizer,
  language: string,
  { getLocalZone, getShownZone }: UserZones = processZones,
): FormattingLocalizer {
  // The first number format of a process is slow to create, so it is not created at startup.
  let format: Intl.NumberFormat | undefined;
  return {
    language,
    t: (message, ...values) => l10n.t(message, ...values),
    count(value) {
      format ??= new Intl.NumberFormat(language);
      return format.format(value);
    },
    time: (timestampMs) => toTimeText(timestampMs, getShownZone(), Date.now()),
    dateTime: (timestampMs) => toDateTimeText(timestampMs, getShownZone()),
    zonedDateTime: (timestampMs) =>
      `${toDateTimeText(timestampMs, getShownZone())} ${getZoneName(getShownZone())}`,
    getLocalZone,
    getShownZone,
  };
}

/** Formats texts for the command line, the package and logs. */
export const englishFormatter = createFormattingLocalizer(englishLocalizer, 'en-GB');
