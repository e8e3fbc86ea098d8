/**
 * Tests KafkaJS, which is unmaintained but still widely used. The conformance tests cover it in much more
 * depth.
 */
import { createRequire } from 'node:module';
import kafkajs, { type EachBatchPayload, type Message } from 'kafkajs';
import { connectConsumer, connectProducer } from '../../conformance/kafkajs/clients.ts';
import { type CleanUp, cleanUp } from '../../conformance/support.ts';
import { type ClientAction, defineClientScenarios } from './clientScenarios.ts';

const codecs = {
  none: kafkajs.CompressionTypes.None,
  gzip: kafkajs.CompressionTypes.GZIP,
  snappy: kafkajs.CompressionTypes.Snappy,
  lz4: kafkajs.CompressionTypes.LZ4,
  zstd: kafkajs.CompressionTypes.ZSTD,
};

describe('KafkaJS', () => {
  const clean = cleanUp();
  defineClientScenarios(
    {
      name: 'KafkaJS',
      codecs: Object.keys(codecs),
      protocols: ['classic'],
      transactions: true,
      run: async (action, ...args) => {
        const result = await actions[action](clean, ...args);
        return Object.entries(result)
          .map(([name, value]) => `${name}=${value}`)
          .join('\n');
      },
    },
    clean,
  );
});

type ActionResult = Readonly<Record<string, unknown>>;

const actions: Readonly<
  Record<ClientAction, (clean: CleanUp, ...args: readonly string[]) => Promise<ActionResult>>
> = {
  version: async () => createRequire(import.meta.url)('kafkajs/package.json') as ActionResult,

  async produce(clean, topic = '', codec = '', count = '') {
    const producer = await connectProducer(clean, { idempotent: true });
    const messages = Array.from({ length: Number(count) }, (_, index) => ({
      key: `key${index % 10}`,
      value: `value${index}`,
      headers: { index: `${index}` },
    }));
    await producer.send({ topic, messages, compression: codecs[codec as keyof typeof codecs] });
    return { written: messages.length };
  },

  async consume(clean, topic = '', groupId = '', count = '') {
    const last = new Map<string, number>();
    let ordered = true;
    const read = await eachBatch(clean, topic, groupId, Number(count), async ({ batch, resolveOffset }) => {
      for (const { key, value, headers, offset } of batch.messages) {
        const index = Number(value?.toString().slice('value'.length));
        ordered &&= index > (last.get(`${key}`) ?? -1) && `${headers?.index}` === `${index}`;
        last.set(`${key}`, index);
        resolveOffset(offset);
      }
    });
    return { read, ordered };
  },

  async transform(clean, from = '', to = '', groupId = '', count = '') {
    const settings = { transactionalId: groupId, idempotent: true, maxInFlightRequests: 1 };
    const producer = await connectProducer(clean, settings);
    let aborted = 0;
    let batches = 0;
    await eachBatch(clean, from, groupId, Number(count), async ({ batch, resolveOffset }) => {
      const partitions = [{ partition: batch.partition, offset: `${Number(batch.lastOffset()) + 1}` }];
      for (const commits of batches++ % 2 === 0 ? [false, true] : [true]) {
        const transaction = await producer.transaction();
        await transaction.send({ topic: to, messages: batch.messages as Message[] });
        await transaction.sendOffsets({ consumerGroupId: groupId, topics: [{ topic: from, partitions }] });
        if (commits) await transaction.commit();
        else await transaction.abort();
        if (!commits) aborted++;
      }
      resolveOffset(batch.lastOffset());
    });
    const late = await producer.transaction();
    await late.send({ topic: to, messages: [{ key: 'late', value: 'value0' }] });
    const other = await connectProducer(clean, settings);
    await (await other.transaction()).abort();
    const fenced = await late.commit().then(
      () => false,
      () => true,
    );
    return { aborted: aborted > 0, fenced };
  },
};

/**
 * Passes batches to the callback until `count` messages have arrived. Returns the number of messages read.
 */
async function eachBatch(
  clean: CleanUp,
  topic: string,
  groupId: string,
  count: number,
  onBatch: (payload: EachBatchPayload) => Promise<void>,
): Promise<number> {
  const consumer = await connectConsumer(clean, { groupId });
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  let read = 0;
  await new Promise<void>((resolve, reject) => {
    const run = consumer.run({
      eachBatchAutoResolve: false,
      eachBatch: async (payload) => {
        await onBatch(payload).catch(reject);
        read += payload.batch.messages.length;
        if (read >= count) resolve();
      },
    });
    run.catch(reject);
  });
  // Disconnecting commits the resolved offsets.
  await consumer.disconnect();
  return read;
}
