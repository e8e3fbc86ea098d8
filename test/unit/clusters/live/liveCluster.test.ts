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
  let requests: string[];
  let isDown: boolean;
  let metadata: ClusterInfo;
  /** While the groups are asked for, which every broker is. */
  let onGroups: () => void;
  let offsetsGate: Promise<unknown>;
  let nodes: readonly NodeStatus[] | undefined;
  let disconnect: () => void;
  let setNodes: (newNodes: readonly NodeStatus[]) => void;
  let live: LiveCluster;

  const service: ReadableCluster = {
    metadata: async () => {
      requests.push('metadata');
      if (isDown) throw localError('NETWORK', 'nobody answers');
      return metadata;
    },
    offsets: async (topics) => {
      requests.push(`offsets of ${topics.join(' and ')}`);
      await offsetsGate;
      return known.offsets;
    },
    describeGroups: async () => {
      requests.push('groups');
      onGroups();
      return known.groups;
    },
    describeGroup: async (groupId) => {
      requests.push(groupId);
      return { ...billing, state: 'Empty' };
    },
    admin: { listReassignments: async () => [], describeOpenTransactions: async () => [] },
  };

  beforeEach(() => {
    [requests, isDown, offsetsGate, nodes] = [[], false, Promise.resolve(), undefined];
    [metadata, onGroups] = [known.cluster, () => undefined];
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
        setNodes = (newNodes) => {
          nodes = newNodes;
          listener();
        };
        return { dispose: () => undefined };
      },
    };
    live = new LiveCluster(clusters);
  });

  afterEach(() => live.dispose());

  it('asks nothing while nobody watches', async () => {
    const watcher = live.watch();
    await live.refresh();
    watcher.dispose();
    requests = [];
    await clock.advance(5_000);
    assert.deepEqual(requests, []);
  });

  it('is read once for all, with the offsets that any of them shows', async () => {
    live.watch((topics) => topics.filter(({ name }) => name === orders));
    live.watch((topics) => topics);
    await live.refresh();
    const singleRefresh = ['metadata', `offsets of ${orders} and __consumer_offsets`, 'groups'];
    assert.deepEqual(requests.slice(-3), singleRefresh);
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
    assert.deepEqual(requests, ['metadata']);
    assert.equal(live.cluster?.topics.length, 2);
    assert.equal(live.snapshot, undefined);
  });

  it('keeps what it has while nobody answers, with its age, and nothing of another cluster', async () => {
    live.watch();
    await live.refresh();
    const before = live.snapshot;
    isDown = true;
    await live.refresh();
    assert.equal(live.failure?.message, 'nobody answers');
    assert.deepEqual(live.snapshot, before);
    disconnect();
    assert.deepEqual([live.snapshot, live.failure], [undefined, undefined]);
  });

  it('ends a failure for everybody as soon as anybody has an answer', async () => {
    live.watch();
    await live.refresh();
    isDown = true;
    await live.refresh();
    isDown = false;
    await live.refreshTopics(0);
    await clock.advance(5);
    assert.equal(live.failure, undefined);
  });

  it('knows that a broker is back when it has just answered', async () => {
    live.watch();
    await live.refresh();
    const [first, ...others] = known.cluster.brokers;
    assert.ok(first);
    metadata = { ...known.cluster, brokers: [{ ...first, unreachable: true }, ...others] };
    onGroups = () => {
      metadata = known.cluster;
    };
    await live.refresh();
    assert.deepEqual(live.snapshot?.cluster.brokers, known.cluster.brokers);
  });

  it('shows who leads although a broker holds its offsets up', async () => {
    let changeCount = 0;
    live.watch();
    await live.refresh();
    let releaseOffsets = (): void => undefined;
    offsetsGate = new Promise<void>((resolve) => {
      releaseOffsets = resolve;
    });
    const { at } = live.snapshot as { at: number };
    await clock.advance(5);
    live.watch((topics) => topics);
    live.onDidChange(() => changeCount++);
    await clock.advance(1_100);
    assert.equal(changeCount, 1);
    assert.ok((live.snapshot?.at ?? 0) > at);
    releaseOffsets();
    await live.refresh();
  });

  it('knows better than the metadata who is down, and that nobody can be elected without a majority', async () => {
    const node = (nodeId: number, state: NodeStatus['state']): NodeStatus => ({ nodeId, port: 1, state });
    live.watch();
    await live.refresh();
    setNodes([node(1, 'killed'), node(2, 'running'), node(3, 'running')]);
    const leaders = () =>
      live.cluster?.topics.find(({ name }) => name === orders)?.partitions.map(({ leader }) => leader);
    assert.deepEqual(
      [leaders(), live.cluster?.controllerId, live.snapshot?.withoutMajority],
      [[-1, 2, 3], -1, false],
    );
    setNodes([node(1, 'killed'), node(2, 'stopped'), node(3, 'running')]);
    assert.deepEqual([leaders(), live.cluster?.brokers.length], [[-1, -1, 3], 1]);
    assert.equal(live.snapshot?.withoutMajority, true);
    setNodes([node(1, 'running'), { ...node(2, 'running'), drill: { kind: 'isolated' } }, node(3, 'killed')]);
    assert.equal(live.snapshot?.withoutMajority, true);
  });
});
