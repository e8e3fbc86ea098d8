/** Tests how `npm start` chooses its language. */
import assert from 'node:assert/strict';
import { chooseLanguage } from '../../scripts/displayLanguage.ts';

describe('the language of npm start', () => {
  for (const [args, systemLocale, language, warningCount] of [
    ['', 'ko-KR', 'ko', 0],
    ['', 'en-US', 'en', 0],
    ['', 'kok-IN', 'en', 0],
    ['--browser --locale ko --used', 'en-US', 'ko', 0],
    ['--locale=KO_kr.UTF-8', 'en-US', 'ko', 0],
    ['--locale en', 'ko-KR', 'en', 0],
    ['--locale fr', 'ko-KR', 'en', 1],
    ['--locale', 'en-US', 'en', 1],
  ] as const) {
    it(`is ${language} with "${args}" on a ${systemLocale} system`, () => {
      const warnings: string[] = [];
      const output = { write: (text: string) => warnings.push(text) };
      assert.equal(chooseLanguage(args.split(' '), systemLocale, output), language);
      assert.equal(warnings.length, warningCount);
    });
  }
});
