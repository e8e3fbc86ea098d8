/**
 * A browser that Linux has started with `LANG=C.UTF-8` says that its language is `en-US@posix`, which `Intl`
 * does not take. The library that draws charts hands that on while it loads: this is to be imported before
 * it.
 */
import { normalizeLanguage } from './words.ts';

const { language } = navigator;
if (normalizeLanguage(language) !== language) {
  Object.defineProperty(navigator, 'language', { value: normalizeLanguage(language) });
}
