/**
 * Fixes `navigator.language`. With `LANG=C.UTF-8` on Linux, the browser reports `en-US@posix`, which `Intl`
 * rejects. uPlot passes that value to `Intl` while it loads, so this module must be imported first.
 */
import { normalizeLanguage } from './format.ts';

const { language } = navigator;
if (normalizeLanguage(language) !== language) {
  Object.defineProperty(navigator, 'language', { value: normalizeLanguage(language) });
}
