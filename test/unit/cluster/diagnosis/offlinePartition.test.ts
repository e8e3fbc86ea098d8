/** Tests the progress of a group whose partition loses its leader. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { describeStatus } from '../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { ConsumerScenario } from './consumerScenario.ts';

describe('a group with an offline partition', () => {
  for (const [committed, status] of [
    [2, 'no leader'],
    [1, 'not committing'],
  ] as const) {
    it(`needs attention as "${status}" after it has committed ${committed} of 2 messages`, () => {
      const scenario = new ConsumerScenario('java').publish(2).start().fetch(0).commit(committed);
      scenario.run(20);
      const { cluster } = scenario;
      cluster.getRange = () => undefined;
      const [progress = assert.fail()] = cluster.progress.update(cluster, cluster.groups).groups;
      assert.deepEqual(
        [describeStatus(progress, englishLocalizer), progress.fact?.type, needsAttention(progress)],
        [status, 'noLeader', true],
      );
    });
  }
});
