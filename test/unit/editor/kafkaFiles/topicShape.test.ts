/** Tests the editor features that use a topic's recent messages: the new file, the warnings and the fixes. */
import assert from 'node:assert/strict';
import { type BlockEdit, editProducer } from '../../../../src/formats/kafkaFile/editProducer.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { createBlockScope } from '../../../../src/formats/kafkaFile/variables/scope.ts';
import type { MessageToSend, StoredRecord } from '../../../../src/formats/messages/message.ts';
import { checkBlockShape } from '../../../../src/services/run/checkBlockShape.ts';
import { createRunVariables } from '../../../../src/services/run/variables.ts';
import { listedRegistry } from '../../client/schemas/listedRegistry.ts';
import { bytes } from '../../client/schemas/orders.ts';
import { noPayloads, parcelPayloads } from '../../formats/messages/shape/parcelPayload.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { resetUser, user } from '../fakeVscode.ts';

const { writeKafkaFile } = await import('../../../../src/editor/kafkaFiles/newKafkaFile.ts');
const { confirmShape } = await import('../../../../src/views/dashboard/publish/confirmShape.ts');
const { createWorkspaceScope } = await import('../../../../src/editor/schemas/encoders.ts');
const { readTopicShape } = await import('../../../../src/views/dashboard/publish/readTopicShape.ts');

const long = (value: number): Uint8Array => bytes(value.toString(16).padStart(16, '0'));
const orders = [11, 12].map((id, offset) =>
  record(offset, { key: long(id), value: { id, price: 200 }, headers: { __TypeId__: 'shop.Order' } }),
);

const authorized = [0, 1].map((offset) =>
  record(offset, {
    value: { price: 200 },
    headers: { Authorization: 'Bearer abc', Cookie: 'id=abc', from: 'web' },
  }),
);

function sourceOf(records: readonly StoredRecord[], found = noPayloads) {
  const service = {
    listOwnRanges: async () => [],
    offsets: async () => [{ topic: 'orders', partition: 0, low: 0, high: records.length }],
    read: async (_: unknown, { onRecords }: { onRecords(batch: readonly StoredRecord[]): void }) => ({
      done: Promise.resolve(onRecords(records)),
      async close() {},
    }),
  } as never;
  return { service, payloads: { find: async () => found } };
}

async function check(text: string, source = sourceOf(orders)) {
  const file = parseKafkaFile(text);
  const entry = file.blocks[0] ?? assert.fail('no block');
  const block = entry.block.kind === 'producer' ? entry.block : assert.fail('no producer');
  const warnings = await checkBlockShape(block, createBlockScope(file, entry, createRunVariables()), {
    loadShape: (topic) => readTopicShape(createWorkspaceScope(), source, topic),
    loadPayloads: async () => (await source.payloads.find()).payloads,
    loadEncoder: () => assert.fail('no schema is used'),
  });
  return { block, warnings };
}

async function fixAll(text: string): Promise<string> {
  const { block, warnings } = await check(text);
  const edits = editProducer(block, (fields) =>
    warnings.reduce((fixed, { fix }) => fix?.apply(fixed) ?? fixed, fields),
  );
  const apply = (edited: string, { start, end, newText }: BlockEdit) =>
    edited.slice(0, start) + newText + edited.slice(end);
  const fixed = edits.toSorted((left, right) => left.start - right.start).reduceRight(apply, text);
  assert.deepEqual((await check(fixed)).warnings, []);
  return fixed;
}

describe('New .kafka File from Topic', () => {
  it('writes a block that matches the recent messages', async () => {
    const text = await writeKafkaFile(sourceOf(orders), 'orders');
    assert.match(
      text,
      /^-- Based on the recent messages in orders.\n\nPRODUCER\ntopic: orders\nkey: 13\nkey-format: long\n/,
    );
    assert.deepEqual((await check(text)).warnings, []);
  });

  it('omits the headers with credentials, and names them', async () => {
    const text = await writeKafkaFile(sourceOf(authorized), 'orders');
    assert.match(text, /\n-- Headers .* not saved: Authorization, Cookie\..*\nheaders: from=web\n/s);
    assert.doesNotMatch(text, /abc/);
  });

  it("uses the listener's type for an empty topic, and names it", async () => {
    const text = await writeKafkaFile(sourceOf([], parcelPayloads), 'parcels');
    assert.match(text, /-- Suggested from Parcel, which ParcelListener.java reads\n-- The field address/);
    assert.match(text, /\nkey: .+"size": "SMALL"/s);
  });

  it('uses the registered schema for an empty topic', async () => {
    const text = await writeKafkaFile({ ...sourceOf([]), registry: listedRegistry }, 'orders');
    assert.match(text, /-- Values are encoded with orders-value, version \d.*value-format: avro\n\{\s*"id"/s);
  });
});

describe('the shape warnings of a PRODUCER block', () => {
  const text = 'PRODUCER mine\ntopic: orders\n-- A note\nkey: 13\n{"id": 13, "price": "5"}\n';

  it('marks the key, the field, and the topic for a missing header', async () => {
    const { warnings } = await check(text);
    assert.deepEqual(
      warnings.map(({ span }) => text.slice(span.start, span.end)),
      ['13', '"price"', 'orders'],
    );
  });

  it("marks the differences from the listener's type in an empty topic", async () => {
    const wrong = 'PRODUCER\ntopic: orders\n{"price": "x", "size": "HUGE", "colour": 1}\n';
    const { warnings } = await check(wrong, sourceOf([], parcelPayloads));
    assert.deepEqual(
      warnings.map(({ span }) => wrong.slice(span.start, span.end)),
      ['orders', '"price"', '"size"', '"colour"'],
    );
  });

  it('fixes the block and retains its name and comments', async () => {
    const lines = 'key: 13\nheaders: __TypeId__=shop.Order\nkey-format: long\n{"id": 13, "price": 5}\n';
    assert.equal(await fixAll(text), `PRODUCER mine\ntopic: orders\n-- A note\n${lines}`);
  });

  it('replaces a format, adds a missing key, and retains the other headers and the variables', async () => {
    const start = 'PRODUCER\n-- @var n = 5\ntopic: orders\nheaders: a=b\n';
    assert.equal(
      await fixAll(`${start}key-format: integer\n{"id": 90, "price": {{n}} }`),
      `${start}key-format: long\n-- @header: ["__TypeId__", "shop.Order"]\nkey: 90\n{"id": 90, "price": {{n}} }`,
    );
  });

  it('offers no fix that copies a credential into the file', async () => {
    const { warnings } = await check('PRODUCER\ntopic: orders\nkey: a\n{"price": 5}', sourceOf(authorized));
    assert.deepEqual(
      warnings.map(({ values, fix }) => [values[1], fix !== undefined]),
      [
        ['Authorization', false],
        ['Cookie', false],
        ['from', true],
      ],
    );
  });

  it('skips a block that allows a mismatch, or whose message is unknown', async () => {
    assert.deepEqual((await check(text.replace('A note', '@allow-mismatch'))).warnings, []);
    assert.deepEqual((await check(text.replace('key: 13', 'key: {{unknown}}'))).warnings, []);
  });
});

describe('the shape warning for a selection or a file', () => {
  beforeEach(resetUser);

  const message = (key: string | undefined, value = '{"id":13}'): MessageToSend => ({
    key: key === undefined ? undefined : Buffer.from(key),
    value: Buffer.from(value),
  });
  const confirm = (button: string, ...messages: readonly MessageToSend[]) => {
    user.selects = button;
    return confirmShape(createWorkspaceScope(), sourceOf(orders), 'orders', messages).then(
      (choice) => choice?.messages,
    );
  };
  const hex = (data: Uint8Array | null | undefined) => Buffer.from(data ?? []).toString('hex');
  const decode = (data: Uint8Array | null) => Buffer.from(data ?? []).toString();

  it('fixes the key format, the field types and the headers of every message', async () => {
    const fixed = await confirm(
      'Fix and Publish',
      message('13'),
      message('14', '{"id":"14","note":"{{x}}"}'),
    );
    assert.deepEqual(
      fixed?.map(({ key, value, headers = [] }) => [
        hex(key),
        decode(value),
        ...headers.map((header) => decode(header.value)),
      ]),
      [
        ['000000000000000d', '{"id":13}', 'shop.Order'],
        ['000000000000000e', '{"id":14,"note":"{{x}}"}', 'shop.Order'],
      ],
    );
    user.messages = [];
    assert.deepEqual(await confirm('', ...(fixed ?? [])), fixed);
    assert.deepEqual(user.messages, []);
  });

  async function addHeader(name: string, ids: readonly string[], field?: string) {
    const toValue = (id: string) => (field === undefined ? { note: 'gift' } : { [field]: id });
    const records = ids.map((id, offset) =>
      record(offset, { key: 'a', value: toValue(id), headers: { [name]: id } }),
    );
    const messages = ['x', 'y'].map((id) => message('a', JSON.stringify(toValue(id))));
    user.selects = 'Fix and Publish';
    const choice = await confirmShape(createWorkspaceScope(), sourceOf(records), 'orders', messages);
    return choice?.messages.flatMap(({ headers = [] }) => headers.map(({ value }) => decode(value)));
  }

  it('adds a missing ID header with a new value for each message', async () => {
    for (const ids of [
      ['req-1', 'req-2'],
      ['9f3a1c7e9f3a1c7e', '0f3a1c7e9f3a1c7b'],
      ['left', 'right'],
    ]) {
      const added = (await addHeader('correlation-id', ids)) ?? [];
      assert.equal(new Set([...ids, ...added]).size, 4);
    }
  });

  it("does not use the application's next counter values in an ID header", async () => {
    assert.deepEqual(await addHeader('event-id', ['e-1', 'e-2']), ['e-20001', 'e-20002']);
  });

  it('copies an ID header from the field that it repeats, and invents no reference', async () => {
    assert.deepEqual(await addHeader('event-id', ['e-1', 'e-2'], 'eventId'), ['x', 'y']);
    assert.equal(await addHeader('tenant-id', ['t-1', 't-2']), undefined);
  });

  it('publishes the messages unchanged on request, and nothing if cancelled', async () => {
    assert.deepEqual(await confirm('Publish Anyway', message('13')), [message('13')]);
    assert.equal(await confirm('', message('13')), undefined);
  });

  it('offers no fix that would leave a message unreadable or invent a key', async () => {
    assert.equal(await confirm('Fix and Publish', message('13'), message('14th')), undefined);
    assert.equal(await confirm('Fix and Publish', message(undefined), message(undefined, '{}')), undefined);
    assert.equal(
      hex((await confirm('Fix and Publish', message(undefined, '{"id":255}')))?.[0]?.key),
      '00000000000000ff',
    );
  });
});
