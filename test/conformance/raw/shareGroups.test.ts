/** Share groups (KIP-932). Members acquire records for a limited time and acknowledge each one. */
import assert from 'node:assert/strict';
import { shareFetchApi } from '../../../src/formats/protocol/messages/shareFetch.ts';
import { encodeBatch } from '../../../src/formats/protocol/records.ts';
import { cleanUp, eventually } from '../support.ts';
import { createShareGroup, ShareMember } from './shareMember.ts';
import { batchOf, connectLeader, createRawTopic, produce } from './topics.ts';
import { versionsOf } from './versions.ts';

const [gap, accept, release, reject] = [0, 1, 2, 3] as const;
const [INVALID_REQUEST, INVALID_RECORD_STATE, SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH] = [
  42, 121, 122, 123,
] as const;

describe('share groups', () => {
  const clean = cleanUp();

  /** Creates a topic with ten records in batches of two, and a group that starts at the earliest offset. */
  async function setUp(configs: Readonly<Record<string, string>> = {}) {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    for (let value = 0; value < 10; value += 2) {
      await produce(leader, topic, batchOf([`${value}`, `${value + 1}`]));
    }
    const groupId = await createShareGroup(leader, configs);
    const join = (version?: number) => ShareMember.join(clean, groupId, topic, version);
    return { topic, leader, groupId, join };
  }

  it('start at the first record within a duration whose parts have signs', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    for (const ageMinutes of [45, 15]) {
      const records = [
        { key: null, value: Buffer.from(`${ageMinutes}`), timestamp: Date.now() - ageMinutes * 60_000 },
      ];
      await produce(leader, topic, encodeBatch({ records }));
    }
    const groupId = await createShareGroup(leader, { 'share.auto.offset.reset': 'by_duration:+PT1H-30M' });
    const member = await ShareMember.join(clean, groupId, topic);
    assert.deepEqual((await member.fetch()).values, ['15']);
  });

  for (const version of versionsOf(shareFetchApi)) {
    it(`redeliver released records (ShareFetch and ShareAcknowledge v${version})`, async () => {
      const { join } = await setUp();
      const member = await join(version);
      const fetched = await member.fetch();
      assert.deepEqual(fetched.acquired, ['0-9 x1']);
      assert.deepEqual(fetched.values, ['0', '1', '2', '3', '4', '5', '6', '7', '8', '9']);
      assert.equal(await member.acknowledge([0, 3, accept], [4, 7, gap, reject, release, accept]), 0);
      const again = await member.fetch([[8, 9, release]]);
      assert.equal(again.acknowledgeErrorCode, 0);
      assert.equal(again.acquired[0], '6-6 x2');
      await member.leave();
    });
  }

  it('deliver acquired records to another member only after the first one disconnects', async () => {
    const { join } = await setUp();
    const [first, second] = [await join(), await join()];
    assert.deepEqual((await first.fetch()).acquired, ['0-9 x1']);
    assert.deepEqual((await second.fetch([], { maxWaitMs: 100 })).acquired, []);
    assert.equal(await second.acknowledge([0, 9, accept]), INVALID_RECORD_STATE);
    assert.equal(await first.acknowledge([0, 1, accept]), 0);
    first.leader.socket.destroy();
    const next = await eventually('the released records', async () => {
      const { acquired } = await second.fetch([], { maxWaitMs: 500 });
      return acquired.length > 0 ? acquired : undefined;
    });
    assert.deepEqual(next, ['2-9 x2']);
  });

  it('apply maxRecords at batch boundaries, or exactly in record limit mode', async () => {
    const { join } = await setUp();
    const member = await join();
    assert.deepEqual((await member.fetch([], { maxRecords: 3 })).acquired, ['0-3 x1']);
    assert.deepEqual((await member.fetch([], { maxRecords: 3, isExact: true })).acquired, ['4-6 x1']);
    assert.deepEqual((await member.fetch()).acquired, ['7-9 x1']);
  });

  it('stop delivering a record at the delivery count limit', async () => {
    const { join, topic, leader } = await setUp({ 'share.delivery.count.limit': '2' });
    const member = await join();
    assert.deepEqual((await member.fetch([], { maxRecords: 2 })).acquired, ['0-1 x1']);
    assert.equal(await member.acknowledge([0, 1, release]), 0);
    assert.deepEqual((await member.fetch([], { maxRecords: 2 })).acquired, ['0-1 x2']);
    assert.equal(await member.acknowledge([0, 1, release]), 0);
    assert.deepEqual((await member.fetch()).acquired, ['2-9 x1']);
    await produce(leader, topic, batchOf(['10']));
    assert.deepEqual((await member.fetch([[2, 9, accept]])).acquired, ['10-10 x1']);
  });

  it('reject invalid acknowledgements without applying any part of them', async () => {
    const { join } = await setUp();
    const member = await join();
    await member.fetch();
    assert.equal(await member.acknowledge([0, 1, accept], [2, 1, accept]), INVALID_REQUEST);
    assert.equal(await member.acknowledge([0, 9, accept, accept]), INVALID_REQUEST);
    assert.equal(await member.acknowledge([0, 1, 9]), INVALID_REQUEST);
    assert.equal(await member.acknowledge([0, 10, accept]), INVALID_REQUEST);
    assert.equal(await member.acknowledge([0, 9, accept]), 0);
    assert.equal(await member.acknowledge([0, 9, accept]), 0, 'the records are already acknowledged');
  });

  it('validate share session epochs', async () => {
    const { join } = await setUp();
    const member = await join();
    member.sessionEpoch = 3;
    assert.equal((await member.fetch()).errorCode, SHARE_SESSION_NOT_FOUND);
    member.sessionEpoch = 0;
    assert.equal(await member.acknowledge([0, 0, accept]), INVALID_SHARE_SESSION_EPOCH);
    member.sessionEpoch = 0;
    assert.equal((await member.fetch([[0, 0, accept]])).errorCode, INVALID_REQUEST);
    member.sessionEpoch = 0;
    assert.equal((await member.fetch()).errorCode, 0);
    member.sessionEpoch = 7;
    assert.equal((await member.fetch()).errorCode, INVALID_SHARE_SESSION_EPOCH);
    member.sessionEpoch = -1;
    assert.equal((await member.fetch([[0, 9, accept]])).errorCode, 0);
    assert.equal((await member.fetch()).errorCode, SHARE_SESSION_NOT_FOUND);
  });
});
