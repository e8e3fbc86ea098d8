/**
 * Fills the topics of the search benchmark. A few batches are built once and sent repeatedly with new
 * timestamps, because encoding every message would take longer than the measurement.
 */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { hashKey } from '../../src/cluster/diagnosis/keyHashes.ts';
import { codecs } from '../../src/formats/compression/codecs.ts';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { crc32c } from '../../src/formats/protocol/crc32c.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { crcStart, writeCrc, writeTimestamps } from '../../src/formats/protocol/recordBatch.ts';
import { type BatchHeader, encodeBatch } from '../../src/formats/protocol/records.ts';
import { VarintWriter } from '../../src/formats/protocol/recordVarints.ts';
import { eventually } from '../conformance/support.ts';
import { connectClient } from './idleGroups.ts';
import { connectRaw } from './rawConnection.ts';

export interface SearchTopic {
  readonly name: string;
  readonly messages: number;
  /** The batches use these headers in turn. */
  readonly headers: readonly BatchHeader[];
  readonly encodeValue: (order: Order) => Buffer;
}

type Order = ReturnType<typeof createOrder>;

export const avroTopic: SearchTopic = {
  name: 'Avro',
  messages: 3_000_000,
  headers: [{}],
  encodeValue: encodeAvro,
};

export const largeTopics: readonly SearchTopic[] = [
  { name: 'uncompressed', messages: 3_000_000, headers: [{}], encodeValue: encodeJson },
  { name: 'lz4', messages: 3_000_000, headers: [{ codec: 3 }], encodeValue: encodeJson },
  { name: 'zstd', messages: 3_000_000, headers: [{ codec: 4 }], encodeValue: encodeJson },
  avroTopic,
];

/** With values of about 70 bytes, the startup and the cost per message outweigh the cost per byte. */
export const smallTopic: SearchTopic = {
  name: 'small',
  messages: 1_000_000,
  headers: [{}, { codec: 3 }],
  encodeValue: ({ orderId, accountId, state, cents }) => encodeJson({ orderId, accountId, state, cents }),
};

const partitions = 24;
/** Before compression, a batch has about 60 KB, or 11 KB in the small topic. */
const messagesPerBatch = 125;
const distinctBatches = 97;
/** The wanted number is not a multiple of the step, so only one message has it. */
const numberStep = 247;
const wantedNumber = 1_234_567;

/** The key and the `orderId` of the newest message, which an oldest-first search reaches last. */
export const wantedId = createOrder(wantedNumber).orderId;

export const avroSchema = JSON.stringify({
  type: 'record',
  name: 'Order',
  fields: Object.entries(createOrder(0)).map(([name, value]) => ({
    name,
    type: typeof value === 'number' ? 'long' : 'string',
  })),
});

/** @param address the only broker of a cluster */
export async function fillSearchTopic(address: string, topic: SearchTopic): Promise<void> {
  await createTopic(address, topic.name);
  const batches = Array.from({ length: distinctBatches }, (_, batch) => {
    const first = batch * messagesPerBatch;
    const numbers = Array.from({ length: messagesPerBatch }, (_, index) => (first + index) * numberStep);
    return encodeOrders(topic, numbers, batch);
  });
  const connection = connectRaw(address);
  let timestamp = Date.now() - 3_600_000;
  const produce = async (partitionData: { index: number; records: Buffer }[]): Promise<void> => {
    for (const { records } of partitionData) {
      timestamp += 100;
      writeTimestamps(records, 0, timestamp, timestamp);
      writeCrc(records, 0, crc32c(records, crcStart));
    }
    const topicData = [{ name: topic.name, topicId: zeroUuid, partitionData }];
    const request = { transactionalId: null, acks: 1, timeoutMs: 30_000, topicData };
    const response = await connection.request(produceApi, 9, request);
    const failures = response?.responses[0]?.partitionResponses.filter(({ errorCode }) => errorCode !== 0);
    assert.deepEqual(failures, []);
  };
  for (let remaining = topic.messages / messagesPerBatch; remaining > 0; remaining -= partitions) {
    const next = batches.splice(0, Math.min(partitions, remaining));
    await produce(next.map((records, index) => ({ index, records })));
    batches.push(...next);
  }
  const index = hashKey(Buffer.from(wantedId)).murmur2 % partitions;
  await produce([{ index, records: encodeOrders(topic, [wantedNumber], 0) }]);
  connection.close();
}

async function createTopic(address: string, name: string): Promise<void> {
  const client = connectClient(address);
  await client.createTopic({ name, partitions, replicationFactor: 1 });
  const hasLeaders = async (): Promise<true | undefined> =>
    (await client.offsets([name])).length === partitions || undefined;
  await eventually(`the leaders of ${name}`, hasLeaders, 60_000);
  await client.close();
}

function encodeOrders(
  { headers, encodeValue }: SearchTopic,
  numbers: readonly number[],
  batch: number,
): Buffer {
  const records = numbers.map(createOrder).map((order) => ({
    key: Buffer.from(order.orderId),
    value: encodeValue(order),
  }));
  return encodeBatch({ ...headers[batch % headers.length], records, compression: codecs });
}

function encodeJson(order: Partial<Order>): Buffer {
  return Buffer.from(JSON.stringify(order));
}

/** Avro encodes longs and strings like the fields of a Kafka record. */
function encodeAvro(order: Order): Buffer {
  const writer = new VarintWriter(1_024);
  for (const field of Object.values(order)) {
    if (typeof field === 'number') writer.varint(field);
    else writer.text(field);
  }
  return writer.buffer.subarray(0, writer.position);
}

function createOrder(number: number) {
  return {
    orderId: `R${String(number).padStart(8, '0')}`,
    accountId: (number * 613) % 150_001,
    state: ['OPEN', 'PAID', 'PACKED', 'SHIPPED'][number % 4] ?? '',
    cents: number % 49_999,
    signature: hash('sha256', String(number)),
    street: `${number % 797} Upper Harbour Street`,
    town: 'Westbridge',
    article: `A-${number % 6_007}`,
    voucher: `V-${number % 8_009}`,
    terms:
      'The invoice is due thirty days after delivery. Unopened articles can be returned to any of our shops ' +
      'within two weeks. We refund the price to the account that paid for the order, without the shipping fee.',
  };
}
