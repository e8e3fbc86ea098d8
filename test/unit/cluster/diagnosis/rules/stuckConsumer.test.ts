/** Tests the evidence that `stuck-consumer` needs. The other rules about consumers must stay silent. */

import assert from 'node:assert/strict';
import type { Problem } from '../../../../../src/cluster/diagnosis/rule.ts';
import {
  type StuckEvidence,
  stuckConsumer,
} from '../../../../../src/cluster/diagnosis/rules/stuckConsumer.ts';
import { ConsumerScenario, orders } from '../consumerScenario.ts';
import { caughtUp, findOnly, repeat } from '../consumerSteps.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';

describe('stuck-consumer', () => {
  it('compares the message with its neighbours, and disappears when the message is skipped', () => {
    const scenario = caughtUp('java').poison().fetch(24);
    scenario.run(20, 'blocked');
    const { message, fix, subject } = findOnly(scenario, 'stuck-consumer');
    assert.match(
      message,
      /^Group payment is stuck at orders, partition 0, offset 24, for 20 s\. That message has a 2-byte text key, while 24 other messages have 8-byte keys\. It was published from the dashboard/,
    );
    assert.match(fix, /ErrorHandlingDeserializer/);
    assert.equal(subject.offset, 24);
    assert.deepEqual(scenario.commit(25).run(1), []);
  });

  it('does not call a consumer stuck that may have skipped the last messages without a commit', () => {
    const running = caughtUp('librdkafka').poison().fetch(24, 25);
    const stopped = caughtUp('librdkafka').poison().fetch(24, 25);
    stopped.run(20);
    const twice = caughtUp('librdkafka').poison().poison().fetch(24, 26);
    for (const scenario of [running, stopped.stop(), twice, caughtUp('java', { isRemote: true }).poison()]) {
      scenario.run(20);
      const { message, fix } = findOnly(scenario, 'stuck-consumer');
      assert.match(
        message,
        /^Group payment has not committed orders, .*text key.*skipped it without a commit/,
      );
      assert.match(fix, /^Check the consumer's log/);
    }
    running.publish(1).fetch(25, 26).run(20);
    assert.match(findOnly(running, 'stuck-consumer').message, /is stuck at/);
  });

  it('runs without client activity', () => {
    const scenario = caughtUp('java', { isRemote: true }).poison().publish(3);
    scenario.run(20);
    assert.match(findOnly(scenario, 'stuck-consumer').message, /27 other messages have 8-byte keys/);
  });

  it('reports a message that was published twice', () => {
    const scenario = caughtUp('java').poison().poison().fetch(24);
    scenario.run(20, 'blocked');
    assert.equal(findOnly(scenario, 'stuck-consumer').subject.offset, 24);
  });

  it('does not blame a missing type header, which the consumer may not need', () => {
    const scenario = new ConsumerScenario('java').publish(5, {
      headers: [{ key: '__TypeId__', value: null }],
    });
    scenario.publish(1).start().commit(5).fetch(5).run(20, 'blocked');
    assert.deepEqual([...scenario.reported], []);
  });

  it('reports retries of an ordinary message', () => {
    const scenario = caughtUp('kafkajs').publish(1);
    repeat(5, () => scenario.fetch(24).run(4));
    assert.match(findOnly(scenario, 'stuck-consumer').message, /received the message 5 times\.$/);
    assert.match(findOnly(scenario, 'stuck-consumer').fix, /log\. Skip the message only if/);
  });

  it('offers no skip past the uncommitted messages before a differing one', () => {
    const scenario = caughtUp('kafkajs').publish(2).poison();
    repeat(5, () => scenario.fetch(24).run(4));
    const [finding = assert.fail('no finding')] = scenario.cluster.run();
    const { subject, evidence } = finding.evidence as Problem<StuckEvidence>;
    assert.deepEqual([subject.offset, evidence.uncommittedBefore], [26, 2]);
    assert.match(
      findOnly(scenario, 'stuck-consumer').fix,
      /^A skip would also drop .* offsets 24 to 26\. Catch/,
    );
  });

  it('offers a skip in a crash loop only for the only uncommitted message', () => {
    const fixes = [1, 3].map((count) => {
      const scenario = caughtUp('java').publish(count).fetch(24);
      repeat(4, () => scenario.stop().start().fetch(24).run(5));
      // The new consumer has not fetched yet.
      scenario.stop().start().run(1);
      return findOnly(scenario, 'stuck-consumer').fix;
    });
    assert.deepEqual(fixes, [
      "Check the consumer's log. Skip the message only if the consumer fails on it.",
      "The consumer's log shows whether it has failed on one of these messages: orders, partition 0, offsets 24 to 26.",
    ]);
  });

  it('names the received messages if each restart has a new client ID, as in Kafka Streams', () => {
    const scenario = caughtUp('java').publish(3).fetch(24);
    const restart = (threadNumber: number): ConsumerScenario => {
      scenario.stop().clientId = `app-StreamThread-${threadNumber}-consumer`;
      return scenario.start();
    };
    repeat(4, (index) => restart(index).fetch(24).run(5));
    restart(4).run(1);
    assert.match(findOnly(scenario, 'stuck-consumer').fix, /orders, partition 0, offsets 24 to 26\.$/);
  });

  it('offers a skip for a retried message before others', () => {
    const cases = [
      [caughtUp('librdkafka').publish(3), 24],
      [caughtUp('kafkajs').publish(1).fetch(24).publish(2), 24],
      [caughtUp('kafkajs').publish(3).fetch(24).commit(25), 25],
    ] as const;
    for (const [scenario, offset] of cases) {
      repeat(12, () => scenario.fetch(offset).run(4));
      assert.match(findOnly(scenario, 'stuck-consumer').fix, /Skip the message only if/);
    }
  });

  it('offers no skip if KafkaJS retries a whole batch, also after its restart', () => {
    const scenario = caughtUp('kafkajs').publish(3);
    repeat(2, () => {
      repeat(5, () => scenario.fetch(24).run(4));
      assert.match(findOnly(scenario, 'stuck-consumer').fix, /partition 0, offsets 24 to 26\.$/);
      scenario.stop().start();
    });
  });

  it('names the message that has waited longest if each retry also fetches other partitions', () => {
    const cluster = new FakeCluster(stuckConsumer);
    const healthy = { ...orders, offset: 0 };
    const failing = { ...healthy, partition: 1 };
    const client = fakeClient('app', 'kafkajs', 1);
    const member = { ...fakeMember('app', healthy, failing), family: client.family };
    cluster.reportsFetches = true;
    cluster.createTopic(orders.topic, 2);
    cluster.groups = [fakeGroup('payment', [member], [healthy, failing])];
    const retry = (...positions: readonly (typeof healthy)[]): void => {
      cluster.observe({ type: 'memberActive', client, groupId: 'payment', memberId: member.memberId });
      for (const position of positions) cluster.observe({ type: 'fetched', client, ...position });
      const delivered = positions.map((position) => ({ ...position, until: 1 }));
      cluster.observe({ type: 'fetchCompleted', client, delivered });
      cluster.run(4);
    };
    cluster.append(failing, {});
    repeat(3, () => retry(failing));
    cluster.append(healthy, {});
    repeat(8, () => retry(healthy, failing));
    assert.equal(cluster.run()[0]?.subject.partition, failing.partition);
  });

  for (const [place, count] of [
    ['the last message', 1],
    ['an earlier message', 3],
  ] as const) {
    it(`shows a bounded retry of ${place} only as a fact`, () => {
      const scenario = caughtUp('java').publish(count).fetch(24).commit(24);
      repeat(10, () => scenario.fetch(24).run(5));
      const { cluster } = scenario;
      const [progress] = cluster.progress.update(cluster, cluster.groups).groups;
      assert.deepEqual([progress?.status, progress?.fact?.type], ['retrying', 'redelivered']);
      scenario.commit(24 + count).run(5);
      assert.deepEqual([...scenario.reported], []);
    });
  }

  it('reports more retries, or a longer time of retries, than a bounded back-off has', () => {
    for (const [count, seconds] of [
      [12, 2],
      [9, 15],
    ] as const) {
      const scenario = caughtUp('java').publish(3);
      repeat(count, () => scenario.fetch(24).run(seconds));
      assert.match(findOnly(scenario, 'stuck-consumer').message, new RegExp(`the message ${count} times`));
    }
  });

  it('reports retries that outlast the session of the member', () => {
    const scenario = caughtUp('kafkajs').publish(1);
    scenario.fetch(24).run(10, 'silent');
    scenario.remove('sessionTimeout');
    repeat(4, () => scenario.fetch(24).run(4));
    assert.match(findOnly(scenario, 'stuck-consumer').message, /received the message 5 times\.$/);
  });

  it('finds the message in a crash loop of a group that has never committed', () => {
    const scenario = new ConsumerScenario('librdkafka').publish(7).poison().publish(2);
    repeat(5, () => scenario.start().fetch(0, 10).stop().run(4));
    assert.match(findOnly(scenario, 'stuck-consumer').message, /offset 7.*restarted \d times/);
  });

  it('names both causes for a crash loop at the last message', () => {
    const scenario = caughtUp('librdkafka', { isRemote: true }).publish(1);
    repeat(5, () => scenario.stop().start().run(4));
    assert.match(findOnly(scenario, 'stuck-consumer').message, /or it commits the processed offset/);
  });

  it('reports a consumer that stopped after it received the message', () => {
    const scenario = caughtUp('java').publish(2).fetch(24).poison().fetch(26).stop();
    scenario.run(20);
    assert.match(findOnly(scenario, 'stuck-consumer').message, /offset 26.*disconnected/);
  });

  it('reports a consumer that commits up to the message and stops before the first evaluation', () => {
    const scenario = new ConsumerScenario('kafkajs').publish(4).poison().publish(1);
    scenario.start().fetch(0).commit(4).stop().run(20);
    assert.equal(findOnly(scenario, 'stuck-consumer').subject.offset, 4);
  });

  it('reports Kafka Streams if it stops on a message long after its last commit', () => {
    const scenario = caughtUp('java', { clientId: 'orders-StreamThread-1-consumer' }).publish(90);
    scenario.fetch(24, 114).run(12);
    scenario.publish(2).poison().fetch(114, 117).kill().run(15, 'silent');
    assert.equal(findOnly(scenario, 'stuck-consumer').subject.offset, 116);
  });

  it('is the only finding if the last message also fits commit-off-by-one', () => {
    const scenario = caughtUp('librdkafka').poison().fetch(24, 25).commit(24);
    scenario.run(25);
    assert.equal(findOnly(scenario, 'stuck-consumer').subject.offset, 24);
  });
});

describe('the limits of stuck-consumer', () => {
  it('needs four deliveries, and ends 20 s after the last retry', () => {
    const scenario = caughtUp('kafkajs').publish(3);
    repeat(3, () => scenario.fetch(24).run(6));
    assert.deepEqual([...scenario.reported], []);
    assert.equal(scenario.fetch(24).run(20).length, 1);
    assert.deepEqual(scenario.run(1), []);
  });

  it('does not wait for the end of a bounded retry if the message is unusual', () => {
    const scenario = caughtUp('java').publish(2).poison().fetch(24);
    repeat(4, () => scenario.fetch(26).run(5));
    assert.match(findOnly(scenario, 'stuck-consumer').message, /offset 26.*received the message \d times/);
  });

  it('ignores retries of a committed message, and of a later ordinary message', () => {
    const committed = caughtUp('kafkajs').publish(3);
    repeat(5, () => committed.fetch(24).run(1));
    committed.commit(25).run(30);
    const later = caughtUp('kafkajs').publish(3).fetch(24);
    repeat(6, () => later.fetch(26).run(4));
    assert.deepEqual([...committed.reported, ...later.reported], []);
  });

  it('ignores the retries of another group with the client ID of a killed consumer', () => {
    const scenario = caughtUp('kafkajs').kill();
    scenario.run(10, 'silent');
    scenario.publish(1).switchToOtherGroup();
    repeat(6, () => scenario.fetch(24).run(4, 'silent'));
    assert.deepEqual([...scenario.reported], []);
  });

  it('counts the restarts of a crash loop, and ends after a minute without one', () => {
    const scenario = caughtUp('java').publish(3).fetch(24);
    scenario.run(4);
    repeat(3, () => scenario.stop().start().fetch(24).run(5));
    assert.match(findOnly(scenario, 'stuck-consumer').message, /restarted 3 times .* the same batch\.$/);
    assert.equal(scenario.run(50).length, 1);
    assert.deepEqual(scenario.run(10), []);
  });

  it('accepts a client that fetches on demand, and has moved past an unusual message', () => {
    for (const family of ['java', 'kafkajs'] as const) {
      assert.deepEqual(caughtUp(family).poison().fetch(24, 25).run(20), []);
      assert.equal(caughtUp(family).poison().fetch(24, 25).run(20, 'blocked').length, 1);
      assert.equal(caughtUp(family).poison().fetch(24).run(20).length, 1);
    }
  });

  it('does not blame an unusual message that a slow consumer may not have reached', () => {
    assert.deepEqual(caughtUp('java').publish(2).poison().fetch(24).run(30, 'blocked'), []);
    assert.deepEqual(caughtUp('java').publish(2).poison().fetch(24).stop().run(30), []);
  });

  it('does not blame a later message if the consumer kept running after it', () => {
    const scenario = caughtUp('java').publish(2).fetch(24).poison().fetch(26, 27);
    scenario.run(20);
    assert.deepEqual(scenario.stop().run(20), []);
  });

  it('does not blame the first message of a stopped consumer that stores its offsets elsewhere', () => {
    const scenario = new ConsumerScenario('java').poison().publish(5).start().fetch(0, 6);
    scenario.run(20);
    assert.deepEqual(scenario.stop().run(20), []);
  });

  it('is certain about a consumer that stopped promptly, or with ordinary messages waiting', () => {
    const late = caughtUp('librdkafka').poison().publish(1).fetch(24, 26);
    late.run(20);
    for (const scenario of [caughtUp('librdkafka').poison().fetch(24), late]) {
      scenario.stop().run(20);
      assert.match(findOnly(scenario, 'stuck-consumer').message, /is stuck at .*disconnected/);
    }
  });

  it('does not count a transaction marker as an ordinary message', () => {
    const scenario = caughtUp('librdkafka').poison();
    scenario.cluster.ranges.set('orders-0', { start: 0, end: 26, lastStable: 26 });
    scenario.fetch(24, 26).run(20);
    assert.match(findOnly(scenario, 'stuck-consumer').message, /may have skipped it/);
  });

  it('does not blame an unusual message that is already committed', () => {
    const scenario = caughtUp('kafkajs').poison().fetch(24).commit(25).publish(1);
    repeat(5, () => scenario.fetch(25).run(4));
    assert.equal(findOnly(scenario, 'stuck-consumer').subject.offset, 25);
  });

  it('reports retries of the first message of a group that has never committed', () => {
    const scenario = new ConsumerScenario('kafkajs').publish(1).start();
    repeat(5, () => scenario.fetch(0).run(4));
    assert.match(findOnly(scenario, 'stuck-consumer').message, /offset 0.*received the message 5 times/);
  });

  it('ignores a killed consumer that received nothing, even if another group receives the message', () => {
    const scenario = new ConsumerScenario('java').publish(5).start().fetch(5).commit(5);
    scenario.run(2);
    scenario.kill().poison().run(20, 'silent');
    scenario.switchToOtherGroup().fetch(5).kill().run(20, 'silent');
    assert.deepEqual([...scenario.reported], []);
  });

  it('remembers a message far beyond the commit while the crashed consumer starts again', () => {
    const scenario = caughtUp('java').stop().publish(90).poison();
    repeat(4, () => scenario.start().fetch(24, 114).stop().run(5));
    scenario.start().fetch(24).run(1);
    assert.equal(findOnly(scenario, 'stuck-consumer').subject.offset, 114);
  });
});
