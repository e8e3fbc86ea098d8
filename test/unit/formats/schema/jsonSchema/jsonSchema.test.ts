/** Tests JSON Schema validation, drafts, references, patterns, examples and limits. */
// @slow

import assert from 'node:assert/strict';
import { findSchemaProblems, readSchema } from '../../../../../src/formats/schema/kinds.ts';
import { $schema, closed, nullable, open, source, string } from './schemas.ts';

function problems(schema: object | string, value: string, references = {}): string {
  const reported = readSchema(source(schema, references)).encode(value).problems ?? [];
  return reported.map(({ start, end, message }) => `${value.slice(start, end)} ${message}`).join('\n');
}

describe('JSON Schema validation', () => {
  it('reports each problem at its range', () => {
    const schema = closed(
      {
        note: nullable(string),
        at: nullable({ ...string, format: 'date' }),
        state: { enum: ['NEW', 'PAID'] },
      },
      { required: ['id'] },
    );
    assert.deepEqual(problems(schema, '{"note": 5, "at": "today", "state": "x", "nmae": 1}').split('\n'), [
      '{ The required property "id" is missing.',
      '5 note: Expected null or string, found number.',
      '"today" at: Expected the format date, such as "2025-01-31".',
      '"x" state: Expected "NEW" or "PAID".',
      '"nmae" The schema has no property "nmae". Remove or rename it.',
    ]);
  });

  it('keeps the precision of numbers', () => {
    assert.match(problems('{"maximum": 9007199254740992}', '9007199254740993'), /at most/);
    assert.equal(problems({ multipleOf: 0.01 }, '19.99'), '');
    assert.equal(problems({ multipleOf: 8, type: 'integer' }, '1e999999999'), '');
    const schema = readSchema(source({}));
    const encoded = schema.encode('[9007199254740993, 1.10]');
    assert.ok(encoded.problems === undefined);
    assert.equal(schema.decode(encoded.bytes), '[9007199254740993,1.10]');
    assert.throws(() => schema.decode(Uint8Array.of(255)), /not UTF-8/);
  });

  it('follows the draft of the schema', () => {
    assert.match(problems({ minimum: 1, exclusiveMinimum: true }, '1'), /more than 1/);
    assert.match(problems({ items: [string], additionalItems: false }, '["a", 2]'), /^2 /);
    assert.match(problems({ dependencies: { a: ['b'] } }, '{"a": 1}'), /"b" is missing/);
    const refWithSiblings = {
      $ref: '#/$defs/a',
      $defs: { a: open({ a: true }) },
      unevaluatedProperties: false,
    };
    assert.equal(problems(refWithSiblings, '{"a": 1, "b": 2}'), '');
    assert.match(problems({ $schema, ...refWithSiblings }, '{"a": 1, "b": 2}'), /^"b" /);
    assert.match(
      problems({ $schema, allOf: [{ prefixItems: [true] }], unevaluatedItems: false }, '[1, 2]'),
      /^2 /,
    );
  });

  it('resolves pointers, anchors, IDs and references', () => {
    const references = { 'b.json': { $id: 'urn:b', $defs: { 'a/ b': { ...string, $anchor: 'text' } } } };
    for (const $ref of ['b.json#/$defs/a~1%20b', './b.json#text', 'urn:b#text']) {
      assert.equal(problems({ $ref }, '1', references), '1 Expected string, found number.');
    }
    assert.match(problems({ $ref: 'c.json' }, '1'), /"c.json" was not found/);
    assert.match(findSchemaProblems(source({ $ref: '#/%' }))[0]?.message ?? '', /not found/);
  });

  it('resolves a reference to the ID of the schema itself', () => {
    const schema = {
      $id: 'https://example.com/span.json',
      items: { $ref: 'span.json#/definitions/id' },
      definitions: { id: string },
    };
    assert.equal(problems(schema, '[1]'), '1 [0]: Expected string, found number.');
  });

  it('ignores an ID next to a reference before draft 2019-09', () => {
    const schema = {
      $id: 'https://example.com/a/',
      items: { $id: 'https://example.com/b/', $ref: 'id.json' },
    };
    const references = {
      'https://example.com/a/id.json': string,
      'https://example.com/b/id.json': { type: 'null' },
    };
    assert.match(problems(schema, '[1]', references), /Expected string/);
    assert.match(problems({ $schema, ...schema }, '[1]', references), /Expected null/);
  });

  it('validates a value against the meta-schema of a draft', () => {
    for (const $ref of [$schema, 'http://json-schema.org/draft-04/schema#']) {
      const schema = open({ first: { $ref }, second: { $ref } });
      assert.equal(problems(schema, '{"first": {"items": [true], "required": ["a"], "other": 1}}'), '');
      assert.match(problems(schema, '{"first": {"properties": {"a": {"type": "text"}}}}'), /^"text" /);
      assert.match(problems(schema, '{"second": {"maxItems": -2}}'), /^-2 /);
    }
  });

  it('applies only the vocabularies of a custom meta-schema', () => {
    const schema = { $schema: 'urn:meta', properties: { a: { maxLength: 1, format: 'date' }, b: false } };
    const check = (vocabulary: string, value: string) => {
      const $vocabulary = { [`https://json-schema.org/draft/2020-12/vocab/${vocabulary}`]: true };
      return problems(schema, value, { 'meta.json': { $schema, $id: 'urn:meta', $vocabulary } });
    };
    assert.equal(check('applicator', '{"a": "today"}'), '');
    assert.match(check('applicator', '{"b": 1}'), /no property "b"/);
    assert.match(check('validation', '{"a": "today"}'), /^"today" a: The length must be at most 1.$/);
    assert.match(check('format-assertion', '{"a": "today"}'), /^"today" a: Expected the format date/);
  });

  it('uses a format of draft 2020-12 only for examples', () => {
    const schema = { $schema, ...string, format: 'date' };
    assert.equal(problems(schema, '"today"'), '');
    assert.equal(readSchema(source(schema)).example(), '"2025-01-31"');
  });

  it('limits recursion, regular expressions and evaluation steps', () => {
    assert.match(problems({ $ref: '#' }, '1'), /leads to itself/);
    assert.match(problems({ pattern: '^(a+)+$' }, `"${'a'.repeat(100)}!"`), /that matches/);
    assert.equal(problems({ pattern: '^(?!a)' }, '"b"'), '');
    const steps = Array.from({ length: 40 }, (_, index) => ({
      allOf: Array(2).fill({ $ref: `#/steps/${index + 1}` }),
    }));
    assert.match(
      problems({ $ref: '#/steps/0', steps: [...steps, true] }, `"${'a'.repeat(10_000)}"`),
      /2000000 steps/,
    );
  });

  it('generates a valid example', () => {
    const schema = closed({
      mail: nullable({ ...string, format: 'email' }),
      count: { type: 'integer', exclusiveMinimum: 10, multipleOf: 5 },
      currency: { ...string, pattern: '^[A-Z]{3}$' },
      both: { allOf: [open({ a: { default: 7 } }), open({ b: { enum: ['x'] } })] },
      parts: { type: 'array', items: { $ref: '#' } },
      next: { $ref: '#' },
    });
    assert.deepEqual(JSON.parse(readSchema(source(schema)).example()), {
      mail: 'name@example.com',
      count: 15,
      currency: 'AAA',
      both: { a: 7, b: 'x' },
      parts: [],
    });
  });
});

describe('JSON Schema patterns', () => {
  const matches = (pattern: string, text: string) => problems({ pattern }, JSON.stringify(text)) === '';
  const texts = [...'aZé7٣ .-\t\v\r\n\b\u00a0\u2028\ufeffλ한😀', '', '\\s', 'Anna\u00a0Berg', '123'];
  const patterns =
    String.raw`\s \S [\s] [^\s] [\S] [^\S\n] [a\s.-] \\s . \. [.] [^] [] [\b] [\]\s] \w \d \S+\s\S+
    \p{Letter}+ \P{Letter} \p{Lu} [^\p{Letter}\d] \p{Script=Greek} \p{sc=Hang} \p{gc=Nd} \p{Emoji_Presentation}
    \uD83D\uDE00 [\uD83D\uDE00-\uD83D\uDE4F] \u{1F600} \u00e9`.split(/\s+/);

  for (const pattern of patterns) {
    it(`matches ${pattern} as JavaScript does`, () => {
      const expected = new RegExp(`^${pattern}$`, 'u');
      assert.deepEqual(
        texts.filter((text) => matches(expected.source, text)),
        texts.filter((text) => expected.test(text)),
      );
    });
  }

  it('supports the inline flags and script names of RE2', () => {
    assert.deepEqual(
      ['\n', 'ab'].map((text) => matches('(?s)^.$', text)),
      [true, false],
    );
    assert.deepEqual(
      ['λ', 'a'].map((text) => matches('\\p{Greek}', text)),
      [true, false],
    );
  });

  it('counts the size of Unicode properties against the limit', () => {
    const allOf = ['a', 'b'].map((prefix) => ({ pattern: prefix + '\\p{Letter}'.repeat(190) }));
    assert.match(problems({ allOf }, '"a"'), /2000000 steps/);
  });
});
