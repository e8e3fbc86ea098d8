/** Selects the language in which `npm start` shows Eddy, without downloading a language pack. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { errorMessage } from '../src/base/errors.ts';
import launcher from './runningSample/launcher/package.json' with { type: 'json' };
import type { StepOutput } from './runStep.ts';

export type DisplayLanguage = 'en' | 'ko';

/** The option `--locale` overrides the system's locale. */
export function chooseLanguage(args: string[], systemLocale: string, output: StepOutput): DisplayLanguage {
  const { locale } = parseArgs({ args, options: { locale: { type: 'string' } }, strict: false }).values;
  const [language] = String(locale ?? systemLocale)
    .toLowerCase()
    .split(/[-_.]/);
  if (language === 'en' || language === 'ko') return language;
  if (locale !== undefined) output.write('Using English: --locale must be "en" or "ko".\n');
  return 'en';
}

/**
 * Registers the launcher's empty language pack in a profile. Extensions then use their Korean texts, and
 * VS Code's own menus stay English. Call it after installing extensions, which can rewrite the list of packs.
 *
 * Desktop VS Code reads that list before it scans the extensions, so the launcher's manifest is not enough.
 * The manifest must still declare the pack. Otherwise, uninstalling any extension would reset the language
 * in the user's own `argv.json`.
 *
 * @returns The value for VS Code's `--locale`, which is English if the pack cannot be registered.
 */
export function prepareLanguage(
  userData: string,
  language: DisplayLanguage,
  output: StepOutput,
): DisplayLanguage {
  if (language === 'en') return language;
  const { publisher, name, version } = launcher;
  const pack = {
    hash: name,
    extensions: [{ extensionIdentifier: { id: `${publisher}.${name}` }, version }],
    translations: {
      vscode: join(import.meta.dirname, 'runningSample', 'launcher', 'emptyTranslations.json'),
    },
  };
  try {
    mkdirSync(userData, { recursive: true });
    writeFileSync(join(userData, 'languagepacks.json'), JSON.stringify({ [language]: pack }));
    return language;
  } catch (error) {
    output.write(`Using English, because the language cannot be set: ${errorMessage(error)}\n`);
    return 'en';
  }
}
