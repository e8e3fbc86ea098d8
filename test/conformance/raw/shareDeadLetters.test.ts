/** The broker writes a dead letter for each record that a share group rejects or gives up (KIP-1191). */
import assert from 'node:assert/strict';
import { codecs } from '../../../src/formats/compression/codecs.ts';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { batchPositions, batchView } from '../../../src/formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch } from '../../../src/formats/protocol/records.ts';
import { captureLog, isEddy } from '../cluster.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import {
  alterConfigs,
  brokerResource,
  describeResource,
  remove,
  set,
  topicResource,
  waitForConfig,
} from './configs.ts';
import { connectRaw, connectTo, software } from './connection.ts';
import { fetchOne } from './fetching.ts';
import { createShareGroup, ShareMember } from './shareMember.ts';
import {
  batchOf,
  connectLeader,
  createRawTopic,
  describeTopic,
  produce,
  type RawTopic,
  recordTimestamp,
} from './topics.ts';

const [gap, accept, release, reject] = [0, 1, 2, 3] as const;
const INVALID_CONFIG = 40;
const groupResource = 32;
const [topicSource, defaultBrokerSource, groupSource] = [1, 3, 8] as const;
const nameConfig = 'errors.deadletterqueue.topic.name';
const enableConfig = 'errors.deadletterqueue.group.enable';
const copying = { 'errors.deadletterqueue.copy.record.enable': 'true' };
const rejected = 'Offset rejected by client.';
const exceeded = 'Offset delivery count exceeded the threshold.';

describe('dead letters of share groups', () => {
  const clean = cleanUp();

  const createDeadLetterTopic = (configs: Readonly<Record<string, string>> = {}) =>
    createRawTopic(clean, 1, { [enableConfig]: 'true', ...configs }, unique('dlq.conformance'));

  /** Returns a member that has acquired all records of the batches. */
  async function acquire(
    deadLetterTopic: string,
    batches: readonly Buffer[],
    configs: Readonly<Record<string, string>> = {},
  ): Promise<ShareMember> {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    for (const batch of batches) assert.equal((await produce(leader, topic, batch)).errorCode, 0);
    const groupId = await createShareGroup(leader, { [nameConfig]: deadLetterTopic, ...configs });
    await waitForConfig(leader, [groupResource, groupId], nameConfig, deadLetterTopic, groupSource);
    const member = await ShareMember.join(clean, groupId, topic);
    await eventually('records', async () => (await member.fetch()).acquired[0]);
    return member;
  }

  /** Waits for `count` dead letters in the first partition, and sorts them by their original offsets. */
  async function readDeadLetters(topic: RawTopic, count: number) {
    const leader = await connectLeader(clean, topic);
    const batches = await eventually(`${count} dead letters`, async () => {
      const { highWatermark, records } = await fetchOne(leader, topic);
      return highWatermark >= count && records !== null ? records : undefined;
    });
    return [...batchPositions(batches)]
      .flatMap((position) => [...decodeRecords(batchView(batches, position))])
      .map(({ key, value, timestamp, headers }) => {
        const entries = headers.map((header) => [header.key, String(header.value)] as const);
        const [, , offset, , deliveryCount, reason] = entries.map(([, text]) => text);
        const summary = [Number(offset), Number(deliveryCount), reason] as const;
        return { key: key?.toString(), value: value?.toString(), timestamp, entries, summary };
      })
      .sort((a, b) => a.summary[0] - b.summary[0]);
  }

  it('are enabled in a new cluster', async () => {
    const { finalizedFeatures } = await (await connectRaw(clean)).request(apiVersionsApi, 4, software);
    assert.equal(finalizedFeatures.find(({ name }) => name === 'share.version')?.maxVersionLevel, 2);
  });

  it('have six headers, the time of their write, and by default no key and no value', async () => {
    const deadLetters = await createDeadLetterTopic();
    const member = await acquire(deadLetters.name, [batchOf(['a', 'b', 'c'], {}, 'key')]);
    const rejectedAtMs = Date.now();
    assert.equal(await member.acknowledge([0, 2, accept, gap, reject]), 0);
    const [letter, ...others] = await readDeadLetters(deadLetters, 1);
    assert.deepEqual(others, []);
    assert.deepEqual(letter?.entries, [
      ['__dlq.errors.topic', member.topic.name],
      ['__dlq.errors.partition', '0'],
      ['__dlq.errors.offset', '2'],
      ['__dlq.errors.group', member.groupId],
      ['__dlq.errors.delivery.count', '1'],
      ['__dlq.errors.message', rejected],
    ]);
    assert.deepEqual([letter.key, letter.value], [undefined, undefined]);
    // Eddy's clock is monotonic, so it can differ slightly from the time of this process.
    assert.ok(letter.timestamp > recordTimestamp && Math.abs(letter.timestamp - rejectedAtMs) < 60_000);
  });

  it('follow a rejection, a release or the end of the session on the last delivery', async () => {
    const deadLetters = await createDeadLetterTopic();
    const limit = { 'share.delivery.count.limit': '2' };
    const member = await acquire(deadLetters.name, [batchOf(['a', 'b', 'c', 'd'])], limit);
    assert.equal(await member.acknowledge([0, 3, release]), 0);
    assert.deepEqual((await member.fetch()).acquired, ['0-3 x2']);
    assert.equal(await member.acknowledge([0, 2, reject, release, accept]), 0);
    await member.leave();
    assert.deepEqual(
      (await readDeadLetters(deadLetters, 3)).map(({ summary }) => summary),
      [
        [0, 2, rejected],
        [1, 2, exceeded],
        [3, 2, exceeded],
      ],
    );
  });

  it('copy the key and the value, also from a compressed batch, but no header', async () => {
    const deadLetters = await createDeadLetterTopic();
    const headers = [{ key: 'trace', value: Buffer.from('1') }];
    const tombstone = { key: Buffer.from('deleted'), value: null, headers, timestamp: recordTimestamp };
    const batches = [encodeBatch({ records: [tombstone] }), gzipBatch(['a', 'b'])];
    const member = await acquire(deadLetters.name, batches, copying);
    assert.equal(await member.acknowledge([0, 2, reject, accept, reject]), 0);
    assert.deepEqual(
      (await readDeadLetters(deadLetters, 2)).map(({ key, value, entries }) => [key, value, entries.length]),
      [
        ['deleted', undefined, 6],
        ['key', 'b', 6],
      ],
    );
  });

  it("omit the copy of a record or a compressed batch above the topic's max.message.bytes", async () => {
    const deadLetters = await createDeadLetterTopic({ 'max.message.bytes': '1000' });
    const [medium, large] = ['m'.repeat(600), 'l'.repeat(2_000)];
    const batches = [batchOf([medium, large, medium]), gzipBatch(['small', large])];
    const member = await acquire(deadLetters.name, batches, copying);
    assert.equal(await member.acknowledge([0, 4, reject]), 0);
    assert.deepEqual(
      (await readDeadLetters(deadLetters, 5)).map(({ value }) => value),
      [medium, undefined, medium, undefined, undefined],
    );
  });

  it('create their topic if the broker allows it', async () => {
    const name = unique('dlq.conformance');
    const member = await acquire(name, [batchOf(['a'])]);
    const autoCreate = 'errors.deadletterqueue.auto.create.topics.enable';
    const brokers = [brokerResource, ''] as const;
    const admin = await connectRaw(clean);
    clean.defer(async () => void (await alterConfigs(admin, brokers, [[autoCreate, remove, null]])));
    assert.equal((await alterConfigs(admin, brokers, [[autoCreate, set, 'true']]))[0], 0);
    await waitForConfig(member.leader, brokers, autoCreate, 'true', defaultBrokerSource);
    assert.equal(await member.acknowledge([0, 0, reject]), 0);
    const broker = [brokerResource, String(member.topic.partitions[0]?.leaderId)] as const;
    const partitions = (await describeResource(member.leader, broker, ['num.partitions']))?.configs[0]?.value;
    const created = await eventually('the topic', () => describeTopic(admin, name, Number(partitions)));
    assert.deepEqual((await readDeadLetters(created, 1))[0]?.summary, [0, 1, rejected]);
    const leader = await connectTo(clean, created.partitions[0]?.leader ?? '');
    await waitForConfig(leader, [topicResource, name], enableConfig, 'true', topicSource);
    await waitForConfig(leader, [topicResource, name], 'message.timestamp.type', 'CreateTime', topicSource);
  });

  it('are dropped until the topic enables them, which Eddy logs once', async () => {
    const lines = captureLog(clean, /dropped a dead letter/);
    const deadLetters = await createDeadLetterTopic({ [enableConfig]: 'false' });
    const member = await acquire(deadLetters.name, [batchOf(['a', 'b', 'c'])]);
    assert.equal(await member.acknowledge([0, 0, reject]), 0);
    assert.equal(await member.acknowledge([1, 1, reject]), 0);
    // Kafka checks the topic after it has responded. This fetch waits for a second.
    assert.deepEqual((await member.fetch()).acquired, []);
    const resource = [topicResource, deadLetters.name] as const;
    await alterConfigs(member.leader, resource, [[enableConfig, set, 'true']]);
    await waitForConfig(member.leader, resource, enableConfig, 'true', topicSource);
    assert.equal(await member.acknowledge([2, 2, reject]), 0);
    assert.deepEqual(
      (await readDeadLetters(deadLetters, 1)).map(({ summary }) => summary),
      [[2, 1, rejected]],
    );
    if (!isEddy()) return;
    const line = await eventually('the log line', async () => lines[0]);
    assert.ok(line.includes(`group ${member.groupId}: `) && line.includes(`Set ${enableConfig}=true`), line);
    assert.equal(lines.length, 1);
  });

  it('reject the name of an internal topic, and accept one without the prefix', async () => {
    const admin = await connectRaw(clean);
    const setName = (name: string) =>
      alterConfigs(admin, [groupResource, unique('conformance.share')], [[nameConfig, set, name]]);
    assert.deepEqual(await setName('__failed'), [
      INVALID_CONFIG,
      `${nameConfig}: DLQ topic name must not start with '__'`,
    ]);
    assert.equal((await setName('failed'))[0], 0);
  });
});

function gzipBatch(values: readonly string[]): Buffer {
  return batchOf(values, { codec: 1, compression: codecs }, 'key');
}
