/** Tests TxnOffsetCommit for classic groups, whose member validation differs from OffsetCommit (KIP-447). */
import assert from 'node:assert/strict';
import type { OffsetCommitRequest } from '../../../../../src/cluster/broker/group/messageTypes.ts';
import type { ErrorName } from '../../../../../src/formats/protocol/errors.ts';
import { commitErrors, errorNames, groupId, ShardHarness } from './shardHarness.ts';

const writer = { producerId: 5, producerEpoch: 0 };

type Setup = (harness: ShardHarness) => Partial<OffsetCommitRequest>;

const member = (harness: ShardHarness, generation: number): Partial<OffsetCommitRequest> => ({
  memberId: harness.stable(1).ids[0] ?? '',
  generationIdOrMemberEpoch: generation,
});

const rules: readonly [what: string, setup: Setup, error: ErrorName][] = [
  ['without a member, to an unknown group', () => ({}), 'NONE'],
  ['with a generation, to an unknown group', () => ({ generationIdOrMemberEpoch: 1 }), 'ILLEGAL_GENERATION'],
  [
    'without a member, to a group that has members (older producer)',
    (harness) => {
      harness.stable(1);
      return {};
    },
    'NONE',
  ],
  ['for a member of this generation', (harness) => member(harness, 1), 'NONE'],
  ['for a member of a former generation', (harness) => member(harness, 0), 'ILLEGAL_GENERATION'],
  ['for an unknown member', (harness) => ({ ...member(harness, 1), memberId: 'ghost' }), 'UNKNOWN_MEMBER_ID'],
  [
    'for a member that waits for its assignment',
    (harness) => {
      const { id } = harness.joinNew();
      harness.waitOutInitialDelay();
      assert.equal(harness.describe().groupState, 'CompletingRebalance');
      return { memberId: id, generationIdOrMemberEpoch: 1 };
    },
    'NONE',
  ],
];

describe('TxnOffsetCommit', () => {
  for (const [what, setup, error] of rules) {
    it(`returns ${error} for a commit ${what}`, () => {
      const harness = new ShardHarness();
      const request = setup(harness);
      const response = harness.commitOffsets({ 0: 7 }, request, 9, writer).value;
      assert.deepEqual(commitErrors(response), [error]);
      harness.shard.replayMarker(writer.producerId, true);
      assert.equal(harness.offset(0), error === 'NONE' ? 7 : -1);
    });
  }

  it("does not commit an aborted offset with the producer's next transaction", () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7 }, {}, 9, writer);
    harness.shard.replayMarker(writer.producerId, false);
    harness.commitOffsets({ 1: 8 }, {}, 9, writer);
    harness.shard.replayMarker(writer.producerId, true);
    assert.deepEqual([harness.offset(0), harness.offset(1)], [-1, 8]);
  });

  it('makes only the offset of its own group, topic and partition unstable', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 }, { groupId: 'other' });
    harness.commitOffsets({ 0: 7 }, {}, 9, writer);
    const fetchErrors = (group: string): ErrorName[] => {
      const { value } = harness.fetch({ created: [0, 1], shipped: [0] }, { group, requireStable: true });
      return errorNames(value.topics.flatMap((topic) => topic.partitions.map(({ errorCode }) => errorCode)));
    };
    assert.deepEqual(fetchErrors(groupId), ['UNSTABLE_OFFSET_COMMIT', 'NONE', 'NONE']);
    assert.deepEqual(fetchErrors('other'), ['NONE', 'NONE', 'NONE']);
  });

  it('applies an offset that follows a later commit in the same transaction', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7 }, {}, 9, writer);
    harness.commitOffsets({ 0: 1 });
    harness.commitOffsets({ 0: 8 }, {}, 9, writer);
    harness.shard.replayMarker(writer.producerId, true);
    assert.equal(harness.offset(0), 8);
  });

  it('applies an offset although a later transaction has aborted', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7 }, {}, 9, writer);
    harness.commitOffsets({ 0: 8 }, {}, 9, { ...writer, producerId: 6 });
    harness.shard.replayMarker(6, false);
    harness.shard.replayMarker(writer.producerId, true);
    assert.equal(harness.offset(0), 7);
  });

  it('keeps the offset of an open transaction when the retention of the previous offset ends', () => {
    const harness = new ShardHarness({ configs: { offsetsRetentionMs: 60_000 } });
    harness.commitOffsets({ 0: 1 });
    harness.commitOffsets({ 0: 7 }, {}, 9, writer);
    harness.advance(3_600_000);
    harness.shard.replayMarker(writer.producerId, true);
    assert.equal(harness.offset(0), 7);
  });

  it("does not extend the member's session", () => {
    const harness = new ShardHarness();
    const request = member(harness, 1);
    for (let offset = 1; offset <= 3; offset += 1) {
      harness.commitOffsets({ 0: offset }, request, 9, writer);
      harness.advance(4_000);
    }
    assert.equal(harness.describe().groupState, 'Empty');
  });
});
