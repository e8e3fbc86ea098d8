/**
 * Tests the extension host side of the ZooKeeper comparison: when it runs, and the view state that it shares.
 */
import assert from 'node:assert/strict';
import { ClusterEvents } from '../../../../../src/services/clusters/embedded/clusterEvents.ts';
import type { ComparisonSelection } from '../../../../../src/views/dashboard/comparison/comparisonProtocol.ts';
import { ComparisonSession } from '../../../../../src/views/dashboard/comparison/comparisonSession.ts';
import type { DashboardUpdate } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { DashboardViewState } from '../../../../../src/views/dashboard/dashboardViewState.ts';
import type { DashboardFrame } from '../../../../../src/views/dashboard/viewSession.ts';
import { createSnapshot } from '../../sidebar/support.ts';

const selection: ComparisonSelection = { fault: 'latest', partitions: 1_000 };

describe('ComparisonSession', () => {
  let posted: DashboardUpdate[];
  let shown: DashboardViewState;
  let isEmbedded: boolean;
  let session: ComparisonSession;

  beforeEach(() => {
    [posted, isEmbedded] = [[], true];
    shown = new DashboardViewState();
    const value = { name: 'broker.session.timeout.ms', value: '450' };
    const admin = {
      describeBrokerConfigs: async ([id]: readonly number[]) => ({ values: new Map([[id, [value]]]) }),
    };
    const frame = {
      connection: { service: { admin } },
      cluster: createSnapshot().cluster,
      postIfChanged: (message: DashboardUpdate) => posted.push(message),
      now: () => 5_000,
    } as unknown as DashboardFrame;
    const events = new ClusterEvents();
    events.add([{ type: 'nodeAction', at: 1_000, request: { type: 'killNode', nodeId: 1 } }], []);
    const nodes = [1, 2, 3].map((nodeId) => ({ nodeId, port: 9091 + nodeId, state: 'running' }) as const);
    const embedded = {
      nodes,
      events,
      changeNode: async () => undefined,
      traceRequests: async () => undefined,
      findPublishers: async () => [],
      clients: [],
      refreshNodes: async () => undefined,
    };
    session = new ComparisonSession(frame, { shown, embedded: () => (isEmbedded ? embedded : undefined) });
    session.setActiveView('cluster');
  });

  it("compares on request with the brokers' session timeout, and stops when the selection is cleared", async () => {
    await session.poll();
    assert.equal(posted.length, 0);
    await session.receive({ type: 'compare', selection });
    const [update] = posted;
    assert.ok(update?.type === 'comparison');
    assert.deepEqual([update.comparison.sessionMs, update.comparison.scenario?.kind], [450, 'fault']);
    await session.receive({ type: 'compare', selection: null });
    await session.pollLocal();
    assert.equal(posted.length, 1);
  });

  it('shares the selected partition count while the comparison is visible', async () => {
    await session.receive({ type: 'compare', selection: { ...selection, partitions: 100_000 } });
    assert.equal(shown.comparedPartitions, 100_000);
    session.setActiveView('groups');
    assert.equal(shown.comparedPartitions, undefined);
    session.setActiveView('cluster');
    assert.equal(shown.comparedPartitions, 100_000);
    isEmbedded = false;
    session.reconnect();
    assert.equal(shown.comparedPartitions, undefined);
  });

  it('ignores invalid requests', () => {
    const invalidSelections = [
      { ...selection, partitions: 0 },
      { ...selection, partitions: '1000' },
      { ...selection, fault: 'first' },
      { ...selection, fault: -1 },
      undefined,
      [],
    ];
    for (const invalid of invalidSelections)
      assert.equal(session.receive({ type: 'compare', selection: invalid }), undefined);
    assert.equal(session.receive({ type: 'compared', selection }), undefined);
  });
});
