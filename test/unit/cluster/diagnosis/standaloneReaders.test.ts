import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { ConnectState } from '../../../../src/cluster/diagnosis/connect/connectState.ts';
import type { ClientProcess } from '../../../../src/cluster/diagnosis/connections/clientProcess.ts';
import type { ObservedClient } from '../../../../src/cluster/diagnosis/events.ts';
import { describeReaderDelivery } from '../../../../src/cluster/diagnosis/history/describeReader.ts';
import { listStandaloneRecords } from '../../../../src/cluster/diagnosis/history/listStandaloneRecords.ts';
import type { StandaloneRecord } from '../../../../src/cluster/diagnosis/history/standaloneRecord.ts';
import { HistoryScenario } from './historyScenario.ts';

describe('consumers without a group', () => {
  const orders = { topic: 'orders', partition: 0 };
  const labeller = { id: 1, pid: 1, program: 'labeller.py' };
  let scenario: HistoryScenario;
  let connectionId = 0;

  beforeEach(() => {
    scenario = new HistoryScenario();
  });

  function receive(offset: number, until: number, options: Partial<ObservedClient> = {}): ObservedClient {
    const client: ObservedClient = {
      connectionId: ++connectionId,
      clientId: 'app',
      family: 'python',
      brokerId: 1,
      ...options,
    };
    scenario.cluster.now += 100;
    scenario.cluster.observe({ type: 'fetched', client, ...orders, offset });
    scenario.cluster.observe({ type: 'fetchCompleted', client, delivered: [{ ...orders, until }] });
    return client;
  }

  function runIn(process: ClientProcess, client: ObservedClient): ObservedClient {
    scenario.cluster.observe({ type: 'processFound', client, process });
    return client;
  }

  function disconnect(client: ObservedClient): void {
    scenario.cluster.observe({ type: 'disconnected', client });
  }

  function list(connect?: ConnectState): readonly StandaloneRecord[] {
    const { progress, groups, now } = scenario.cluster;
    const { connections, deliveries } = progress;
    const clock = { convert: (at: number) => at };
    return listStandaloneRecords('orders', 2, { connections, deliveries, groups, now, clock, connect });
  }

  function read(offset: number, connect?: ConnectState): readonly string[] {
    return list(connect)
      .flatMap((record) => record.read(0, offset, false) ?? [])
      .map((delivery) => describeReaderDelivery(delivery, englishLocalizer));
  }

  it('reports the messages before, in and after the fetched range', () => {
    receive(1, 2);
    assert.deepEqual(read(0), ['skipped without being received, fetching at offset 2']);
    assert.deepEqual(read(1), ['received, fetching at offset 2']);
    assert.deepEqual(read(2), ['not received, fetching at offset 2']);
  });

  it('names the whole last response, and reports an exit only after the process has ended', () => {
    const client = runIn(labeller, receive(0, 3));
    scenario.cluster.now += 10_000;
    assert.deepEqual(read(0), ['received, not fetching after receiving offsets 0–2 of partition 0']);
    disconnect(client);
    assert.deepEqual(read(0), ['received, disconnected after receiving offsets 0–2 of partition 0']);
    scenario.cluster.observe({ type: 'processExited', process: labeller });
    assert.deepEqual(read(3), ['not received, exited after receiving offsets 0–2 of partition 0']);
  });

  it('follows a consumer through a reconnect and a leader change', () => {
    disconnect(receive(0, 1));
    receive(1, 2);
    receive(2, 3, { brokerId: 2 });
    assert.deepEqual(read(0), ['received, fetching at offset 3']);
  });

  it('does not split a consumer whose new connection has no known process yet', () => {
    const first = runIn(labeller, receive(0, 1));
    disconnect(first);
    receive(1, 2);
    assert.deepEqual(read(0), ['received, fetching at offset 2']);
  });

  it('distinguishes parallel consumers with one client ID, up to a limit', () => {
    receive(0, 1);
    receive(0, 2);
    assert.deepEqual(read(1), ['not received, fetching at offset 1', 'received, fetching at offset 2']);
    for (let index = 0; index < 200; index++) receive(0, 1);
    assert.equal(read(0).length, 20);
  });

  it('does not join two programs that use one client ID in turn', () => {
    disconnect(runIn(labeller, receive(0, 1)));
    runIn({ id: 2, pid: 2, program: 'printer.py' }, receive(5, 6));
    assert.deepEqual(
      list().map(({ summary, isReplaced }) => [summary.process?.program, isReplaced]),
      [
        ['printer.py', false],
        ['labeller.py', false],
      ],
    );
  });

  const successors: Readonly<Record<string, () => unknown>> = {
    'starts at another offset': () => receive(5, 6),
    'has another client ID': () => receive(1, 2, { clientId: 'tool' }),
    'follows the exit of the process': () => {
      scenario.cluster.observe({ type: 'processExited', process: labeller });
      receive(1, 2);
    },
  };
  for (const [title, connect] of Object.entries(successors)) {
    it(`does not continue a consumer with a connection that ${title}`, () => {
      disconnect(runIn(labeller, receive(0, 1)));
      connect();
      assert.equal(list().length, 2);
    });
  }

  it('retains the running consumer after many short runs, and claims no skip for the omitted ones', () => {
    for (let offset = 0; offset < 110; offset++) disconnect(receive(offset, offset + 1));
    receive(110, 111);
    assert.deepEqual(read(110), ['received, fetching at offset 111']);
    assert.deepEqual(read(0), ['unknown, fetching at offset 111']);
  });

  it('reports the position and the last response of the latest connection', () => {
    disconnect(runIn(labeller, receive(0, 1)));
    receive(1, 3);
    const record = list()[0] ?? assert.fail();
    const at = scenario.cluster.now;
    assert.deepEqual(record.listPositions(), [{ partition: 0, offset: 3 }]);
    assert.deepEqual(record.summary.lastReceived, { partition: 0, firstOffset: 1, lastOffset: 2, at });
    assert.deepEqual([record.startedAt, record.endedAt], [at - 100, Infinity]);
    assert.equal(record.read(0, 1, false)?.receivedAt, at);
    assert.equal(record.read(1, 1, false), undefined);
    assert.equal(record.summary.process?.isRunning, true);
    scenario.cluster.now += 10_000;
    assert.equal(list()[0]?.summary.status, 'notFetching');
  });

  it('skips an aborted message only with read_committed', () => {
    const client = receive(0, 1);
    assert.equal(list()[0]?.read(0, 0, true)?.state, 'received');
    scenario.cluster.observe({ type: 'fetched', client, ...orders, offset: 1, readsCommitted: true });
    assert.equal(list()[0]?.read(0, 0, true)?.state, 'skipped');
    assert.equal(list()[0]?.read(0, 0, false)?.state, 'received');
  });

  it('distinguishes a parallel consumer from one that has reconnected', () => {
    disconnect(receive(0, 1));
    receive(1, 2);
    receive(0, 1);
    assert.equal(list().length, 2);
  });

  it('lists an earlier run only for the messages that it has received', () => {
    disconnect(runIn(labeller, receive(0, 1)));
    runIn({ ...labeller, id: 2 }, receive(1, 2));
    assert.equal(read(0).length, 2);
    assert.deepEqual(read(1), ['received, fetching at offset 2']);
  });

  it('omits connections that can belong to a current or former member', () => {
    const member = scenario.start().fetch(0, 1);
    receive(5, 6);
    assert.deepEqual(read(5), []);
    member.remove('left');
    assert.deepEqual(read(5), []);
  });

  it('lists a consumer that was mistaken for a starting member, without a further fetch', () => {
    const client = runIn(
      { id: 2, pid: 2 },
      { connectionId: ++connectionId, clientId: 'app', family: 'python' },
    );
    scenario.cluster.observe({ type: 'offsetRead', client, groupId: 'billing', ...orders, offset: 0 });
    runIn(labeller, receive(0, 1));
    assert.deepEqual(read(0), ['received, fetching at offset 1']);
  });

  it('omits the internal consumers of Eddy, Streams and Connect', () => {
    receive(0, 1, { clientId: 'eddy', family: 'eddy' });
    for (const clientId of [
      'shop-StreamThread-1-restore-consumer',
      'shop-global-consumer',
      'connector-consumer-sink-0',
    ])
      receive(0, 1, { clientId });
    assert.deepEqual(read(0), []);
    receive(0, 1, { clientId: 'order-statuses' });
    assert.equal(read(0).length, 1);
    assert.deepEqual(read(0, { connectors: [], workerTopics: [{ topic: 'orders', role: 'status' }] }), []);
  });
});
