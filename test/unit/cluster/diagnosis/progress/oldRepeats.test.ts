/** Tests that a message is not blamed for fetches that were no attempts to process it. */
import assert from 'node:assert/strict';
import type { GroupProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import {
  findSkippableMessage,
  findSuspects,
} from '../../../../../src/cluster/diagnosis/progress/singleOutMessage.ts';
import { HistoryScenario, repeat } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';
import { readGroups, summarize } from '../summarizeGroup.ts';

const partitions = [0, 1].map((partition) => ({ topic: 'orders', partition }));
let scenario: HistoryScenario;

function createBacklog(): void {
  scenario = new HistoryScenario();
  for (const partition of partitions) repeat(500, () => scenario.cluster.append(partition, {}));
}

/** Lets a second pass, in which the member owns both partitions. */
function measure(): GroupProgress {
  const { cluster } = scenario;
  cluster.groups = cluster.groups.map((group) => ({
    ...group,
    members: group.members.map((member) => ({ ...member, assignment: partitions })),
  }));
  cluster.run(1);
  return readGroups(cluster)[0] ?? assert.fail();
}

function startAndFetch() {
  const consumer = scenario.start().fetch(0, 500, [0, 1]);
  measure();
  return consumer;
}

function timeOut() {
  const consumer = startAndFetch().remove('left', 'consumer poll timeout has expired.').disconnect();
  measure();
  return consumer;
}

describe('A backlog that was fetched again after poll timeouts', () => {
  beforeEach(() => {
    createBacklog();
    repeat(3, timeOut);
  });

  function commitSteadily() {
    const consumer = startAndFetch();
    assert.equal(measure().status, 'retrying');
    repeat(20, (index) => {
      consumer.commit(10 * (index + 1)).heartbeat();
      measure();
    });
    return consumer;
  }

  it('is not blamed in any partition once the consumer commits steadily', () => {
    commitSteadily();
    const progress = measure();
    assert.equal(progress.status, 'reading', summarize(progress));
    assert.deepEqual(
      progress.partitions.flatMap(({ redeliveries }) => redeliveries),
      [],
    );
    assert.equal(scenario.findRecord().read(200, false)?.count, 4);
  });

  it('does not hide a message that the consumer then retries', () => {
    const consumer = commitSteadily();
    repeat(3, () => consumer.fetch(0, 500, [1]));
    consumer.commit(210);
    assert.deepEqual(findSkippableMessage({ progress: measure() }), { ...partitions[1], offset: 0 });
  });

  it('has no message to skip until the consumer retries one', () => {
    const consumer = timeOut();
    assert.equal(findSkippableMessage({ progress: measure() }), undefined);
    assert.equal(findSuspects({ progress: measure() })?.length, 2);
    consumer.commitAsNonMember(1);
    assert.equal(findSuspects({ progress: measure() }), undefined);
    assert.equal(findSkippableMessage({ progress: measure() }), undefined);
    const restarted = scenario.start().fetch(1, 500);
    assert.equal(measure().partitions[0]?.status, 'reading');
    assert.equal(findSkippableMessage({ progress: measure() }), undefined);
    repeat(2, () => restarted.fetch(1, 500));
    assert.deepEqual(findSkippableMessage({ progress: measure() }), { ...partitions[0], offset: 1 });
  });
});

describe('A fetch response that the client discards', () => {
  beforeEach(createBacklog);

  it('counts as a delivery, but not as an attempt', () => {
    scenario.start();
    const connection = new PlayedConnection(scenario, 'app', 'kafkajs');
    const delivered = [{ topic: 'orders', partition: 0, until: 1, isDiscarded: true }];
    repeat(3, () => {
      connection.fetch(0);
      scenario.cluster.observe({ type: 'fetchCompleted', client: connection.client, delivered });
    });
    connection.fetch(0, 1);
    scenario.expectStates('received 4 seek');
    connection.fetch(0, 1).fetch(0, 1);
    scenario.expectStates('received 6 seek !');
  });
});
