/** Replays the request patterns of real consumers, and checks the history of each message. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { describeDeliveryState } from '../../../../src/cluster/diagnosis/history/describeDelivery.ts';
import { describeNote, describeStatus } from '../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { fakeClient } from './fakeCluster.ts';
import { HistoryScenario, repeat } from './historyScenario.ts';

describe('DeliveryHistory', () => {
  let scenario: HistoryScenario;
  beforeEach(() => {
    scenario = new HistoryScenario();
  });

  it('distinguishes the states, and marks only a skip after the start', () => {
    scenario.start().fetch(1, 2).commit(2).fetch(3, 5).commit(4);
    scenario.expectStates('skipped 0, committed 1, skipped 0 !, committed 1, received 1, waiting 0');
  });

  it('counts consecutive dropped messages, but not those behind them', () => {
    const consumer = scenario.start().fetch(0, 4).commit(1);
    repeat(9, () => consumer.fetch(4, 5).fetch(1, 4));
    consumer.commit(2);
    repeat(10, () => consumer.fetch(2, 5));
    consumer.commit(3).fetch(3, 5).commit(5);
    scenario.expectStates('committed 1, committed 10 seek !, committed 10 seek !, committed 1, committed 1');
  });

  it('counts the first attempt at a later message of a repeated batch', () => {
    scenario.start().fetch(0, 3).fetch(0, 3).fetch(2, 3).fetch(2, 3);
    scenario.expectStates('received 2 seek, received 1, received 3 seek !');
  });

  it('attributes a seek to a transaction marker to the next message', () => {
    scenario.markers = [0, 2];
    scenario.start().fetch(0, 4).fetch(0, 4).fetch(0, 4).fetch(3, 4);
    scenario.expectStates('skipped 0, received 3 seek !, skipped 0, received 1');
  });

  it('counts all committed messages of a replay', () => {
    scenario.start().fetch(0, 3).commit(2).fetch(0, 1).fetch(1, 3);
    scenario.expectStates('committed 2 seek, committed 2 seek, received 1');
  });

  for (const [ownAttempts, expected] of [
    [1, 'committed 1'],
    [10, 'committed 10 seek !'],
  ] as const) {
    it(`finds ${ownAttempts} attempts at a message that waited behind another partition`, () => {
      const consumer = scenario.start();
      repeat(10, () => consumer.fetch(0, 1, [0, 1]));
      scenario.expectStates('received 10 seek shared !', 1);
      consumer.commit(1);
      repeat(ownAttempts, () => consumer.fetch(0, 1, [1]));
      consumer.commit(1, 1);
      scenario.expectStates('committed 10 seek !');
      scenario.expectStates(expected, 1);
    });
  }

  for (const [count, expected] of [
    [4, 'committed 4 seek shared'],
    [7, 'committed 7 seek shared !'],
    [10, 'committed 10 seek !'],
  ] as const) {
    it(`judges ${count} deliveries in separate responses, during the retries of another partition`, () => {
      const consumer = scenario.start().fetch(0, 1);
      repeat(9, (index) => {
        if (index < count) consumer.fetch(0, 1, [1]);
        consumer.fetch(0, 1);
      });
      if (count === 10) consumer.fetch(0, 1, [1]);
      consumer.commit(1, 1).commit(1);
      scenario.expectStates('committed 10 seek !');
      scenario.expectStates(expected, 1);
    });
  }

  for (const gapMs of [1, 50]) {
    it(`does not choose between similar retries on two brokers, ${gapMs} ms apart`, () => {
      const consumer = scenario.start();
      repeat(3, () => consumer.fetchFromBrokers([0, 1], gapMs));
      for (const partition of [0, 1]) scenario.expectStates('received 3 seek shared !', partition);
      consumer.commit(1, 1).fetchFromBrokers([0], gapMs).commit(1);
      scenario.expectStates('committed 4 seek shared !');
      scenario.expectStates('committed 3 seek shared !', 1);
    });

    it(`names the message whose retries another broker cannot explain, ${gapMs} ms apart`, () => {
      const consumer = scenario.start();
      repeat(3, () => consumer.fetchFromBrokers([0, 1], gapMs));
      consumer.commit(1, 1);
      repeat(7, () => consumer.fetchFromBrokers([0], gapMs));
      consumer.commit(1);
      scenario.expectStates('committed 10 seek !');
      scenario.expectStates('committed 3 seek shared', 1);
    });
  }

  it('does not count the messages behind one that makes the consumer restart', () => {
    repeat(2, () => scenario.start().fetch(0, 2).fetch(0, 2).fetch(0, 2).remove('left').disconnect());
    scenario.expectStates('received 6 seek !, received 1');
  });

  it('counts the later messages again if the consumer had moved on before its restart', () => {
    scenario.start().fetch(0, 2).fetch(0, 2).fetch(0, 2).fetch(2, 3).disconnect();
    scenario.start().fetch(0, 3);
    scenario.expectStates('received 4 restart !, received 2 restart !, received 2 restart !');
  });

  it('reports a restart, although the killed member has also timed out', () => {
    scenario.start().fetch(0, 3).commit(1).disconnect().remove('sessionTimeout');
    scenario.start().fetch(1, 2).fetch(2, 4);
    scenario.expectStates('committed 1, received 2 restart !, received 2 restart !, received 1');
  });

  for (const [cause, reason, mark] of [
    ['left', 'rebalance', ''],
    ['sessionTimeout', 'sessionTimeout', ' !'],
  ] as const) {
    it(`reports the reason ${reason} if a running member takes over`, () => {
      const other = scenario.start();
      scenario.start().fetch(0, 1).disconnect().remove(cause);
      other.readOffsets().fetch(0, 1);
      scenario.expectStates(`received 2 ${reason}${mark}`);
    });
  }

  it('does not take an offset request alone for a rebalance', () => {
    scenario.start().fetch(0, 2).readOffsets().fetch(0, 2);
    scenario.expectStates('received 2 seek, received 1');
  });

  it('lets messages wait again after an offset reset, and does not mark them', () => {
    scenario.start().fetch(0, 2).commit(2).remove('left').disconnect().commit(0);
    scenario.start().fetch(0, 1);
    scenario.expectStates('received 2 offsetReset, waiting 1');
  });

  it('continues on the connection to a new leader', () => {
    scenario.start().fetch(0, 1).disconnect().reconnect().fetch(1, 2);
    scenario.expectStates('received 1, received 1');
  });

  it('does not attribute a later reader with the same client ID to a stopped group', () => {
    scenario.start().fetch(0, 1).commit(1).remove('left').disconnect().reconnect().fetch(1, 2);
    scenario.expectStates('committed 1, waiting 0');
  });

  for (const [committerId, expected] of [
    ['worker', 'committed ambiguousClient'],
    ['admin', 'skipped 0 !'],
  ] as const) {
    it(`judges a message that a worker fetched without reading an offset, and ${committerId} committed`, () => {
      const former = scenario.start().fetch(0, 1).commit(1).remove('left').disconnect();
      const { cluster } = scenario;
      const orders = { topic: 'orders', partition: 0 };
      const [client, committer] = [fakeClient('worker', 'java', 1), fakeClient(committerId, 'java', 2)];
      cluster.observe({ type: 'fetched', client, ...orders, offset: 1 });
      cluster.observe({ type: 'fetchCompleted', client, delivered: [{ ...orders, until: 2 }] });
      cluster.observe({ type: 'commitSent', client: committer, groupId: 'billing', ...orders, offset: 2 });
      former.commit(2);
      scenario.expectStates(`committed 1, ${expected}`);
    });
  }

  describe('after a forward offset reset', () => {
    const orders = { topic: 'orders', partition: 0 };
    const admin = fakeClient('admin', 'java', 1);
    const stop = () => scenario.start().fetch(0, 3).commit(1).remove('left').disconnect();

    it('marks a received message as skipped, also after later commits', () => {
      const consumer = stop().commitAsNonMember(2);
      scenario.expectStates('committed 1, skipped 1 !, received 1');
      consumer.reconnect().join().fetch(2, 3).commit(3);
      scenario.expectStates('committed 1, skipped 1 !, committed 2 restart');
      const delivery = scenario.findRecord().read(1, false) ?? assert.fail();
      assert.equal(describeDeliveryState(delivery, englishFormatter), 'skipped by an offset reset');
    });

    it('recognizes another admin tool', () => {
      stop().commitAsNonMember(4, admin);
      scenario.expectStates('committed 1, skipped 1 !, skipped 1 !, skipped 0 !');
    });

    it('removes the mark when the consumer commits the message itself', () => {
      const consumer = stop().commitAsNonMember(2).commitAsNonMember(1);
      scenario.expectStates('committed 1, waiting 1');
      consumer.reconnect().join().fetch(1, 3).commit(2);
      scenario.expectStates('committed 1, committed 2 offsetReset');
    });

    it('restores the states if it only undoes a backward reset', () => {
      stop().commitAsNonMember(2).commitAsNonMember(0).commitAsNonMember(2);
      scenario.expectStates('committed 1, skipped 1 !');
    });

    it('ignores a reset that was rejected', () => {
      const consumer = scenario.start().fetch(0, 1);
      const commit = { type: 'commitSent', groupId: 'billing', ...orders, offset: 1 } as const;
      scenario.cluster.observe({ ...commit, client: admin, isStandalone: true });
      scenario.cluster.observe({ ...commit, client: fakeClient('app', 'java', 2) });
      consumer.commit(1);
      scenario.expectStates('committed 1');
    });

    it('does not mark the commits of a consumer with a manual assignment', () => {
      const consumer = stop().reconnect().readOffsets().fetch(1, 4);
      consumer.commitAsNonMember(2, fakeClient('app', 'java', 2)).commitAsNonMember(3, admin);
      consumer.commitAsNonMember(4);
      scenario.expectStates('committed 1, committed 2 restart, committed 2 restart, skipped 1 !');
    });

    it('does not mark the commit of a client that has fetched without reading an offset', () => {
      const former = stop();
      scenario.cluster.observe({ type: 'fetched', client: admin, ...orders, offset: 1 });
      former.commitAsNonMember(2, admin);
      scenario.expectStates('committed 1, committed 1');
    });

    it('reports a gap for the resets that exceed the limit', () => {
      scenario = new HistoryScenario({ maxSpans: 50 });
      const consumer = scenario.start().fetch(0, 200).remove('left');
      repeat(200, (index) => consumer.commitAsNonMember(index + 1));
      assert.match(scenario.summarize(200), /^(?:committed beyondHistory, )+(?:skipped 1 !,? ?){1,50}$/);
    });
  });

  it('does not take the successive connections of one consumer for those of two groups', () => {
    const [first, second] = [scenario.start(), scenario.start('audit')];
    first.fetch(0, 1).commit(1).disconnect().reconnect().fetch(0, 1);
    second.commit(0);
    scenario.expectStates('waiting ambiguousClient', 0, 'audit');
  });

  it('reports for groups with one client ID only what holds for all of them', () => {
    const [first, second] = [scenario.start(), scenario.start('audit')];
    first.fetch(0, 3).fetch(1, 3).fetch(1, 3);
    second.fetch(0, 2).commit(2);
    scenario.expectStates(
      'committed 1, committed ambiguousClient, waiting ambiguousClient, waiting 0',
      0,
      'audit',
    );
  });

  it('forgets offsets that a new leader overwrites, and those of a deleted topic', () => {
    scenario.start().fetch(0, 2);
    scenario.history.addAppend({ topic: 'orders', partition: 0, leaderEpoch: 1, firstOffset: 1 });
    scenario.expectStates('received 1, waiting 0');
    scenario.cluster.observe({ type: 'topicDeleted', topic: 'orders' });
    scenario.history.addAppend({ topic: 'orders', partition: 0, leaderEpoch: 0, firstOffset: 0 });
    scenario.expectStates('waiting 0');
  });

  it('does not call a message from before the start of the cluster skipped', () => {
    scenario = new HistoryScenario({ firstOffset: 1 });
    scenario.start().commit(2);
    scenario.expectStates('committed beyondHistory, skipped 0');
  });

  it('drops the times of ordinary messages at its limit, and keeps the exceptions', () => {
    scenario = new HistoryScenario({ maxSpans: 60 });
    const consumer = scenario.start().fetch(0, 1).fetch(0, 1);
    repeat(500, (offset) => consumer.fetch(offset, offset + 1).commit(offset + 1));
    scenario.expectStates('committed 3 seek !, committed 1');
    assert.equal(scenario.findRecord().read(1, false)?.receivedAt, undefined);
    assert.ok(scenario.findRecord().read(499, false)?.receivedAt);
  });

  it('reports a gap after it has dropped exceptions', () => {
    scenario = new HistoryScenario({ maxSpans: 60 });
    const consumer = scenario.start();
    repeat(100, (offset) => repeat(3, () => consumer.fetch(offset, offset + 1)));
    consumer.commit(100);
    scenario.expectStates('committed beyondHistory');
    const { spans, completeFrom } = scenario.findRecord().listExceptions();
    assert.deepEqual([spans[0]?.start, spans.at(-1)?.end], [completeFrom, 100]);
  });

  it('reports a gap after it has dropped a whole group', () => {
    scenario = new HistoryScenario({ maxSpans: 60 });
    scenario.start().fetch(0, 1).commit(1);
    repeat(10, (index) => scenario.start(`group-${index}`).fetch(0, 1));
    scenario.expectStates('committed beyondHistory');
    scenario.expectStates('received 1', 0, 'group-9');
  });
});

describe('the progress of a group after a repeat', () => {
  function describeGroup({ cluster }: HistoryScenario): string {
    cluster.sendHeartbeats();
    const [progress] = cluster.progress.update(cluster, cluster.groups).groups;
    assert.ok(progress);
    const status = `${needsAttention(progress) ? '! ' : ''}${describeStatus(progress, englishFormatter)}`;
    return [status, describeNote(progress, englishFormatter)].filter(Boolean).join(': ');
  }

  it('does not warn of the wait on a retry topic', () => {
    const scenario = new HistoryScenario({ topic: 'orders-retry-0' });
    const consumer = scenario.start().fetch(0, 1).fetch(0, 1).fetch(0, 1);
    scenario.cluster.run(30);
    assert.match(describeGroup(scenario), /^reading: .*A wait is normal on a retry topic\.$/);
    consumer.commit(1);
    assert.deepEqual([describeGroup(scenario), scenario.summarize(1)], ['caught up', 'committed 3 backoff']);
  });

  it('does not report a message that the user has skipped as committed after retries', () => {
    const scenario = new HistoryScenario();
    const consumer = scenario.start();
    repeat(5, () => consumer.fetch(0, 1));
    consumer.remove('left').commitAsNonMember(1).join().prefetch(1);
    assert.equal(describeGroup(scenario), 'caught up');
    assert.match(scenario.summarize(1), /^skipped 5/);
  });

  it('names the other dropped messages of the group', () => {
    const scenario = new HistoryScenario();
    scenario.cluster.append({ topic: 'orders', partition: 0 }, {});
    const consumer = scenario.start();
    for (const offset of [0, 1]) repeat(3, () => consumer.fetch(offset, offset + 1));
    consumer.commit(2);
    assert.match(
      describeGroup(scenario),
      /offset 1 repeatedly.* Also committed after retries: orders-0@0\.$/,
    );
  });

  it('states that the failing one of two repeated messages is not known', () => {
    const scenario = new HistoryScenario();
    scenario.cluster.append({ topic: 'orders', partition: 1 }, {});
    const consumer = scenario.start();
    repeat(4, () => consumer.fetchFromBrokers([0, 1], 1));
    assert.match(describeGroup(scenario), /has not committed it\. It is not known whether this message/);
    consumer.commit(1).commit(1, 1);
    assert.match(
      describeGroup(scenario),
      /past it\. It is not known .* orders-.@0 \(may not have failed\)\.$/,
    );
    const delivery = scenario.findRecord().read(0, false) ?? assert.fail('no delivery');
    assert.equal(
      describeDeliveryState(delivery, englishFormatter),
      'committed after 4 deliveries (may not have failed)',
    );
  });

  it('warns of a duplicate until the consumer that received it is replaced, and keeps its mark', () => {
    const scenario = new HistoryScenario();
    const consumer = scenario
      .start()
      .fetch(0, 1)
      .prefetch(1)
      .remove('sessionTimeout')
      .join()
      .fetch(0, 1)
      .commit(1);
    consumer.remove('left').join().fetch(1, 1);
    assert.match(describeGroup(scenario), /^! received again after a timeout/);
    consumer.remove('left').disconnect();
    scenario.start().fetch(1, 1);
    assert.deepEqual(
      [describeGroup(scenario), scenario.summarize(1)],
      ['caught up', 'committed 2 sessionTimeout !'],
    );
  });

  it('warns of a drop, also on a retry topic', () => {
    const scenario = new HistoryScenario({ topic: 'orders-retry-0' });
    const consumer = scenario.start();
    repeat(10, () => consumer.fetch(0, 1));
    consumer.commit(1);
    assert.match(describeGroup(scenario), /^! committed after retries: .*\(10 times\)/);
  });

  for (const [cause, clientReason, text] of [
    ['sessionTimeout', undefined, 'a session timeout'],
    ['left', 'consumer poll timeout has expired.', 'exceeding max.poll.interval.ms'],
  ] as const) {
    it(`warns of a duplicate after ${text}`, () => {
      const scenario = new HistoryScenario();
      scenario.start().fetch(0, 1).prefetch(1).remove(cause, clientReason).join().fetch(0, 1).commit(1);
      assert.equal(
        describeGroup(scenario),
        `! received again after a timeout: orders-0: Received offset 0 again after ${text}, so it may have processed it twice.`,
      );
    });
  }
});
