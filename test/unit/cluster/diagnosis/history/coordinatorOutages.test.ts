/** Tests which repeated deliveries the failure of a group's coordinator explains. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type { ClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
import { CoordinatorOutages } from '../../../../../src/cluster/diagnosis/history/coordinatorOutages.ts';
import { describeDelivery } from '../../../../../src/cluster/diagnosis/history/describeDelivery.ts';
import { describeNote } from '../../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { fakeClient } from '../fakeCluster.ts';
import { HistoryScenario, repeat } from '../historyScenario.ts';

const outageNote = /^note .* its coordinator, broker 3,/;

/** The consumer has received two of four messages. */
function startConsumer(family: ClientFamily) {
  const scenario = new HistoryScenario({ family });
  const { cluster } = scenario;
  cluster.append({ topic: 'orders', partition: 0 }, {}, {}, {});
  const consumer = scenario.start().fetch(0, 2);
  const describeGroup = (): string => {
    const progress = cluster.progress.update(cluster, cluster.groups).groups[0] ?? assert.fail();
    return `${needsAttention(progress) ? 'warning' : 'note'} ${describeNote(progress, englishFormatter)}`;
  };
  return { scenario, consumer, describeGroup };
}

/** The consumer loses its coordinator, moves back to offset 1, restarts and commits. */
function play(family: ClientFamily, seekCount: number, isBrokerDown = true) {
  const { scenario, consumer, describeGroup } = startConsumer(family);
  consumer.loseCoordinator(isBrokerDown);
  repeat(seekCount, () => consumer.fetch(1, 2));
  consumer.disconnect().remove('sessionTimeout');
  const successor = scenario.start().fetch(0, 4).commit(2);
  const finish = (): string => {
    successor.commit(4);
    return describeGroup();
  };
  return { scenario, successor, finish };
}

describe('Repeats during an outage of the coordinator', () => {
  it('name the broker, and cause no warning', () => {
    for (const seekCount of [0, 1, 4]) assert.match(play('kafkajs', seekCount).finish(), outageNote);
    assert.match(play('java', 0).finish(), outageNote);
  });

  it('name the broker in the history of a message, and mark only a failing one', () => {
    const { scenario } = play('kafkajs', 1);
    scenario.expectStates('committed 2 restart, committed 3 restart');
    const delivery = scenario.findRecord().read(1, false) ?? assert.fail();
    assert.match(describeDelivery(delivery, englishFormatter), /after a failure of broker 3\./);
    play('java', 2).scenario.expectStates('committed 2 restart !, committed 4 restart !');
  });

  it('include a second rebalance, when the coordinator returns to its preferred broker', () => {
    const { scenario, consumer, describeGroup } = startConsumer('kafkajs');
    consumer.loseCoordinator().fetch(1, 2);
    repeat(2, () => {
      scenario.history.handovers.addRebalance('billing');
      consumer.heartbeat().readOffsets().fetch(0, 2);
    });
    consumer.commit(4);
    assert.match(describeGroup(), /^note /);
    scenario.expectStates('committed 3 rebalance, committed 4 rebalance');
  });

  it('get no mark from a later orderly restart', () => {
    const { scenario, consumer } = startConsumer('java');
    consumer.loseCoordinator().disconnect().remove('sessionTimeout');
    scenario.start().fetch(0, 2).remove('left').disconnect();
    scenario.start().fetch(0, 2).commit(2);
    assert.equal(scenario.findRecord().read(1, false)?.isExceptional, false);
  });

  it('do not hide a message that a Java consumer retries in the outage', () => {
    assert.match(play('java', 2).finish(), /^warning .* offset 1 repeatedly/);
  });

  it('do not hide a message that was failing before the outage', () => {
    const { consumer, describeGroup } = startConsumer('kafkajs');
    repeat(2, () => consumer.fetch(1, 2));
    consumer.loseCoordinator().fetch(1, 2).commit(4);
    assert.match(describeGroup(), /^warning .* offset 1 repeatedly \(3 times\)/);
  });

  it('do not hide a message that keeps failing after the group has recovered', () => {
    const { consumer, describeGroup } = startConsumer('kafkajs');
    consumer.loseCoordinator();
    repeat(3, () => consumer.fetch(0, 2));
    assert.match(describeGroup(), /^note /);
    consumer.heartbeat();
    repeat(2, () => consumer.fetch(0, 2));
    assert.match(describeGroup(), /^warning .* offset 0 repeatedly \(3 times\), and has not committed it\.$/);
  });

  it('do not hide a message that fails after the outage', () => {
    const { successor, finish } = play('kafkajs', 1);
    repeat(2, () => successor.fetch(2, 4));
    assert.match(finish(), /^warning .* offset 2 repeatedly \(3 times\), then committed past it\.$/);
  });

  it('do not hide a crash loop after the group has recovered', () => {
    const { scenario, consumer, describeGroup } = startConsumer('java');
    let current = consumer.loseCoordinator().heartbeat();
    repeat(4, () => {
      current.disconnect().remove('sessionTimeout');
      current = scenario.start().fetch(0, 2);
    });
    scenario.expectStates('received 5 restart !');
    assert.match(describeGroup(), /^warning /);
  });

  it('include those on a new connection whose group is not known', () => {
    const { consumer, describeGroup } = startConsumer('kafkajs');
    consumer.loseCoordinator().disconnect().reconnect();
    repeat(4, () => consumer.fetch(1, 2));
    assert.match(describeGroup(), /^note /);
  });

  it('are not assumed if a running broker has closed the connection', () => {
    assert.match(play('kafkajs', 1, false).finish(), /^warning .* offset 1 repeatedly/);
  });

  it('do not include a timeout with messages that first arrived after the outage', () => {
    const { scenario, consumer, describeGroup } = startConsumer('java');
    consumer.loseCoordinator().heartbeat().commit(2).fetch(2, 4).prefetch(4).remove('sessionTimeout');
    scenario.start().fetch(2, 4).commit(4);
    assert.match(describeGroup(), /^warning .* offset 2 again after a session timeout/);
  });

  it('do not include a poll timeout', () => {
    const { scenario, consumer, describeGroup } = startConsumer('java');
    consumer.loseCoordinator().heartbeat().remove('left', 'consumer poll timeout has expired.');
    scenario.start().fetch(0, 4).commit(4);
    assert.match(describeGroup(), /^warning .* exceeding max\.poll\.interval\.ms/);
  });
});

describe('CoordinatorOutages', () => {
  const groupId = 'billing';
  const member = (id: number) => ({
    client: { ...fakeClient('app', 'java', id), brokerId: 3 },
    groupId,
    memberId: `app-${id}`,
  });
  const offsetRead = { type: 'offsetRead', topic: 'orders', partition: 0, offset: 0 } as const;

  /** Both members lose the coordinator, and the first one returns. */
  function start(): CoordinatorOutages {
    const outages = new CoordinatorOutages();
    for (const id of [1, 2]) outages.observe({ type: 'memberActive', ...member(id), at: 0 });
    for (const id of [1, 2])
      outages.observe({ type: 'disconnected', ...member(id), isBrokerDown: true, at: 1 });
    outages.observe({ type: 'memberActive', ...member(1), at: 2 });
    return outages;
  }

  for (const [ending, activity] of [
    ['the last member returns', { type: 'memberActive', ...member(2) }],
    ['the last member is removed', { type: 'memberRemoved', ...member(2), cause: 'sessionTimeout' }],
    ['a rebalance ends without the last member', { ...offsetRead, ...member(1) }],
  ] as const)
    it(`ends an outage when ${ending}, and retains it for a minute`, () => {
      const outages = start();
      assert.partialDeepStrictEqual(outages.find([groupId], 'app', 1_000), { brokerId: 3, until: Infinity });
      outages.observe({ ...activity, at: 1_000 });
      outages.observe({ ...offsetRead, ...member(1), at: 2_000 });
      assert.equal(outages.find([groupId], 'app', 61_000)?.until, 1_000);
      assert.equal(outages.find([groupId], 'app', 61_001), undefined);
    });

  it('ends an outage when a member of the consumer protocol is removed', () => {
    const outages = new CoordinatorOutages();
    outages.observe({ type: 'memberActive', ...member(1), memberId: 'appZx9', at: 0 });
    outages.observe({ type: 'disconnected', ...member(1), isBrokerDown: true, at: 1 });
    outages.observe({
      type: 'memberRemoved',
      groupId,
      memberId: 'app-appZx9',
      cause: 'sessionTimeout',
      at: 2,
    });
    assert.equal(outages.find([groupId], 'app', 2)?.until, 2);
  });

  it('ends an outage a minute after the first member has returned', () => {
    const outages = start();
    for (const at of [60_001, 60_002]) outages.observe({ type: 'memberActive', ...member(1), at });
    assert.equal(outages.find([groupId], 'app', 60_002)?.until, 60_002);
  });

  for (const [subject, activity] of [
    ['a removed member', { type: 'memberRemoved', ...member(1), cause: 'left' }],
    ['a former coordinator', { type: 'memberActive', ...member(2), memberId: 'app-1' }],
  ] as const)
    it(`starts no outage with the connection of ${subject}`, () => {
      const outages = new CoordinatorOutages();
      outages.observe({ type: 'memberActive', ...member(1), at: 0 });
      outages.observe({ ...activity, at: 1 });
      outages.observe({ type: 'disconnected', ...member(1), isBrokerDown: true, at: 2 });
      assert.equal(outages.find([groupId], 'app', 2), undefined);
    });

  it('does not end an outage when a tool reads the offsets', () => {
    const outages = start();
    outages.observe({ ...offsetRead, ...member(9), at: 3 });
    assert.equal(outages.find([groupId], 'app', 3)?.until, Infinity);
  });
});
