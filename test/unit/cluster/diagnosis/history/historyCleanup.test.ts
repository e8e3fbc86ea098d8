/** Tests the history after deletions, leader changes and evictions. */
import assert from 'node:assert/strict';
import { DeliveryHistory } from '../../../../../src/cluster/diagnosis/history/deliveryHistory.ts';
import { HistoryScenario, repeat } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';

const orders = { topic: 'orders', partition: 0 };

function listOwners(history: DeliveryHistory): readonly (string | number)[] {
  return [...(history.find(orders)?.recorders.keys() ?? [])];
}

describe('The history of a deleted group', () => {
  it('starts again for each connection that still reads', () => {
    const scenario = new HistoryScenario();
    const first = scenario.start().fetch(0, 1);
    const second = scenario.start().fetch(1, 2);
    scenario.start('audit').fetch(0, 1);
    scenario.history.removeGroup('billing');
    first.fetch(2, 3);
    second.fetch(3, 4).commit(0);
    scenario.expectStates('waiting 0, waiting 0, received 1, received 1');
    scenario.expectStates('received 1', 0, 'audit');
  });

  it('leaves no retries in the progress of a new group with that ID', () => {
    const scenario = new HistoryScenario();
    const { cluster, history } = scenario;
    scenario.start().fetch(0, 1).fetch(0, 1).fetch(0, 1);
    scenario.start().fetch(0, 1);
    history.removeGroup('billing');
    assert.deepEqual(
      cluster.progress.update(cluster, cluster.groups).groups[0]?.partitions[0]?.redeliveries,
      [],
    );
  });

  it('is not created by the deletion of an offset', () => {
    const history = new DeliveryHistory();
    history.addCommit(orders, 'billing', undefined, 0);
    history.addCommit(orders, 'audit', 1, 0);
    history.removeGroup('billing');
    assert.deepEqual(listOwners(history), ['audit']);
  });
});

describe('The history of a partition', () => {
  it('lets messages wait again after the deletion of the offset', () => {
    const scenario = new HistoryScenario();
    scenario.start().fetch(0, 1).commit(1).remove('left');
    scenario.history.addCommit(orders, 'billing', undefined, scenario.cluster.now);
    scenario.cluster.groups = [];
    scenario.expectStates('waiting 1');
  });

  it('survives further appends and a clean leader change', () => {
    const scenario = new HistoryScenario();
    scenario.start().fetch(0, 2).commit(4);
    scenario.history.addAppend({ ...orders, leaderEpoch: 0, firstOffset: 1 });
    scenario.history.addAppend({ ...orders, leaderEpoch: 1, firstOffset: 4 });
    scenario.expectStates('committed 1, committed 1, skipped 0 !');
  });

  it('does not take the reading of a recreated topic for a seek', () => {
    const scenario = new HistoryScenario();
    const consumer = scenario.start().fetch(0, 2);
    scenario.cluster.observe({ type: 'topicDeleted', topic: 'orders' });
    consumer.fetch(0, 1);
    scenario.expectStates('received 1');
  });

  it('has a gap where a reader that is no longer tracked has received messages', () => {
    const scenario = new HistoryScenario();
    scenario.start().commit(0);
    new PlayedConnection(scenario).receive(2).receive(1);
    scenario.expectStates('waiting beyondHistory, waiting beyondHistory, waiting 0');
  });
});

describe('The memory limit of the history', () => {
  const growths: Record<string, (scenario: HistoryScenario, name: string) => unknown> = {
    commits: ({ history }, name) => history.addCommit(orders, name, 1, 0),
    'offset requests': (scenario, name) => new PlayedConnection(scenario).readOffset(name),
    fetches: (scenario, name) => new PlayedConnection(scenario, name).fetch(0),
  };
  for (const [requests, grow] of Object.entries(growths)) {
    it(`holds for the ${requests} of many clients, and retains the latest ones`, () => {
      const scenario = new HistoryScenario({ maxSpans: 100 });
      repeat(40, (index) => {
        grow(scenario, `name-${index}`);
        const { length } = listOwners(scenario.history);
        assert.ok(length >= Math.min(index + 1, 7) && length <= 10, `${length} owners in step ${index}`);
      });
    });
  }

  for (const activity of ['fetches', 'commits']) {
    it(`evicts idle groups before an older one that still ${activity}`, () => {
      const scenario = new HistoryScenario({ maxSpans: 100 });
      const consumer = scenario.start().fetch(0, 1);
      repeat(20, (index) => {
        scenario.start(`group-${index}`);
        if (activity === 'fetches') consumer.fetch(index + 1, index + 2);
        else consumer.commit(0);
      });
      scenario.expectStates('received 1');
    });
  }

  it('does not report a repeat as the first delivery when an evicted group returns', () => {
    const scenario = new HistoryScenario({ maxSpans: 60 });
    const consumer = scenario.start().fetch(0, 1);
    repeat(10, (index) => scenario.start(`group-${index}`));
    consumer.fetch(0, 2);
    scenario.expectStates('unknown beyondHistory, received 1');
  });

  it('keeps the times of a quiet group, and the recent ones of a busy group', () => {
    const scenario = new HistoryScenario({ maxSpans: 200 });
    const quiet = scenario.start('audit');
    repeat(5, (offset) => quiet.fetch(offset, offset + 1));
    const busy = scenario.start();
    repeat(300, (offset) => busy.fetch(offset, offset + 1));
    assert.ok(scenario.findRecord(0, 'audit').read(0, false)?.receivedAt);
    assert.ok(scenario.findRecord().read(280, false)?.receivedAt);
  });

  it('removes only the partitions without appends, deliveries and groups', () => {
    const history = new DeliveryHistory(undefined, 60);
    history.addAppend({ ...orders, leaderEpoch: 0, firstOffset: 0 });
    history.addUntracked({ ...orders, partition: 1, until: 1 });
    history.addCommit({ ...orders, partition: 2 }, 'audit', 0, 100);
    repeat(20, (partition) => history.addCommit({ ...orders, partition }, 'billing', 0, partition));
    const retained = [0, 1, 2, 3, 4, 19].filter((partition) => history.find({ ...orders, partition }));
    assert.deepEqual(retained, [0, 1, 2, 19]);
  });
});
