/** Tests producer and consumer plans, and the records that are rendered from them. */
import assert from 'node:assert/strict';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import {
  type ConsumerPlan,
  type FileRecord,
  type ProducerPlan,
  planConsumer,
  planProducer,
} from '../../../../src/formats/kafkaFile/plan.ts';
import { renderRecord } from '../../../../src/formats/kafkaFile/render.ts';
import { countingFunctions } from './countingFunctions.ts';

function producerPlan(...lines: readonly string[]): ProducerPlan {
  const [block] = parseKafkaFile(lines.join('\n')).blocks.map(({ block }) => block);
  assert.ok(block?.kind === 'producer');
  const planned = planProducer(block, countingFunctions());
  assert.ok('plan' in planned, JSON.stringify(planned));
  return planned.plan;
}

function consumerPlan(...lines: readonly string[]): ConsumerPlan {
  const [block] = parseKafkaFile(lines.join('\n')).blocks.map(({ block }) => block);
  assert.ok(block?.kind === 'consumer');
  const planned = planConsumer(block);
  assert.ok('plan' in planned, JSON.stringify(planned));
  return planned.plan;
}

function record(seed: number, ...lines: readonly string[]): FileRecord {
  const result = renderRecord(producerPlan(...lines), seed, 5000, countingFunctions());
  assert.ok('value' in result, JSON.stringify(result));
  return result.value;
}

const text = (bytes: Uint8Array | null | undefined) =>
  bytes == null ? bytes : Buffer.from(bytes).toString();

describe('renderRecord', () => {
  it('renders the topic, key, headers and value with the same seed', () => {
    const lines = [
      'PRODUCER',
      'topic: t',
      'key: k-{{string.uuid}}',
      'headers: a={{string.uuid}},b=2',
      '{{string.uuid}} {{$timestamp}}',
    ];
    const rendered = record(7, ...lines);
    assert.equal(rendered.topic, 't');
    assert.equal(text(rendered.key), 'k-uuid8');
    assert.deepEqual(
      rendered.headers.map(({ key, value }) => `${key}=${text(value)}`),
      ['a=uuid8', 'b=2'],
    );
    assert.equal(text(rendered.value), 'uuid8 5000');
    assert.deepEqual([rendered.partition, rendered.timestamp], [undefined, undefined]);
    assert.equal(text(record(100, ...lines).value), 'uuid101 5000');
  });

  it('omits a missing or empty key', () => {
    assert.equal(record(0, 'PRODUCER', 'topic: t', 'v').key, undefined);
    assert.equal(record(0, 'PRODUCER', 'topic: t', 'key:', 'v').key, undefined);
  });

  it('renders the same value for all line endings', () => {
    for (const end of ['\n', '\r\n', '\r']) {
      const [located] = parseKafkaFile(
        ['PRODUCER', 'topic: t', '{', '  "a": 1', '}', '', '###'].join(end),
      ).blocks;
      assert.ok(located?.block.kind === 'producer');
      const planned = planProducer(located.block);
      const result = 'plan' in planned ? renderRecord(planned.plan, 0, 0) : undefined;
      assert.ok(result !== undefined && 'value' in result);
      assert.equal(text(result.value.value), '{\n  "a": 1\n}');
    }
  });

  it('supports "=" in header values and @header pragmas', () => {
    const rendered = record(0, 'PRODUCER', 'topic: t', 'headers: x=a=b=c', '-- @header: ["x", null]', 'v');
    assert.deepEqual(
      rendered.headers.map(({ key, value }) => [key, value === null ? null : text(value)]),
      [
        ['x', 'a=b=c'],
        ['x', null],
      ],
    );
  });

  it('renders a tombstone for @tombstone, with or without a value', () => {
    assert.equal(record(0, 'PRODUCER', 'topic: t', '-- @tombstone', 'key: k').value, null);
    assert.equal(record(0, 'PRODUCER', 'topic: t', '-- @tombstone', 'key: k', 'v').value, null);
  });

  it('takes the partition and timestamp from pragmas', () => {
    const rendered = record(0, 'PRODUCER', 'topic: t', '-- @partition: 2', '-- @timestamp: 1000', 'v');
    assert.deepEqual([rendered.partition, rendered.timestamp], [2, 1000]);
  });

  it('encodes the key and value in their formats', () => {
    const rendered = record(
      0,
      'PRODUCER',
      'topic: t',
      'key: 1',
      'key-format: short',
      'value-format: long',
      '{{number.int(1)}}',
    );
    assert.deepEqual([...(rendered.key ?? [])], [0, 1]);
    assert.deepEqual([...(rendered.value ?? [])], [0, 0, 0, 0, 0, 0, 0, 2]);
  });

  it('uses the last of two duplicate properties', () => {
    assert.equal(record(0, 'PRODUCER', 'topic: a', 'topic: b', 'v').topic, 'b');
  });

  it('reports text that does not match its format', () => {
    const result = renderRecord(producerPlan('PRODUCER', 'topic: t', 'value-format: integer', 'abc'), 0, 0);
    assert.ok('problem' in result);
    assert.deepEqual(result.problem.values, ['abc', 'integer']);
  });
});

describe('templates in records', () => {
  it('reports a failing function by name', () => {
    const plan = producerPlan('PRODUCER', 'topic: t', '{{date.fail}}');
    const result = renderRecord(plan, 0, 0, countingFunctions());
    assert.ok('problem' in result);
    assert.deepEqual(result.problem.values, ['date.fail', 'date.fail refuses']);
  });
});

describe('planProducer and planConsumer', () => {
  it('plans the interval and the cluster', () => {
    const plan = producerPlan('PRODUCER', 'topic: t', 'every: 3s', '-- @cluster: embedded', '{{$timestamp}}');
    assert.equal(plan.intervalMs, 3000);
  });

  it('reports every problem of a producer, including an invalid interval', () => {
    const [block] = parseKafkaFile('PRODUCER\nevery: 10x\nkey: {{a b}}').blocks.map(({ block }) => block);
    assert.ok(block?.kind === 'producer');
    const planned = planProducer(block);
    assert.ok('problems' in planned);
    assert.deepEqual(planned.problems.map(({ code }) => code).sort(), [
      'interval',
      'template',
      'topic-missing',
      'value-missing',
    ]);
  });

  it('plans a consumer with all its properties', () => {
    const plan = consumerPlan(
      'CONSUMER g',
      'topic: t',
      'from: 5',
      'partitions: 0,2-3',
      'value-format: string(base64)',
      'key-format: none',
    );
    assert.deepEqual([plan.group, plan.topic.text, plan.from, plan.partitions], ['g', 't', 5, [0, 2, 3]]);
    assert.deepEqual(
      [plan.keyFormat, plan.valueFormat],
      [{ name: 'none' }, { name: 'string', encoding: 'base64' }],
    );
  });

  it('defaults to no group, the latest offset and all partitions', () => {
    const plan = consumerPlan('CONSUMER', 'topic: t', 'partitions:');
    assert.deepEqual([plan.group, plan.from, plan.partitions], [undefined, 'latest', undefined]);
  });
});
