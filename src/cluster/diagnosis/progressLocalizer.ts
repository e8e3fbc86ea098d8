/** The part of a `FormattingLocalizer` that this pure folder needs. It cannot import that file. */
import type { Localizer } from '../../base/localizer.ts';

export interface ProgressLocalizer extends Localizer {
  count(value: number): string;
  time(timestampMs: number): string;
}
