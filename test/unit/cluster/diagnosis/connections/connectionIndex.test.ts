/** Tests how the process and the broker of a connection decide its group. */
import assert from 'node:assert/strict';
import type { ConnectionIndex } from '../../../../../src/cluster/diagnosis/connections/connectionIndex.ts';
import { fakeGroup, fakeMember } from '../fakeCluster.ts';
import { HistoryScenario, repeat } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';

describe('ConnectionIndex', () => {
  let scenario: HistoryScenario;
  let index: ConnectionIndex;
  beforeEach(() => {
    scenario = new HistoryScenario();
    index = scenario.cluster.progress.connections;
  });
  const connect = (brokerId = 1): PlayedConnection => new PlayedConnection(scenario, 'app', 'go', brokerId);
  const join = (groupId: string): PlayedConnection =>
    connect().heartbeat(groupId, `app-${groupId}`).readOffset(groupId);

  function describeOwner({ client }: PlayedConnection): string {
    const { certainty, groupIds } = index.getOrCreate(client, 0);
    return [certainty, ...groupIds].join(' ');
  }

  it('separates two groups when their processes are found, and keeps the earlier deliveries', () => {
    const [billing, audit] = [join('billing'), join('audit')];
    const fetcher = connect().fetch(0, 1).setProcess(1);
    billing.setProcess(1);
    assert.equal(describeOwner(fetcher), 'inferred billing audit');
    audit.setProcess(2);
    assert.equal(describeOwner(fetcher), 'known billing');
    fetcher.fetch(1, 2);
    scenario.expectStates('received 1, received 1');
  });

  it('does not choose between the groups of one process', () => {
    for (const groupId of ['a', 'b']) join(groupId).setProcess(1);
    join('c').setProcess(2);
    assert.equal(describeOwner(connect().setProcess(1).fetch(0)), 'inferred a b');
  });

  it('excludes no process while a member has an unknown one', () => {
    join('a').setProcess(1);
    const unresolved = join('a');
    const connection = index.getOrCreate(connect().setProcess(2).client, 0);
    assert.equal(index.isForeign(connection, 'a'), false);
    unresolved.close();
    assert.equal(index.isForeign(connection, 'a'), true);
  });

  it('continues a group on another broker, but not on a second connection to the same one', () => {
    join('a').fetch(5);
    assert.equal(describeOwner(connect(1).fetch(5)), 'unknown');
    assert.equal(describeOwner(connect(2).fetch(5)), 'inferred a');
  });

  it('withdraws the group of a reader in another process', () => {
    join('a').setProcess(1).fetch(5).close();
    assert.equal(describeOwner(connect().fetch(5).setProcess(2)), 'unknown');
  });

  it('does not treat the fetches of another process as possible deliveries to a member', () => {
    scenario.cluster.groups = [fakeGroup('billing', [fakeMember('app', { topic: 'orders', partition: 0 })])];
    join('billing').setProcess(1);
    connect().setProcess(2).fetch(0, 1);
    scenario.expectStates('waiting 0');
  });

  it('does not mark a message that a possibly foreign reader has received', () => {
    join('billing').fetch(0, 1).close();
    connect().fetch(1, 2);
    scenario.cluster.observe({
      type: 'memberRemoved',
      groupId: 'billing',
      memberId: 'app-billing',
      cause: 'sessionTimeout',
    });
    join('billing').fetch(1, 2);
    assert.equal(scenario.findRecord().read(1, false)?.isExceptional, false);
  });

  it('waits for the fetches of another group only if it cannot distinguish them', () => {
    join('a').setProcess(1);
    join('b').setProcess(2);
    const fetcher = connect();
    const listTimes = () =>
      ['a', 'b'].map((groupId) =>
        index.findFetchTime(groupId, [{ client: fetcher.client, at: 7 }], ['a', 'b']),
      );
    assert.deepEqual(listTimes(), [undefined, undefined]);
    fetcher.setProcess(1);
    assert.deepEqual(listTimes(), [7, undefined]);
  });

  it('knows the process of a closed connection and its member, and whether it runs', () => {
    const { client } = join('a').close().setProcess(1);
    const process = index.findProcess(client.connectionId) ?? assert.fail();
    assert.equal(index.findMemberProcess('app-a'), process);
    assert.equal(index.isRunning(process), true);
    scenario.cluster.observe({ type: 'processExited', process });
    assert.equal(index.isRunning(process), false);
  });

  it('evicts closed connections without displacing an open one', () => {
    const connections = [connect().setProcess(1), connect().setProcess(1).close()];
    repeat(10_000, () => connect().close());
    assert.deepEqual(
      connections.map(({ client }) => index.findProcess(client.connectionId)?.id),
      [1, undefined],
    );
  });
});
