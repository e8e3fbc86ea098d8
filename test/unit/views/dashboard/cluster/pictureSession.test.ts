/** Tests the selection, the requests and the updates of the picture, through the Cluster view's session. */
import assert from 'node:assert/strict';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { TopicInfo } from '../../../../../src/client/model.ts';
import type { ClientSummary } from '../../../../../src/cluster/diagnosis/clientList.ts';
import type { ClusterControl } from '../../../../../src/services/clusters/embedded/clusterControl.ts';
import {
  asLastKnown,
  type ClusterSnapshot,
} from '../../../../../src/services/clusters/live/clusterSnapshot.ts';
import {
  type ClusterDependencies,
  ClusterSession,
} from '../../../../../src/views/dashboard/cluster/clusterSession.ts';
import type { TopicPicture } from '../../../../../src/views/dashboard/cluster/pictureProtocol.ts';
import type { DashboardUpdate } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import type { DashboardFrame } from '../../../../../src/views/dashboard/viewSession.ts';
import { createSnapshot, partition, topic } from '../../sidebar/support.ts';
import { withProgress } from '../withProgress.ts';
import { createGroup, createMember, createTopic } from './pictureFixtures.ts';

const topics = [
  { ...createTopic('__consumer_offsets'), internal: true },
  createTopic('audit'),
  createTopic('orders'),
  createTopic('payments', 8),
];
const billing = createGroup({ members: [createMember('a', [0, 1, 2])] });

function withTopics(topics: readonly TopicInfo[]): Pick<ClusterSnapshot, 'cluster'> {
  return { cluster: { ...createSnapshot().cluster, topics } };
}

function createPublisher(topic: string, messagesPerSecond: number, isConnected = true): ClientSummary {
  const counts = { messageCount: 1, batchCount: 1, sizeBytes: 1, isConnected };
  const writes = [{ ...counts, topic, messagesPerSecond, acks: 1, isIdempotent: false, lastSentAt: 0 }];
  return {
    clientId: `${topic}-app`,
    family: 'java',
    library: '',
    version: '',
    connectionCount: 1,
    writes,
    reads: [],
  };
}

class PicturePage {
  readonly live = {
    snapshot: createSnapshot({ ...withTopics(topics), at: 0, groups: [], offsets: [] }),
    pollCount: 0,
    refreshTopics: async () => {},
  };
  readonly pictures: (TopicPicture | null)[] = [];
  readonly queries: string[] = [];
  readonly practiceConsumers = new Map<string, { killed: boolean }>();
  readonly session: ClusterSession;
  clients: readonly ClientSummary[] = [];
  /** The end offset of every leader. Without it, the query for the replicas fails. */
  endOffset: number | undefined = 0;
  snapshotAgeMs = 0;
  lagQueryCount = 0;
  configQueryCount = 0;
  /** A minimum, or the name of an error. */
  minInsyncReplicas: number | string = 1;
  onQuery = (): void => {};
  readonly #frame = {
    connection: {
      service: {
        eddy: async () => void this.lagQueryCount++,
        admin: { describeTopicConfigs: async ([topic]: string[]) => this.#describeConfigs(topic) },
      },
    },
    cluster: this.live.snapshot.cluster,
    view: null as 'cluster' | null,
    isScheduled: false,
    now: () => this.live.snapshot.at + this.snapshotAgeMs,
    post: () => {},
    postIfChanged: (update: DashboardUpdate) => {
      if (update.type === 'topicPicture') this.pictures.push(update.picture);
    },
  };
  readonly #control: Partial<ClusterControl> = {
    nodes: [],
    refreshNodes: async () => undefined,
    listClients: async () => ({ clients: this.clients, omittedCount: 0 }),
    readReplicas: async (topic, partitions) => {
      this.queries.push(`${topic} ${partitions}`);
      this.onQuery();
      if (this.endOffset === undefined) return undefined;
      const replicas = [{ nodeId: 1, endOffset: this.endOffset, isLeading: true }];
      return partitions.map((partition) => ({ partition, leader: 1, isr: [1], replicas }));
    },
  };

  constructor(location: 'local' | 'remote' | 'remoteEddy') {
    this.#frame.isScheduled = location === 'remote';
    const dependencies = {
      l10n: englishFormatter,
      live: this.live,
      practice: { getConsumerInfo: () => this.practiceConsumers },
      embedded: () => undefined,
      control: () => (location === 'local' ? this.#control : undefined),
    };
    this.session = new ClusterSession(
      this.#frame as unknown as DashboardFrame,
      dependencies as unknown as ClusterDependencies,
    );
  }

  /** Shows the view with the next snapshot, by default one second later, and returns its picture. */
  async show(change: Partial<ClusterSnapshot> = {}): Promise<TopicPicture | null | undefined> {
    this.live.snapshot = { ...this.live.snapshot, at: this.live.snapshot.at + 1_000, ...change };
    this.live.pollCount++;
    this.#frame.cluster = this.live.snapshot.cluster;
    this.#frame.view = 'cluster';
    this.session.setActiveView('cluster');
    await nextTurn();
    return this.pictures.at(-1);
  }

  /** Returns the state of the group when no poll has ended for this long. */
  async readGroupState(snapshotAgeMs: number): Promise<string | undefined> {
    this.snapshotAgeMs = snapshotAgeMs;
    await this.session.pollLocal();
    return this.pictures.at(-1)?.group?.state;
  }

  /** Shows the view twice, because the minimum arrives after the first picture. */
  async countBelowMinIsr(at: number): Promise<number | undefined> {
    await this.show({ at });
    return (await this.show({ at }))?.problems.belowMinIsr;
  }

  #describeConfigs(topic: string | undefined) {
    this.configQueryCount++;
    const result = this.minInsyncReplicas;
    if (typeof result === 'string')
      return { values: new Map(), errors: new Map([[topic, { name: result }]]) };
    const entry = { name: 'min.insync.replicas', value: String(result) };
    return { values: new Map([[topic, [entry]]]), errors: new Map() };
  }

  hide(): void {
    this.#frame.view = null;
    this.session.setActiveView(null);
  }

  async select(topic: string, partition = 0): Promise<void> {
    await this.session.receive({ type: 'selectPicture', target: { topic, group: '', partition } });
  }
}

describe('PictureSession on a local cluster', () => {
  it('marks only the practice consumer that was killed', async () => {
    const page = new PicturePage('local');
    page.practiceConsumers.set('a', { killed: false }).set('b', { killed: true });
    const group = createGroup({ members: [createMember('a', [0, 1]), createMember('b', [2])] });
    const picture = await page.show({ groups: [group] });
    assert.deepEqual(
      picture?.group?.consumers.map(({ name, isKilled }) => [name, isKilled]),
      [
        ['a', false],
        ['b', true],
      ],
    );
  });

  let page: PicturePage;
  beforeEach(() => {
    page = new PicturePage('local');
  });

  for (const [name, change, expected] of [
    ['no internal topic', withTopics(topics.slice(0, 1)), undefined],
    ['the first topic without any traffic', {}, 'audit'],
    [
      'a topic with messages',
      { offsets: [{ topic: 'payments', partition: 0, low: 0, high: 1 }] },
      'payments',
    ],
    ['a topic with a consumer', { groups: [billing] }, 'orders'],
  ] as const) {
    it(`opens ${name}`, async () => assert.equal((await page.show(change))?.topic, expected));
  }

  it('leaves a default without traffic, and prefers a busy topic that has a consumer', async () => {
    await page.show();
    page.clients = [createPublisher('orders', 1), createPublisher('payments', 5)];
    assert.equal((await page.show({ groups: [billing] }))?.topic, 'orders');
  });

  it('leaves a topic that has only old messages when an application starts', async () => {
    const offsets = [{ topic: 'payments', partition: 0, low: 0, high: 9 }];
    assert.equal((await page.show({ offsets }))?.topic, 'payments');
    page.clients = [createPublisher('orders', 1)];
    assert.equal((await page.show())?.topic, 'orders');
  });

  it('names a disconnected publisher only for a few seconds after its last message', async () => {
    page.clients = [createPublisher('orders', 1, false)];
    assert.deepEqual((await page.show())?.publishers, ['orders-app']);
    assert.deepEqual((await page.show({ at: 60_000 }))?.publishers, []);
  });

  it('opens the busiest topic, and stays on it until it is deleted', async () => {
    page.clients = [createPublisher('orders', 1), createPublisher('payments', 5)];
    assert.deepEqual((await page.show())?.publishers, ['payments-app']);
    page.clients = [createPublisher('orders', 100)];
    page.hide();
    assert.equal((await page.show())?.topic, 'payments');
    assert.equal((await page.show(withTopics(topics.slice(0, 3))))?.topic, 'orders');
  });

  it('queries only the selected page of the selected topic', async () => {
    await page.select('payments', 7);
    await page.show({ groups: [billing] });
    assert.deepEqual(page.queries, ['payments 6,7']);
    assert.deepEqual(page.session.getDemand(), { openedTopics: ['payments'] });
  });

  it('does not report a reading group as stopped', async () => {
    assert.equal((await page.show({ groups: [billing] }))?.group?.isStopped, false);
  });

  it('stays on its group when another one has more lag', async () => {
    await page.show({ groups: [billing] });
    const slow = createGroup({ groupId: 'archive', members: billing.members }, { orders: [99, 99, 99] });
    assert.equal((await page.show({ groups: [slow, billing] }))?.group?.name, 'billing');
  });

  it('follows an application that restarts with another generated group ID', async () => {
    await page.show({ groups: [billing] });
    const stopped = createGroup({ state: 'Empty' });
    const nextRun = { ...billing, groupId: 'next-run' };
    assert.equal((await page.show({ groups: [stopped, nextRun] }))?.group?.name, 'billing');
    const picture = await page.show({ groups: [{ ...stopped, isFolded: true }, nextRun] });
    assert.equal(picture?.group?.name, 'next-run');
  });

  describe('after its group has stopped', () => {
    const stopped = withProgress(createGroup({ state: 'Empty' }), { status: 'stopped' });
    const killed = withProgress(billing, { status: 'stopped' });
    const manual = withProgress(stopped, { status: 'retrying' });
    const closeAt = (at: number) =>
      withProgress(billing, { status: 'stopped', fact: { type: 'disconnected', at } });
    const other = { ...billing, groupId: 'other' };
    const unread = { ...stopped, groupId: 'other', failure: { name: '', message: '', retriable: true } };
    const elsewhere = createGroup(
      { groupId: 'other', members: [createMember('a', [0], 'audit')] },
      { audit: [1] },
    );
    const cases: readonly [name: string, polls: ClusterSnapshot['groups'][], expected?: string][] = [
      ['a group that starts later', [[stopped], [stopped, other]], 'other'],
      [
        'a group that starts before the killed member expires',
        [[killed], [killed, other], [stopped, other]],
        'other',
      ],
      [
        'a group that starts again',
        [
          [billing, other],
          [stopped, { ...stopped, groupId: 'other' }],
          [stopped, other],
        ],
        'other',
      ],
      [
        'no group that was already running',
        [
          [billing, other],
          [stopped, other],
        ],
      ],
      [
        'no group that was not read before',
        [
          [billing, unread],
          [stopped, unread],
          [stopped, other],
        ],
      ],
      ['no group while a manual consumer is stuck', [[manual], [manual, other]]],
      [
        'a group that starts before the kill is reported',
        [
          [billing, other],
          [closeAt(1_500), other],
        ],
        'other',
      ],
      [
        'no group that has started before the kill',
        [
          [billing, other],
          [closeAt(2_500), other],
        ],
      ],
      [
        'no group that only has offsets',
        [[stopped], [stopped, { ...stopped, groupId: 'other', progress: undefined }]],
      ],
      ['no group of another topic', [[stopped], [stopped, elsewhere]]],
      [
        'no group that has stopped too',
        [
          [stopped, other],
          [stopped, { ...stopped, groupId: 'other' }],
        ],
      ],
      [
        'no group after a restart',
        [
          [stopped, other],
          [billing, other],
        ],
      ],
      ['no group while the coordinator is down', [[stopped], [asLastKnown(stopped), other]]],
    ];
    for (const [name, polls, expected] of cases) {
      it(`stays on it, and offers ${name}`, async () => {
        let picture = await page.show({ groups: [billing] });
        for (const groups of polls) picture = await page.show({ groups });
        assert.deepEqual([picture?.group?.name, picture?.successor], ['billing', expected]);
      });
    }
  });

  it('offers no group that was running when the stopped one was selected', async () => {
    const stopped = withProgress(createGroup({ state: 'Empty' }), { status: 'stopped' });
    const groups = [stopped, { ...billing, groupId: 'other' }];
    await page.show({ groups });
    await page.session.receive({
      type: 'selectPicture',
      target: { topic: 'orders', group: 'billing', partition: 0 },
    });
    const picture = await page.show({ groups });
    assert.deepEqual(
      [picture?.group?.name, picture?.group?.isStopped, picture?.successor],
      ['billing', true, undefined],
    );
  });

  it('stays on a group without commits during a rebalance', async () => {
    await page.show({ groups: [billing] });
    const members = [{ ...createMember('a', []), subscribedTopics: [] }];
    const picture = await page.show({ groups: [createGroup({ state: 'PreparingRebalance', members }, {})] });
    assert.equal(picture?.group?.state, 'rebalancing');
  });

  it('shows no lag or arrow of another topic after the group has moved there', async () => {
    await page.show({ groups: [billing] });
    const moved = createGroup({ members: [createMember('a', [0], 'payments')] }, { payments: [50] });
    const picture = await page.show({ groups: [moved] });
    assert.deepEqual([picture?.partitions[0]?.lag, picture?.group?.consumers ?? []], [null, []]);
  });

  it('retains the last lag while the coordinator does not respond', async () => {
    await page.show({ groups: [billing] });
    const picture = await page.show({ groups: [asLastKnown(billing)] });
    assert.deepEqual([picture?.group?.state, picture?.group?.lag], ['stale', 7]);
  });

  it('reports a blocked poll, but does not count the hidden time', async () => {
    page.snapshotAgeMs = 60_000;
    assert.equal((await page.show({ groups: [billing] }))?.group?.state, 'stable');
    assert.equal(await page.readGroupState(66_000), 'stale');
  });

  async function isGrowing(endOffset: number | undefined, change: Partial<ClusterSnapshot> = {}) {
    page.endOffset = endOffset;
    return (await page.show(change))?.partitions[0]?.isGrowing;
  }

  it('reports no growth after a failed query, although the high watermark was lower', async () => {
    await isGrowing(9, { offsets: [{ topic: 'audit', partition: 0, low: 0, high: 5 }] });
    assert.deepEqual([await isGrowing(undefined), await isGrowing(9)], [false, false]);
  });

  it('reports growth for a few seconds, but not from the hidden time or for a recreated topic', async () => {
    assert.deepEqual([await isGrowing(5), await isGrowing(6), await isGrowing(6)], [false, true, true]);
    assert.equal(await isGrowing(6, { at: 60_000 }), false);
    page.hide();
    assert.equal(await isGrowing(7), false);
    assert.equal(await isGrowing(8, withTopics([{ ...createTopic('audit'), id: 'new' }])), false);
  });

  it('sends, queries and demands nothing while it is hidden', async () => {
    await page.show();
    page.hide();
    await page.session.poll();
    await page.session.pollLocal();
    await page.select('orders');
    assert.deepEqual([page.pictures.length, page.queries.length, page.session.getDemand()], [1, 1, {}]);
  });

  it('discards a reading if the view is hidden in the meantime', async () => {
    page.onQuery = () => page.hide();
    assert.equal(await page.show(), undefined);
  });
});

describe('the problems of the shown topic', () => {
  const orders = topic('orders', [
    partition(0, { leader: 1, replicas: [1, 2, 3], isr: [1, 2] }),
    partition(1, { leader: 1, replicas: [1, 2, 3], isr: [1] }),
    partition(2, { leader: 1, replicas: [1], isr: [1] }),
  ]);
  const audit = topic('audit', [partition(0, { leader: -1, replicas: [3], isr: [] })]);

  async function open(location: 'local' | 'remote', minimum: number | string): Promise<PicturePage> {
    const page = new PicturePage(location);
    page.minInsyncReplicas = minimum;
    await page.select('orders');
    await page.show({ ...withTopics([audit, orders]), at: 0 });
    return page;
  }

  it('counts only its partitions, with a minimum that is capped at the replication factor', async () => {
    const page = await open('remote', 2);
    assert.deepEqual((await page.show())?.problems, { withoutLeader: 0, belowMinIsr: 1, underReplicated: 2 });
    await page.select('audit');
    assert.equal((await page.show())?.problems.withoutLeader, 1);
  });

  it('reads no minimum of a healthy topic', async () => {
    const page = new PicturePage('remote');
    await page.select('orders');
    await page.show(withTopics([audit, createTopic('orders')]));
    assert.equal(page.configQueryCount, 0);
  });

  for (const minimum of [1, 'TOPIC_AUTHORIZATION_FAILED']) {
    it(`sends one request to a shared cluster that responds with ${minimum}`, async () => {
      const page = await open('remote', minimum);
      assert.deepEqual([await page.countBelowMinIsr(100_000), page.configQueryCount], [0, 1]);
    });
  }

  it('repeats a failed request, and notices a lowered minimum on a shared cluster', async () => {
    const page = await open('remote', 'REQUEST_TIMED_OUT');
    page.minInsyncReplicas = 3;
    assert.deepEqual([await page.countBelowMinIsr(20_000), await page.countBelowMinIsr(40_000)], [0, 2]);
    page.minInsyncReplicas = 1;
    assert.deepEqual([await page.countBelowMinIsr(80_000), page.configQueryCount], [0, 3]);
  });

  it('notices a raised minimum on a local cluster', async () => {
    const page = await open('local', 1);
    page.minInsyncReplicas = 3;
    assert.equal(await page.countBelowMinIsr(4_000), 2);
  });
});

describe('PictureSession on a remote cluster', () => {
  it('opens and demands no topic without known traffic', async () => {
    const page = new PicturePage('remote');
    assert.deepEqual([await page.show({ topicsAt: 0 }), page.session.getDemand()], [null, {}]);
  });

  it('demands only the shown topic and group, and opens neither', async () => {
    const page = new PicturePage('remote');
    await page.show({ topicsAt: 0, groups: [billing, createGroup({ groupId: 'shipping' })] });
    assert.deepEqual(page.session.getDemand(), { topics: ['orders'], groups: ['billing'] });
    await page.select('payments');
    assert.deepEqual(page.session.getDemand(), { topics: ['payments'], groups: [] });
  });

  it('shows only the offset of the leader, with the time of the oldest data', async () => {
    const picture = await new PicturePage('remote').show({
      at: 20_000,
      groups: [{ ...billing, at: 12_000 }],
      offsets: [
        { topic: 'audit', partition: 0, low: 0, high: 5 },
        { topic: 'orders', partition: 0, low: 0, high: 11 },
      ],
      offsetsAt: new Map([['orders', 15_000]]),
    });
    assert.deepEqual(
      picture?.partitions[0]?.replicas.map(({ endOffset }) => endOffset),
      [11, null, null],
    );
    assert.equal(picture?.asOf, 12_000);
  });

  it('does not mistake the poll interval of a remote Eddy for an outage', async () => {
    const page = new PicturePage('remoteEddy');
    await page.show({ groups: [billing] });
    assert.deepEqual(
      [await page.readGroupState(6_000), await page.readGroupState(20_000)],
      ['stable', 'stale'],
    );
  });

  it('measures the rate on a remote Eddy without a query, which could be denied', async () => {
    const page = new PicturePage('remoteEddy');
    await page.show({ at: 5_000, groups: [billing] });
    const grown = createGroup({ members: billing.members }, { orders: [51, 2, 4] });
    const picture = await page.show({ at: 10_000, groups: [grown] });
    assert.deepEqual([page.lagQueryCount, picture?.group?.publishedPerSecond], [0, 10]);
  });

  it('shows the replicas of a group that cannot be described any more', async () => {
    const page = new PicturePage('remote');
    await page.show({ groups: [billing] });
    page.hide();
    const failure = { name: 'GROUP_AUTHORIZATION_FAILED', message: '', retriable: false };
    const picture = await page.show({ groups: [{ ...createGroup({ failure }, {}), progress: undefined }] });
    assert.deepEqual([page.pictures.length, picture?.partitions[0]?.lag], [2, null]);
    assert.equal(picture?.group, null, 'a denial is not an outage of the coordinator');
  });
});
