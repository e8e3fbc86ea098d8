import assert from 'node:assert/strict';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { assertError, commitTopic, errorNames, groupId, ShardHarness, subscription } from './shardHarness.ts';

const minuteMs = 60_000;
const weekMs = 10_080 * minuteMs;
const checkIntervalMs = 10 * minuteMs;

describe('DeleteGroups', () => {
  it('deletes an empty group and its offsets', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7, 1: 8 });
    assert.deepEqual(harness.deleteGroups(groupId).value, [{ groupId, errorCode: 0, errorMessage: null }]);
    assertError(harness.describe().errorCode, 'GROUP_ID_NOT_FOUND');
    assert.equal(harness.offset(0), -1);
    assert.deepEqual(harness.events.at(-1), { type: 'removed', at: harness.now, groupId });
    const next = harness.restart();
    assertError(next.describe().errorCode, 'GROUP_ID_NOT_FOUND');
    assert.equal(next.offset(0), -1);
  });

  it('returns a result for each group', () => {
    const harness = new ShardHarness();
    harness.stable(1);
    harness.commitOffsets({ 0: 1 }, { groupId: 'simple' });
    const { value } = harness.deleteGroups(groupId, 'other', 'simple');
    assert.deepEqual(errorNames(value.map(({ errorCode }) => errorCode)), [
      'NON_EMPTY_GROUP',
      'GROUP_ID_NOT_FOUND',
      'NONE',
    ]);
    assert.equal(harness.describe().groupState, 'Stable');
  });

  it('rejects a rebalancing group', () => {
    const harness = new ShardHarness();
    harness.joinNew();
    assertError(harness.deleteGroups(groupId).value[0]?.errorCode ?? 0, 'NON_EMPTY_GROUP');
  });

  it('also deletes pending offset commits', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 });
    harness.manual = true;
    harness.commitOffsets({ 1: 7 });
    harness.deleteGroups(groupId);
    harness.commit();
    assert.deepEqual(harness.fetch(null).value.topics, []);
    assert.deepEqual(harness.restart().fetch(null).value.topics, []);
  });

  it('keeps a group that is recreated before the deletion is committed', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 });
    harness.manual = true;
    harness.deleteGroups(groupId);
    const joined = harness.join({}, 3);
    harness.commit();
    harness.advance(3_000);
    assert.equal(joined.value.generationId, 1);
    assert.equal(harness.describe().groupState, 'CompletingRebalance');
  });

  it('keeps a deletion that is written but not replicated in time', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 });
    harness.manual = true;
    const response = harness.deleteGroups(groupId);
    harness.timeOut();
    assertError(response.value[0]?.errorCode ?? 0, 'COORDINATOR_NOT_AVAILABLE');
    assert.deepEqual(harness.describe(), harness.restart().describe());
    assert.equal(harness.offset(0), -1);
  });

  it('restores the group if the deletion cannot be written', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 });
    harness.manual = true;
    const response = harness.deleteGroups(groupId, 'other');
    harness.fail(errorCodes.NOT_ENOUGH_REPLICAS);
    assert.deepEqual(errorNames(response.value.map(({ errorCode }) => errorCode)), [
      'COORDINATOR_NOT_AVAILABLE',
      'GROUP_ID_NOT_FOUND',
    ]);
    assert.equal(harness.describe().groupState, 'Empty');
    assert.equal(harness.offset(0), 1);
  });
});

describe('offset retention', () => {
  it('starts at each commit for a group that never had members', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 });
    harness.advance(weekMs / 2);
    harness.commitOffsets({ 1: 2 });
    harness.advance(weekMs / 2 + checkIntervalMs);
    assert.deepEqual([harness.offset(0), harness.offset(1)], [-1, 2]);
    harness.advance(weekMs / 2);
    assertError(harness.describe().errorCode, 'GROUP_ID_NOT_FOUND');
    assert.deepEqual(harness.restart().fetch(null).value.topics, []);
  });

  it('starts when the last member leaves', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    harness.commitOffsets({ 0: 1 }, { memberId: ids[0] ?? '', generationIdOrMemberEpoch: 1 });
    for (let elapsed = 0; elapsed < weekMs; elapsed += 1_800_000) {
      harness.advance(9_000);
      harness.heartbeat({ memberId: ids[0] ?? '' });
    }
    harness.leave([{ memberId: ids[0] ?? '' }]);
    harness.advance(weekMs - checkIntervalMs);
    assert.equal(harness.offset(0), 1);
    harness.advance(2 * checkIntervalMs);
    assert.equal(harness.offset(0), -1);
    assertError(harness.describe().errorCode, 'GROUP_ID_NOT_FOUND');
  });

  it('expires only the offsets of topics that a stable group does not subscribe to', () => {
    const harness = new ShardHarness({ configs: { offsetsRetentionMs: 20 * minuteMs } });
    const { ids } = harness.stable(1, { protocols: [{ name: 'range', metadata: subscription('created') }] });
    const byMember = { memberId: ids[0] ?? '', generationIdOrMemberEpoch: 1 };
    harness.commitOffsets({ 0: 1 }, byMember);
    harness.commitOffsets({}, { ...byMember, topics: [commitTopic('shipped', { 0: 5 })] });
    for (let elapsed = 0; elapsed < 40 * minuteMs; elapsed += 5_000) {
      harness.heartbeat({ memberId: ids[0] ?? '' });
      harness.advance(5_000);
    }
    assert.equal(harness.offset(0), 1);
    assert.deepEqual(
      harness.fetch(null).value.topics.map(({ name }) => name),
      ['created'],
    );
    assert.equal(harness.describe().groupState, 'Stable');
  });

  it('does not expire offsets of a group whose subscriptions are unknown', () => {
    const harness = new ShardHarness({ configs: { offsetsRetentionMs: 20 * minuteMs } });
    const opaque = { protocolType: 'connect', protocols: [{ name: 'range', metadata: Buffer.from([1]) }] };
    const joined = harness.join(opaque, 3);
    harness.advance(3_000);
    const { memberId } = joined.value;
    harness.sync({ memberId, protocolType: 'connect' });
    harness.commitOffsets({ 0: 1 }, { memberId, generationIdOrMemberEpoch: 1 });
    for (let elapsed = 0; elapsed < 40 * minuteMs; elapsed += 5_000) {
      harness.heartbeat({ memberId });
      harness.advance(5_000);
    }
    assert.equal(harness.offset(0), 1);
  });

  it("counts the broker's and the request's retention time from the restore of a snapshot", () => {
    const restoredAtMs = new ShardHarness().timers.now + 60 * minuteMs;
    const harness = new ShardHarness({ configs: { offsetsRetentionMs: 20 * minuteMs, restoredAtMs } });
    harness.commitOffsets({ 0: 1 }, { retentionTimeMs: 40 * minuteMs }, 4);
    harness.commitOffsets({ 1: 1 });
    const offsetsAfter = (minutes: number): readonly (number | undefined)[] => {
      harness.advance(minutes * minuteMs);
      return [harness.offset(0), harness.offset(1)];
    };
    assert.deepEqual(offsetsAfter(75), [1, 1]);
    assert.deepEqual(offsetsAfter(20), [1, -1]);
    assert.deepEqual(offsetsAfter(20), [-1, -1]);
  });

  it('uses the retention time of the request in versions 2 to 4', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 }, { retentionTimeMs: 30 * minuteMs }, 4);
    harness.commitOffsets({ 1: 1 });
    harness.advance(29 * minuteMs);
    assert.equal(harness.offset(0), 1);
    const next = harness.restart();
    next.advance(2 * checkIntervalMs);
    assert.deepEqual([next.offset(0), next.offset(1)], [-1, 1]);
  });

  it('skips a partition with a pending commit', () => {
    const harness = new ShardHarness({ configs: { offsetsRetentionMs: 5 * minuteMs } });
    harness.commitOffsets({ 0: 1 });
    harness.manual = true;
    harness.commitOffsets({ 0: 2 });
    harness.advance(checkIntervalMs);
    assert.equal(harness.pendingAppends.length, 1);
    harness.commit();
    assert.equal(harness.offset(0), 2);
  });

  it('deletes groups that have neither members nor offsets', () => {
    const harness = new ShardHarness();
    harness.join({ protocols: [] });
    assert.equal(harness.describe().groupState, 'Empty');
    harness.advance(checkIntervalMs);
    assertError(harness.describe().errorCode, 'GROUP_ID_NOT_FOUND');
  });
});
