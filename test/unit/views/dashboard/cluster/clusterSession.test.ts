/**
 * Tests the extension host side of the Cluster view: the updates that it posts and the requests that it
 * handles.
 */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { NodeRequest, NodeStatus } from '../../../../../src/cluster/server/control.ts';
import { ClusterEvents } from '../../../../../src/services/clusters/embedded/clusterEvents.ts';
import type { ClusterSnapshot } from '../../../../../src/services/clusters/live/clusterSnapshot.ts';
import { ClusterSession } from '../../../../../src/views/dashboard/cluster/clusterSession.ts';
import type { DashboardUpdate } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import type { DashboardFrame } from '../../../../../src/views/dashboard/viewSession.ts';
import { createSnapshot } from '../../sidebar/support.ts';

const nodes: readonly NodeStatus[] = [{ nodeId: 1, port: 9092, state: 'running' }];

const clientList = { clients: [], omittedCount: 7 };

describe('ClusterSession', () => {
  let posted: DashboardUpdate[];
  let calls: unknown[];
  let requestCounts: readonly number[];
  let clock: number;
  let quorumHangs: boolean;
  let events: ClusterEvents;
  let snapshot: ClusterSnapshot | undefined;
  let isAttached: boolean;
  let session: ClusterSession;

  beforeEach(() => {
    [posted, calls, requestCounts, clock] = [[], [], [0], 1_000];
    events = new ClusterEvents();
    quorumHangs = false;
    isAttached = false;
    snapshot = undefined;
    const embedded = {
      nodes,
      events,
      changeNode: async (request: NodeRequest) => void calls.push(request),
      traceRequests: async (on: boolean) => void calls.push(on),
      findPublishers: async () => [],
      clients: [],
      refreshNodes: async () => requestCounts,
    };
    const frame = {
      connection: {
        service: {
          admin: {
            describeQuorum: () =>
              quorumHangs ? new Promise(() => undefined) : Promise.reject(new Error('too old')),
          },
        },
      },
      cluster: createSnapshot().cluster,
      view: 'cluster',
      post: (message: DashboardUpdate) => posted.push(message),
      postIfChanged: (message: DashboardUpdate) => posted.push(message),
      isTopicDenied: () => false,
      clearActionError: () => undefined,
      refreshMetadata: async () => undefined,
      now: () => clock,
    } as unknown as DashboardFrame;
    session = new ClusterSession(frame, {
      l10n: englishFormatter,
      practice: { getConsumerInfo: () => new Map() },
      live: {
        get snapshot() {
          return snapshot;
        },
        pollCount: 0,
        refreshTopics: async () => undefined,
      },
      embedded: () => (isAttached ? undefined : embedded),
      control: () => ({
        ...embedded,
        listClients: async () => clientList,
        readReplicas: async () => undefined,
      }),
      promptForTopic: async () => undefined,
      chooseFault: async (broker) => void calls.push(['fault', broker]),
      abortTransaction: async (transactionalId) => void calls.push(['abort', transactionalId]),
      openJson: async (data) => void calls.push(data),
      formatFault: () => '',
    });
  });

  function view() {
    const message = posted.findLast(({ type }) => type === 'clusterView');
    assert.ok(message?.type === 'clusterView');
    return message.view;
  }

  it('searches for restarts again only after a new event', async () => {
    const countSearches = () => posted.filter(({ type }) => type === 'restarts').length;
    await session.poll();
    clock += 60_000;
    await session.poll();
    assert.equal(countSearches(), 1);
    const event = { type: 'fastRejoin', at: clock, groupId: 'billing', clientId: 'app', savedMs: 1 } as const;
    events.add([{ type: 'group', at: clock, event }], []);
    await session.poll();
    assert.equal(countSearches(), 2);
  });

  it('posts broker cards without quorum data, and request rates from the second poll on', async () => {
    await session.poll();
    assert.deepEqual([view().epoch, view().brokers[0]?.requestsPerSecond], [-1, null]);
    [requestCounts, clock] = [[40], 3_000];
    await session.poll();
    assert.equal(view().brokers[0]?.requestsPerSecond, 20);
  });

  it('posts the brokers as soon as the view opens, before polling', async () => {
    session.setActiveView('cluster');
    await new Promise(setImmediate);
    assert.equal(view().brokers.length, 3);
  });

  it('lists the clients of the embedded cluster only while their section is visible', async () => {
    await session.poll();
    assert.ok(posted.every(({ type }) => type !== 'clients'));
    await session.receive({ type: 'watchClients', on: true });
    assert.deepEqual(posted.at(-1), { type: 'clients', list: clientList });
  });

  it('lists the clients and changes the nodes of an attached Eddy', async () => {
    isAttached = true;
    await session.poll();
    assert.deepEqual([view().embedded, view().isControllable], [false, true]);
    assert.deepEqual(posted.at(-1), { type: 'clients', list: clientList });
    await session.receive({ type: 'brokerAction', request: { type: 'killNode', nodeId: 1 } });
    assert.deepEqual(calls, [{ type: 'killNode', nodeId: 1 }]);
  });

  it('does not wait for a quorum request that hangs', async () => {
    quorumHangs = true;
    await session.poll();
    assert.equal(view().epoch, -1);
  });

  it('posts local events while no broker responds', async () => {
    quorumHangs = true;
    void session.poll();
    events.add([{ type: 'healthy', at: 1 }], []);
    await session.pollLocal();
    assert.equal(view().brokers.length, 3);
    assert.ok(posted.some((message) => message.type === 'clusterEvents' && message.events.length === 1));
  });

  it('posts all stored events to a new page, and then only new ones', async () => {
    const topic = (name: string) => ({ type: 'topic', at: 1, change: 'created', topic: name }) as const;
    events.add([topic('a')], []);
    await session.poll();
    events.add([topic('b')], []);
    await session.poll();
    await session.poll();
    const updates = posted.filter((message) => message.type === 'clusterEvents');
    assert.deepEqual(
      updates.map((message) => [message.reset, message.events.length]),
      [
        [true, 1],
        [false, 1],
      ],
    );
    session.sendInitialState();
    await session.poll();
    const last = posted.findLast(({ type }) => type === 'clusterEvents');
    assert.ok(last?.type === 'clusterEvents' && last.reset && last.events.length === 2);
  });

  it('handles valid requests and ignores invalid ones', async () => {
    await session.receive({ type: 'brokerAction', request: { type: 'killNode', nodeId: 1 } });
    await session.receive({ type: 'chooseFault', broker: 1 });
    assert.equal(session.receive({ type: 'chooseFault', broker: 'all' }), undefined);
    assert.equal(
      session.receive({ type: 'brokerAction', request: { type: 'injectFault', nodeId: 1 } }),
      undefined,
    );
    assert.equal(session.receive({ type: 'exportEvents', what: 'secrets' }), undefined);
    assert.deepEqual(calls, [{ type: 'killNode', nodeId: 1 }, ['fault', 1]]);
  });

  it('posts open transactions with their age, and aborts one on request', async () => {
    const billing = { transactionalId: 'billing-1', state: 'open', topics: [] } as const;
    snapshot = createSnapshot({
      transactions: { at: 1_000, open: [{ ...billing, startedAt: 1_000 }], blockedPartitions: [] },
    });
    clock = 41_400;
    await session.pollLocal();
    const updates = posted.find(({ type }) => type === 'transactions');
    assert.ok(updates?.type === 'transactions');
    assert.deepEqual(updates.transactions, { rows: [{ ...billing, seconds: 40 }], unavailableReason: null });
    await session.receive({ type: 'abortTransaction', transactionalId: 'billing-1' });
    assert.equal(session.receive({ type: 'abortTransaction', transactionalId: '' }), undefined);
    assert.deepEqual(calls, [['abort', 'billing-1']]);
  });

  it('exports stored events as a document, and stops tracing when the dashboard closes', async () => {
    events.add([{ type: 'healthy', at: 0 }], []);
    await session.receive({ type: 'exportEvents', what: 'timeline' });
    await session.receive({ type: 'exportEvents', what: 'requests' });
    await session.receive({ type: 'traceRequests', on: true });
    await session.close();
    assert.deepEqual(calls, [[{ at: '1970-01-01T00:00:00.000Z', type: 'healthy' }], [], true, false]);
  });
});
