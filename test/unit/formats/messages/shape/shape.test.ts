/** Tests the example that is derived from a topic's messages, and the warnings about messages that differ. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { brokerError } from '../../../../../src/client/errors.ts';
import { createTopicDecoder } from '../../../../../src/client/formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../../../../src/client/formats/loadTopicShape.ts';
import { noChoices } from '../../../../../src/client/schemas/topicChoices.ts';
import type { ClusterRequest } from '../../../../../src/cluster/server/control.ts';
import { parseClusterRequest } from '../../../../../src/cluster/server/requests/parseClusterRequest.ts';
import { type ProducerText, planProducerText } from '../../../../../src/formats/kafkaFile/producerText.ts';
import { renderRecord } from '../../../../../src/formats/kafkaFile/render.ts';
import type { StoredRecord } from '../../../../../src/formats/messages/message.ts';
import { checkMessage } from '../../../../../src/formats/messages/shape/checkMessage.ts';
import {
  compareShape,
  type ShapeWarning,
  selectTemplate,
} from '../../../../../src/formats/messages/shape/compareShape.ts';
import type { TopicShape } from '../../../../../src/formats/messages/shape/topicShape.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { fixMessages, loadMessageFixer } from '../../../../../src/services/run/fixMessages.ts';
import { avroOrder, bytes, FakeRegistry } from '../../../client/schemas/orders.ts';
import { record } from '../../../views/dashboard/messages/recordFixtures.ts';
import { integer, listener, object } from './payloadFixtures.ts';

const headers = { __TypeId__: 'shop.Order' };
const long = (value: number): Uint8Array => bytes(value.toString(16).padStart(16, '0'));
const order = (offset: number, id: number, status: string): StoredRecord =>
  record(offset, {
    key: long(id),
    value: { id, customerId: id, price: 200, status, tags: [{ id: 1 }] },
    headers,
  });
const orders = [
  order(0, 11, 'NEW'),
  order(1, 12, 'NEW'),
  order(2, 11, 'CONFIRMED'),
  order(3, 12, 'REJECTED'),
];

type Source = Parameters<typeof loadTopicShape>[0];

function tryLoad(
  records: readonly StoredRecord[],
  overrides: Partial<Source> = {},
): Promise<TopicShape | undefined> {
  const topic = records[0]?.topic ?? 'orders';
  const listRecords = (name: string) => records.filter((stored) => stored.topic === name);
  const source: Source = {
    eddy: async () => undefined,
    describeGroups: async () => [],
    metadata: async () => ({ topics: records.map((stored) => ({ name: stored.topic })) }) as never,
    offsets: async (names) =>
      names
        .filter((name) => listRecords(name).length > 0)
        .map((name) => ({ topic: name, partition: 0, low: 0, high: listRecords(name).length })),
    read: async ({ ranges }, { onRecords }) => ({
      done: Promise.resolve(onRecords(ranges.flatMap((range) => listRecords(range.topic)))),
      pause() {},
      resume() {},
      async close() {},
    }),
    listOwnRanges: async () => [],
    ...overrides,
  };
  const options = {
    registry: new FakeRegistry(),
    teamChoices: noChoices,
    detects: true,
    l10n: englishLocalizer,
  };
  return loadTopicShape(source, topic, createTopicDecoder(topic, options), { avoidsFailed: true });
}

async function load(records: readonly StoredRecord[]): Promise<TopicShape> {
  return (await tryLoad(records)) ?? assert.fail('no shape');
}

function warningsOf(text: ProducerText, shape: TopicShape): readonly ShapeWarning[] {
  const planned = planProducerText(text);
  const rendered = 'plan' in planned ? renderRecord(planned.plan, 1, 0) : assert.fail('no plan');
  return compareShape('value' in rendered ? rendered.value : assert.fail(rendered.problem.template), shape);
}

const localize = ({ template, values }: ShapeWarning): string => englishLocalizer.t(template, ...values);

describe('a misspelt field', () => {
  const values = [
    { price: 1, status: 'NEW', note: 'a', buyer: { email: 'a' }, items: [{ count: 1 }] },
    { price: 2, status: null, state: 1, buyer: { email: 'b' }, items: [{ count: 2 }] },
  ];
  const compare = async (value: object) =>
    compareShape(
      { value: Buffer.from(JSON.stringify(value)) },
      await load(values.map((recent, offset) => record(offset, { key: null, value: recent }))),
    );

  it('is reported at any depth, with a fix', async () => {
    const warnings = await compare({ pirce: 1, Status: 'NEW', buyer: { emial: 'c' }, items: [{ cuont: 1 }] });
    assert.deepEqual(
      warnings.map(({ values: [path, expected] }) => `${path} ${expected}`),
      ['pirce price', 'Status status', 'buyer.emial buyer.email', 'items[].cuont items[].count'],
    );
    const { example } = await load(orders);
    assert.equal(warnings[0]?.fix?.apply({ ...example, value: '{"pirce": 1}' }).value, '{"price": 1}');
  });

  it('is not assumed for a field that is only missing, only new, optional or in another object', async () => {
    for (const value of [{}, { total: 1 }, { price: 1, prices: [] }, { ntoe: 'a' }, { emial: 'c' }])
      assert.deepEqual(await compare(value), [], JSON.stringify(value));
  });

  it('is not assumed for a name that differs only in a number', async () => {
    const stock = (day: string) => ({ stock: { [day]: 1 } });
    const shape = await load(
      [0, 1].map((offset) => record(offset, { key: null, value: stock('2024-05-01') })),
    );
    assert.deepEqual(compareShape({ value: Buffer.from(JSON.stringify(stock('2024-05-02'))) }, shape), []);
  });

  it('is renamed in every item of an array, and never in another object', async () => {
    const { example } = await load(orders);
    const value = { items: Array.from({ length: 20 }, () => ({ cuont: 1 })), pirce: 1 };
    const [warning, last] = await compare(value);
    const fixed = warning?.fix?.apply({ ...example, value: JSON.stringify(value) });
    assert.equal(fixed?.value, JSON.stringify(value).replaceAll('cuont', 'count'));
    assert.equal(last?.values[0], 'pirce');
    const [ambiguous] = await compare({ notes: { pirce: 'a' }, pirce: 1 });
    assert.deepEqual([ambiguous?.values[0], ambiguous?.fix], ['pirce', undefined]);
  });

  it('is searched only among the first ten unknown fields', async () => {
    const withUnknown = (length: number) =>
      Object.fromEntries([...Array.from({ length }, (_, index) => [`extra${index}`, 1]), ['pirce', 1]]);
    assert.equal((await compare(withUnknown(9))).length, 1);
    assert.equal((await compare(withUnknown(10))).length, 0);
  });
});

describe('the text null among JSON values', () => {
  it('gets a warning that explains how to publish a tombstone', async () => {
    const shape = await load(orders);
    const [warning, ...others] = warningsOf({ ...shape.example, value: 'null\n' }, shape);
    assert.ok(warning);
    assert.deepEqual([warning.fix, others], [undefined, []]);
    assert.match(localize(warning), /tombstone.*"value":null/);
    assert.match(selectTemplate(warning, 'block'), /-- @tombstone/);
    assert.match(selectTemplate(warning, 'form'), /Tombstone in Options/);
  });
});

describe('a JSON scalar among JSON objects', () => {
  it('is not reported as invalid JSON', async () => {
    const shape = await load(orders);
    for (const value of ['42', 'true', '"paid"']) {
      const warnings = warningsOf({ ...shape.example, value }, shape);
      assert.match(warnings.map(localize).join(), /^The value is not a JSON object or array/);
    }
  });
});

describe('the example of a topic', () => {
  it('is the first message of the newest key, with a new ID and unchanged references', async () => {
    const shape = await load(orders);
    const { key, keyFormat, value } = shape.example;
    assert.deepEqual([key, keyFormat], ['13', 'long']);
    assert.deepEqual(JSON.parse(value), {
      id: 13,
      customerId: 12,
      price: 200,
      status: 'NEW',
      tags: [{ id: 1 }],
    });
    assert.deepEqual(
      shape.example.headers.map((header) => [header.key, header.value]),
      Object.entries(headers),
    );
    assert.deepEqual(warningsOf(shape.example, shape), []);
  });

  it('requests no dead-letter topic that the cluster does not list', async () => {
    const requested: string[] = [];
    await tryLoad(orders, {
      async offsets(names) {
        requested.push(...names);
        return names.map((topic) => ({ topic, partition: 0, low: 0, high: orders.length }));
      },
    });
    assert.deepEqual(requested, [orders[0]?.topic]);
  });

  it('follows the majority after a wrong message', async () => {
    const { example } = await load([...orders, record(4, { key: '13', value: 'oops' })]);
    assert.equal(example.keyFormat, 'long');
  });

  it('renews the ID that is named after the topic, but not a key that refers to a customer', async () => {
    const value = { customerId: 'c-7', order_id: 'order-009', meta: { eventId: 'ab'.repeat(8) } };
    const { example } = await load([record(0, { topic: 'customer-orders', key: 'c-7', value })]);
    const { customerId, order_id, meta } = JSON.parse(example.value);
    assert.deepEqual([example.key, customerId, order_id], ['c-7', 'c-7', 'order-010']);
    assert.match(meta.eventId, /^(?!(?:ab){8})[\da-f]{16}$/);
  });

  it('gives a UUID the same new value everywhere, starts a new trace, and drops error headers', async () => {
    const id = 'f47ac10b-58cc-4372-a567-0e02b2c3d479';
    const traceparent = `00-${'1'.repeat(32)}-${'a'.repeat(16)}-01`;
    const { example } = await load([
      record(0, {
        key: id,
        value: { id },
        headers: { ce_id: id, traceparent, 'kafka_dlt-exception-message': 'x' },
      }),
    ]);
    const [ceId, trace, ...others] = example.headers.map(({ value }) => value);
    assert.notEqual(example.key, id);
    assert.deepEqual([JSON.parse(example.value).id, ceId, others], [example.key, example.key, []]);
    assert.match(trace ?? '', /^00-(?!1{32})[\da-f]{32}-(?!a{16})[\da-f]{16}-01$/);
  });

  it('uses the schema of an Avro topic, and keeps plain text literal', async () => {
    const avro = await load([record(0, { key: null, value: bytes(`00 00000001 ${avroOrder}`) })]);
    assert.deepEqual([avro.example.valueFormat, avro.example.valueSchema], ['avro', 'orders-value 1']);
    const text = await load([0, 1].map((offset) => record(offset, { key: null, value: 'Hi {{name}}' })));
    assert.deepEqual(warningsOf(text.example, text), []);
  });

  it('is missing for an empty or unreadable topic', async () => {
    assert.equal(await tryLoad([]), undefined);
    assert.equal(await tryLoad(orders, { offsets: () => Promise.reject(new Error('denied')) }), undefined);
  });
});

describe('the shape warnings', () => {
  it('report a text key, a changed type and a missing header, and their fixes remove them', async () => {
    const shape = await load(orders);
    const typed = {
      ...shape.example,
      key: '13',
      keyFormat: '',
      headers: [],
      value: '{"price": "200", "id": {{$timestamp}}, "extra": 1, "status": null}',
    };
    const warnings = warningsOf(typed, shape);
    assert.deepEqual(warnings.map(localize), [
      'The key does not have the format long, but the last 4 keys do.',
      'The field price has the type string, but it has the type number in the other messages.',
      'The header __TypeId__ is missing, but the last 4 messages have it.',
    ]);
    const fixed = warnings.reduce<ProducerText>((text, { fix }) => fix?.apply(text) ?? text, typed);
    assert.deepEqual([fixed.key, fixed.value], ['13', typed.value.replace('"200"', '200')]);
    assert.deepEqual(warningsOf(fixed, shape), []);
  });

  it('report text of the right size, a missing key and invalid JSON', async () => {
    const shape = await load(orders);
    const fieldsOf = (change: Partial<ProducerText>): readonly string[] =>
      warningsOf({ ...shape.example, ...change }, shape).map(({ field }) => field);
    assert.deepEqual(fieldsOf({ key: '12345678', keyFormat: '' }), ['key']);
    assert.deepEqual(fieldsOf({ key: '' }), ['key']);
    assert.deepEqual(fieldsOf({ value: '{"id": 1,}' }), ['value']);
    assert.deepEqual(fieldsOf({ tombstone: true, headers: [] }), []);
  });

  it('report an encoded value among JSON values as binary, not as invalid JSON', async () => {
    const message = { key: long(13), value: bytes(`00 00000001 ${avroOrder}`) };
    const [warning] = compareShape(message, await load(orders));
    assert.equal(warning && localize(warning), 'The value is binary, but the last 4 values are text.');
  });

  it('report a missing schema ID', async () => {
    const shape = await load(
      [0, 1].map((offset) => record(offset, { key: null, value: bytes(`00 00000001 ${avroOrder}`) })),
    );
    const [warning] = compareShape({ value: Buffer.from('{"id":1}') }, shape);
    assert.equal(warning && localize(warning), 'The value has no schema ID, but the last 2 values have one.');
    assert.deepEqual(warning?.fix?.values, ['avro']);
  });

  it('are silent where the messages differ among themselves, or with a single message', async () => {
    const message = { key: Buffer.from('a'), value: Buffer.from('{"price":true}') };
    const mixed = [...orders, record(4, { key: 'k', value: { price: '1' }, headers: { traceparent: 'x' } })];
    assert.deepEqual(compareShape(message, await load(mixed)), []);
    assert.deepEqual(compareShape(message, await load(orders.slice(0, 1))), []);
  });
});

describe('a topic with several types', () => {
  const event = (offset: number, type: string, value: object, more = {}): StoredRecord =>
    record(offset, { topic: 'pots', key: null, value, headers: { __TypeId__: `kiln.${type}`, ...more } });
  const events = [
    event(0, 'PotCreated', { potId: 1, size: 3 }, { clay: 'red' }),
    event(1, 'PotCreated', { potId: 2, size: 4 }, { clay: 'red' }),
    event(2, 'PotGlazed', { potId: 1, size: 'S', glaze: 'ash' }),
    event(3, 'PotGlazed', { potId: 2, size: 'M', glaze: 'tin' }),
  ];
  const readExample = (shape: TopicShape | undefined) => JSON.parse(shape?.example.value ?? '');
  const listNewNames = ({ ids = [] }: TopicShape) =>
    ids.filter(({ isNew }) => isNew).flatMap(({ places }) => places.map(({ name }) => name));
  const withProgress = (progress: object, state = 'committed'): Partial<Source> => {
    const partitions = [{ topic: 'pots', partition: 0, redeliveries: [], ...progress }];
    const histories = events.map(() => ({ deliveries: [{ state }] }));
    const request = async ({ type, ...fields }: ClusterRequest) => {
      parseClusterRequest({ requestType: type, parameters: Buffer.from(JSON.stringify(fields)) });
      return { groups: [{ partitions }], histories };
    };
    return { eddy: async () => ({ request }) as never };
  };

  it('names the types by the marker that varies, and distinguishes equal short names', async () => {
    const names = ['pot.fired', 'a.Sold', 'b.Sold', 'kiln.Events$Broken'];
    const { types } = await load(names.map((eventType, offset) => event(offset, 'Envelope', { eventType })));
    assert.deepEqual(
      types?.map(({ name }) => name),
      ['Broken', 'b.Sold', 'a.Sold', 'pot.fired'],
    );
  });

  it('compares a message with its own type', async () => {
    const shape = await load(events);
    assert.deepEqual(
      shape.types?.map((type) => warningsOf(type.shape.example, shape)),
      [[], []],
    );
    const message = { ...event(4, 'PotCreated', { size: 'S' }), key: undefined };
    assert.deepEqual(compareShape(message, shape).map(localize), [
      'The field size has the type string, but it has the type number in the other messages.',
      'The header clay is missing, but the last 2 messages have it.',
    ]);
  });

  it('does not expect the fields and headers of other types in a new type', async () => {
    const message = { ...event(4, 'PotSold', { size: 'S' }), key: undefined };
    assert.deepEqual(compareShape(message, await load(events.slice(0, 2))), []);
  });

  it('recognises the type of an encoded message by its schema ID', async () => {
    const value = bytes(`00 00000001 ${avroOrder}`);
    const encoded = [0, 1].map((offset) => record(offset, { key: 'k', value }));
    const shape = await load([...encoded, record(2, { key: null, value: 'ping' })]);
    assert.deepEqual(
      compareShape({ value }, shape).map(({ field }) => field),
      ['key'],
    );
  });

  it('does not fix several messages with one key, if only their type has keys', async () => {
    const shape = await load(
      events.map((stored) => (stored.offset < 2 ? stored : { ...stored, key: Buffer.from('k') })),
    );
    const keyless = events.slice(2).map((stored) => ({ ...stored, key: undefined }));
    assert.equal(
      await fixMessages(keyless, await loadMessageFixer(shape, () => assert.fail('no schema'))),
      undefined,
    );
  });

  it('offers the type header that fits the fields', async () => {
    const shape = await load(events);
    const typed = { ...shape.example, headers: [], value: '{"potId":1,"size":3}' };
    assert.equal(warningsOf(typed, shape)[0]?.fix?.apply(typed).headers[0]?.value, 'kiln.PotCreated');
  });

  it('renews and lists the ID of a new entity, but keeps it in later events', async () => {
    const { types } = await load(events);
    assert.deepEqual(
      types?.map(({ shape }) => [readExample(shape).potId, listNewNames(shape)]),
      [
        [2, []],
        [3, ['potId']],
      ],
    );
  });

  it('renews a key that is not in the value, unless the keys repeat', async () => {
    const loadKeys = (...keys: readonly string[]) =>
      load(keys.map((key, offset) => record(offset, { key, value: { size: 3 } })));
    assert.equal((await loadKeys('7', '8')).example.key, '9');
    assert.equal((await loadKeys('7', '7', '8')).example.key, '8');
  });

  it("gives an envelope the new UUID of its payload's entity", async () => {
    const id = '6d1c0b52-7e3a-4f19-9b64-2a8e5c7d0f31';
    const value = { aggregateId: id, payload: { orderId: id } };
    const shape = await load([record(0, { key: id, value })]);
    const { key } = shape.example;
    assert.notEqual(key, id);
    assert.deepEqual(readExample(shape), { aggregateId: key, payload: { orderId: key } });
  });

  for (const [relation, offsetOfCause] of [
    ['equals', 0],
    ['differs from', 5],
  ] as const) {
    it(`renews the event ID and a causation ID that ${relation} it`, async () => {
      const createUuid = (digit: number): string => `6d1c0b52-7e3a-4f19-9b64-2a8e5c7d0f3${digit}`;
      const shape = await load(
        [0, 1, 2].map((offset) =>
          event(offset, 'Pot', {
            eventId: createUuid(offset),
            causationId: createUuid(offset + offsetOfCause),
          }),
        ),
      );
      const { eventId, causationId } = readExample(shape);
      assert.doesNotMatch(`${eventId} ${causationId}`, /6d1c0b52/);
      assert.equal(eventId === causationId, offsetOfCause === 0);
    });
  }

  it('keeps an ID whose field repeats', async () => {
    const shape = await load(
      [7, 7, 8].map((potId, offset) => event(offset, 'Pot', { potId, eventId: offset })),
    );
    assert.deepEqual([readExample(shape), listNewNames(shape)], [{ potId: 8, eventId: 3 }, ['eventId']]);
  });

  it('does not copy a message that was retried or blocks a group', async () => {
    for (const progress of [
      { status: 'caught-up', redeliveries: [{ offset: 3 }] },
      { status: 'not-committing', next: 3 },
      { status: 'stopped', next: 3, position: 4 },
    ])
      assert.equal(readExample(await tryLoad(events, withProgress(progress))).glaze, 'ash', progress.status);
    const unread = withProgress({ status: 'stopped', next: 3, position: 3 });
    assert.equal(readExample(await tryLoad(events, unread)).glaze, 'tin');
  });

  it('reports an incomplete check if the cluster rejects the request for the history', async () => {
    const request = async ({ type }: ClusterRequest) => {
      if (type === 'readHistory') throw brokerError(errorCodes.INVALID_REQUEST);
      return { groups: [] };
    };
    const shape = await tryLoad(events, { eddy: async () => ({ request }) as never });
    assert.equal(shape?.copiesUnchecked, true);
  });

  it('checks a full sample of a topic with a long name', async () => {
    const topic = 'pottery.kiln.event.pot_fired.v1';
    const records = Array.from({ length: 50 }, (_, size) =>
      record(size, { topic, key: null, value: { size } }),
    );
    const shape = await tryLoad(records, withProgress({ topic, status: 'not-committing', next: 49 }));
    assert.deepEqual([shape?.copiesUnchecked, readExample(shape).size], [false, 48]);
  });

  it('does not copy the message at which a group waits on another Kafka', async () => {
    const groups = [{ partitions: [{ topic: 'pots', partition: 0, committed: 3 }] }];
    assert.equal(
      readExample(await tryLoad(events, { describeGroups: async () => groups as never })).glaze,
      'ash',
    );
  });

  it('marks a copy if the groups cannot be read', async () => {
    const shape = await tryLoad(events, { describeGroups: () => Promise.reject(new Error('forbidden')) });
    assert.equal(shape?.copiesUnchecked, true);
  });

  for (const [title, sent, typed, progress, warningCount, state] of [
    ['the group started after such messages', ['7', '8'], '9', { from: 2 }, 1, 'skipped'],
    ['consumed messages have the same type', ['7', '8'], '9', { from: 2 }, 0],
    ['such messages are still waiting', ['7', '8'], '9', { from: 0 }, 1],
    ['such a message was retried', ['7'], '9', { from: 1, redeliveries: [{ offset: 0 }] }, 1],
    ['only some consumed messages have the type', [7, '8'], '9', { from: 2 }, 1],
    ['the consumed numbers have no fraction', [7, 8], 1.5, { from: 2 }, 1],
  ] as const)
    it(`causes ${warningCount} type warnings if ${title}`, async () => {
      const records = sent.map((litres, offset) => record(offset, { topic: 'pots', value: { litres } }));
      const shape = await tryLoad(records, withProgress(progress, state));
      const message = { value: Buffer.from(JSON.stringify({ litres: typed })) };
      const warnings = checkMessage(message, shape, [
        listener('Kiln.java', object('Pot', { litres: integer })),
      ]);
      assert.equal(warnings.filter(({ field }) => field === 'value').length, warningCount);
    });

  it('does not copy a message that has a dead letter', async () => {
    const origin = { 'dead-letter-partition': '0', 'dead-letter-offset': '3' };
    for (const letter of [
      record(0, { topic: 'dead-letter-topic-pots', value: 'encoded again', headers: origin }),
      record(0, { topic: 'pots.DLT', value: { potId: 2, size: 'M', glaze: 'tin' } }),
    ])
      assert.equal(readExample(await load([...events, letter])).glaze, 'ash', letter.topic);
  });

  it('does not copy a message that was sent back and failed again', async () => {
    const headers = ['0', '3']
      .flatMap((offset) => Object.entries({ topic: 'pots', partition: '0', offset }))
      .map(([name, value]) => ({ key: `kafka_dlt-original-${name}`, value: Buffer.from(value) }));
    const letter = { ...record(0, { topic: 'pots.DLT' }), headers };
    assert.equal(readExample(await load([...events, letter])).glaze, 'ash');
  });

  it('marks a type that has only failed messages, and suggests another type', async () => {
    const shape = await tryLoad(events.slice(0, 3), withProgress({ redeliveries: [{ offset: 2 }] }));
    assert.deepEqual(
      shape?.types?.map((type) => [type.name, type.shape.copiesFailed]),
      [
        ['PotCreated', false],
        ['PotGlazed', true],
      ],
    );
  });
});
