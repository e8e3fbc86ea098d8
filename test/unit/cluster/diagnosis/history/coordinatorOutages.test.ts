/** Tests which repeated deliveries the failure of a group's coordinator explains. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { ClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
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
