/** Tests how the group of a fetching connection is inferred. */
import assert from 'node:assert/strict';
import { ProgressModel } from '../../../../../src/cluster/diagnosis/progress/progressModel.ts';
import { openTransaction } from '../../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { repeat } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';

const orders = { topic: 'orders', partition: 0 };

describe('ReaderIndex', () => {
  let cluster: FakeCluster<unknown>;
  let owners: readonly string[];
  beforeEach(() => {
    owners = [];
    cluster = new FakeCluster<unknown>(openTransaction, new ProgressModel(undefined, () => owners));
  });
  const connect = (clientId = 'app'): PlayedConnection => new PlayedConnection({ cluster }, clientId);
  const listPositions = (): readonly number[] =>
    cluster.progress.readers.list(orders, 'app', 'a').map(({ position }) => position);

  function listGroups({ client }: PlayedConnection): readonly string[] {
    const readers = ['a', 'b'].flatMap((groupId) =>
      cluster.progress.readers.list(orders, client.clientId, groupId),
    );
    return readers.find((reader) => reader.client === client)?.connection.groupIds ?? [];
  }

  it('prefers the group whose offset matches the fetch, and expects each group once', () => {
    connect().readOffset('a', 1).readOffset('b', 2);
    assert.deepEqual(
      [2, 7, 9].map((offset) => listGroups(connect().fetch(offset))),
      [['b'], ['a'], []],
    );
  });

  it('ignores an offset request after 30 seconds', () => {
    connect().readOffset('a');
    cluster.now += 1;
    connect().readOffset('b');
    cluster.now += 30_000;
    assert.deepEqual(listGroups(connect().fetch(0)), ['b']);
  });

  it('narrows the groups with each partition, and ignores contradicting evidence', () => {
    const connection = connect().readOffset('a').readOffset('b').fetch(0);
    assert.deepEqual(listGroups(connection.readOffset('c', 0, 1).fetch(0, 1, 1)), ['a', 'b']);
    assert.deepEqual(listGroups(connection.readOffset('b', 0, 2).fetch(0, 1, 2)), ['b']);
  });

  it('reads the group from the default client ID of Java', () => {
    connect('consumer-a-1').heartbeat('a').readOffset('b');
    assert.deepEqual(listGroups(connect('consumer-a-1').fetch(0)), ['a']);
  });

  it('falls back to the owners of the partition that have no reader yet', () => {
    owners = ['a', 'b'];
    assert.deepEqual(listGroups(connect().fetch(9)), []);
    assert.deepEqual(listGroups(connect().heartbeat('a').readOffset('a').fetch(0)), ['a']);
    assert.deepEqual(listGroups(connect().fetch(1)), ['b']);
    cluster.observe({ type: 'memberRemoved', groupId: 'a', memberId: 'app-1', cause: 'left' });
    assert.deepEqual(listGroups(connect().fetch(2)), ['a']);
  });

  it('lists readers without a group only while the group has no open connection', () => {
    const own = connect().heartbeat('a').fetch(1);
    connect().fetch(2);
    connect().heartbeat('b').fetch(3);
    assert.deepEqual(listPositions(), [1]);
    own.close();
    assert.deepEqual(listPositions(), [1, 2]);
  });

  it('limits the readers of a partition, and evicts closed ones first', () => {
    connect().fetch(100);
    repeat(20, (offset) => connect().fetch(offset).close());
    assert.deepEqual([listPositions().length, listPositions()[0]], [16, 100]);
    repeat(20, (offset) => connect().fetch(offset));
    assert.equal(listPositions().length, 16);
  });

  it('forgets only the readers of a deleted topic', () => {
    const connection = connect().fetch(5);
    cluster.observe({ type: 'topicDeleted', topic: 'refunds' });
    assert.deepEqual(listPositions(), [5]);
    cluster.observe({ type: 'topicDeleted', topic: 'orders' });
    assert.deepEqual(listPositions(), []);
    connection.fetch(0);
    assert.deepEqual(listPositions(), [0]);
  });

  it('tracks an evicted partition again from its next fetch', () => {
    const connection = connect().fetch(1);
    repeat(10_000, (index) => connection.receive(0, index + 1));
    assert.deepEqual(listPositions(), []);
    connection.fetch(2);
    assert.deepEqual(listPositions(), [2]);
  });

  it('knows the offsets that a reader has received since it last jumped', () => {
    const connection = connect().fetch(1, 2).fetch(2, 4).fetch(1, 2);
    const [reader] = cluster.progress.readers.list(orders, 'app', 'a');
    const listReceived = (): number[] =>
      [0, 1, 2, 3, 4, 5, 6].filter((offset) => reader?.hasReceived(offset));
    assert.deepEqual(listReceived(), [1, 2, 3]);
    connection.fetch(5, 6);
    assert.deepEqual(listReceived(), [5]);
    connection.fetch(0);
    assert.deepEqual([listReceived(), listPositions()], [[], [0]]);
  });
});
