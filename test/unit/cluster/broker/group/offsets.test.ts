import assert from 'node:assert/strict';
import { offsetFetchError } from '../../../../../src/cluster/broker/group/errorResponses.ts';
import type { OffsetCommitRequest } from '../../../../../src/cluster/broker/group/messageTypes.ts';
import {
  offsetFetchGroups,
  offsetFetchResponse,
} from '../../../../../src/cluster/broker/group/offsetFetch.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/bytes.ts';
import { type ErrorName, errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import {
  assertError,
  commitErrors,
  commitTopic,
  directory,
  errorNames,
  groupId,
  protocols,
  ShardHarness,
  subscription,
  topicIds,
} from './shardHarness.ts';

type Setup = (harness: ShardHarness) => Partial<OffsetCommitRequest>;

const nonMember: Setup = () => ({});
const member = (harness: ShardHarness, generation: number): Partial<OffsetCommitRequest> => ({
  memberId: harness.stable(1).ids[0] ?? '',
  generationIdOrMemberEpoch: generation,
});

/** The error that Kafka's coordinator returns for a commit, by group state and committer. */
const rules: readonly [what: string, setup: Setup, apiVersion: number, error: ErrorName][] = [
  ['without a generation to an unknown group (simple consumer)', nonMember, 9, 'NONE'],
  [
    'with a generation to an unknown group',
    () => ({ generationIdOrMemberEpoch: 1 }),
    9,
    'GROUP_ID_NOT_FOUND',
  ],
  [
    'with a generation to an unknown group before v9',
    () => ({ generationIdOrMemberEpoch: 1 }),
    8,
    'ILLEGAL_GENERATION',
  ],
  ['to the empty group id', () => ({ groupId: '' }), 9, 'NONE'],
  [
    'without a generation to an empty group',
    (harness) => {
      harness.leave([{ memberId: harness.stable(1).ids[0] ?? '' }]);
      return {};
    },
    9,
    'NONE',
  ],
  [
    'with a generation to an empty group',
    (harness) => {
      const memberId = harness.stable(1).ids[0] ?? '';
      harness.leave([{ memberId }]);
      return { memberId, generationIdOrMemberEpoch: 2 };
    },
    9,
    'UNKNOWN_MEMBER_ID',
  ],
  [
    'without a member to a group that has members',
    (harness) => {
      harness.stable(1);
      return {};
    },
    9,
    'UNKNOWN_MEMBER_ID',
  ],
  ['by a member of this generation', (harness) => member(harness, 1), 9, 'NONE'],
  ['by a member of a former generation', (harness) => member(harness, 0), 9, 'ILLEGAL_GENERATION'],
  ['by a member without a generation', (harness) => member(harness, -1), 9, 'ILLEGAL_GENERATION'],
  [
    'by an unknown member with a generation',
    (harness) => ({ ...member(harness, 1), memberId: 'ghost' }),
    9,
    'UNKNOWN_MEMBER_ID',
  ],
  [
    'by an unknown instance',
    (harness) => ({ ...member(harness, 1), groupInstanceId: 'ghost' }),
    9,
    'UNKNOWN_MEMBER_ID',
  ],
  [
    'by a member during PreparingRebalance',
    (harness) => {
      const request = member(harness, 1);
      harness.joinNew();
      assert.equal(harness.describe().groupState, 'PreparingRebalance');
      return request;
    },
    9,
    'NONE',
  ],
  [
    'by a member that waits for its assignment',
    (harness) => {
      const { id } = harness.joinNew();
      harness.waitOutInitialDelay();
      return { memberId: id, generationIdOrMemberEpoch: 1 };
    },
    9,
    'REBALANCE_IN_PROGRESS',
  ],
];

describe('OffsetCommit', () => {
  for (const [what, setup, apiVersion, error] of rules) {
    it(`returns ${error} for a commit ${what}`, () => {
      const harness = new ShardHarness();
      const request = setup(harness);
      const response = harness.commitOffsets({ 0: 7 }, request, apiVersion).value;
      assert.deepEqual(commitErrors(response), [error]);
      assert.equal(harness.offset(0, request.groupId), error === 'NONE' ? 7 : -1);
    });
  }

  it('responds and exposes the offset only after its record is committed', () => {
    const harness = new ShardHarness({ manual: true });
    const result = harness.commitOffsets({ 0: 7 });
    assert.ok(!result.hasResponse);
    assert.equal(harness.offset(0), -1);
    harness.commit();
    assert.deepEqual(commitErrors(result.value), ['NONE']);
    assert.equal(harness.offset(0), 7);
  });

  it('keeps the previous offset if the appends fail', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 });
    harness.manual = true;
    const results = [2, 3].map((offset) => harness.commitOffsets({ 0: offset }));
    harness.fail(errorCodes.NOT_LEADER_OR_FOLLOWER);
    for (const { value } of results) assert.deepEqual(commitErrors(value), ['NOT_COORDINATOR']);
    assert.equal(harness.offset(0), 1);
  });

  it('returns an error but applies the offset if replication times out', () => {
    const harness = new ShardHarness({ manual: true });
    const result = harness.commitOffsets({ 0: 7 });
    harness.timeOut();
    assert.deepEqual(commitErrors(result.value), ['COORDINATOR_NOT_AVAILABLE']);
    assert.equal(harness.offset(0), 7);
    assert.equal(harness.restart().offset(0), 7);
  });

  const appendErrors: readonly [ErrorName, ErrorName][] = [
    ['NOT_ENOUGH_REPLICAS', 'COORDINATOR_NOT_AVAILABLE'],
    ['NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'COORDINATOR_NOT_AVAILABLE'],
    ['REQUEST_TIMED_OUT', 'COORDINATOR_NOT_AVAILABLE'],
    ['UNKNOWN_TOPIC_OR_PARTITION', 'COORDINATOR_NOT_AVAILABLE'],
    ['NOT_LEADER_OR_FOLLOWER', 'NOT_COORDINATOR'],
    ['KAFKA_STORAGE_ERROR', 'NOT_COORDINATOR'],
    ['MESSAGE_TOO_LARGE', 'UNKNOWN_SERVER_ERROR'],
    ['RECORD_LIST_TOO_LARGE', 'UNKNOWN_SERVER_ERROR'],
    ['NOT_COORDINATOR', 'NOT_COORDINATOR'],
  ];
  for (const [appendError, expectedError] of appendErrors) {
    it(`maps ${appendError} to ${expectedError}`, () => {
      const harness = new ShardHarness({ manual: true });
      const result = harness.commitOffsets({ 0: 1 });
      harness.fail(errorCodes[appendError]);
      assert.deepEqual(commitErrors(result.value), [expectedError]);
    });
  }

  it('validates each partition independently', () => {
    const harness = new ShardHarness();
    const topics = [
      commitTopic('created', { 0: 1, 3: 1 }),
      commitTopic('nowhere', { 0: 1 }),
      commitTopic('shipped', { 1: 1 }, 'm'.repeat(4_097)),
      commitTopic('shipped', { 2: 1 }, 'm'.repeat(4_096)),
    ];
    const { value } = harness.commitOffsets({}, { topics });
    assert.deepEqual(commitErrors(value), [
      'NONE',
      'UNKNOWN_TOPIC_OR_PARTITION',
      'UNKNOWN_TOPIC_OR_PARTITION',
      'OFFSET_METADATA_TOO_LARGE',
      'NONE',
    ]);
    assert.equal(harness.log.length, 2);
  });

  it('skips member validation if all partitions are unknown', () => {
    const harness = new ShardHarness();
    harness.stable(1);
    const { value } = harness.commitOffsets({}, { topics: [commitTopic('nowhere', { 0: 1 })] });
    assert.deepEqual(commitErrors(value), ['UNKNOWN_TOPIC_OR_PARTITION']);
  });

  it('uses topic IDs from v10', () => {
    const harness = new ShardHarness();
    const created = topicIds.get('created') ?? '';
    const unknown = 'AAAAAAAAAAAAAAAAAAAAfw';
    const topics = [
      { ...commitTopic('', { 0: 5 }), topicId: created },
      { ...commitTopic('', { 0: 5 }), topicId: unknown },
    ];
    const { value } = harness.commitOffsets({}, { topics }, 10);
    assert.deepEqual(commitErrors(value), ['NONE', 'UNKNOWN_TOPIC_ID']);
    assert.deepEqual(
      value.topics.map(({ topicId }) => topicId),
      [created, unknown],
    );
    assert.equal(harness.offset(0), 5);
  });

  it('stores the leader epoch and metadata', () => {
    const harness = new ShardHarness();
    const partitions = [
      { partitionIndex: 0, committedOffset: 5, committedLeaderEpoch: 3, committedMetadata: 'by hand' },
    ];
    harness.commitOffsets({}, { topics: [{ name: 'created', topicId: zeroUuid, partitions }] });
    const [fetched] = harness.fetch({ created: [0] }).value.topics;
    assert.deepEqual(fetched?.partitions, [
      { partitionIndex: 0, committedOffset: 5, committedLeaderEpoch: 3, metadata: 'by hand', errorCode: 0 },
    ]);
  });
});

describe('OffsetFetch', () => {
  it('returns -1 for partitions without a commit and for unknown groups', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7 });
    const missing = {
      partitionIndex: 1,
      committedOffset: -1,
      committedLeaderEpoch: -1,
      metadata: '',
      errorCode: 0,
    };
    assert.deepEqual(harness.fetch({ created: [1] }).value.topics[0]?.partitions, [missing]);
    const other = harness.fetch({ created: [1], nowhere: [1] }, { group: 'other' }).value;
    assertError(other.errorCode, 'NONE');
    assert.deepEqual(
      other.topics.map(({ name, partitions }) => [name, partitions]),
      [
        ['created', [missing]],
        ['nowhere', [missing]],
      ],
    );
  });

  it('returns all committed offsets if no topics are given', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7, 2: 9 });
    harness.commitOffsets({}, { topics: [commitTopic('shipped', { 1: 3 })] });
    const { topics } = harness.fetch(null).value;
    assert.deepEqual(
      topics.map(({ name, partitions }) => [
        name,
        partitions.map((p) => [p.partitionIndex, p.committedOffset]),
      ]),
      [
        [
          'created',
          [
            [0, 7],
            [2, 9],
          ],
        ],
        ['shipped', [[1, 3]]],
      ],
    );
    assert.deepEqual(harness.fetch(null, { group: 'other' }).value.topics, []);
  });

  it('waits only for earlier pending commits with requireStable', () => {
    const harness = new ShardHarness({ manual: true });
    harness.commitOffsets({ 0: 1 });
    const stable = harness.fetch({ created: [0] }, { requireStable: true });
    const unstable = harness.fetch({ created: [0] });
    harness.commitOffsets({ 0: 2 });
    assert.ok(!stable.hasResponse);
    assert.equal(unstable.value.topics[0]?.partitions[0]?.committedOffset, -1);
    harness.commit(1);
    assert.equal(stable.value.topics[0]?.partitions[0]?.committedOffset, 1);
    harness.commit();
    assert.equal(harness.offset(0), 2);
  });

  it('waits for all earlier pending commits with requireStable', () => {
    const harness = new ShardHarness({ manual: true });
    harness.commitOffsets({ 0: 1 });
    harness.commitOffsets({ 0: 2 });
    const stable = harness.fetch({ created: [0] }, { requireStable: true });
    harness.commit(1);
    assert.ok(!stable.hasResponse);
    harness.commit(1);
    assert.equal(stable.value.topics[0]?.partitions[0]?.committedOffset, 2);
  });

  it('does not wait if no commit is pending or the commit failed', () => {
    const harness = new ShardHarness({ manual: true });
    assert.ok(harness.fetch(null, { requireStable: true }).hasResponse);
    harness.commitOffsets({ 0: 1 });
    const stable = harness.fetch({ created: [0] }, { requireStable: true });
    harness.fail(errorCodes.NOT_ENOUGH_REPLICAS);
    assert.equal(stable.value.topics[0]?.partitions[0]?.committedOffset, -1);
  });

  it('uses topic IDs from v10 and rejects unknown IDs', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7 });
    const unknown = 'AAAAAAAAAAAAAAAAAAAAfw';
    const { topics } = harness.fetch({ created: [0], [unknown]: [0] }, { apiVersion: 10 }).value;
    assert.deepEqual(
      topics.map(({ topicId, partitions }) => [
        topicId,
        partitions[0]?.committedOffset,
        partitions[0]?.errorCode,
      ]),
      [
        [topicIds.get('created'), 7, 0],
        [unknown, -1, errorCodes.UNKNOWN_TOPIC_ID],
      ],
    );
    const all = harness.fetch(null, { apiVersion: 10 }).value;
    assert.deepEqual(
      all.topics.map(({ topicId }) => topicId),
      [topicIds.get('created')],
    );
  });

  it('does not return the offsets of a deleted topic for a recreated one', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7 });
    const former = topicIds.get('created') ?? '';
    topicIds.set('created', 'AAAAAAAAAAAAAAAAAAAACQ');
    try {
      const { topics } = harness.fetch({ created: [0] }, { apiVersion: 10 }).value;
      assert.equal(topics[0]?.partitions[0]?.committedOffset, -1);
      assert.equal(harness.offset(0), 7, 'a fetch by name ignores the topic ID');
    } finally {
      topicIds.set('created', former);
    }
  });

  it('converts between the single-group and multi-group formats', () => {
    const topics = [{ name: 'created', partitionIndexes: [0] }];
    const old = { groupId, topics, groups: [], requireStable: false };
    assert.deepEqual(offsetFetchGroups(old, 7), [
      { groupId, memberId: null, memberEpoch: -1, topics: [{ ...topics[0], topicId: zeroUuid }] },
    ]);
    assert.equal(offsetFetchGroups({ ...old, topics: null }, 2)[0]?.topics, null);
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7 });
    const group = harness.fetch({ created: [0] }).value;
    assert.deepEqual(offsetFetchResponse([group], 8).groups, [group]);
    assert.deepEqual(offsetFetchResponse([group], 8).topics, []);
    const single = offsetFetchResponse([group], 5);
    assert.deepEqual(single.groups, []);
    assert.equal(single.topics[0]?.partitions[0]?.committedOffset, 7);
  });

  it('reports a group error per group from v2, and per partition before', () => {
    const [group] = offsetFetchGroups(
      { groupId, topics: [{ name: 'created', partitionIndexes: [0, 1] }], groups: [], requireStable: false },
      1,
    );
    assert.ok(group);
    const late = offsetFetchResponse([offsetFetchError(errorCodes.NOT_COORDINATOR, group, 2)], 2);
    assert.deepEqual([late.errorCode, late.topics], [errorCodes.NOT_COORDINATOR, []]);
    const early = offsetFetchResponse([offsetFetchError(errorCodes.NOT_COORDINATOR, group, 1)], 1);
    assert.deepEqual(errorNames(early.topics.flatMap((t) => t.partitions.map((p) => p.errorCode))), [
      'NOT_COORDINATOR',
      'NOT_COORDINATOR',
    ]);
  });
});

describe('OffsetDelete', () => {
  const deleteAndGetErrors = (harness: ShardHarness, topics: Record<string, number[]>): ErrorName[] =>
    errorNames(
      harness.deleteOffsets(topics).value.topics.flatMap((t) => t.partitions.map((p) => p.errorCode)),
    );

  it('deletes offsets of an empty group', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7, 1: 8 });
    assert.deepEqual(deleteAndGetErrors(harness, { created: [0, 2], nowhere: [0] }), [
      'NONE',
      'NONE',
      'UNKNOWN_TOPIC_OR_PARTITION',
    ]);
    assert.deepEqual([harness.offset(0), harness.offset(1)], [-1, 8]);
    assert.equal(harness.restart().offset(0), -1);
  });

  it('rejects subscribed topics', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1, { protocols: [{ name: 'range', metadata: subscription('created') }] });
    const byMember = { memberId: ids[0] ?? '', generationIdOrMemberEpoch: 1 };
    harness.commitOffsets({ 0: 7 }, byMember);
    harness.commitOffsets({}, { ...byMember, topics: [commitTopic('shipped', { 0: 1 })] });
    assert.deepEqual(deleteAndGetErrors(harness, { created: [0], shipped: [0] }), [
      'GROUP_SUBSCRIBED_TO_TOPIC',
      'NONE',
    ]);
    assert.equal(harness.offset(0), 7);
  });

  it('treats an unreadable subscription as a subscription to all topics', () => {
    const harness = new ShardHarness();
    harness.stable(1, { protocols: [{ name: 'range', metadata: Buffer.from([0, 0, 0, 0, 0, 9]) }] });
    assert.deepEqual(deleteAndGetErrors(harness, { shipped: [0] }), ['GROUP_SUBSCRIBED_TO_TOPIC']);
  });

  it('rejects non-empty groups of other protocol types, unknown groups and an empty group ID', () => {
    const harness = new ShardHarness();
    harness.joinNew({ protocolType: 'connect', protocols: protocols('v1') });
    harness.waitOutInitialDelay();
    assertError(harness.deleteOffsets({ created: [0] }).value.errorCode, 'NON_EMPTY_GROUP');
    assertError(harness.deleteOffsets({ created: [0] }, 'other').value.errorCode, 'GROUP_ID_NOT_FOUND');
    assertError(harness.deleteOffsets({ created: [0] }, '').value.errorCode, 'INVALID_GROUP_ID');
  });

  it('deletes a pending commit, and reports a failed write', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 });
    harness.manual = true;
    harness.commitOffsets({ 1: 7 });
    const deleted = harness.deleteOffsets({ created: [1] });
    harness.commit();
    assertError(deleted.value.errorCode, 'NONE');
    assert.equal(harness.offset(1), -1);
    const failed = harness.deleteOffsets({ created: [0] });
    harness.fail(errorCodes.NOT_ENOUGH_REPLICAS);
    assertError(failed.value.errorCode, 'COORDINATOR_NOT_AVAILABLE');
    assert.equal(harness.offset(0), 1);
  });

  it('applies a deletion that is written but not replicated in time', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 1 });
    harness.manual = true;
    const result = harness.deleteOffsets({ created: [0] });
    harness.timeOut();
    assertError(result.value.errorCode, 'COORDINATOR_NOT_AVAILABLE');
    assert.equal(harness.offset(0), harness.restart().offset(0));
  });

  it('deletes the offsets of a deleted topic in all groups', () => {
    const harness = new ShardHarness();
    harness.commitOffsets({ 0: 7 });
    harness.commitOffsets({ 1: 8 }, { groupId: 'other' });
    harness.commitOffsets({}, { topics: [commitTopic('shipped', { 0: 1 })] });
    harness.shard.onTopicDeleted('created', 'AAAAAAAAAAAAAAAAAAAAfw');
    assert.equal(harness.offset(0), 7, 'another topic of that name');
    harness.shard.onTopicDeleted('created', topicIds.get('created') ?? '');
    assert.deepEqual([harness.offset(0), harness.offset(1, 'other')], [-1, -1]);
    assert.equal(harness.fetch({ shipped: [0] }).value.topics[0]?.partitions[0]?.committedOffset, 1);
  });
});

describe('a reset of the messages', () => {
  it('moves and stores only the offsets of removed messages', () => {
    let resetOffset = 0;
    const harness = new ShardHarness({ topics: { ...directory, resetOffset: () => resetOffset } });
    harness.commitOffsets({ 0: 4, 1: 5, 2: 6 });
    const recordCount = harness.log.length;
    resetOffset = 5;
    harness.shard.onMessagesReset();
    assert.deepEqual([harness.offset(0), harness.offset(1), harness.offset(2)], [5, 5, 6]);
    assert.equal(harness.log.length, recordCount + 1);
  });
});
