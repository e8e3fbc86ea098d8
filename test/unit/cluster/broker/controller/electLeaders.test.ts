/** Tests requested leader elections (KIP-460) and the controller's periodic elections. */
import assert from 'node:assert/strict';
import { fenceBroker } from '../../../../../src/cluster/broker/controller/brokerChanges.ts';
import {
  clearElrRecords,
  electPreferredLeaders,
  electUncleanLeaders,
} from '../../../../../src/cluster/broker/controller/elections.ts';
import { electLeaders } from '../../../../../src/cluster/broker/controller/electLeaders.ts';
import { assertError } from '../testCluster.ts';
import { TestState } from './controllerState.ts';

const preferred = 0;
const unclean = 1;

/**
 * Creates a state in which broker 2 leads `moved` instead of the preferred broker 1, and `offline` has no
 * leader because broker 3 is fenced.
 */
function createState(): TestState {
  const state = new TestState().brokers(1, 2, 3);
  state.topic('moved', [{ replicas: [1, 2], isr: [1, 2], leader: 2 }]);
  state.topic('offline', [{ replicas: [3, 2], isr: [3], leader: 3 }]);
  state.replay(...fenceBroker(state, 3));
  return state;
}

function elect(state: TestState, electionType: number, topics: readonly string[] | null, partition = 0) {
  const topicPartitions = topics?.map((topic) => ({ topic, partitions: [partition] })) ?? null;
  const { records, response } = electLeaders(state, { electionType, topicPartitions, timeoutMs: 0 });
  state.replay(...records);
  return response;
}

function electOne(state: TestState, electionType: number, topic: string, partition = 0) {
  return elect(state, electionType, [topic], partition).replicaElectionResults[0]?.partitionResult[0]
    ?.errorCode;
}

function getLeader(state: TestState, topic: string): number | undefined {
  return state.image.topicsByName.get(topic)?.partitions[0]?.leader;
}

describe('ElectLeaders', () => {
  it('elects the preferred leader', () => {
    const state = createState();
    assertError(electOne(state, preferred, 'moved'), 'NONE');
    assert.equal(getLeader(state, 'moved'), 1);
    assertError(electOne(state, preferred, 'moved'), 'ELECTION_NOT_NEEDED');
  });

  it('returns an error if the preferred leader is unavailable', () => {
    const state = createState();
    state.replay(...fenceBroker(state, 1));
    assertError(electOne(state, preferred, 'moved'), 'PREFERRED_LEADER_NOT_AVAILABLE');
    assertError(electOne(state, preferred, 'offline'), 'PREFERRED_LEADER_NOT_AVAILABLE');
  });

  it('elects any live replica in an unclean election, regardless of the config', () => {
    const state = createState();
    assertError(electOne(state, unclean, 'offline'), 'NONE');
    assert.equal(getLeader(state, 'offline'), 2);
    assert.equal(state.image.topicsByName.get('offline')?.partitions[0]?.leaderRecoveryState, 1);
    assertError(electOne(state, unclean, 'offline'), 'ELECTION_NOT_NEEDED');
  });

  it('returns an error if no replica is alive', () => {
    const state = createState();
    state.replay(...fenceBroker(state, 2));
    assertError(electOne(state, unclean, 'offline'), 'ELIGIBLE_LEADERS_NOT_AVAILABLE');
  });

  it('rejects unknown topics and partitions', () => {
    assertError(electOne(createState(), preferred, 'nothing'), 'UNKNOWN_TOPIC_OR_PARTITION');
    assertError(electOne(createState(), preferred, 'moved', 7), 'UNKNOWN_TOPIC_OR_PARTITION');
  });

  it('covers all partitions if no topic is given, and omits those that need no election', () => {
    const state = createState();
    const { replicaElectionResults } = elect(state, unclean, null);
    assert.deepEqual(
      replicaElectionResults.map(({ topic, partitionResult }) => [
        topic,
        partitionResult.map((r) => r.errorCode),
      ]),
      [
        ['moved', []],
        ['offline', [0]],
      ],
    );
  });

  it('rejects an unknown election type for every partition', () => {
    const response = elect(createState(), 7, ['moved']);
    assertError(response.errorCode, 'INVALID_REQUEST');
    assertError(response.replicaElectionResults[0]?.partitionResult[0]?.errorCode, 'INVALID_REQUEST');
  });
});

describe('periodic elections', () => {
  it('elect every available preferred leader', () => {
    const state = createState();
    state.replay(...electPreferredLeaders(state));
    assert.deepEqual([getLeader(state, 'moved'), getLeader(state, 'offline')], [1, -1]);
    assert.deepEqual(electPreferredLeaders(state), []);
  });

  it('are unclean only if the topic allows it', () => {
    const state = createState();
    assert.deepEqual(electUncleanLeaders(state), []);
    const name = 'unclean.leader.election.enable';
    state.replay({
      type: 'Config',
      value: { resourceType: 2, resourceName: 'offline', name, value: 'true' },
    });
    state.replay(...electUncleanLeaders(state));
    assert.equal(getLeader(state, 'offline'), 2);
    assert.equal(getLeader(state, 'moved'), 2, 'an existing leader is not replaced');
  });
});

describe('changing min.insync.replicas', () => {
  const change = (resourceType: number, resourceName: string, name = 'min.insync.replicas') => {
    const state = new TestState().brokers(1, 2, 3);
    for (const topic of ['orders', 'payments']) {
      state.topic(topic, [{ replicas: [1, 2], isr: [1], eligibleLeaderReplicas: [2], leader: 1 }]);
    }
    const record = { type: 'Config', value: { resourceType, resourceName, name, value: '1' } } as const;
    state.replay(record, ...clearElrRecords(state, [record]));
    return ['orders', 'payments'].map((topic) => {
      const { elr, partitionEpoch } = state.image.topicsByName.get(topic)?.partitions[0] ?? {};
      return [elr, partitionEpoch];
    });
  };
  const unchanged = [[2], 0];
  const cleared = [[], 1];

  it('clears the ELR of the topic, because those replicas may miss later commits', () => {
    assert.deepEqual(change(2, 'orders'), [cleared, unchanged]);
  });

  it('clears the ELR of all topics if the cluster default changes', () => {
    assert.deepEqual(change(4, ''), [cleared, cleared]);
  });

  it('is the only config change that clears the ELR', () => {
    assert.deepEqual(change(2, 'orders', 'retention.ms'), [unchanged, unchanged]);
  });

  it('writes no record if there is no ELR to clear', () => {
    const value = { resourceType: 4, resourceName: '', name: 'min.insync.replicas', value: '2' };
    assert.deepEqual(clearElrRecords(new TestState(), [{ type: 'Config', value }]), []);
  });
});
