/** Checks that each kind of rule accepts the same values as its JSON Schema, and the generated schemas. */
import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { Ajv } from 'ajv';
import { generateJsonSchemas } from '../../../../scripts/jsonSchemas.ts';
import { isObject } from '../../../../src/base/json/isObject.ts';
import { parseJson } from '../../../../src/formats/schema/exactJson.ts';
import {
  boolean,
  both,
  either,
  integer,
  type JsonRule,
  listOf,
  mapOf,
  matching,
  objectOf,
  oneOf,
  onlyTrue,
  string,
} from '../../../../src/formats/schema/jsonRules.ts';

const editorKeywords = [
  'allowComments',
  'allowTrailingCommas',
  'defaultSnippets',
  'enumDescriptions',
  'patternErrorMessage',
];
/** In strict mode, Ajv rejects a misspelled keyword. */
const ajv = new Ajv({ keywords: editorKeywords, strictTypes: false, validateFormats: false });

describe('a JSON rule', () => {
  const expected = () => 'valid';
  const number = integer(1, 2);
  const word = matching(/^a\/?$/, expected, '');
  const rules: Readonly<Record<string, JsonRule>> = {
    boolean,
    onlyTrue,
    integer: number,
    string: string(expected),
    matching: word,
    oneOf: oneOf(['a', 'b']),
    listOf: listOf(number, '', { minItems: 1, maxItems: 2 }),
    mapOf: mapOf(number, '', word),
    objectOf: objectOf({ a: number }, '', { required: ['a'] }),
    'objectOf with other keys': objectOf({ a: number }, '', { otherKeys: boolean }),
    both: both(string(expected), word),
    either: either(number, listOf(number, '')),
  };
  const scalars = [null, true, false, 0, 1, 1.5, 2, 3, '', 'a', 'a/', 'b'];
  const containers = scalars.flatMap((item) => [
    [item],
    { a: item },
    { b: item },
    { a: 1, constructor: item },
  ]);
  const values = [...scalars, ...containers, {}, [], [1, 1], [1, 1, 1]];

  for (const [name, rule] of Object.entries(rules)) {
    it(`accepts the same values as its schema: ${name}`, () => {
      const validate = ajv.compile(rule.schema);
      const accepted = values.filter((value) => {
        const { node } = parseJson(JSON.stringify(value));
        assert.ok(node);
        return rule.check(node, '').length === 0;
      });
      assert.ok(accepted.length > 0);
      assert.deepEqual(
        accepted,
        values.filter((value) => validate(value)),
      );
    });
  }
});

describe('the generated JSON Schemas', () => {
  function listUndescribedKeys(schema: unknown): readonly string[] {
    if (typeof schema !== 'object' || schema === null) return [];
    const properties = isObject(schema) && isObject(schema.properties) ? schema.properties : {};
    const keys = Object.entries(properties)
      .filter(([key, property]) => key !== '$schema' && !(isObject(property) && property.description))
      .map(([key]) => key);
    // The map of keys is not a schema itself, and can have a key that is named "properties".
    const children = Object.values(schema).filter((child) => child !== properties);
    return [...keys, ...[...children, ...Object.values(properties)].flatMap(listUndescribedKeys)];
  }

  for (const [path, schema] of generateJsonSchemas()) {
    it(`${basename(path)} is valid, and describes every key for hovers`, () => {
      ajv.compile(schema);
      assert.deepEqual(listUndescribedKeys(schema), []);
    });
  }
});
