/** Selects the translations for the language of a browser. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fillPlaceholders, type Localizer } from '../../base/localizer.ts';
import type { Translations } from '../../views/dashboard/dashboardProtocol.ts';

export interface PageLanguage {
  /** A valid BCP 47 tag. */
  readonly language: string;
  readonly translations: Translations;
  readonly l10n: Localizer;
}

const maxTagLength = 35;

/** Returns a function that maps a page's language tag to its texts. The Korean texts load on first use. */
export function createLanguageSelector(packageRoot: string): (tag: string) => PageLanguage {
  let korean: Readonly<Record<string, string>> | undefined;
  const loadKorean = (): Readonly<Record<string, string>> => {
    korean ??= JSON.parse(readFileSync(join(packageRoot, 'l10n', 'bundle.l10n.ko.json'), 'utf8'));
    return korean ?? {};
  };
  return (tag) => {
    const locale = parseLocale(tag);
    const language = locale.baseName;
    const translations = locale.language === 'ko' ? loadKorean() : {};
    const l10n: Localizer = {
      t: (message, ...values) => fillPlaceholders(translations[message] ?? message, ...values),
    };
    return { language, translations, l10n };
  };
}

function parseLocale(tag: string): Intl.Locale {
  try {
    return new Intl.Locale(tag.slice(0, maxTagLength));
  } catch {
    return new Intl.Locale('en');
  }
}
