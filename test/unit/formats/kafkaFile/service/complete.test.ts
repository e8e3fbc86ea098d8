/** Tests the completions at each position and the text that results from accepting one. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { parseKafkaFile } from '../../../../../src/formats/kafkaFile/parse.ts';
import {
  getCompletions,
  shouldTriggerCompletion,
} from '../../../../../src/formats/kafkaFile/service/complete.ts';
import { getCursorContext } from '../../../../../src/formats/kafkaFile/service/cursorContext.ts';
import { sampleArguments } from '../../../../../src/formats/kafkaFile/service/examples.ts';
import { getHover } from '../../../../../src/formats/kafkaFile/service/hover.ts';
import { dataNeededForCompletion } from '../../../../../src/formats/kafkaFile/service/serviceData.ts';
import { readSchema } from '../../../../../src/formats/schema/kinds.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { consumer, cursorAt, pickData, producer, shopData } from './support.ts';

const completions = (text: string, data = shopData) =>
  getCompletions(cursorAt(text), pickData(dataNeededForCompletion(cursorAt(text)), data));
const labels = (text: string, data = shopData) => completions(text, data).map(({ label }) => label);

describe('completion', () => {
  const earlier =
    '-- @var region = eu\nPRODUCER created\ntopic: new\nheaders: source=web\n{"a":{"id":{{number.int}}}}\n###\n';
  const accepted: readonly (readonly [above: string, typed: string, label: string, result: string])[] = [
    ['', 'PRO|', 'PRODUCER', 'PRODUCER'],
    ['', '-- @|', 'var', '-- @var '],
    ['', '-- @do: k|', 'kill 2', '-- @do: kill 2'],
    ['', '-- @cluster:|', 'prod', '-- @cluster: prod'],
    ['', 'CONSUMER b|x', 'billing', 'CONSUMER billing'],
    ['PRODUCER\r\n', 'topic: or|x\r\n{}', 'orders', 'topic: orders\r\n{}'],
    [producer, '|', 'key', 'key: '],
    [producer, 'hea|\n{}', 'headers', 'headers: \n{}'],
    [producer, 'k|ey: long', 'key-format', 'key-format: long'],
    [producer, 'tomb|', '-- @tombstone', '-- @tombstone'],
    [producer, 'value-format: js|', 'json', 'value-format: json'],
    [producer, 'key-format: string(|)', 'hex', 'key-format: string(hex)'],
    [producer, 'key-format: avro(|', 'order.avsc', 'key-format: avro(order.avsc)'],
    [producer, 'headers: a=1, t|', 'trace-id', 'headers: a=1, trace-id='],
    [producer, 'key: {"|"}', '"shop"', 'key: {"shop": }'],
    [producer, 'key: a-{{str|}}', 'string.uuid', 'key: a-{{string.uuid}}'],
    [producer, '{"a":"{{|"}', '$date.iso', '{"a":"{{$date.iso}}"}'],
    [producer, '{{number.f|loat(3)}}', 'number.int', '{{number.int(3)}}'],
    [producer, '{{row.|}}', "row['first name']", "{{row['first name']}}"],
    [producer, '{ "s|" }', '"status"', '{ "status":  }'],
    [producer, '{ "s| }', '"status"', '{ "status":  }'],
    [producer, '{ "s|x": 1 }', '"status"', '{ "status": 1 }'],
    [
      producer,
      '{"at":{{$timestamp}},"items":[{},{|}]}',
      '"sku"',
      '{"at":{{$timestamp}},"items":[{},{"sku": }]}',
    ],
    [producer, '{"status": |}', '"PAID"', '{"status": "PAID"}'],
    [consumer, '  from : e|', 'earliest', '  from : earliest'],
    [consumer, '-- @expect: value.items[0].|', 'sku', '-- @expect: value.items[0].sku'],
    [consumer, '-- @expect: value.status == "|"', '"PAID"', '-- @expect: value.status == "PAID"'],
    [consumer, '-- @expect: headers.|', 'trace-id', '-- @expect: headers["trace-id"]'],
    [earlier, 'CONSUMER\ntopic: |', 'new', 'CONSUMER\ntopic: new'],
    [`${earlier}CONSUMER\ntopic: new\n`, '-- @expect: value.a.|', 'id', '-- @expect: value.a.id'],
    [earlier + producer, 'headers: source=|', 'web', 'headers: source=web'],
    [earlier + producer, '{{r|}}', 'region', '{{region}}'],
    [earlier + producer, '{{created.|}}', 'created.value.a.id', '{{created.value.a.id}}'],
  ];
  for (const [above, typed, label, result] of accepted) {
    it(`completes ${JSON.stringify(typed)} with ${label}`, () => {
      const item = completions(above + typed).find((candidate) => candidate.label === label);
      assert.ok(item, labels(above + typed).join());
      const { text } = cursorAt(above + typed).file;
      assert.equal(
        text.slice(0, item.span.start) + (item.insertText ?? label) + text.slice(item.span.end),
        above + result,
      );
    });
  }

  const lists: readonly (readonly [typed: string, ...labels: readonly string[]])[] = [
    ['value-format: avro\nvalue-schema: |', 'order.avsc', 'orders-value'],
    ['value-format: avro\nvalue-schema: file(|)', 'file(order.avsc)'],
    ['value-format: protobuf(shop.Order)\nvalue-schema: file(./|', 'file(./order.proto)'],
    ['value-format: protobuf(|)', 'order.proto'],
    ['-- @messages: |', 'lines', 'array', 'rows.csv'],
    ['headers: |', 'trace-id'],
    ['{ |, "status": 1 }', '"items"'],
    ['{ "status"| }'],
    ['-- a comm|ent'],
    ['some text\nke|'],
  ];
  for (const [typed, ...expected] of lists) {
    it(`${JSON.stringify(typed)} offers [${expected}]`, () =>
      assert.deepEqual(labels(producer + typed), expected));
  }

  it('omits properties that the block already has or does not allow', () => {
    for (const name of ['topic', 'from', '-- @expect'])
      assert.ok(!labels(`${producer}|`).includes(name), name);
    assert.ok(!labels(`${producer}key-format: |`).includes('none'));
    assert.ok(labels(`${consumer}key-format: |`).includes('none'));
  });

  it('shows an example for a function and masks secrets', () => {
    const details = new Map(completions(`${producer}{{|}}`).map(({ label, detail }) => [label, detail]));
    assert.match(details.get('string.uuid') ?? '', /^[\da-f-]{36}$/);
    assert.equal(details.get('token'), '••••');
    for (const name of Object.keys(sampleArguments)) assert.ok(details.get(name), name);
  });

  it('does not trigger where the user is likely to press Enter next', () => {
    const opens = (typed: string) =>
      shouldTriggerCompletion(cursorAt(`${producer}${typed}|`), typed.slice(-1));
    assert.deepEqual(['{', '{ ', '{{', '{"', 'every: ', 'every: 3s ', '-- @'].filter(opens), [
      '{{',
      '{"',
      'every: ',
      '-- @',
    ]);
  });

  const schemas = [
    [
      'AVRO',
      '{"type":"record","name":"O","fields":[{"name":"next","type":["null",{"type":"array","items":"O"}]},{"name":"state","type":{"type":"enum","name":"S","symbols":["NEW","OLD"]}}]}',
    ],
    [
      'PROTOBUF',
      'syntax = "proto3"; message O { repeated O next = 1; S state = 2; } enum S { NEW = 0; OLD = 1; }',
    ],
    [
      'JSON',
      '{"properties":{"next":{"items":{"$ref":"#"}}},"allOf":[{"properties":{"state":{"enum":["NEW","OLD"]}}}]}',
    ],
  ] as const;
  for (const [kind, text] of schemas) {
    it(`prefers the fields and symbols of the ${kind} schema to sampled ones`, () => {
      const data = { ...shopData, schema: readSchema({ kind, text, references: [] }) };
      assert.deepEqual(labels(`${producer}{"next":[{"|"}]}`, data), ['"next"', '"state"']);
      assert.deepEqual(labels(`${producer}{"next":[{"state":"|"}]}`, data), ['"NEW"', '"OLD"']);
      assert.deepEqual(labels(`${producer}{"other":{"|"}}`, data), []);
    });
  }

  it('replaces only text around the cursor on the same line', async () => {
    const pieces = [
      producer,
      consumer,
      '\r\n',
      '\n###\n',
      '-- @expect',
      'headers',
      'key-format: string',
      'value.status',
      '{{',
      ...'\n :={}[",.(\\',
    ];
    const data = { ...shopData, functions: undefined };
    const checkSpans = (parts: readonly string[]): void => {
      const file = parseKafkaFile(parts.join(''));
      for (let offset = 0; offset <= file.text.length; offset += 1) {
        const context = getCursorContext(file, offset);
        for (const { span } of [...getCompletions(context, data), getHover(context, data) ?? []].flat()) {
          assert.ok(
            context.line.start <= span.start &&
              span.start <= offset &&
              offset <= span.end &&
              span.end <= context.line.end,
            String(offset),
          );
        }
      }
    };
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 15, size: 'max' }), checkSpans),
      {
        seed: 19,
        numRuns: scaleRuns(200),
      },
    );
  });
});
