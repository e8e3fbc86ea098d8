/** Config changes take effect without a restart, while clients are connected. */
import assert from 'node:assert/strict';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { encodeBatch } from '../../../src/formats/protocol/records.ts';
import { isEddy } from '../cluster.ts';
import { cleanUp, eventually } from '../support.ts';
import {
  alterConfigs,
  brokerResource,
  type ConfigResource,
  remove,
  set,
  topicResource,
  waitForConfig,
} from './configs.ts';
import { connectRaw, type RawConnection } from './connection.ts';
import { batchOf, connectLeader, createRawTopic, produce, type RawTopic } from './topics.ts';

const earliest = -2;
const topicSource = 1;
const [MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_TIMESTAMP, INVALID_RECORD] = [10, 18, 32, 87];

describe('dynamic config changes', () => {
  const clean = cleanUp();

  it('apply and revert max.message.bytes', async () => {
    const { topic, leader, resource } = await setUp();
    const large = batchOf(['x'.repeat(2_000)]);
    const expectCode = (code: number) => waitForProduceCode(leader, topic, large, code);
    await expectCode(0);
    await alterConfigs(leader, resource, [['max.message.bytes', set, '1000']]);
    await expectCode(MESSAGE_TOO_LARGE);
    await alterConfigs(leader, resource, [['max.message.bytes', remove, null]]);
    await expectCode(0);
  });

  it('apply message.timestamp.type', async () => {
    const { topic, leader, resource } = await setUp();
    assert.equal((await produce(leader, topic, batchOf(['a']))).logAppendTimeMs, -1);
    await alterConfigs(leader, resource, [['message.timestamp.type', set, 'LogAppendTime']]);
    await eventually('a log append time', async () => {
      const { logAppendTimeMs } = await produce(leader, topic, batchOf(['a']));
      return logAppendTimeMs > 0 ? true : undefined;
    });
  });

  it('require keys after cleanup.policy changes to compact', async () => {
    const { topic, leader, resource } = await setUp();
    await waitForProduceCode(leader, topic, batchOf(['a']), 0);
    await alterConfigs(leader, resource, [['cleanup.policy', set, 'compact']]);
    await waitForProduceCode(leader, topic, batchOf(['a']), INVALID_RECORD);
  });

  /** Apache Kafka also deletes them, but only at its next retention check, which runs every five minutes. */
  it('delete old records immediately after retention.ms is lowered', async function () {
    if (!isEddy()) this.skip();
    const { topic, leader, resource } = await setUp();
    const records = [{ key: null, value: Buffer.from('a'), timestamp: Date.now() - 10_000 }];
    await waitForProduceCode(leader, topic, encodeBatch({ records }), 0);
    assert.equal(await logStartOffset(leader, topic), 0);
    await alterConfigs(leader, resource, [['retention.ms', set, '5000']]);
    await eventually('an empty log', async () =>
      (await logStartOffset(leader, topic)) === 1 ? true : undefined,
    );
  });

  for (const [name, value] of [
    ['segment.jitter.ms', '1'],
    ['retention.ms', '30000'],
    ['retention.bytes', '-2'],
  ] as const) {
    it(`keep old records until the next retention check after ${name} changes to ${value}`, async () => {
      const records = [{ key: null, value: Buffer.from('a'), timestamp: Date.now() - 60_000 }];
      // The periodic check can delete the record of one attempt, but not those of two.
      const startOffsets: number[] = [];
      for (let attempt = 0; attempt < 2; attempt++) {
        const { topic, leader, resource } = await setUp({ 'retention.ms': '20000' });
        await waitForProduceCode(leader, topic, encodeBatch({ records }), 0);
        await alterConfigs(leader, resource, [[name, set, value]]);
        await waitForConfig(leader, resource, name, value, topicSource);
        startOffsets.push(await logStartOffset(leader, topic));
      }
      assert.ok(startOffsets.includes(0), `the logs start at ${startOffsets}`);
    });
  }

  it('apply internal.segment.bytes instead of segment.bytes', async () => {
    const { topic, leader, resource } = await setUp({ 'segment.bytes': '1048576' });
    const large = batchOf(['x'.repeat(2_000)]);
    await alterConfigs(leader, resource, [['internal.segment.bytes', set, '1024']]);
    await waitForProduceCode(leader, topic, large, RECORD_LIST_TOO_LARGE);
    assert.equal((await produce(leader, topic, batchOf(['a']))).errorCode, 0);
    await alterConfigs(leader, resource, [['internal.segment.bytes', remove, null]]);
    await waitForProduceCode(leader, topic, large, 0);
  });

  it('apply a cluster-wide log.message.timestamp.after.max.ms', async () => {
    const { topic, leader } = await setUp();
    const all: ConfigResource = [brokerResource, ''];
    const records = [{ key: null, value: Buffer.from('a'), timestamp: Date.now() + 1_000_000 }];
    const ahead = encodeBatch({ records });
    await waitForProduceCode(leader, topic, ahead, 0);
    clean.defer(async () =>
      alterConfigs(await connectRaw(clean), all, [['log.message.timestamp.after.max.ms', remove, null]]),
    );
    await alterConfigs(leader, all, [['log.message.timestamp.after.max.ms', set, '500000']]);
    await waitForProduceCode(leader, topic, ahead, INVALID_TIMESTAMP);
  });

  async function setUp(configs: Readonly<Record<string, string>> = {}) {
    const topic = await createRawTopic(clean, 1, configs);
    const resource: ConfigResource = [topicResource, topic.name];
    return { topic, resource, leader: await connectLeader(clean, topic) };
  }
});

async function waitForProduceCode(
  leader: RawConnection,
  topic: RawTopic,
  batch: Buffer,
  code: number,
): Promise<void> {
  await eventually(`error ${code}`, async () =>
    (await produce(leader, topic, batch)).errorCode === code ? true : undefined,
  );
}

async function logStartOffset(leader: RawConnection, topic: RawTopic): Promise<number> {
  const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, timestamp: earliest }] }];
  const response = await leader.request(listOffsetsApi, 5, { replicaId: -1, topics });
  return Number(response.topics[0]?.partitions[0]?.offset);
}
