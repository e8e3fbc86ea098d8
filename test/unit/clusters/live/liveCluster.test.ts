/** One reading of the cluster for everybody who watches it. */
import assert from 'node:assert/strict';
import { localError } from '../../../../src/client/errors.ts';
import type { ClusterInfo, GroupDetail } from '../../../../src/client/model.ts';
import type { ReadableCluster } from '../../../../src/clusters/live/clusterSnapshot.ts';
import { LiveCluster } from '../../../../src/clusters/live/liveCluster.ts';
import type { NodeStatus } from '../../../../src/server/control.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { orders, reading } from '../../sidebar/support.ts';

const known = reading();
const [billing] = known.groups as [GroupDetail];

describe('the live cluster', () => {
  const clock = useFakeClock();
  let asked: string[];
  let down: boolean;
  let told: ClusterInfo;
  /** While the groups are asked for, which every broker is. */
  let onGroups: () => void;
  let held: Promise<unknown>;
  let nodes: readonly NodeStatus[] | undefined;
  let disconnect: () => void;
  let nodesChange: (now: readonly NodeStatus[]) => void;
  let live: LiveCluster;

  const service: ReadableCluster = {
    metadata: async () => {
      asked.push('metadata');
      if (down) throw localError('NETWORK', 'nobody answers');
      return told;
    },
    offsets: async (topics) => {
      asked.push(`offsets of ${topics.join(' and ')}`);
      await held;
      return known.offsets;
    },
    describeGroups: async () => {
      asked.push('groups');
      onGroups();
      return known.groups;
    },
    describeGroup: async (groupId) => {
      asked.push(groupId);
      return { ...billing, state: 'Empty' };
    },
    admin: { listReassignments: async () => [], describeOpenTransactions: async () => [] },
  };

  beforeEach(() => {
    [asked, down, held, nodes] = [[], false, Promise.resolve(), undefined];
    [told, onGroups] = [known.cluster, () => undefined];
    const clusters = {
      current: { service } as { readonly service: ReadableCluster } | undefined,
      remote: {},
      get embedded() {
        return nodes && { nodes };
      },
      onDidChange: (listener: () => void) => {
        disconnect = () => {
          clusters.current = undefined;
          listener();
        };
        return { dispose: () => undefined };
      },
      onDidChangeStatus: (listener: () => void) => {
        nodesChange = (now) => {
          nodes = now;
          listener();
        };
        return { dispose: () => undefined };
      },
    };
    live = new LiveCluster(clusters);
  });

  afterEach(() => live.dispose());

  it('asks nothing while nobody watches', async () => {
    const watching = live.watch();
    await live.refresh();
    watching.dispose();
    asked = [];
    await clock.advance(5_000);
    assert.deepEqual(asked, []);
  });

  it('is read once for all, with the offsets that any of them shows', async () => {
    live.watch((topics) => topics.filter(({ name }) => name === orders));
    live.watch((topics) => topics);
    await live.refresh();
    const one = ['metadata', `offsets of ${orders} and __consumer_offsets`, 'groups'];
    assert.deepEqual(asked.slice(-3), one);
    assert.deepEqual(live.snapshot?.offsets, known.offsets);
  });

  it('has one figure of a group for everybody, whoever asked for it', async () => {
    live.watch();
    await live.refresh();
    await live.describeGroup('billing');
    assert.equal(live.snapshot?.groups[0]?.state, 'Empty');
  });

  it('asks for topics alone when nobody wants more, and not when they are young', async () => {
    await live.refreshTopics(0);
    await live.refreshTopics(60_000);
    assert.deepEqual(asked, ['metadata']);
    assert.equal(live.cluster?.topics.length, 2);
    assert.equal(live.snapshot, undefined);
  });

  it('keeps what it has while nobody answers, with its age, and nothing of another cluster', async () => {
    live.watch();
    await live.refresh();
    const before = live.snapshot;
    down = true;
    await live.refresh();
    assert.equal(live.failure?.message, 'nobody answers');
    assert.deepEqual(live.snapshot, before);
    disconnect();
    assert.deepEqual([live.snapshot, live.failure], [undefined, undefined]);
  });

  it('ends a failure for everybody as soon as anybody has an answer', async () => {
    live.watch();
    await live.refresh();
    down = true;
    await live.refresh();
    down = false;
    await live.refreshTopics(0);
    await clock.advance(5);
    assert.equal(live.failure, undefined);
  });

  it('knows that a broker is back when it has just answered', async () => {
    live.watch();
    await live.refresh();
    const [first, ...others] = known.cluster.brokers;
    assert.ok(first);
    told = { ...known.cluster, brokers: [{ ...first, unreachable: true }, ...others] };
    onGroups = () => {
      told = known.cluster;
    };
    await live.refresh();
    assert.deepEqual(live.snapshot?.cluster.brokers, known.cluster.brokers);
  });

  it('shows who leads although a broker holds its offsets up', async () => {
    let times = 0;
    live.watch();
    await live.refresh();
    let goOn = (): void => undefined;
    held = new Promise<void>((resolve) => {
      goOn = resolve;
    });
    const { at } = live.snapshot as { at: number };
    await clock.advance(5);
    live.watch((topics) => topics);
    live.onDidChange(() => times++);
    await clock.advance(1_100);
    assert.equal(times, 1);
    assert.ok((live.snapshot?.at ?? 0) > at);
    goOn();
    await live.refresh();
  });

  it('knows better than the metadata who is down, and that nobody can be elected without a majority', async () => {
    const node = (nodeId: number, state: NodeStatus['state']): NodeStatus => ({ nodeId, port: 1, state });
    live.watch();
    await live.refresh();
    nodesChange([node(1, 'killed'), node(2, 'running'), node(3, 'running')]);
    const leaders = () =>
      live.cluster?.topics.find(({ name }) => name === orders)?.partitions.map(({ leader }) => leader);
    assert.deepEqual(
      [leaders(), live.cluster?.controllerId, live.snapshot?.withoutMajority],
      [[-1, 2, 3], -1, false],
    );
    nodesChange([node(1, 'killed'), node(2, 'stopped'), node(3, 'running')]);
    assert.deepEqual([leaders(), live.cluster?.brokers.length], [[-1, -1, 3], 1]);
    assert.equal(live.snapshot?.withoutMajority, true);
    nodesChange([
      node(1, 'running'),
      { ...node(2, 'running'), drill: { kind: 'isolated' } },
      node(3, 'killed'),
    ]);
    assert.equal(live.snapshot?.withoutMajority, true);
  });
});
