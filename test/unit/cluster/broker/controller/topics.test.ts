/** Tests the records and errors of CreateTopics, CreatePartitions and DeleteTopics. */
import assert from 'node:assert/strict';
import { fenceBroker } from '../../../../../src/cluster/broker/controller/brokerChanges.ts';
import { createTopics } from '../../../../../src/cluster/broker/controller/createTopics.ts';
import { createPartitions, deleteTopics } from '../../../../../src/cluster/broker/controller/topicChanges.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/schema.ts';
import { assertError } from '../testCluster.ts';
import { TestState } from './controllerState.ts';

interface NewTopic {
  readonly name?: string;
  readonly partitions?: number;
  readonly factor?: number;
  readonly assignments?: readonly (readonly number[])[];
  readonly configs?: Readonly<Record<string, string | null>>;
}

function create(state: TestState, topics: readonly NewTopic[], validateOnly = false) {
  const { records, response } = createTopics(state, {
    topics: topics.map(({ name = 'orders', partitions, factor, assignments = [], configs = {} }) => ({
      name,
      numPartitions: partitions ?? (assignments.length > 0 ? -1 : 1),
      replicationFactor: factor ?? -1,
      assignments: assignments.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds })),
      configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
    })),
    timeoutMs: 0,
    validateOnly,
  });
  state.replay(...records);
  return { records, topics: response.topics };
}

const getPartitions = (state: TestState, name: string) =>
  state.image.topicsByName.get(name)?.partitions ?? [];

describe('CreateTopics', () => {
  it('creates the topic, configs and partitions, and returns the ID and counts', () => {
    const state = new TestState().brokers(1, 2, 3);
    const configs = { 'min.insync.replicas': '2' };
    const [topic] = create(state, [{ partitions: 4, factor: 3, configs }]).topics;
    assertError(topic?.errorCode, 'NONE');
    assert.deepEqual([topic?.numPartitions, topic?.replicationFactor], [4, 3]);
    assert.equal(topic?.topicId, state.image.topicsByName.get('orders')?.id);
    assert.equal(state.image.getConfigs(2, 'orders').get('min.insync.replicas'), '2');
    assert.deepEqual(
      getPartitions(state, 'orders').map(({ isr }) => isr.length),
      [3, 3, 3, 3],
    );
  });

  it('uses the broker defaults for -1', () => {
    const state = new TestState({ 'num.partitions': '5', 'default.replication.factor': '2' }).brokers(
      1,
      2,
      3,
    );
    create(state, [{ partitions: -1 }]);
    assert.deepEqual(
      getPartitions(state, 'orders').map(({ replicas }) => replicas.length),
      [2, 2, 2, 2, 2],
    );
  });

  it('uses a manual assignment', () => {
    const state = new TestState().brokers(1, 2, 3);
    create(state, [
      {
        assignments: [
          [2, 3],
          [3, 1],
        ],
      },
    ]);
    assert.deepEqual(
      getPartitions(state, 'orders').map(({ replicas, leader }) => [replicas, leader]),
      [
        [[2, 3], 2],
        [[3, 1], 3],
      ],
    );
  });

  it('counts a fenced broker towards the replication factor', () => {
    const state = new TestState().brokers(1, 2, 3);
    state.replay(...fenceBroker(state, 2));
    create(state, [{ factor: 3 }]);
    const [partition] = getPartitions(state, 'orders');
    assert.deepEqual([partition?.replicas.length, [...(partition?.isr ?? [])].sort()], [3, [1, 3]]);
  });

  it('writes no records with validateOnly', () => {
    const { records, topics } = create(new TestState().brokers(1), [{}], true);
    assertError(topics[0]?.errorCode, 'NONE');
    assert.deepEqual(records, []);
  });

  it('creates the valid topics and returns errors for the others', () => {
    const state = new TestState().brokers(1);
    const { topics } = create(state, [{ name: 'good' }, { name: 'not good' }]);
    assertError(topics[0]?.errorCode, 'NONE');
    assertError(topics[1]?.errorCode, 'INVALID_TOPIC_EXCEPTION');
    assert.deepEqual([...state.image.topicsByName.keys()], ['good']);
  });

  const rejections: readonly (readonly [string, NewTopic, Parameters<typeof assertError>[1]])[] = [
    ['a name that is taken', { name: 'taken.topic' }, 'TOPIC_ALREADY_EXISTS'],
    ['a name that collides', { name: 'taken_topic' }, 'INVALID_TOPIC_EXCEPTION'],
    ['no partitions', { partitions: 0 }, 'INVALID_PARTITIONS'],
    ['no replicas', { factor: 0 }, 'INVALID_REPLICATION_FACTOR'],
    ['more replicas than brokers', { factor: 4 }, 'INVALID_REPLICATION_FACTOR'],
    ['too many partitions at once', { partitions: 10_001 }, 'POLICY_VIOLATION'],
    ['an unknown config', { configs: { 'no.such': '1' } }, 'INVALID_CONFIG'],
    ['an illegal value', { configs: { 'retention.ms': 'long' } }, 'INVALID_CONFIG'],
    ['a null value', { configs: { 'retention.ms': null } }, 'INVALID_CONFIG'],
    ['counts together with an assignment', { partitions: 1, assignments: [[1]] }, 'INVALID_REQUEST'],
    ['an empty replica list', { assignments: [[]] }, 'INVALID_REPLICA_ASSIGNMENT'],
    ['a duplicate broker', { assignments: [[1, 1]] }, 'INVALID_REPLICA_ASSIGNMENT'],
    ['a broker that does not exist', { assignments: [[1, 9]] }, 'INVALID_REPLICA_ASSIGNMENT'],
  ];
  for (const [what, topic, error] of rejections) {
    it(`rejects ${what}: ${error}`, () => {
      const state = new TestState().brokers(1, 2, 3);
      state.topic('taken.topic', []);
      const { records, topics } = create(state, [topic]);
      assertError(topics[0]?.errorCode, error);
      assert.notEqual(topics[0]?.errorMessage ?? '', '');
      assert.deepEqual(records, []);
    });
  }

  it('rejects a duplicate name with a single result', () => {
    const { records, topics } = create(new TestState().brokers(1), [{}, {}]);
    assert.deepEqual([topics.length, records.length], [1, 0]);
    assertError(topics[0]?.errorCode, 'INVALID_REQUEST');
  });

  describe('with a policy', () => {
    const createStateWithPolicy = (): TestState => {
      const state = new TestState({}, (name) => (name.startsWith('bad') ? `${name} is bad` : undefined));
      return state.brokers(1, 2, 3);
    };
    const bad = (topic: NewTopic = {}) => ({ name: 'bad', ...topic });

    it("returns the policy's message for a violation and creates the other topics", () => {
      const state = createStateWithPolicy();
      const { topics } = create(state, [bad(), { name: 'good' }, bad({ name: 'bad2', assignments: [[1]] })]);
      assertError(topics[0]?.errorCode, 'POLICY_VIOLATION');
      assert.equal(topics[0]?.errorMessage, 'bad is bad');
      assertError(topics[1]?.errorCode, 'NONE');
      assertError(topics[2]?.errorCode, 'POLICY_VIOLATION');
      assert.deepEqual([...state.image.topicsByName.keys()], ['good']);
    });

    it('applies the policy with validateOnly', () => {
      assertError(create(createStateWithPolicy(), [bad()], true).topics[0]?.errorCode, 'POLICY_VIOLATION');
    });

    it('applies the policy after all other validation, as in Kafka', () => {
      const invalidTopics: readonly (readonly [NewTopic, Parameters<typeof assertError>[1]])[] = [
        [{ name: 'bad name' }, 'INVALID_TOPIC_EXCEPTION'],
        [{ name: 'bad_old' }, 'INVALID_TOPIC_EXCEPTION'],
        [{ name: 'bad.old' }, 'TOPIC_ALREADY_EXISTS'],
        [{ configs: { 'no.such': '1' } }, 'INVALID_CONFIG'],
        [{ partitions: 0 }, 'INVALID_PARTITIONS'],
        [{ factor: 4 }, 'INVALID_REPLICATION_FACTOR'],
        [{ assignments: [[9]] }, 'INVALID_REPLICA_ASSIGNMENT'],
      ];
      for (const [topic, error] of invalidTopics) {
        const state = createStateWithPolicy();
        state.topic('bad.old', []);
        assertError(create(state, [bad(topic)]).topics[0]?.errorCode, error);
      }
    });

    it('does not treat a rejected name as a collision', () => {
      const { topics } = create(createStateWithPolicy(), [
        bad({ name: 'bad.twin' }),
        bad({ name: 'bad_twin' }),
      ]);
      for (const topic of topics) assertError(topic.errorCode, 'POLICY_VIOLATION');
    });
  });

  it('rejects all topics while no broker can lead', () => {
    const state = new TestState().brokers(1);
    state.replay(...fenceBroker(state, 1));
    assertError(create(state, [{ factor: 1 }]).topics[0]?.errorCode, 'INVALID_REPLICATION_FACTOR');
    const manualErrorCode = create(state, [{ assignments: [[1]] }]).topics[0]?.errorCode;
    assertError(manualErrorCode, 'INVALID_REPLICA_ASSIGNMENT');
  });
});

describe('CreatePartitions', () => {
  const grow = (
    state: TestState,
    count: number,
    assignments: readonly (readonly number[])[] | null = null,
  ) => {
    const requested = assignments === null ? null : assignments.map((brokerIds) => ({ brokerIds }));
    const topics = [{ name: 'orders', count, assignments: requested }];
    const { records, response } = createPartitions(state, { topics, timeoutMs: 0, validateOnly: false });
    state.replay(...records);
    return response.results[0]?.errorCode;
  };
  const createStateWithTwoPartitions = (): TestState => {
    const state = new TestState().brokers(1, 2, 3);
    create(state, [{ partitions: 2, factor: 2 }]);
    return state;
  };

  it('adds partitions with the current replication factor and keeps the existing ones', () => {
    const state = createStateWithTwoPartitions();
    const before = [...getPartitions(state, 'orders')];
    assertError(grow(state, 5), 'NONE');
    const after = getPartitions(state, 'orders');
    assert.deepEqual(after.slice(0, 2), before);
    assert.deepEqual(
      after.map(({ replicas }) => replicas.length),
      [2, 2, 2, 2, 2],
    );
  });

  it('uses a manual assignment', () => {
    const state = createStateWithTwoPartitions();
    assertError(grow(state, 3, [[3, 1]]), 'NONE');
    assert.deepEqual(getPartitions(state, 'orders')[2]?.replicas, [3, 1]);
  });

  it('rejects a count that does not increase, a wrong number of assignments and an unknown topic', () => {
    const state = createStateWithTwoPartitions();
    assertError(grow(state, 1), 'INVALID_PARTITIONS');
    assertError(grow(state, 2), 'INVALID_PARTITIONS');
    assertError(grow(state, 4, [[1]]), 'INVALID_REPLICA_ASSIGNMENT');
    assertError(grow(new TestState().brokers(1), 4), 'UNKNOWN_TOPIC_OR_PARTITION');
  });
});

describe('DeleteTopics', () => {
  const remove = (state: TestState, topics: readonly { name: string | null; topicId: string }[]) => {
    const { records, response } = deleteTopics(state, { topics, topicNames: [], timeoutMs: 0 });
    state.replay(...records);
    return response.responses.map(({ errorCode }) => errorCode);
  };

  it('deletes topics and their configs by name or ID', () => {
    const state = new TestState().brokers(1);
    create(state, [{ name: 'a', configs: { 'retention.ms': '5' } }, { name: 'b' }]);
    const id = state.image.topicsByName.get('b')?.id ?? '';
    assert.deepEqual(
      remove(state, [
        { name: 'a', topicId: zeroUuid },
        { name: null, topicId: id },
      ]),
      [0, 0],
    );
    assert.deepEqual([state.image.topicsByName.size, state.image.topicsById.size], [0, 0]);
    assert.equal(state.image.getConfigs(2, 'a').size, 0);
  });

  it('rejects unknown, ambiguous and duplicate topics', () => {
    const state = new TestState().brokers(1);
    create(state, [{ name: 'a' }]);
    const id = state.image.topicsByName.get('a')?.id ?? '';
    const codes = remove(state, [
      { name: 'b', topicId: zeroUuid },
      { name: null, topicId: 'B'.repeat(22) },
      { name: 'a', topicId: id },
      { name: null, topicId: zeroUuid },
      { name: 'a', topicId: zeroUuid },
      { name: null, topicId: id },
    ]);
    const names = [
      'UNKNOWN_TOPIC_OR_PARTITION',
      'UNKNOWN_TOPIC_ID',
      'INVALID_REQUEST',
      'INVALID_REQUEST',
      'NONE',
      'INVALID_REQUEST',
    ] as const;
    for (const [index, name] of names.entries()) assertError(codes[index], name);
  });
});
