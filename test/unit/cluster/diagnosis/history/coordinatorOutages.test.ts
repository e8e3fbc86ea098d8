/** Tests which repeated deliveries the failure of a group's coordinator explains. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { ClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
import {
  CoordinatorOutages,
  findFailedBroker,
} from '../../../../../src/cluster/diagnosis/history/coordinatorOutages.ts';
import { DeliveryLog, type Repeat } from '../../../../../src/cluster/diagnosis/history/deliveryLog.ts';
import { describeDelivery } from '../../../../../src/cluster/diagnosis/history/describeDelivery.ts';
import { describeNote } from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { fakeClient } from '../fakeCluster.ts';
import { HistoryScenario, repeat } from '../historyScenario.ts';

/** The consumer loses its coordinator, moves back to offset 1, restarts and commits. */
function play(family: ClientFamily, seekCount: number, isBrokerDown = true) {
  const scenario = new HistoryScenario();
  const { cluster } = scenario;
  cluster.append({ topic: 'orders', partition: 0 }, {}, {});
  const consumer = scenario.start().fetch(0, 2);
  const client = { ...fakeClient('app', family), brokerId: 3 };
  const memberId = cluster.groups[0]?.members[0]?.memberId ?? assert.fail();
  cluster.observe({ type: 'memberActive', client, groupId: 'billing', memberId });
  cluster.observe({ type: 'disconnected', client, isClosedByBroker: true, isBrokerDown });
  repeat(seekCount, () => consumer.fetch(1, 2));
  consumer.disconnect().remove('sessionTimeout');
  const successor = scenario.start().fetch(0, 3).commit(2);
  const describeGroup = (): string => {
    successor.commit(3);
    const progress = cluster.progress.update(cluster, cluster.groups).groups[0] ?? assert.fail();
    return `${needsAttention(progress) ? 'warning' : 'note'} ${describeNote(progress, englishFormatter)}`;
  };
  return { scenario, successor, describeGroup };
}

describe('Repeats during an outage of the coordinator', () => {
  it('name the broker, and cause no warning', () => {
    assert.match(play('kafkajs', 1).describeGroup(), /^note .* its coordinator, broker 3,/);
    assert.match(play('java', 0).describeGroup(), /^note .* its coordinator, broker 3,/);
  });

  it('name the broker in the history of a message, and mark only a failing one', () => {
    const { scenario } = play('kafkajs', 1);
    scenario.expectStates('committed 2 restart, committed 3 restart');
    const delivery = scenario.findRecord().read(1, false) ?? assert.fail();
    assert.match(describeDelivery(delivery, englishFormatter), /after a failure of broker 3\./);
    play('kafkajs', 2).scenario.expectStates('committed 2 restart, committed 4 restart !');
  });

  it('do not hide a message that fails in the outage', () => {
    assert.match(play('kafkajs', 2).describeGroup(), /^warning .* offset 1 repeatedly/);
    assert.match(play('java', 1).describeGroup(), /^warning .* offset 1 repeatedly/);
  });

  it('do not hide a message that fails after the outage', () => {
    const { successor, describeGroup } = play('kafkajs', 1);
    repeat(2, () => successor.fetch(2, 3));
    assert.match(describeGroup(), /^warning .* offset 2 repeatedly \(3 times\), then committed past it\.$/);
  });

  it('are not assumed if a running broker has closed the connection', () => {
    assert.match(play('kafkajs', 1, false).describeGroup(), /^warning .* offset 1 repeatedly/);
  });
});

describe('findFailedBroker', () => {
  function explain(changes: Partial<Repeat>, receivedAt = 0): number | undefined {
    const log = new DeliveryLog({ spanCount: 0 }, 0);
    log.addDelivery(0, 1, receivedAt);
    log.addRepeat({ start: 0, end: 1 }, changes.reason ?? 'rebalance', 3_000);
    log.repeats = log.repeats.map((span) => ({ ...span, ...changes }));
    return findFailedBroker([{ brokerId: 3, family: 'kafkajs', from: 1_000, until: 2_000 }], log, 0);
  }

  it('explains a repeat from the start of the outage until a minute after its end', () => {
    assert.deepEqual(
      [999, 1_000, 62_000, 62_001].map((at) => explain({ at })),
      [undefined, 3, 3, undefined],
    );
  });

  it('does not explain a message that first arrived after the outage', () => {
    assert.deepEqual([explain({}, 2_000), explain({}, 2_001)], [3, undefined]);
  });

  it('explains only one seek, and only during the outage', () => {
    assert.equal(explain({ reason: 'seek', at: 2_000 }), 3);
    assert.equal(explain({ reason: 'seek', at: 2_001 }), undefined);
    assert.equal(explain({ reason: 'seek', at: 2_000, attempts: 3 }), undefined);
  });

  it('does not explain a third attempt, or a repeat with another known cause', () => {
    assert.equal(explain({ attempts: 3 }), undefined);
    for (const reason of ['backoff', 'offsetReset', 'pollTimeout'] as const)
      assert.equal(explain({ reason }), undefined);
  });
});

describe('CoordinatorOutages', () => {
  it('records one outage for all members, until the first one returns, and retains the last eight', () => {
    const outages = new CoordinatorOutages();
    const clients = [1, 2].map((id) => ({ ...fakeClient('app', 'java', id), brokerId: 3 }));
    repeat(9, (index) => {
      for (const client of clients)
        outages.observe({
          type: 'memberActive',
          client,
          groupId: 'billing',
          memberId: 'app',
          at: 10 * index + client.connectionId,
        });
      for (const client of clients)
        outages.observe({ type: 'disconnected', client, isBrokerDown: true, at: 10 * index + 5 });
    });
    const periods = outages.list('billing').map(({ from, until }) => [from, until]);
    assert.deepEqual([periods.length, periods[0], periods.at(-1)], [8, [15, 21], [85, Infinity]]);
  });
});
