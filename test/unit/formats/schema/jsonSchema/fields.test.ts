/** Tests the types of a JSON Schema's fields. They determine the types of CSV cells. */
import assert from 'node:assert/strict';
import { readSchema } from '../../../../../src/formats/schema/kinds.ts';

describe('the fields of a JSON Schema', () => {
  const [none, text] = [{ type: 'null' }, { type: 'string' }];
  for (const [title, field, expected] of [
    ['oneOf', { oneOf: [none, text] }, 'null | string'],
    ['a reference in anyOf', { anyOf: [none, { $ref: '#/definitions/text' }] }, 'null | string'],
    ['an optional array', { anyOf: [{ type: 'array', items: text }, none] }, 'array | null'],
    ['a type that restricts its branches', { ...text, anyOf: [none, text] }, 'string'],
    ['an optional date', { type: ['string', 'null'], format: 'date' }, 'string (date) | null'],
    ['a format that may be empty', { ...text, format: 'password' }, 'string'],
    ['a date or any text', { anyOf: [{ ...text, format: 'date' }, text] }, 'string'],
  ] as const)
    it(`have all types of ${title}`, () => {
      const source = JSON.stringify({ properties: { field }, definitions: { text } });
      const schema = readSchema({ kind: 'JSON', text: source, references: [] });
      assert.equal(schema.fieldsAt([])[0]?.type, expected);
    });
});
