import assert from 'node:assert/strict';
import { ConsumerScenario } from './consumerScenario.ts';
import { readGroups } from './summarizeGroup.ts';

function measure(scenario: ConsumerScenario) {
  scenario.run(1, 'blocked');
  const { waiting, received } = readGroups(scenario.cluster)[0]?.partitions[0] ?? assert.fail();
  return { waiting, received };
}

describe('the received part of the lag', () => {
  const receiveFive = () => new ConsumerScenario('java').publish(5).start().fetch(0);

  it('counts the messages between the commit and the position', () => {
    assert.deepEqual(measure(receiveFive().commit(2).publish(4)), { waiting: 7, received: 3 });
  });

  it('is absent after the consumer has stopped', () => {
    assert.deepEqual(measure(receiveFive().commit(2).stop()), { waiting: 3, received: undefined });
  });
});
