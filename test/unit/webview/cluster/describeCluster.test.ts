import assert from 'node:assert/strict';
import type {
  BrokerSummary,
  ClusterView,
  PictureGroup,
  TopicPicture,
} from '../../../../src/views/dashboard/dashboardProtocol.ts';
import {
  type ClusterSentence,
  describeHeadline,
  describeMajority,
} from '../../../../webview/cluster/describeCluster.ts';

const none = { user: 0, internal: 0 };
const some = { user: 2, internal: 0 };
const problems = { withoutLeader: 0, belowMinIsr: 0, underReplicated: 0 };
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

function createPicture(
  change: Partial<TopicPicture>,
  group: Partial<PictureGroup> | null = {},
): TopicPicture {
  return {
    partitionCount: 3,
    problems,
    group: group && { ...stableGroup, ...group },
    ...change,
  } as TopicPicture;
}

describe('describeHeadline', () => {
  const brokers = [1, 2, 3].map((id) => ({ id }) as BrokerSummary);
  const stuck = { warning: 'stuck', problemPartition: 0 };
  const cases: readonly [
    name: string,
    view: Partial<ClusterView>,
    picture: TopicPicture | null,
    expected?: string,
  ][] = [
    ['nothing without a topic and voters', { voters: [], withoutLeader: some }, null],
    ['the brokers without a topic', { brokers }, null, '3 of 3 brokers available'],
    [
      'the group of a healthy quorum of two',
      { voters: [1, 2] },
      createPicture({}),
      'Each consumer reads one partition',
    ],
    [
      'the group instead of the problems of other topics',
      { withoutLeader: some, underReplicated: some },
      createPicture({}, stuck),
      '[warn] Each consumer reads one partition · P0: stuck',
    ],
    [
      'a lost majority before all else',
      { brokers, unresponsiveVoters: [1, 2] },
      createPicture({ problems: { ...problems, withoutLeader: 2 } }, stuck),
      '[bad] No majority: 1 of 3 brokers available',
    ],
    [
      'the partitions without a leader',
      { unresponsiveVoters: [1] },
      createPicture({ problems: { withoutLeader: 1, belowMinIsr: 2, underReplicated: 3 } }),
      '[bad] Partitions without a leader: 1 of 3',
    ],
    [
      'the failing writes',
      { unresponsiveVoters: [1] },
      createPicture({ problems: { ...problems, belowMinIsr: 2, underReplicated: 3 } }),
      '[bad] Too few in-sync replicas: writes with acks=all fail in 2 of 3 partitions',
    ],
    [
      'a killed broker without the terms of KRaft',
      { brokers, unresponsiveVoters: [1] },
      createPicture({ problems: { ...problems, underReplicated: 3 } }),
      '[warn] 2 of 3 brokers available, cannot lose another',
    ],
    [
      'dedicated controllers as voters',
      { brokers, voters: [7, 8, 9], unresponsiveVoters: [7] },
      createPicture({}),
      '[warn] 2 of 3 voters running, quorum at risk',
    ],
    [
      'the voters of a cluster with more brokers',
      { brokers, voters: [1] },
      null,
      '1 of 1 voters running, can lose 0',
    ],
    [
      'a lost voter of five, and the warning of the group',
      { voters: [1, 2, 3, 4, 5], unresponsiveVoters: [1] },
      createPicture({}, stuck),
      '[warn] 4 of 5 voters running, can lose 1 · P0: stuck',
    ],
    [
      'the under-replicated partitions, and a missing coordinator instead of an old warning',
      { voters: [] },
      createPicture({ problems: { ...problems, underReplicated: 2 } }, { ...stuck, state: 'stale' }),
      '[warn] Under-replicated partitions: 2 of 3 · the group coordinator is not responding',
    ],
    [
      'the under-replicated partitions if the quorum is not at risk',
      { voters: [1, 2, 3, 4, 5], unresponsiveVoters: [1] },
      createPicture({ problems: { ...problems, underReplicated: 2 } }),
      '[warn] Under-replicated partitions: 2 of 3',
    ],
    [
      'the successor with the severity of the stopped group',
      {},
      createPicture({ successor: 'audit' }, { warning: 'stopped' }),
      '[warn] This group has stopped, and audit now reads the topic',
    ],
  ];
  for (const [name, change, picture, expected] of cases) {
    it(`describes ${name}`, () => {
      assert.equal(format(describeHeadline({ ...healthyView, ...change }, picture)), expected);
    });
  }

  it('offers the successor of a stopped group, also while a broker is down', () => {
    const picture = createPicture({ successor: 'gate-2' }, { ownerCount: 0 });
    const text = 'This group has stopped, and gate-2 now reads the topic';
    assert.deepEqual(describeHeadline(healthyView, picture), { text, offeredGroup: 'gate-2' });
    assert.deepEqual(describeHeadline({ ...healthyView, unresponsiveVoters: [1] }, picture), {
      text: `2 of 3 voters running, quorum at risk · ${text}`,
      severity: 'warn',
      offeredGroup: 'gate-2',
    });
  });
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

describe('describeHeadline on a healthy cluster', () => {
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
      [
        { isStopped: true, warning: 'stopped' },
        '[warn] The group has stopped, but its session has not expired yet',
      ],
      [{ isStopped: true, ownerCount: 0 }, 'No member of the group reads this topic'],
      [{ backlogPartition: 0, state: 'rebalancing' }, 'The group is rebalancing'],
      [{ ownerCount: 0, notableStatus: 'stopped' }, 'No member of the group reads this topic'],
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
      assert.equal(
        format(describeHeadline(healthyView, createPicture({ partitionCount }, change))),
        expected,
      );
    });
  }
});
