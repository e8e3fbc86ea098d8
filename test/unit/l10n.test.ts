/** Checks that every user-facing string has a Korean translation with the same placeholders. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');
const source = join(root, 'src');
const code = ['src', 'webview'].flatMap((folder) => readSources(join(root, folder)));
const korean = readTable('l10n/bundle.l10n.ko.json');

function readTable(path: string): Readonly<Record<string, string>> {
  return JSON.parse(readFileSync(join(root, path), 'utf8'));
}

function readSources(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => readFileSync(join(folder, name), 'utf8'));
}

/** Returns the value of a string literal. */
function unquote(literal: string): string {
  const inside = literal.slice(1, -1);
  return inside.replace(/\\(.)/g, (_, letter: string) => (letter === 'n' ? '\n' : letter));
}

/** Returns the string literals that are passed directly to `l10n.t`. */
function findLocalizedStrings(): readonly string[] {
  const call = /\b(?:l10n|words)\.t\(\s*('(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*")/g;
  return code.flatMap((text) => [...text.matchAll(call)].map(([, literal = '']) => unquote(literal)));
}

/** Returns the message templates of the pure modules, which reach `l10n.t` through variables. */
function findMessageTemplates(): readonly string[] {
  const sentence = /('(?:[^'\\\n]|\\.)*\{0\}(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*\{0\}(?:[^"\\\n]|\\.)*")/g;
  return ['formats/naming', 'analysis/scan', 'formats/kafkaFile', 'formats/messages'].flatMap((folder) =>
    readSources(join(source, folder)).flatMap((text) =>
      [...text.matchAll(sentence)]
        .map(([literal]) => unquote(literal))
        .filter((text) => /[a-z]{2}/.test(text)),
    ),
  );
}

function listPlaceholders(text: string): string {
  return [...new Set(text.match(/\{\d+\}/g) ?? [])].toSorted().join();
}

/** Both forms of a particle, as in `이(가)`, `(으)로` or `을/를`. */
const doubleParticle = /\([이가을를은는과와으]\)|\(으?로\)|이\/가|을\/를|은\/는|과\/와|와\/과/;

/**
 * A particle whose form depends on the final sound of a placeholder's value. `이지만`, `이고`, `이며` and
 * `이어야` are correct after every sound.
 */
const particleAfterPlaceholder =
  /\{\d+\}["'`”’)\]*]*(?:이(?!지만|고|며|어야)|가(?!지)|[을를은는과와으로라란랑나며면여였예])/;

function findKoreanTexts(pattern: RegExp): readonly string[] {
  const texts = [korean, readTable('package.nls.ko.json')].flatMap((table) => Object.values(table));
  return texts.filter((text) => pattern.test(text));
}

describe('the Korean translation', () => {
  it('covers every string in the code', () => {
    assert.ok(
      findLocalizedStrings().length > 500 && findMessageTemplates().length > 30,
      'the search found too few strings',
    );
    assert.deepEqual(
      [...findLocalizedStrings(), ...findMessageTemplates()].filter((text) => korean[text] === undefined),
      [],
    );
  });

  it('has no unused strings', () => {
    const allCode = code.join('\n').replaceAll("\\'", "'");
    // A search of all code is slow, so it is only for the strings that are not passed directly.
    const localized = new Set(findLocalizedStrings());
    const unused = Object.keys(korean).filter(
      (text) =>
        !localized.has(text) && !allCode.includes(text.replaceAll('\n', '\\n').replaceAll('\\d', '\\\\d')),
    );
    assert.deepEqual(unused, []);
  });

  it('can translate every text of the webview, because none is computed', () => {
    const computed = readSources(join(root, 'webview')).flatMap(
      (text) => text.match(/\bl10n\.t\(\s*[^\s'"].*/g) ?? [],
    );
    assert.deepEqual(computed, []);
  });

  it('preserves the placeholders', () => {
    const wrong = Object.entries(korean).filter(
      ([text, translated]) => listPlaceholders(text) !== listPlaceholders(translated),
    );
    assert.deepEqual(wrong, []);
  });

  it('has no double particles', () => {
    for (const text of ['값이(가)', '{0}을(를)', '{0}(으)로', '{0}(이)라는', '값은/는']) {
      assert.match(text, doubleParticle);
    }
    assert.deepEqual(findKoreanTexts(doubleParticle), []);
  });

  it('attaches a particle with two forms to a noun, as in "{0} 토픽이", and never to a placeholder', () => {
    for (const text of ['{0}이 없습니다', '"{0}"를', '스키마({0})로', '{0}이라는']) {
      assert.match(text, particleAfterPlaceholder);
    }
    assert.deepEqual(findKoreanTexts(particleAfterPlaceholder), []);
  });

  it('covers every string in the manifest', () => {
    const manifest = readFileSync(join(root, 'package.json'), 'utf8');
    const keys = [...manifest.matchAll(/"%([^%"]+)%"/g)].map(([, key = '']) => key);
    for (const path of ['package.nls.json', 'package.nls.ko.json']) {
      assert.deepEqual(Object.keys(readTable(path)).toSorted(), [...new Set(keys)].toSorted(), path);
    }
  });
});
