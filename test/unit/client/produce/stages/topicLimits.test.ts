import assert from 'node:assert/strict';
import { brokerError } from '../../../../../src/client/errors.ts';
import {
  checkLimits,
  fetchTopicLimits,
  listRemedies,
  type TopicLimits,
} from '../../../../../src/client/produce/stages/topicLimits.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { encodeBatch } from '../../../../../src/formats/protocol/records.ts';

const noLimits: TopicLimits = {
  maxMessageBytes: Infinity,
  requiresKey: undefined,
  partitionCount: 2,
  mustBeCreated: false,
  retentionMs: undefined,
  minInsyncReplicas: undefined,
};

/** @param configs by topic or broker. Describing any other resource is denied. */
function fetchLimits(topic: string, configs: Record<string, Record<string, string>>): Promise<TopicLimits> {
  const describeConfigs = async (resources: readonly unknown[]) => {
    const found = configs[resources.join()];
    if (found === undefined) throw new Error('No access.');
    return {
      values: new Map([[resources[0], Object.entries(found).map(([name, value]) => ({ name, value }))]]),
    };
  };
  const service = {
    metadata: async () => ({
      topics: [{ name: 'orders', partitions: [{}, {}] }],
      brokers: [{ id: 1 }, { id: 2 }],
    }),
    admin: { describeTopicConfigs: describeConfigs, describeBrokerConfigs: describeConfigs },
  };
  return fetchTopicLimits(service as never, topic);
}

describe('the limits of a topic', () => {
  it('come from its configs', async () => {
    const orders = { 'max.message.bytes': '900', 'cleanup.policy': 'compact,delete', 'retention.ms': '0' };
    assert.deepEqual(await fetchLimits('orders', { orders }), {
      ...noLimits,
      maxMessageBytes: 900,
      requiresKey: true,
      retentionMs: 0,
    });
  });

  it('come from one broker if the topic does not exist', async () => {
    const broker = {
      'message.max.bytes': '700',
      'log.cleanup.policy': 'delete',
      'log.retention.minutes': '2',
      'log.retention.hours': '1',
      'min.insync.replicas': '2',
      'auto.create.topics.enable': 'false',
    };
    assert.deepEqual(await fetchLimits('new', { 1: broker }), {
      maxMessageBytes: 700,
      requiresKey: false,
      partitionCount: undefined,
      mustBeCreated: true,
      retentionMs: 120_000,
      minInsyncReplicas: 2,
    });
  });

  it('do not apply if the configs cannot be read', async () => {
    assert.deepEqual(await fetchLimits('orders', {}), noLimits);
    assert.deepEqual(await fetchLimits('new', {}), { ...noLimits, partitionCount: undefined });
  });

  it('accept a message up to the exact size of its batch', () => {
    for (const size of [0, 63, 64, 8_192]) {
      const data = Buffer.alloc(size);
      const message = {
        line: 7,
        key: data,
        value: data,
        headers: [
          { key: '도시', value: data },
          { key: '', value: null },
        ],
      };
      const { length } = encodeBatch({ records: [message] });
      checkLimits(message, { ...noLimits, maxMessageBytes: length }, false);
      assert.throws(() => checkLimits(message, { ...noLimits, maxMessageBytes: length - 1 }, false), {
        line: 7,
      });
    }
  });

  it('apply to the compressed size, and suggest compression', () => {
    const message = { line: 1, value: Buffer.alloc(5_000) };
    const limits = { ...noLimits, maxMessageBytes: 1_000 };
    assert.throws(
      () => checkLimits(message, limits, false),
      (error) => listRemedies(error)[0]?.option === 'compression',
    );
    for (const compression of ['auto', 'lz4'] as const) {
      checkLimits(message, limits, false, compression);
      assert.throws(
        () => checkLimits(message, { ...limits, maxMessageBytes: 70 }, false, compression),
        /The compressed message has/,
      );
    }
  });

  it('suggest compression only if a broker rejects the size of an uncompressed batch', () => {
    const tooLarge = brokerError(errorCodes.MESSAGE_TOO_LARGE);
    assert.equal(listRemedies(tooLarge)[0]?.option, 'compression');
    assert.deepEqual(listRemedies(tooLarge, 'gzip'), []);
    assert.deepEqual(listRemedies(brokerError(errorCodes.INVALID_RECORD)), []);
  });

  it('require a key for compaction', () => {
    const limits = { ...noLimits, requiresKey: true };
    checkLimits({ line: 1, key: Buffer.of(), value: null }, limits, false);
    assert.throws(() => checkLimits({ line: 1, value: null }, limits, false), /has no key/);
  });

  it('reject a missing partition only if it is used and the topic exists', () => {
    const message = { line: 1, partition: 2, value: null };
    checkLimits(message, noLimits, false);
    checkLimits({ ...message, partition: 1 }, noLimits, true);
    checkLimits(message, { ...noLimits, partitionCount: undefined }, true);
    assert.throws(() => checkLimits(message, noLimits, true), /no partition 2/);
  });
});
