/** Tests that the correction of an invalid expression keeps its meaning, and that unclear texts get none. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../../src/base/localizer.ts';
import { parseKafkaFile } from '../../../../../../src/formats/kafkaFile/parse.ts';
import { appendCorrection } from '../../../../../../src/formats/messages/filter/describeFilterWarning.ts';
import {
  compileExpression,
  compileSelector,
} from '../../../../../../src/formats/messages/filter/expression.ts';
import { expressionProblems } from '../../../../../../src/services/run/expectations/expressions.ts';
import { record } from '../../../../views/dashboard/messages/recordFixtures.ts';

const parcel = record(0, {
  key: 'box-7',
  value: {
    kg: 4,
    max: 9,
    type: 'AIR',
    note: 'a and b = c',
    tags: ['cold'],
    도시: '부산',
    'zip-code': '1',
    day: '2026-03-04',
  },
  headers: { 'content-type': 'json', 'x-b3-1': 'f' },
});

function correct(text: string): string | undefined {
  const compiled = compileExpression(text);
  if ('error' in compiled) return compiled.error.suggestion;
  const result = compiled.test(parcel);
  assert.ok(typeof result === 'object', 'The expression needs no correction.');
  return result.suggestion;
}

describe('corrected expressions', () => {
  for (const [text, expected] of Object.entries({
    'WHERE kg<>5 AND (kg=1 OR max>kg);': 'value.kg != 5 && (value.kg == 1 || value.max > value.kg)',
    "note = 'a and b = c'": "value.note == 'a and b = c'",
    'not kg = 5 and not tombstone': '!(value.kg == 5) && !tombstone',
    'kg between 4 and 5 and max = 9': 'value.kg >= 4 && value.kg <= 5 && value.max == 9',
    'kg not between 1 and 3': '!(value.kg >= 1 && value.kg <= 3)',
    'type in (AIR, "SEA")': 'value.type in ["AIR", "SEA"]',
    'not(kg = 5) and not도시 = nil': '!(value.kg == 5) && value["not도시"] == null',
    'kg NOT IN (1)': '!(value.kg in [1])',
    'kg is not NULL and owner is null': 'value.kg != null && value.owner == null',
    "key like 'box%' and key like '%7'": 'key.startsWith("box") && key.endsWith("7")',
    "note not like '%z%'": '!value.note.contains("z")',
    "key not like 'b.x_7'": '!key.matches("(?s)^b\\\\.x.7$")',
    "key ilike 'BOX%'": 'key.matches("(?is)^BOX.*$")',
    'LOWER(type) = “air”': 'value.type.lowerAscii() == "air"',
    'type == "AIR"': 'value.type == "AIR"',
    'type(value.note) = string': 'type(value.note) == string',
    'value.owner?.id === undefined': 'value.owner.id == null',
    'tags.some((tag) => tag !== "hot")': 'value.tags.exists(tag, tag != "hot")',
    '![1, 2].includes(kg)': '!(value.kg in [1, 2])',
    'key.includes("x")': 'key.contains("x")',
    'value.tags.length > 0': 'value.tags.size() > 0',
    'key == box-7': 'key == "box-7"',
    'value.도시 == 부산': 'value["도시"] == "부산"',
    'value.zip-code == "1"': 'value["zip-code"] == "1"',
    'headers.content-type == "json"': 'headers["content-type"] == "json"',
    'headers.x-b3-1 == "f"': 'headers["x-b3-1"] == "f"',
    'value.max-value.kg-1 = 4': 'value.max - value.kg - 1 == 4',
    'timestamp(day) between "2026-03-01" and "2026-04-01"':
      'timestamp(value.day) >= timestamp("2026-03-01") && timestamp(value.day) <= timestamp("2026-04-01")',
  })) {
    it(`corrects ${text}`, () => {
      assert.equal(correct(text), expected);
      const compiled = compileExpression(expected);
      assert.equal('test' in compiled && compiled.test(parcel), true);
    });
  }

  it('keeps the meaning of includes() for both lists and strings', () => {
    const results = ['tags.includes("cold")', 'tags.includes("old")', 'note.includes("and")'].map((text) => {
      const compiled = compileExpression(correct(text) ?? '');
      return 'test' in compiled && compiled.test(parcel);
    });
    assert.deepEqual(results, [true, false, true]);
  });

  for (const text of [
    'Busan',
    'not found',
    'kg = max',
    'max-kg > 1',
    'not-before > 5',
    'type != AIR and SEA',
    'zone between A and C',
    'value.day < today',
    'valeu.kg == 4',
    'ofset > 3',
    'header.id == "1"',
    'kg = 007',
    'day > 2026-11-22',
    'type = AIR or SEA',
    `"type" = 'AIR'`,
    'value.host = example.com',
    'value.mime = text/plain',
    'message.value.kg = 4',
    'value.tags.exists(tag, name = "a")',
    'kg = 4 order by max',
    'offset = "a"',
    'offset + 1;',
  ]) {
    it(`offers nothing for ${text}`, () => assert.equal(correct(text), undefined));
  }

  it('corrects a search in unknown values, and notes that it needs plain text', () => {
    const compiled = compileExpression("value like '%cold%'");
    assert.ok('error' in compiled);
    assert.equal(
      appendCorrection('Invalid', compiled.error, englishLocalizer),
      'Invalid. Did you mean value.contains("cold")? If the values are JSON, name a field instead of the whole value.',
    );
  });

  it('offers nothing if the correction would be too long', () => {
    assert.equal(correct(`tags${'.includes("a")'.repeat(40)}`), undefined);
    assert.equal(correct(`${'('.repeat(40)}kg${' between 1 and 2)'.repeat(40)}`), undefined);
  });

  for (const [text, meanings] of Object.entries({
    'size = 3': ['value.size == 3', 'size == 3'],
    'timestamp is null': ['value.timestamp == null', 'timestamp == null'],
    'size = XL': ['value.size == "XL"', undefined],
    'size(tags) = 1': ['size(value.tags) == 1', undefined],
    'value.size = 3 and size > 9': ['value.size == 3 && size > 9', undefined],
    'boxes.some(size => size = 3)': ['value.boxes.exists(size, size == 3)', undefined],
  })) {
    it(`offers each meaning of ${text}`, () => {
      const compiled = compileExpression(text);
      assert.ok('error' in compiled);
      assert.deepEqual([compiled.error.suggestion, compiled.error.alternative], meanings);
    });
  }

  it('offers both meanings in a .kafka file', () => {
    const file = parseKafkaFile('CONSUMER\ntopic: a\n-- @expect: size = {{n}}');
    assert.match(JSON.stringify(expressionProblems(file)), /value\.size == \{\{n\}\}.*[ "]size == \{\{n\}\}/);
  });

  it('corrects a column, which needs no condition', () => {
    const compiled = compileSelector('도시');
    assert.equal('error' in compiled && compiled.error.suggestion, 'value["도시"]');
  });

  it('keeps the variables of a .kafka file', () => {
    const file = parseKafkaFile("CONSUMER\ntopic: a\n-- @expect: kg = {{kg}} and key = 'box-{{id}}'");
    const problems = JSON.stringify(expressionProblems(file));
    assert.ok(problems.includes("value.kg == {{kg}} && key == 'box-{{id}}'"), problems);
  });
});
