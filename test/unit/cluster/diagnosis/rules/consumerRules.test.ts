/** Tests the rules about consumers together, because one mistake must give exactly one finding. */
import assert from 'node:assert/strict';
import { ConsumerScenario, orders } from '../consumerScenario.ts';
import { caughtUp, findOnly, repeat } from '../consumerSteps.ts';
import { fakeGroup, fakeMember } from '../fakeCluster.ts';

const javaPollTimeout = 'consumer poll timeout has expired.';

describe('commit-off-by-one', () => {
  for (const [clientId, rules] of [
    ['app', ['commit-off-by-one']],
    ['connector-consumer-archive-0', []],
  ] as const)
    it(`distinguishes a sink by its client ID (${clientId})`, () => {
      const scenario = Object.assign(new ConsumerScenario('java'), { clientId });
      scenario.publish(3).start().fetch(0, 3).commit(2).run(40);
      assert.deepEqual([...scenario.reported], rules);
    });

  it('reports an idle consumer that is one message behind, until it commits the next offset', () => {
    const scenario = caughtUp('java').publish(3).fetch(24, 27).commit(26);
    scenario.run(20);
    assert.match(findOnly(scenario, 'commit-off-by-one').message, /26, instead of 27\..*also be stuck/);
    assert.deepEqual(scenario.commit(27).run(1), []);
  });

  it('reports a consumer that commits regularly while it works through a long batch', () => {
    const scenario = caughtUp('java').publish(4).fetch(24, 28);
    repeat(4, (index) => scenario.commit(24 + index).run(5));
    scenario.run(15);
    assert.equal(findOnly(scenario, 'commit-off-by-one').subject.groupId, 'payment');
  });

  it('ignores a consumer that is further behind, has stopped, or does not fetch past the message', () => {
    const receive = () => caughtUp('java').publish(3).fetch(24);
    assert.deepEqual(receive().fetch(27).commit(25).run(20), []);
    assert.deepEqual(receive().fetch(27).commit(26).stop().run(20), []);
    assert.deepEqual(receive().fetch(27).commit(26).run(20, 'blocked'), []);
    assert.deepEqual(receive().fetch(26).commit(26).run(20), []);
  });

  it('ignores the commit of a transaction marker before the last message', () => {
    assert.deepEqual(caughtUp('java').publish(1, { offset: 25 }).fetch(24, 26).commit(24).run(20), []);
  });

  it('ignores a consumer that retries the last message, but not one that retried an earlier message', () => {
    for (const [count, expected] of [
      [1, []],
      [2, ['commit-off-by-one']],
    ] as const) {
      const scenario = caughtUp('java').publish(count);
      repeat(4, () => scenario.fetch(24).run(1));
      scenario
        .fetch(24 + count)
        .commit(23 + count)
        .run(17);
      assert.deepEqual([...scenario.reported], expected);
    }
  });

  it('ignores the closed connection of an earlier process', () => {
    const scenario = caughtUp('java').stop().start().publish(3).fetch(24, 27).commit(26);
    scenario.run(20);
    assert.match(findOnly(scenario, 'commit-off-by-one').message, /26, instead of 27/);
  });

  it('ignores a consumer that has skipped the last message, or has left its group but still fetches', () => {
    assert.deepEqual(new ConsumerScenario('java').publish(3).start().fetch(3).commit(2).run(20), []);
    const scenario = caughtUp('java').publish(3).fetch(24, 27).commit(26);
    assert.equal(scenario.run(20).length, 1);
    assert.deepEqual(scenario.remove().run(1), []);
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

  it('ignores the evictions of an election group', () => {
    const scenario = Object.assign(caughtUp('java').publish(5), { protocolType: 'connect' });
    repeat(5, () => {
      scenario.fetch(24).run(6, 'blocked');
      scenario.remove('left', javaPollTimeout).run(2);
      scenario.join();
    });
    assert.deepEqual([...scenario.reported], []);
  });

  it('reports a handler that ends just after its session timeout', () => {
    const scenario = caughtUp('kafkajs').publish(5);
    repeat(2, () => {
      scenario.fetch(24).run(6, 'silent');
      scenario.remove('sessionTimeout').join().run(1);
    });
    assert.match(findOnly(scenario, 'poll-timeout').message, /2 times/);
  });

  it('lasts while the member is outside its group or any partition is behind, and ends with the group', () => {
    const scenario = caughtUp('java').publish(5);
    repeat(2, () => {
      scenario.join().fetch(24).run(6, 'blocked');
      scenario.remove('left', javaPollTimeout);
    });
    assert.equal(scenario.run(1).length, 1);
    const { cluster } = scenario;
    cluster.createTopic('refunds', 2);
    const assignment = [orders, { topic: 'refunds', partition: 0 }, { topic: 'refunds', partition: 1 }];
    cluster.append({ topic: 'refunds', partition: 1 }, {});
    const countFindings = (...committed: number[]) => {
      const offsets = assignment.map((item, index) => ({ ...item, offset: committed[index] ?? 0 })).reverse();
      cluster.groups = [
        fakeGroup('audit', []),
        fakeGroup('payment', [fakeMember('app', ...assignment)], offsets),
      ];
      return cluster.run().length;
    };
    assert.deepEqual([countFindings(29, 0, 0), countFindings(29, 0, 1)], [1, 0]);
    cluster.append({ topic: 'refunds', partition: 0 }, {});
    assert.equal(countFindings(29, 0, 1), 1);
    cluster.groups = [];
    assert.deepEqual(cluster.run(), []);
  });

  it('reports a group whose commits have all failed, until its messages have expired', () => {
    const scenario = new ConsumerScenario('java').publish(5).start();
    repeat(2, () => {
      scenario.fetch(0).run(6, 'blocked');
      scenario.remove('left', javaPollTimeout).join().run(1);
    });
    assert.equal(findOnly(scenario, 'poll-timeout').subject.topic, 'orders');
    scenario.cluster.ranges.set('orders-0', { start: 5, end: 5, lastStable: 5 });
    assert.deepEqual(scenario.run(1), []);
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

  function restart(scenario = new ConsumerScenario('java').publish(5)): ConsumerScenario {
    scenario.start().fetch(0, 5).run(20);
    return scenario.stop().start();
  }

  it('waits until the new process has read everything, and has kept fetching for 12 s', () => {
    const scenario = restart().fetch(0, 5);
    assert.deepEqual(scenario.run(11), []);
    assert.equal(scenario.run(9)[0]?.rule, 'never-commits');
    assert.deepEqual(scenario.remove().run(1), []);
    assert.deepEqual(restart().fetch(0).run(20), []);
    assert.deepEqual(restart().fetch(0, 5).run(20, 'blocked'), []);
  });

  it('ignores a rebalance, and a repetition that an unusual message can explain', () => {
    const rebalanced = new ConsumerScenario('kafkajs').publish(5).start().fetch(0, 5);
    rebalanced.run(5);
    assert.deepEqual(rebalanced.remove().join().run(20), []);
    assert.deepEqual(restart(new ConsumerScenario('java').publish(4).poison()).fetch(0, 5).run(20), []);
  });

  it('ignores a predecessor that received nothing', () => {
    const scenario = new ConsumerScenario('java').start().fetch(0);
    scenario.run(3);
    assert.deepEqual(scenario.stop().publish(5).start().fetch(0, 5).run(20), []);
  });

  it('replaces the finding of a crash loop if the last process keeps running', () => {
    const scenario = new ConsumerScenario('java').publish(5);
    repeat(4, () => scenario.start().fetch(0, 5).stop().run(4));
    assert.deepEqual(
      scenario
        .start()
        .fetch(0, 5)
        .run(20)
        .map(({ rule }) => rule),
      ['never-commits'],
    );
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
