import assert from 'node:assert/strict';
import type {
  ClusterView,
  PictureGroup,
  TopicPicture,
} from '../../../../src/views/dashboard/dashboardProtocol.ts';
import {
  type ClusterSentence,
  describeClusterProblem,
  describeMajority,
  describeReaders,
} from '../../../../webview/cluster/describeCluster.ts';

const none = { user: 0, internal: 0 };
const some = { user: 2, internal: 0 };
const healthyView: ClusterView = {
  embedded: true,
  isControllable: true,
  hasQuorum: true,
  leader: 1,
  isLeaderForbidden: false,
  epoch: 1,
  voters: [1, 2, 3],
  unresponsiveVoters: [],
  brokers: [],
  moving: 0,
  underReplicated: none,
  withoutLeader: none,
};
const stableGroup: Partial<PictureGroup> = {
  state: 'stable',
  isShare: false,
  warning: null,
  problemPartition: null,
  ownerCount: 3,
  idleCount: 0,
  ownedPartitionCount: 3,
  consumers: [],
};
const running = {
  name: 'practice-1',
  partitions: [0],
  isKilled: false,
  lag: 9,
  isApproximate: false,
  warning: null,
};
const killed = { ...running, name: 'practice-2', partitions: [1], isKilled: true };

function format(sentence: ClusterSentence | undefined): string | undefined {
  return sentence?.severity === undefined ? sentence?.text : `[${sentence.severity}] ${sentence.text}`;
}

describe('describeClusterProblem', () => {
  const cases: readonly [Partial<ClusterView>, string?][] = [
    [{}],
    [{ voters: [] }],
    [{ voters: [1, 2] }],
    [{ unresponsiveVoters: [1, 2], withoutLeader: some }, '[bad] No majority: 1 of 3 voters running'],
    [{ unresponsiveVoters: [1], withoutLeader: some }, '[bad] partitions without a leader: 2'],
    [{ withoutLeader: { user: 0, internal: 5 } }, '[bad] partitions without a leader: 0 (+5 internal)'],
    [{ unresponsiveVoters: [1], underReplicated: some }, '[warn] 2 of 3 voters running, quorum at risk'],
    [{ voters: [1, 2, 3, 4, 5], unresponsiveVoters: [1] }, '[warn] 4 of 5 voters running, can lose 1'],
    [{ voters: [], underReplicated: some }, '[warn] under-replicated partitions: 2'],
    [{ underReplicated: { user: 2, internal: 50 } }, '[warn] under-replicated partitions: 2 (+50 internal)'],
  ];
  for (const [change, expected] of cases) {
    it(`describes ${JSON.stringify(change)}`, () => {
      assert.equal(format(describeClusterProblem({ ...healthyView, ...change })), expected);
    });
  }
});

describe('describeMajority', () => {
  const cases: readonly [voters: readonly number[], expected?: string][] = [
    [[]],
    [[1], '1 of 1 voters running, can lose 0'],
    [[1, 2], '[warn] 2 of 2 voters running, quorum at risk'],
    [[1, 2, 3, 4], '4 of 4 voters running, can lose 1'],
  ];
  for (const [voters, expected] of cases) {
    it(`describes a quorum of size ${voters.length}`, () => {
      assert.equal(format(describeMajority({ ...healthyView, voters })), expected);
    });
  }
});

describe('describeReaders', () => {
  const cases: readonly [change: Partial<PictureGroup> | null, expected: string, partitionCount?: number][] =
    [
      [null, 'No known group reads this topic.'],
      [{}, 'Each consumer reads one partition'],
      [{ ownerCount: 2 }, '2 consumers share 3 partitions'],
      [{ ownerCount: 1 }, 'One consumer reads all 3 partitions'],
      [{ ownerCount: 1, ownedPartitionCount: 1 }, 'One consumer reads the only partition', 1],
      [{ ownerCount: 2, ownedPartitionCount: 2 }, 'Partitions without a consumer: 1 of 3'],
      [{ ownerCount: 0, ownedPartitionCount: 0 }, 'No member of the group reads this topic'],
      [{ idleCount: 2 }, '2 of 5 consumers idle: more consumers than partitions'],
      [{ ownerCount: 1, idleCount: 1 }, 'Consumers without a partition: 1 of 2'],
      [{ isShare: true }, 'In a share group, several consumers can read one partition'],
      [{ isShare: true, idleCount: 1 }, 'Consumers without a partition: 1 of 4'],
      [{ state: 'rebalancing', ownerCount: 0, idleCount: 3 }, 'The group is rebalancing'],
      [{ state: 'stale' }, '[warn] The group coordinator is not responding. This is the last known state.'],
      [{ notableStatus: 'slow or blocked' }, 'Each consumer reads one partition · slow or blocked'],
      [{ idleCount: 2, consumers: [running, killed] }, '[warn] practice-2: killed, session not expired yet'],
      [
        { state: 'stale', consumers: [killed] },
        '[warn] The group coordinator is not responding. This is the last known state.',
      ],
      [{ backlogPartition: 0 }, 'Each consumer reads one partition · most of the lag is in P0'],
      [
        { backlogPartition: 2, warning: 'falling behind' },
        '[warn] Each consumer reads one partition · most of the lag is in P2 · falling behind',
      ],
      [
        { backlogPartition: 2, warning: 'stuck', problemPartition: 2 },
        '[warn] Each consumer reads one partition · P2: stuck',
      ],
      [{ backlogPartition: 2, ownerCount: 1 }, 'One consumer reads all 3 partitions'],
      [{ warning: 'stuck' }, '[warn] Each consumer reads one partition · stuck'],
      [{ warning: 'stuck', problemPartition: 0 }, '[warn] Each consumer reads one partition · P0: stuck'],
    ];
  for (const [change, expected, partitionCount = 3] of cases) {
    it(`describes ${JSON.stringify(change)}`, () => {
      const group = change && { ...stableGroup, ...change };
      assert.equal(format(describeReaders({ group, partitionCount } as TopicPicture)), expected);
    });
  }
});
