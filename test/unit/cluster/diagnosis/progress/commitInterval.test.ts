/** Tests the default and the learned commit intervals of groups. */
import assert from 'node:assert/strict';
import { ConsumerScenario } from '../consumerScenario.ts';
import { summarizeAfter } from '../summarizeGroup.ts';

describe('The commit interval', () => {
  const clientId = 'connector-consumer-archive-0';

  for (const isRemote of [false, true])
    it(`of a sink starts at one minute on ${isRemote ? 'another' : 'an Eddy'} cluster`, () => {
      const scenario = Object.assign(new ConsumerScenario('java'), { clientId, isRemote });
      scenario.publish(20).start().commit(20).poison().fetch(20);
      assert.match(summarizeAfter(scenario, 70, 'blocked'), /^reading/);
      assert.deepEqual([...scenario.reported], []);
      assert.match(summarizeAfter(scenario, 10, 'blocked'), /^not-committing/);
      assert.deepEqual([...scenario.reported], ['stuck-consumer']);
    });

  for (const [id, rules] of [
    [clientId, []],
    ['app', ['never-commits']],
  ] as const)
    it(`decides whether ${id} may restart before its first commit`, () => {
      const scenario = Object.assign(new ConsumerScenario('java'), { clientId: id });
      scenario.publish(3).start().fetch(0, 3).run(20);
      scenario.stop().start().fetch(0, 3).run(50);
      assert.deepEqual([...scenario.reported], rules);
    });

  for (const [waits, deliveryCount, overdueSeconds] of [
    [[30, 30], 1, 60],
    [[120, 120], 1, 150],
    [[30, 30, 2], 1, 60],
    [[30, 30, 2, 2], 1, 15],
    [[30, 2], 1, 15],
    [[12, 12], 1, 15],
    [[30, 30], 4, 15],
  ] as const)
    it(`allows ${overdueSeconds} s after waits of ${waits.join(' and ')} s (deliveries: ${deliveryCount})`, () => {
      const scenario = new ConsumerScenario('java').start();
      for (const [offset, seconds] of waits.entries()) {
        scenario.publish(1);
        for (let count = 0; count < deliveryCount; count++) scenario.fetch(offset, offset + 1);
        scenario.run(seconds);
        scenario.commit(offset + 1).run(1);
      }
      scenario.publish(1).fetch(waits.length);
      assert.match(summarizeAfter(scenario, overdueSeconds - 3), /^reading/);
      assert.match(summarizeAfter(scenario, 4), /^not-committing/);
    });
});
