/** A text that is translated when it is shown, so the code that creates it needs no localizer. */
import type { Localizer } from '../base/localizer.ts';

export type LocalizableText = (l10n: Localizer) => string;
