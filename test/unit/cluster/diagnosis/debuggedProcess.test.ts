/** Tests that an attached debugger does not change the statuses and findings of a running consumer. */
import assert from 'node:assert/strict';
import { needsAttention } from '../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { ConsumerScenario } from './consumerScenario.ts';
import { fakeClient } from './fakeCluster.ts';
import { readGroups, summarize } from './summarizeGroup.ts';

type Behaviour = (scenario: ConsumerScenario) => void;

const process = { id: 1, pid: 100 };
const behaviours: Readonly<Record<string, Behaviour>> = {
  commits: (scenario) => scenario.fetch(13).commit(13).run(60),
  'fetches without a commit': (scenario) => scenario.fetch(13).run(60),
  'blocks in its handler': (scenario) => scenario.run(65, 'blocked'),
  'is killed': (scenario) => scenario.kill().run(20, 'silent'),
  'retries a message': (scenario) => {
    for (let retry = 0; retry < 30; retry++) scenario.fetch(10, 13).run(1);
  },
  'exceeds its poll interval': (scenario) => {
    for (let round = 0; round < 2; round++) {
      scenario.run(20, 'blocked');
      scenario.remove('left', 'consumer poll timeout has expired.').join();
      scenario.cluster.observe({ type: 'processFound', client: fakeClient('app', 'java', 1), process });
      scenario.fetch(10).run(1);
    }
  },
};

function diagnose(behave: Behaviour, isHeld: boolean) {
  const scenario = new ConsumerScenario('java').publish(10).start().fetch(0).commit(10);
  scenario.cluster.observe({ type: 'processFound', client: fakeClient('app', 'java', 1), process });
  scenario.cluster.observe({ type: 'processHoldChanged', process, isHeld });
  behave(scenario.poison().publish(2).fetch(10));
  const [progress] = readGroups(scenario.cluster);
  assert.ok(progress !== undefined);
  return {
    summary: summarize(progress),
    hasWarning: needsAttention(progress),
    findings: [...scenario.reported],
  };
}

describe('A consumer that sends heartbeats while a debugger is attached', () => {
  for (const [name, behave] of Object.entries(behaviours))
    it(`has the usual status and findings if it ${name}`, () => {
      assert.deepEqual(diagnose(behave, true), diagnose(behave, false));
    });
});
