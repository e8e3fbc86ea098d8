/** Tests the snippets, the keyword reference and the grammar of the `.kafka` language. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { faker } from '@faker-js/faker/locale/en';
import { findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import {
  clockVariables,
  keywordTerms,
  pragmaTerms,
  propertyTerms,
} from '../../../../src/formats/kafkaFile/vocabulary.ts';
import { createTemplateFunctions } from '../../../../src/services/run/templateFunctions.ts';

interface Snippet {
  readonly prefix: string;
  readonly body: readonly string[];
}

const media = join(import.meta.dirname, '../../../../media');
const read = (name: string): unknown => JSON.parse(readFileSync(join(media, name), 'utf8'));
const snippets = Object.values(read('kafka.snippets.json') as Readonly<Record<string, Snippet>>);

/** Returns the text that the editor inserts if every placeholder keeps its default. */
function expandSnippet({ body }: Snippet): string {
  return body
    .join('\n')
    .replace(/\$0/g, '')
    .replace(/\$\{\d+\|([^,|]*)[^}]*\|\}/g, '$1')
    .replace(/\$\{\d+:((?:\\.|[^}\\])*)\}/g, '$1')
    .replace(/\\([\\}$])/g, '$1');
}

describe('snippets', () => {
  it('includes the standard prefixes', () => {
    const prefixes = snippets.map(({ prefix }) => prefix);
    for (const prefix of ['producer', 'json-producer', 'consumer', 'comment', 'separator']) {
      assert.ok(prefixes.includes(prefix), prefix);
    }
  });

  for (const snippet of snippets) {
    it(`${snippet.prefix} inserts a file without problems`, () => {
      const file = parseKafkaFile(expandSnippet(snippet));
      assert.deepEqual(findFileProblems(file, createTemplateFunctions(faker)), []);
      const isBlock = !['comment', 'separator'].includes(snippet.prefix);
      assert.equal(file.blocks.length, isBlock ? 1 : 0);
    });
  }

  it('inserts valid JSON for json-producer once the templates are rendered', () => {
    const json = snippets.find(({ prefix }) => prefix === 'json-producer');
    assert.ok(json);
    const [block] = parseKafkaFile(expandSnippet(json)).blocks.map(({ block }) => block);
    const value = block?.kind === 'producer' ? (block.value?.text ?? '') : '';
    JSON.parse(value.replace('{{string.uuid}}', 'x').replace('{{$timestamp}}', '1'));
  });
});

describe('property and pragma reference', () => {
  const terms = [...propertyTerms, ...pragmaTerms];

  it('has a row in the manual for each term', () => {
    const manual = readFileSync(join(media, '..', 'docs', 'reference', 'kafka-files.md'), 'utf8');
    const rows = terms.map(
      ({ example, locations, description }) =>
        `| \`${example}\` | ${locations.join(', ')} | ${description} |`,
    );
    assert.deepEqual(
      rows.filter((row) => !manual.includes(row)),
      [],
    );
  });

  it('has a Korean translation for each description', () => {
    const korean = Object(read('../l10n/bundle.l10n.ko.json'));
    const all = [
      ...keywordTerms,
      ...clockVariables,
      ...terms,
      ...terms.flatMap(({ choices = [] }) => choices),
    ];
    assert.deepEqual(
      all.filter(({ description }) => description !== undefined && !(description in korean)),
      [],
    );
  });

  it('has a grammar pattern for each property', () => {
    const { repository } = Object(read('kafka.tmLanguage.json'));
    for (const { example, locations } of propertyTerms) {
      for (const location of locations) {
        const patterns: readonly { readonly begin: string }[] = repository[`${location}-property`].patterns;
        assert.ok(
          patterns.some(({ begin }) => new RegExp(begin).test(example)),
          example,
        );
      }
    }
  });
});

describe('TextMate grammar', () => {
  it('contains only valid regular expressions and defined includes', () => {
    const grammar = read('kafka.tmLanguage.json') as {
      readonly repository: Readonly<Record<string, unknown>>;
    };
    const visit = (value: unknown, key: string): void => {
      if (typeof value === 'string' && ['match', 'begin', 'end'].includes(key)) {
        assert.ok(new RegExp(value));
      } else if (typeof value === 'string' && key === 'include') {
        assert.ok(grammar.repository[value.slice(1)], value);
      } else if (typeof value === 'object' && value !== null) {
        for (const [name, inner] of Object.entries(value)) visit(inner, name);
      }
    };
    visit(grammar, '');
  });
});
