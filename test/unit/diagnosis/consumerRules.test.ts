/** Tests the rules about consumers together, because one mistake must give exactly one finding. */
import assert from 'node:assert/strict';
import type { ClientFamily } from '../../../src/diagnosis/clientFamily.ts';
import { ConsumerScenario } from './consumerScenario.ts';

const javaPollTimeout = 'consumer poll timeout has expired.';

/** Returns a consumer that has processed and committed 24 messages. */
function caughtUp(family: ClientFamily, options: Partial<ConsumerScenario> = {}): ConsumerScenario {
  const scenario = Object.assign(new ConsumerScenario(family), options);
  scenario.publish(24).start().fetch(0, 24).commit(24).run(2);
  return scenario;
}

function repeat(count: number, action: (index: number) => unknown): void {
  for (let index = 0; index < count; index++) action(index);
}

/** Asserts that `rule` is the only rule that has ever reported, and returns its only finding. */
function findOnly(scenario: ConsumerScenario, rule: string) {
  const [finding, ...others] = scenario.run(0);
  assert.deepEqual([[...scenario.reported], others], [[rule], []]);
  assert.ok(finding);
  return finding;
}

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
    assert.doesNotMatch(findOnly(scenario, 'stuck-consumer').fix, /skip/i);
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

describe('commit-off-by-one', () => {
  it('reports an idle consumer that is one message behind, until it commits the next offset', () => {
    const scenario = caughtUp('java').publish(3).fetch(24, 27).commit(26);
    scenario.run(20);
    assert.match(findOnly(scenario, 'commit-off-by-one').message, /26, instead of 27\..*also be stuck/);
    assert.deepEqual(scenario.commit(27).run(1), []);
  });
});

describe('poll-timeout', () => {
  const cases = [
    ['java', 'left', javaPollTimeout, /max\.poll\.records/],
    ['librdkafka', 'left', undefined, /max\.poll\.interval\.ms/],
    ['kafkajs', 'sessionTimeout', undefined, /heartbeat\(\)/],
  ] as const;
  for (const [family, cause, reason, fix] of cases) {
    it(`reports repeated evictions of ${family}, until the group has caught up`, () => {
      const scenario = caughtUp(family).publish(5);
      repeat(5, () => {
        scenario.fetch(24).run(6, 'blocked');
        scenario.remove(cause, reason).run(2);
        scenario.join();
      });
      assert.match(findOnly(scenario, 'poll-timeout').fix, fix);
      assert.deepEqual(scenario.commit(29).run(1), []);
    });
  }

  it('reports a handler that ends just after its session timeout', () => {
    const scenario = caughtUp('kafkajs').publish(5);
    repeat(2, () => {
      scenario.fetch(24).run(6, 'silent');
      scenario.remove('sessionTimeout').join().run(1);
    });
    assert.match(findOnly(scenario, 'poll-timeout').message, /2 times/);
  });
});

describe('never-commits', () => {
  it('does not blame the message at which a practice consumer was stopped', () => {
    const scenario = new ConsumerScenario('eddy').publish(10).poison().start().fetch(0).commit(10);
    scenario.run(2);
    scenario.stop().run(30);
    assert.deepEqual([...scenario.reported], []);
  });

  for (const fetches of [[10], [10, 10, 10, 10, 10]])
    it(`ignores ${fetches.length} deliveries to another group just after the consumer has left`, () => {
      const scenario = new ConsumerScenario('kafkajs').publish(10).start().fetch(0).commit(10);
      scenario.run(2);
      scenario.stop().run(1);
      scenario
        .poison()
        .switchToOtherGroup()
        .fetch(...fetches)
        .kill()
        .run(30);
      assert.deepEqual([...scenario.reported], []);
    });

  it('reports a restart that repeats the messages, until the first commit', () => {
    const scenario = new ConsumerScenario('librdkafka').publish(5);
    scenario.start().fetch(0, 5).run(3);
    scenario.stop().start().fetch(0, 5).run(15);
    assert.match(findOnly(scenario, 'never-commits').message, /again from offset 0/);
    assert.deepEqual(scenario.commit(5).run(1), []);
  });
});

describe('correct consumers', () => {
  const cases: Record<string, (scenario: ConsumerScenario) => unknown> = {
    'a batch that takes a minute': (scenario) => scenario.publish(10).fetch(24, 34).run(60),
    'a minute for each message': (scenario) => {
      scenario.publish(2).fetch(24, 26).run(60);
      scenario.commit(25).run(60);
    },
    'a long commit interval': (scenario) => scenario.publish(1).fetch(24, 25).run(120),
    'a breakpoint at an unusual message': (scenario) => scenario.poison().fetch(24).run(45, 'silent'),
    'a breakpoint at the last message': (scenario) =>
      scenario.publish(2).fetch(24, 26).commit(25).run(45, 'silent'),
    'one session timeout': (scenario) => {
      scenario.publish(3).fetch(24).run(45, 'silent');
      scenario.remove('sessionTimeout').run(5);
      scenario.join().fetch(24, 27).run(30);
    },
    'a paused partition with an unusual message': (scenario) => scenario.poison().run(60),
    'a tombstone that takes a minute': (scenario) => scenario.publish(1, { value: null }).fetch(24).run(60),
    'a replaced slow consumer': (scenario) => {
      scenario.publish(5).fetch(24, 29).run(20);
      scenario.stop().start().fetch(24, 29).run(60);
    },
    'a stopped application': (scenario) => scenario.stop().poison().run(60),
    'a stopped application, while another group with its client ID retries': (scenario) => {
      scenario.stop().run(10);
      scenario.publish(1).switchToOtherGroup();
      repeat(8, () => scenario.fetch(24).run(4));
    },
    'a killed application that starts after an unusual message': (scenario) => {
      scenario.kill().poison().run(45, 'silent');
      scenario.remove('sessionTimeout').start().fetch(24).run(5, 'blocked');
    },
    'an application that stopped without another fetch': (scenario) =>
      scenario.publish(2).fetch(24).commit(26).stop().poison().run(60),
    'a transaction marker at the end': (scenario) => {
      scenario.cluster.ranges.set('orders-0', { start: 0, end: 25, lastStable: 25 });
      scenario.fetch(24, 25).commit(24).run(60);
    },
    'an open transaction': (scenario) => {
      scenario.poison().cluster.ranges.set('orders-0', { start: 0, end: 25, lastStable: 24 });
      scenario.fetch(24).run(60);
    },
    'the commit interval of Kafka Streams': (scenario) => {
      scenario.kind = 'streams';
      scenario.poison().fetch(24, 25).run(31);
    },
    'a share group': (scenario) => {
      scenario.kind = 'share';
      scenario.poison().fetch(24, 24, 24, 24).run(60);
    },
  };
  for (const [name, play] of Object.entries(cases)) {
    it(`reports nothing for ${name}`, () => {
      for (const family of ['java', 'librdkafka', 'kafkajs', 'go'] as const) {
        const scenario = caughtUp(family);
        play(scenario);
        assert.deepEqual([family, ...scenario.reported], [family]);
      }
    });
  }

  it('reports nothing for a consumer that stores its offsets elsewhere', () => {
    const scenario = new ConsumerScenario('librdkafka').poison().publish(5);
    scenario.start().fetch(0, 6).run(30);
    scenario.stop().run(20);
    scenario.start().publish(2).fetch(6, 8).run(60);
    assert.deepEqual([...scenario.reported], []);
  });

  it('reports nothing if a consumer with its own offset store has fetched ahead before a restart', () => {
    const scenario = new ConsumerScenario('librdkafka').publish(9);
    scenario.start().fetch(0, 9).run(30);
    scenario.stop().start().fetch(4, 9).run(60);
    assert.deepEqual([...scenario.reported], []);
  });

  it('reports nothing for repeated breakpoints in a client with a heartbeat thread', () => {
    const scenario = caughtUp('java').publish(3);
    repeat(2, () => {
      scenario.fetch(24).run(45, 'silent');
      scenario.remove('sessionTimeout').run(5);
      scenario.join().run(1);
    });
    assert.deepEqual([...scenario.reported], []);
  });
});
