import assert from 'node:assert/strict';
import { faker } from '@faker-js/faker/locale/en';
import { findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import {
  planProducerText,
  readProducerText,
  writeProducerText,
} from '../../../../src/formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../../../src/formats/kafkaFile/render.ts';
import { schemaExampleText } from '../../../../src/formats/kafkaFile/schemaExample.ts';
import { writeSchemaFormat } from '../../../../src/formats/kafkaFile/schemaFormat.ts';
import {
  findSchemaUses,
  isSchemaOptional,
  parseSchemaFormat,
  tryEncoding,
} from '../../../../src/formats/kafkaFile/schemaUses.ts';
import { readSchema } from '../../../../src/formats/schema/kinds.ts';
import { createTemplateFunctions } from '../../../../src/services/run/templateFunctions.ts';
import { countingFunctions } from './countingFunctions.ts';

function record(types: Readonly<Record<string, unknown>>) {
  const fields = Object.entries(types).map(([name, type]) => ({ name, type }));
  return readSchema({
    kind: 'AVRO',
    text: JSON.stringify({ type: 'record', name: 'Order', fields }),
    references: [],
  });
}

const order = record({ id: 'string', amount: 'long' });
const block = (...lines: readonly string[]): string => ['PRODUCER', 'topic: a', ...lines].join('\n');

describe('schema formats', () => {
  for (const [format, schema, origin, message] of [
    ['avro', '', { type: 'subject', subject: undefined, version: 'latest' }],
    ['avro', 'my orders 3', { type: 'subject', subject: 'my orders', version: 3 }],
    ['avro(old (1), copy.avsc)', '', { type: 'file', path: 'old (1), copy.avsc' }],
    ['json-schema', '../order.json', { type: 'registeredFile', path: '../order.json' }],
    ['protobuf(a.proto)', '', { type: 'file', path: 'a.proto' }],
    ['protobuf(a.proto, shop.Order)', '', { type: 'file', path: 'a.proto' }, 'shop.Order'],
    [
      'protobuf(Money)',
      'a.proto latest',
      { type: 'subject', subject: 'a.proto', version: 'latest' },
      'Money',
    ],
  ] as const) {
    it(`round-trips ${format} ${schema}`, () => {
      const parsed = parseSchemaFormat(format, schema);
      assert.ok(parsed);
      assert.deepEqual([parsed.origin, parsed.message], [origin, message]);
      assert.deepEqual(writeSchemaFormat(parsed), { format, schema });
    });
  }

  it('allows only one schema and rejects schema formats in headers', () => {
    const codes = (...lines: string[]) =>
      findFileProblems(parseKafkaFile(block(...lines, '{}'))).map(({ code }) => code);
    assert.deepEqual(codes('value-format: avro', 'value-schema: b'), []);
    assert.deepEqual(codes('value-format: avro(a.avsc)', 'value-schema: b'), ['schema']);
    assert.deepEqual(codes('-- @header: ["a", "1", "avro"]'), ['format']);
  });

  it('round-trips between a block and the form', () => {
    const text = block(
      'key: 1',
      'key-format: avro',
      'key-schema: k 1',
      'value-format: avro',
      'value-schema: v',
      '{}',
      '###',
      '',
    );
    const form = readProducerText(text);
    assert.equal(form && writeProducerText(form), text);
  });

  it('renders no record without an encoder', () => {
    const form = readProducerText(block('value-format: avro', '{"id":"a","amount":1}'));
    const planned = form && planProducerText(form);
    assert.ok(planned && 'plan' in planned);
    assert.ok('problem' in renderRecord(planned.plan, 0, 0));
    const rendered = renderRecord({ ...planned.plan, encoders: { value: order } }, 0, 0);
    assert.deepEqual('value' in rendered && [...(rendered.value.value ?? [])], [2, 97, 2]);
  });

  it('finds schema uses in a block without a value, and skips the value of a tombstone', () => {
    const sides = (extraLine: string) =>
      parseKafkaFile(block('key-format: avro', 'value-format: avro', extraLine))
        .blocks.flatMap((located) => findSchemaUses(located.block))
        .map(({ side }) => side);
    assert.deepEqual(sides(''), ['key', 'value']);
    assert.deepEqual(sides('-- @tombstone'), ['key']);
  });
});

describe('tryEncoding', () => {
  const markedTexts = (text: string) =>
    tryEncoding(text, order, 0, countingFunctions())?.problems?.map(({ start, end }) =>
      text.slice(start, end),
    );

  it('reports each problem at its source position, including in and after templates', () => {
    assert.deepEqual(markedTexts('{"id": 1,\r\n"amount": true}'), ['1', 'true']);
    assert.deepEqual(markedTexts('{"id": {{number.int}}, "amount": true}'), ['{{number.int}}', 'true']);
    assert.deepEqual(markedTexts('{"id": "{{string.uuid}}", "amount": "a{{string.uuid}}"}'), [
      '"a{{string.uuid}}"',
    ]);
  });

  it('skips validation while a template is invalid', () => {
    for (const text of ['{{no.such}}', '{{date.fail}}', '{{a b}}', '{{region}}'])
      assert.equal(markedTexts(text), undefined);
  });
});

describe('schemaExampleText', () => {
  it('puts a key on one line', () => {
    assert.doesNotMatch(schemaExampleText(order, 'key', true), /\n/);
  });

  it('uses templates that suit the field names and types, and stays valid', () => {
    const texts = 'orderId email first_name lastName product customer phone city homeCountry url time'.split(
      ' ',
    );
    const schema = record({
      ...Object.fromEntries(texts.map((name) => [name, 'string'])),
      paid: 'string',
      country: { type: 'enum', name: 'Country', symbols: ['KR'] },
      id: 'int',
      createdAt: 'long',
      price: 'double',
      quantity: 'int',
    });
    for (const side of ['key', 'value'] as const) {
      const text = schemaExampleText(schema, side, true);
      assert.equal(text.match(/\{\{/g)?.length, texts.length + 3);
      assert.match(text, /exampleEmail.*example\.com/s);
      assert.match(text, /"KR"/);
      assert.ok('bytes' in (tryEncoding(text, schema, 0, createTemplateFunctions(faker)) ?? {}), text);
    }
  });
});

describe('isSchemaOptional', () => {
  for (const [kind, topic, schema, hasLocalSchema, expected] of [
    ['PRODUCER', 'a', '', true, false],
    ['PRODUCER', '{{topic}}', '', false, true],
    ['CONSUMER', 'a', '', false, true],
    ['CONSUMER', 'a', 'orders-value', false, false],
    ['CONSUMER', 'a', 'order.avsc', true, true],
  ] as const) {
    it(`returns ${expected} for a ${kind} of ${topic} with the schema "${schema}"`, () => {
      const text = `${kind}\ntopic: ${topic}\nvalue-format: avro\nvalue-schema: ${schema}\n`;
      const parsed = parseKafkaFile(text).blocks[0]?.block ?? assert.fail('no block');
      const use = findSchemaUses(parsed)[0] ?? assert.fail('no schema');
      assert.equal(isSchemaOptional(parsed, use, hasLocalSchema), expected);
    });
  }
});
