/** Tests that a repeated delivery is marked only with evidence that the consumer has handled it before. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import {
  describeDelivery,
  describeDeliveryState,
} from '../../../../../src/cluster/diagnosis/history/describeDelivery.ts';
import {
  listRedeliveries,
  listUnreceived,
} from '../../../../../src/cluster/diagnosis/progress/listRedeliveries.ts';
import { HistoryScenario, repeat } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';

const orders = { topic: 'orders', partition: 0 };
let scenario: HistoryScenario;

function createScenario(): void {
  scenario = new HistoryScenario();
}

function listRetried(next?: number): readonly number[] {
  const readers = scenario.cluster.progress.readers.list(orders, 'app', 'billing');
  return listRedeliveries(readers, 0, next).map(({ offset }) => offset);
}

describe('A message that is fetched again after a handover', () => {
  beforeEach(createScenario);

  it('gets a neutral note after orderly stops that made progress', () => {
    repeat(2, (offset) =>
      scenario
        .start()
        .fetch(offset, 3)
        .commit(offset + 1)
        .remove('left')
        .disconnect(),
    );
    scenario.start().fetch(2, 3);
    scenario.expectStates('committed 1, committed 2 restart, received 3 restart');
    assert.deepEqual(listRetried(2), []);
    const delivery = scenario.findRecord().read(1, false) ?? assert.fail();
    assert.equal(describeDeliveryState(delivery, englishFormatter), 'committed');
    assert.match(describeDelivery(delivery, englishFormatter), /may have been handled only once/);
  });

  it('is marked if consumers stop at it repeatedly, unlike the messages behind it', () => {
    repeat(3, () => scenario.start().fetch(0, 2).remove('left').disconnect());
    scenario.expectStates('received 3 restart !, received 3 restart');
    assert.deepEqual(listRetried(0), [0]);
  });

  it('is not marked after rebalances of a running member', () => {
    const consumer = scenario.start().fetch(0, 1);
    repeat(3, () => {
      scenario.history.handovers.addRebalance('billing');
      consumer.readOffsets().fetch(0, 1);
    });
    scenario.expectStates('received 4 rebalance');
  });

  it('is marked if a rejected commit included it', () => {
    const consumer = scenario.start().fetch(0, 3);
    new PlayedConnection(scenario).sendCommit('billing', 2);
    consumer.remove('left').disconnect();
    scenario.start().fetch(0, 3);
    scenario.expectStates('received 2 restart !, received 2 restart !, received 2 restart');
  });

  it('is marked if the consumer has left without a reason and continued, as after its poll interval', () => {
    scenario.start().fetch(0, 1).remove('left').join().fetch(0, 1);
    scenario.expectStates('received 2 rebalance !');
  });

  it('keeps the mark of an earlier timeout', () => {
    scenario
      .start()
      .fetch(0, 2)
      .prefetch(2)
      .remove('sessionTimeout')
      .join()
      .fetch(0, 2)
      .remove('left')
      .disconnect();
    scenario.start().fetch(0, 2);
    scenario.expectStates('received 3 restart !, received 3 restart !');
  });

  it('is not marked for its wait on a retry topic', () => {
    scenario = new HistoryScenario({ topic: 'orders-retry-0' });
    scenario.start().fetch(0, 1).fetch(0, 1).fetch(0, 1).remove('left').disconnect();
    scenario.start().fetch(0, 1);
    scenario.expectStates('received 4 restart');
  });

  for (const [delayMs, expected] of [
    [500, 'received 2 restart'],
    [10_000, 'received 2 restart !'],
  ] as const) {
    it(`is judged for Kafka Streams, which disconnects ${delayMs} ms after a commit`, () => {
      const start = (memberId: string, offset: number): PlayedConnection =>
        new PlayedConnection(scenario, 'billing-StreamThread-1-consumer')
          .heartbeat('billing', memberId)
          .readOffset('billing', offset)
          .fetch(offset, 2);
      const first = start('first', 0);
      scenario.history.addCommit(orders, 'billing', 1, scenario.cluster.now);
      scenario.cluster.now += delayMs;
      first.close();
      start('second', 1);
      scenario.expectStates(`committed 1, ${expected}`);
    });
  }
});

describe('A message whose consumer has lost the partition without a leave request', () => {
  beforeEach(createScenario);

  function receive(memberId: string, clientId = 'app'): PlayedConnection {
    return new PlayedConnection(scenario, clientId)
      .heartbeat('billing', memberId)
      .readOffset('billing', 0)
      .fetch(0, 1);
  }

  for (const [title, memberIds, expected] of [
    ['is not marked if the consumer is still a member', ['app-1', 'app-2'], 'received 2 rebalance'],
    ['is marked if its session has expired during the rebalance', ['app-2'], 'received 2 rebalance !'],
  ] as const) {
    it(title, () => {
      scenario.history.handovers.addGeneration('billing', ['app-1']);
      receive('app-1').fetch(1);
      scenario.history.handovers.addGeneration('billing', memberIds);
      receive('app-2');
      scenario.expectStates(expected);
    });
  }

  it('is not marked if Kafka Streams had only another partition to commit when it stopped', () => {
    const clientId = 'billing-StreamThread-1-consumer';
    const first = receive('first', clientId);
    const position = { groupId: 'billing', topic: 'orders', partition: 1, offset: 1 };
    scenario.cluster.observe({ type: 'commitSent', client: first.client, ...position });
    first.close();
    receive('second', clientId);
    scenario.expectStates('received 2 restart');
  });
});

describe('A replay', () => {
  beforeEach(createScenario);
  const retrySecond = () => scenario.start().fetch(0, 2).fetch(1, 2).fetch(1, 2).commit(2);

  it('does not continue the retries from before an offset reset, although a handover interrupts it', () => {
    retrySecond().remove('left').disconnect().commitAsNonMember(0);
    scenario.start().fetch(0, 1).commit(1).remove('left').disconnect();
    scenario.start().fetch(1, 2).commit(2);
    scenario.expectStates('committed 2 offsetReset, committed 4 offsetReset');
    assert.deepEqual(listRetried(), []);
  });

  it('is explained by the offset reset if the consumer seeks to it', () => {
    retrySecond().commitAsNonMember(1).fetch(1, 2).commit(2);
    scenario.expectStates('committed 1, committed 4 offsetReset');
  });

  it('does not continue the retries of a committed message after a seek to the beginning', () => {
    retrySecond().fetch(0, 2);
    assert.deepEqual(listRetried(), []);
  });

  it('reports new retries', () => {
    retrySecond().commitAsNonMember(1).fetch(1, 2).fetch(1, 2).fetch(1, 2);
    assert.deepEqual(listRetried(), [1]);
  });

  it('is not awaited if the group starts at the end after its offsets were deleted', () => {
    scenario.start().fetch(0, 1).commit(1).remove('left').disconnect();
    scenario.cluster.groups = [];
    scenario.history.addCommit(orders, 'billing', undefined, scenario.cluster.now);
    scenario.expectStates('waiting 1');
    scenario.start().fetch(1, 1);
    scenario.expectStates('received 1');
    const readers = scenario.cluster.progress.readers.list(orders, 'app', 'billing');
    assert.deepEqual(listUnreceived(readers, { start: 0, end: 2 }), [{ start: 1, end: 2 }]);
  });
});
