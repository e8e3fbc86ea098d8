/** Tests that the note on a departure names a message only if the member has received it. */
import assert from 'node:assert/strict';
import { findIdleReason } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { ConsumerScenario } from '../consumerScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';
import { readGroups, summarizeAfter } from '../summarizeGroup.ts';

const ordinaryStop = /^stopped \d Its last member left/;

describe('The note on a departure', () => {
  let scenario: ConsumerScenario;
  beforeEach(() => {
    scenario = new ConsumerScenario('java').publish(1).commit(0).start();
  });

  it('does not name a message that only the previous member has received', () => {
    scenario.fetch(0).stop().run(1);
    assert.match(summarizeAfter(scenario.start().stop(), 1), ordinaryStop);
  });

  it('does not name a message that another group may have received instead', () => {
    new PlayedConnection(scenario).readOffset('audit').fetch(0, 1);
    assert.match(summarizeAfter(scenario.stop(), 1), ordinaryStop);
  });

  it("does not name the message at which one of Eddy's consumers was stopped", () => {
    scenario = new ConsumerScenario('eddy').publish(1).start().fetch(0).stop();
    assert.match(summarizeAfter(scenario, 1), ordinaryStop);
  });

  it('measures from the latest delivery of the message, and not of later messages', () => {
    scenario.fetch(0).run(16);
    const stop = () => {
      scenario.stop().run(1);
      return findIdleReason(readGroups(scenario.cluster)[0]?.fact);
    };
    scenario.publish(1).fetch(1);
    assert.equal(stop(), 'left');
    scenario.start().run(16);
    scenario.fetch(0);
    assert.equal(stop(), 'left-uncommitted');
    scenario.start().fetch(0).publish(1).fetch(2).run(15);
    assert.equal(stop(), 'left-uncommitted');
  });

  it('names the message although the member has read its offset again', () => {
    const connection = new PlayedConnection(scenario).heartbeat('payment').fetch(0, 1);
    scenario.run(1);
    connection.readOffset('payment', 0);
    assert.match(summarizeAfter(scenario.stop(), 1), /It had received offset 0/);
  });
});
