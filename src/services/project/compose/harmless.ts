/** Separates the import's harmless notes from its warnings. */
import type { LocalizableText } from '../../../base/localizer.ts';

/** Marks a note that requires no action, because the project works as before. Other notes are warnings. */
export function harmless(text: LocalizableText): LocalizableText {
  const note: LocalizableText = (l10n) => text(l10n);
  return Object.assign(note, { isHarmless: true });
}

export const isHarmless = (note: LocalizableText) => 'isHarmless' in note;
