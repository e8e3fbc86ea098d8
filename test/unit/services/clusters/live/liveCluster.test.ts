/** Tests that all watchers share one periodically refreshed snapshot of the cluster. */
import assert from 'node:assert/strict';
import { localError } from '../../../../../src/client/errors.ts';
import type { ClusterInfo, GroupDetail } from '../../../../../src/client/model.ts';
import type { NodeStatus } from '../../../../../src/cluster/server/control.ts';
import type { ReadableCluster } from '../../../../../src/services/clusters/live/clusterSnapshot.ts';
import { LiveCluster } from '../../../../../src/services/clusters/live/liveCluster.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { createSnapshot, orders } from '../../../views/sidebar/support.ts';

const known = createSnapshot();
const [billing] = known.groups as [GroupDetail];

describe('LiveCluster', () => {
  const clock = useFakeClock();
  let requests: string[];
  let isDown: boolean;
  let metadata: ClusterInfo;
  /** Called during `describeGroups`, which contacts every broker. */
  let onGroups: () => void;
  let offsetsGate: Promise<unknown>;
  let nodes: readonly NodeStatus[] | undefined;
  let disconnect: () => void;
  let setNodes: (newNodes: readonly NodeStatus[]) => void;
  let live: LiveCluster;

  const service: ReadableCluster = {
    profile: { id: 'x', name: 'x', bootstrapServers: [] },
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
    read: () => Promise.reject(new Error('not used')),
    eddy: () => Promise.reject(new Error('no progress in this test')),
    describeGroups: async () => {
      requests.push('groups');
      onGroups();
      return known.groups;
    },
    describeGroup: async (groupId) => {
      requests.push(groupId);
      return { ...billing, state: 'Empty' };
    },
    admin: {
      listDeniedTopics: async () => [],
      listReassignments: async () => [],
      describeOpenTransactions: async () => [],
      describeLogDirs: () => Promise.reject(new Error('not used')),
      describeTopicConfigs: () => Promise.reject(new Error('not used')),
    },
  };

  beforeEach(() => {
    [requests, isDown, offsetsGate, nodes] = [[], false, Promise.resolve(), undefined];
    [metadata, onGroups] = [known.cluster, () => undefined];
    const clusters = {
      current: { service } as { readonly service: ReadableCluster } | undefined,
      remote: {},
      get control() {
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

  it('sends no requests without watchers', async () => {
    const watcher = live.watch();
    await live.refresh();
    watcher.dispose();
    requests = [];
    await clock.advance(5_000);
    assert.deepEqual(requests, []);
  });

  it('refreshes once for all watchers, with the offsets that any of them needs', async () => {
    live.watch((topics) => ({
      topics: topics.filter(({ name }) => name === orders).map(({ name }) => name),
    }));
    live.watch((topics) => ({ topics: topics.map(({ name }) => name) }));
    await live.refresh();
    const singleRefresh = ['metadata', `offsets of ${orders} and __consumer_offsets`, 'groups'];
    assert.deepEqual(requests.slice(-3), singleRefresh);
    assert.deepEqual(live.snapshot?.offsets, known.offsets);
  });

  it('updates the shared snapshot when a single group is described', async () => {
    live.watch();
    await live.refresh();
    await live.describeGroup('billing');
    assert.equal(live.snapshot?.groups[0]?.state, 'Empty');
  });

  it('fetches only metadata for a topic refresh, and reuses recent metadata', async () => {
    await live.refreshTopics(0);
    await live.refreshTopics(60_000);
    assert.deepEqual(requests, ['metadata']);
    assert.equal(live.cluster?.topics.length, 2);
    assert.equal(live.snapshot, undefined);
  });

  it('keeps the last snapshot while the cluster is unreachable, and clears it on disconnect', async () => {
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

  it('clears the failure as soon as any request succeeds', async () => {
    live.watch();
    await live.refresh();
    isDown = true;
    await live.refresh();
    isDown = false;
    await live.refreshTopics(0);
    await clock.advance(5);
    assert.equal(live.failure, undefined);
  });

  it('marks a broker as reachable as soon as it has responded', async () => {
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

  it('reports leaders while an offsets request is still pending', async () => {
    let changeCount = 0;
    live.watch();
    await live.refresh();
    let releaseOffsets = (): void => undefined;
    offsetsGate = new Promise<void>((resolve) => {
      releaseOffsets = resolve;
    });
    const { at } = live.snapshot as { at: number };
    await clock.advance(5);
    live.watch((topics) => ({ topics: topics.map(({ name }) => name) }));
    live.onDidChange(() => changeCount++);
    await clock.advance(1_100);
    assert.equal(changeCount, 1);
    assert.ok((live.snapshot?.at ?? 0) > at);
    releaseOffsets();
    await live.refresh();
  });

  it('overrides stale metadata with the node states, and detects a lost majority', async () => {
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
    setNodes([
      node(1, 'running'),
      { ...node(2, 'running'), networkFault: { kind: 'isolated' } },
      node(3, 'killed'),
    ]);
    assert.equal(live.snapshot?.withoutMajority, true);
  });
});
