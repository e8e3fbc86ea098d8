/** Tests which deliveries count as repeated around lost connections, handovers and offset resets. */
import assert from 'node:assert/strict';
import { HistoryScenario, repeat } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';

describe('DeliveryRecorder', () => {
  let scenario: HistoryScenario;
  beforeEach(() => {
    scenario = new HistoryScenario();
  });
  const connect = (): PlayedConnection => new PlayedConnection(scenario).heartbeat('billing');

  it('counts a response on a lost connection only if a later fetch has confirmed it', () => {
    connect().fetch(0, 1).close();
    connect().fetch(0, 1).fetch(1).close();
    scenario.expectStates('received 1');
    connect().fetch(0, 1);
    scenario.expectStates('received 2 unknown !');
  });

  it('ignores a response after the connection has closed', () => {
    connect().fetch(0).close().receive(1);
    scenario.expectStates('waiting 0');
  });

  it('keeps the reason of a handover through a request of a monitoring tool', () => {
    const consumer = scenario.start().fetch(0, 2).prefetch(2).remove('sessionTimeout').join();
    new PlayedConnection(scenario, 'monitor').readOffset('billing');
    consumer.fetch(0, 2);
    scenario.expectStates('received 2 sessionTimeout !, received 2 sessionTimeout !');
  });

  it('waits for the new owner while the previous one still fetches', () => {
    const previous = scenario.start().fetch(0, 1).commit(0).prefetch(1).remove('sessionTimeout');
    const next = scenario.start();
    next.fetch(0, 0);
    previous.fetch(1, 2);
    next.fetch(0, 2);
    scenario.expectStates('received 2 sessionTimeout !, received 2 sessionTimeout');
  });

  it('does not blame a later seek on a handover that repeated nothing', () => {
    scenario.start().fetch(0, 1).commit(1).remove('sessionTimeout').join().fetch(1, 3).fetch(1, 3);
    scenario.expectStates('committed 1, received 2 seek, received 1');
  });

  it('counts a message once for a handover, although a seek interrupts the repeated responses', () => {
    scenario
      .start()
      .fetch(0, 3)
      .prefetch(3)
      .remove('sessionTimeout')
      .join()
      .fetch(0, 2)
      .fetch(0, 1)
      .fetch(1, 3);
    scenario.expectStates('received 3 seek !, received 2 sessionTimeout !, received 2 sessionTimeout !');
  });

  it('explains only the first handover after an offset reset with that reset', () => {
    const consumer = scenario.start().fetch(0, 2).commit(2).remove('left').commit(0).fetch(2, 3);
    consumer.join().fetch(0, 2).fetch(0, 2);
    scenario.expectStates('received 3 seek, received 2 offsetReset');
    consumer.prefetch(2).remove('sessionTimeout').join().fetch(0, 2);
    scenario.expectStates('received 4 sessionTimeout !, received 3 sessionTimeout !');
  });

  it('does not take a repeated commit for an offset reset', () => {
    const consumer = scenario.start().fetch(0, 2).commit(1).commit(1);
    scenario.expectStates('committed 1, received 1');
    consumer.prefetch(2).remove('sessionTimeout').join().fetch(1, 2);
    scenario.expectStates('committed 1, received 2 sessionTimeout !');
  });

  it('counts the committed messages of a replay once, although the first one is then retried', () => {
    scenario.start().fetch(0, 2).commit(2).fetch(0, 2).fetch(0, 2);
    scenario.expectStates('committed 3 seek !, committed 2 seek');
  });

  it('counts a seek to the message after a retried one, if it was committed or in a later response', () => {
    scenario.start().fetch(0, 2).fetch(0, 2).commit(2).fetch(1, 2).fetch(2, 3).fetch(2, 3);
    scenario.expectStates('committed 2 seek, committed 2 seek, received 2 seek');
  });

  it('counts a seek to the message after one that was not retried', () => {
    scenario.start().fetch(0, 3).fetch(0, 3).fetch(1, 3).fetch(2, 3);
    scenario.expectStates('received 2 seek, received 1, received 2 seek');
  });

  it('does not count a response that contains only a transaction marker', () => {
    scenario.markers = [0];
    scenario.start().fetch(0, 2).fetch(0, 1);
    scenario.expectStates('skipped 0, received 1');
  });

  it('counts only the failing message of a consumer that fetches ahead, over several timeouts', () => {
    const consumer = scenario.start();
    repeat(3, () => consumer.fetch(0, 2).fetch(2, 2));
    repeat(2, () => consumer.remove('sessionTimeout').join().fetch(0, 2));
    scenario.expectStates('received 5 sessionTimeout !, received 1');
  });

  it('counts the later messages after a timeout, if the retried one was committed', () => {
    scenario
      .start()
      .fetch(0, 2)
      .fetch(0, 2)
      .fetch(0, 2)
      .commit(1)
      .remove('sessionTimeout')
      .join()
      .fetch(1, 2);
    scenario.expectStates('committed 3 seek !, received 2 sessionTimeout !');
  });

  it('allows five deliveries for the wait on a retry topic', () => {
    scenario = new HistoryScenario({ topic: 'orders-retry-0' });
    const consumer = scenario.start();
    repeat(5, () => consumer.fetch(0, 1));
    scenario.expectStates('received 5 backoff');
    consumer.fetch(0, 1);
    scenario.expectStates('received 6 seek !');
  });

  for (const [family, expected] of [
    ['java', 'received 3 seek shared !'],
    ['kafkajs', 'received 3 seek !'],
  ] as const) {
    it(`suspects another partition of a retry only for Java (${family})`, () => {
      const connection = new PlayedConnection(scenario, 'app', family).heartbeat('billing');
      repeat(3, () => connection.fetch(0, 1, 0).fetch(0, 1, 1));
      for (const partition of [0, 1]) scenario.expectStates(expected, partition);
    });
  }

  it('does not relate immediate retries in one partition to each other', () => {
    const connection = connect();
    for (const offset of [0, 1]) repeat(4, () => connection.fetch(offset, offset + 1));
    scenario.expectStates('received 4 seek !, received 4 seek !');
  });

  it('does not relate retries on two brokers at different times', () => {
    const consumer = scenario.start();
    repeat(3, () => consumer.fetchFromBrokers([1], 0));
    consumer.commit(1, 1);
    repeat(10, () => consumer.fetchFromBrokers([0], 0));
    consumer.commit(1);
    scenario.expectStates('committed 10 seek !');
    scenario.expectStates('committed 3 seek !', 1);
  });

  it('clears a message that waited behind another partition when the consumer seeks further', () => {
    const consumer = scenario.start();
    repeat(4, () => consumer.fetch(0, 3, [0, 1]));
    consumer.fetch(0, 3, [1]).fetch(2, 3, [1]);
    scenario.expectStates('received 4 seek !');
    scenario.expectStates('received 1, received 1, received 2 seek', 1);
  });
});

describe('the evidence of a failing consumer', () => {
  for (const [seekCount, expected] of [
    [1, 2],
    [2, 1],
  ] as const) {
    it(`counts ${expected} deliveries of the next message after ${seekCount} seeks and a crash`, () => {
      const scenario = new HistoryScenario();
      const consumer = scenario.start().fetch(0, 2);
      repeat(seekCount, () => consumer.fetch(0, 2));
      consumer.disconnect().remove('sessionTimeout');
      scenario.start().fetch(0, 2);
      assert.equal(scenario.findRecord().read(1, false)?.count, expected);
    });
  }

  it('finds the failing partition, although the consumer repeats its commits between the retries', () => {
    const scenario = new HistoryScenario();
    const consumer = scenario.start();
    repeat(3, () => consumer.fetch(0, 1, [0, 1]).commit(0).commit(0, 1));
    consumer.commit(1).fetch(0, 1, [1]).commit(1, 1);
    scenario.expectStates('committed 3 seek !');
    scenario.expectStates('committed 1', 1);
  });

  it('takes a shutdown without a commit as orderly only if no uncommitted message was polled', () => {
    const results = [0, 1].map((fetchOffset) => {
      const scenario = new HistoryScenario();
      scenario.start().fetch(0, 1).prefetch(fetchOffset).disconnect();
      const recorder = scenario.history.find({ topic: 'orders', partition: 0 })?.recorders.get('billing');
      assert.ok(recorder?.reader);
      recorder.reader.connection.findCloseReason = () => 'shutdown';
      return recorder.hasStoppedWithoutLeaving(scenario.cluster.now);
    });
    assert.deepEqual(results, [true, false]);
  });
});
