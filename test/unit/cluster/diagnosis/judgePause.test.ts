/** Tests the status, notes and findings of consumers while a debugger is paused. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { describeGroupHolds } from '../../../../src/client/diagnosis/describeGroupFacts.ts';
import type { ClientFamily } from '../../../../src/cluster/diagnosis/clientFamily.ts';
import type { HoldMode } from '../../../../src/cluster/diagnosis/events.ts';
import { describeStatus } from '../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import { needsAttention } from '../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { ConsumerScenario, orders } from './consumerScenario.ts';
import { fakeClient } from './fakeCluster.ts';
import { readGroups, summarize } from './summarizeGroup.ts';

const pollTimeoutReason = 'consumer poll timeout has expired.';
const silentTexts = {
  debugger: /^paused in debugger: reading 3 .*since 0 s/,
  always: /^possibly paused: reading 3 .*since 0 s.*blocked.*--hold-paused-clients/,
};
const blockedTexts = { debugger: /^slow or blocked/, always: /^possibly paused/ };

/** Returns a consumer that has just received an unusual message, which `stuck-consumer` would blame. */
function receive(family: ClientFamily, mode: HoldMode): ConsumerScenario {
  const scenario = new ConsumerScenario(family).publish(10).start().fetch(0).commit(10);
  scenario.poison().publish(2).fetch(10).run(1, 'blocked');
  return hold(scenario, mode);
}

function hold(scenario: ConsumerScenario, mode: HoldMode): ConsumerScenario {
  scenario.cluster.observe({ type: 'holdChanged', mode });
  return scenario;
}

function show({ cluster }: ConsumerScenario): string {
  const [progress] = readGroups(cluster);
  assert.ok(progress !== undefined);
  const mark = needsAttention(progress) ? '! ' : '';
  return `${mark}${describeStatus(progress, englishLocalizer)}: ${summarize(progress)}`;
}

function showAfter(scenario: ConsumerScenario, ...args: Parameters<ConsumerScenario['run']>): string {
  scenario.run(...args);
  return show(scenario);
}

describe('A consumer at a breakpoint', () => {
  for (const mode of ['debugger', 'always'] as const) {
    it(`has no stall until it has run again for long enough (${mode})`, () => {
      const scenario = receive('kafkajs', mode);
      assert.match(showAfter(scenario, 90, 'silent'), silentTexts[mode]);
      if (mode === 'debugger') hold(scenario, 'off');
      assert.match(showAfter(scenario, 8, 'blocked'), /^reading: /);
      assert.deepEqual([...scenario.reported], []);
      assert.match(showAfter(scenario, 15, 'blocked'), blockedTexts[mode]);
      assert.deepEqual([...scenario.reported], ['stuck-consumer']);
    });

    it(`stays paused after a step has closed its coordinator connection (${mode})`, () => {
      const scenario = receive('java', mode);
      scenario.run(65, 'silent');
      assert.match(showAfter(scenario.closeCoordinatorConnection(), 30, 'silent'), silentTexts[mode]);
    });

    it(`has no stall after it has reconnected, if no view has observed the pause (${mode})`, () => {
      const scenario = receive('java', mode);
      scenario.cluster.now += 65_000;
      assert.match(showAfter(scenario.closeCoordinatorConnection().reconnect(), 1), /^(reading|possibly)/);
      assert.deepEqual([...scenario.reported], []);
    });

    it(`is stopped after its connection has closed (${mode})`, () => {
      const scenario = receive('kafkajs', mode);
      scenario.run(30, 'silent');
      assert.match(show(scenario.kill()), /^! stopped/);
    });

    it(`names the setting of a client that has timed itself out (${mode})`, () => {
      const scenario = receive('librdkafka', mode);
      assert.match(showAfter(scenario, 90, 'silent'), /raise session.timeout.ms, max.poll.interval.ms/);
      if (mode === 'debugger') hold(scenario, 'off');
      scenario.remove('sessionTimeout').join().fetch(10).commit(13);
      assert.match(showAfter(scenario, 10), /^! rejoined after a pause: caught-up .*session.timeout.ms/);
      assert.match(showAfter(scenario, 300), /^caught up/);
    });
  }

  it('may be paused if its heartbeat thread continues, also while the user steps', () => {
    const scenario = receive('java', 'debugger');
    for (let step = 0; step < 150; step++) {
      hold(scenario, 'off').run(1, 'blocked');
      hold(scenario, 'debugger').run(1, 'blocked');
    }
    assert.match(show(scenario), /^possibly paused: reading 3 .*max.poll.interval.ms/);
    assert.deepEqual([...scenario.reported], []);
  });

  it('may be paused in another IDE if it sends heartbeats, but no longer fetches', () => {
    const scenario = new ConsumerScenario('java').publish(10).start().fetch(0).commit(5);
    assert.match(showAfter(hold(scenario, 'always'), 30, 'blocked'), /^possibly paused: reading 5 /);
    assert.deepEqual([...scenario.reported], []);
  });

  it('is not reported as slow if it sends a request before it abandons its session', () => {
    const scenario = receive('librdkafka', 'off');
    for (let round = 0; round < 2; round++) {
      hold(scenario, 'debugger').run(90, 'silent');
      hold(scenario, 'off').run(1, 'blocked');
      scenario.remove('sessionTimeout').join().fetch(10).run(1);
    }
    assert.deepEqual([...scenario.reported], []);
  });

  it('shows skipped messages instead of its rejoin', () => {
    const scenario = receive('librdkafka', 'debugger');
    scenario.run(90, 'silent');
    hold(scenario, 'off').remove('sessionTimeout').join().publish(5).run(1);
    const client = fakeClient('app', 'librdkafka', 2);
    scenario.cluster.observe({ type: 'fetched', client, ...orders, offset: 18 });
    scenario.run(3, 'blocked');
    assert.equal(readGroups(scenario.cluster)[0]?.fact?.type, 'skippedAhead');
  });

  it('shows a later retry, silence or stall instead of its rejoin', () => {
    const rejoin = (): ConsumerScenario => {
      const scenario = receive('librdkafka', 'debugger').remove('sessionTimeout');
      return hold(scenario, 'off').join().fetch(10);
    };
    assert.match(showAfter(rejoin().fetch(10, 10).commit(13), 1), /^! committed after retries/);
    assert.match(showAfter(rejoin().commit(13), 11, 'silent'), /^! no heartbeats/);
    assert.match(showAfter(rejoin(), 21, 'blocked'), /^slow or blocked/);
    const scenario = rejoin();
    scenario.run(6);
    assert.doesNotMatch(showAfter(scenario.remove('left', pollTimeoutReason), 1), /pause/);
  });

  for (const [family, kind, ending] of [
    ['kafkajs', 'classic', /while you debug\.$/],
    ['java', 'classic', /raise max.poll.interval.ms\.$/],
    ['librdkafka', 'consumer', /raise max.poll.interval.ms\.$/],
  ] as const) {
    it(`names only the timeouts that ${family} enforces with the ${kind} protocol`, () => {
      assert.match(showAfter(Object.assign(receive(family, 'debugger'), { kind }), 8, 'silent'), ending);
    });
  }

  it('is shown as paused instead of retrying when its requests stop', () => {
    const scenario = receive('java', 'debugger').fetch(10, 10);
    assert.match(showAfter(scenario, 8, 'silent'), /^paused in debugger: reading 3/);
  });

  it('explains the rebalance that waits for it', () => {
    const scenario = receive('go', 'debugger');
    scenario.run(30, 'silent');
    scenario.cluster.groups = scenario.cluster.groups.map((group) => ({
      ...group,
      state: 'PreparingRebalance',
      members: group.members.map((member) => ({ ...member, isAwaited: true })),
    }));
    assert.match(show(scenario), /^paused in debugger: rebalancing/);
  });

  for (const [family, reason] of [
    ['java', pollTimeoutReason],
    ['librdkafka', undefined],
  ] as const) {
    it(`names the poll interval instead of reporting slow processing (${family})`, () => {
      const scenario = receive(family, 'debugger');
      for (let round = 0; round < 3; round++) {
        scenario.run(30, 'blocked');
        assert.match(showAfter(scenario.remove('left', reason), 5), /stopped.*raise max.poll.interval.ms/);
        scenario.join().fetch(10);
      }
      scenario.run(1, 'blocked');
      assert.deepEqual([...scenario.reported], []);
    });
  }
});

describe('A consumer in a process with a debugger', () => {
  const process = { id: 1, pid: 100 };

  function attach(family: ClientFamily, debugged = process): ConsumerScenario {
    const scenario = receive(family, 'off');
    scenario.cluster.observe({ type: 'processFound', client: fakeClient('app', family, 1), process });
    scenario.cluster.observe({ type: 'processHoldChanged', process: debugged, isHeld: true });
    return scenario;
  }

  it('is paused through a step, until it has had time to resume after the debugger detaches', () => {
    const scenario = attach('java');
    assert.match(showAfter(scenario, 65, 'silent'), /^paused in debugger/);
    assert.match(showAfter(scenario.closeCoordinatorConnection(), 20, 'silent'), /^paused in debugger/);
    assert.match(showAfter(scenario.reconnect(), 20, 'silent'), /^paused in debugger/);
    assert.deepEqual([...scenario.reported], []);
    assert.equal(readGroups(scenario.cluster)[0]?.hold, undefined);
    scenario.cluster.observe({ type: 'processHoldChanged', process, isHeld: false });
    assert.match(showAfter(scenario, 4, 'silent'), /^paused in debugger/);
    assert.match(showAfter(scenario, 1, 'silent'), /^! /);
  });

  it('is paused after a step has closed all its connections, until its process exits', () => {
    const scenario = attach('java');
    scenario.run(65, 'silent');
    assert.match(showAfter(scenario.kill(), 20, 'silent'), /^paused in debugger/);
    scenario.cluster.observe({ type: 'processExited', process });
    assert.match(show(scenario), /^! stopped/);
  });

  it('is stopped if it disconnects without a pause', () => {
    assert.match(showAfter(attach('java').kill(), 20, 'silent'), /^! stopped/);
  });

  it('is only possibly paused if a slow handler also stops its heartbeats', () => {
    assert.match(showAfter(attach('kafkajs'), 20, 'silent'), /^possibly paused.*a debugger may be attached/);
  });

  it('is slow or blocked if its handler blocks without any pause', () => {
    assert.match(showAfter(attach('java'), 60, 'blocked'), /^slow or blocked/);
  });

  it('is slow or blocked if its handler blocks after the editor has resumed it', () => {
    const scenario = hold(attach('java'), 'debugger');
    scenario.run(30, 'silent');
    assert.match(showAfter(hold(scenario, 'off'), 60, 'blocked'), /^slow or blocked/);
  });

  it('is possibly paused during quick steps after a breakpoint, but not at a later message', () => {
    const scenario = attach('java');
    scenario.run(30, 'silent');
    assert.match(showAfter(scenario, 60, 'blocked'), /^possibly paused/);
    scenario.commit(13).run(1);
    assert.match(showAfter(scenario.publish(1).fetch(13), 300, 'blocked'), /^! not committing/);
  });

  it('is not paused on a cluster that does not hold its process', () => {
    const scenario = receive('java', 'off');
    scenario.cluster.observe({ type: 'processFound', client: fakeClient('app', 'java', 1), process });
    scenario.cluster.observe({ type: 'debuggerChanged', process, mayHaveDebugger: true });
    assert.match(showAfter(scenario, 30, 'silent'), /^! not committing/);
  });

  it('does not explain the silence of another process', () => {
    assert.match(showAfter(attach('java', { id: 2, pid: 200 }), 20, 'silent'), /^! not committing/);
  });

  it('is not paused while another consumer of its process keeps running', () => {
    const scenario = attach('kafkajs');
    const client = fakeClient('other', 'kafkajs', 50);
    scenario.cluster.observe({ type: 'processFound', client, process });
    for (let heartbeat = 0; heartbeat < 8; heartbeat++) {
      scenario.cluster.observe({ type: 'memberActive', client, groupId: 'other', memberId: 'other-1' });
      scenario.run(3, 'silent');
    }
    assert.match(show(scenario), /^! not committing/);
  });

  it('is not reported as slow if it leaves after its pauses', () => {
    const scenario = attach('java');
    for (let round = 0; round < 2; round++) {
      scenario.run(20, 'silent');
      scenario.remove('left', pollTimeoutReason).join().fetch(10).run(1);
    }
    assert.ok(!scenario.reported.has('poll-timeout'));
  });
});

describe('The offer to hold a consumer', () => {
  const offer = /^Group "payment": If you stop app at breakpoints, .*Hold consumer.*--dev.*$/;
  const showHolds = ({ cluster }: ConsumerScenario): string =>
    describeGroupHolds(readGroups(cluster)).join('\n');
  const setHeld = ({ cluster }: ConsumerScenario, isHeld: boolean, groupId = 'payment'): void =>
    cluster.observe({ type: 'consumerHoldChanged', groupId, clientId: 'app', isHeld });

  it('appears during a silence, and is replaced while the user holds the consumer', () => {
    const scenario = receive('java', 'off');
    assert.equal(showHolds(scenario), '');
    scenario.run(20, 'silent');
    setHeld(scenario, true, 'other');
    assert.match(showHolds(scenario), offer);
    setHeld(scenario, true);
    assert.match(show(scenario), /^possibly paused.*paused or blocked\. This client/);
    assert.match(showHolds(scenario), /^Group "payment": Eddy holds app, .*$/);
    setHeld(scenario, false);
    assert.match(showHolds(scenario), offer);
  });

  it('remains after the session timeout and the repeated delivery', () => {
    const scenario = receive('java', 'off').fetch(13);
    scenario.run(45, 'silent');
    scenario.remove('sessionTimeout').run(1);
    assert.match(showHolds(scenario), offer);
    assert.match(showAfter(scenario.join().fetch(10, 13).commit(13), 1), /after a timeout/);
    assert.match(showHolds(scenario), offer);
  });

  it('does not appear for a killed consumer, or during a known pause', () => {
    for (const scenario of [
      receive('java', 'off').kill(),
      receive('java', 'debugger'),
      receive('java', 'always'),
    ]) {
      scenario.run(20, 'silent');
      assert.equal(showHolds(scenario), '');
    }
  });
});

describe('Other consumers during a pause', () => {
  it('keep their check mark', () => {
    assert.equal(showAfter(receive('java', 'debugger').commit(13), 60), 'caught up: caught-up ✓ 0');
  });

  it('are not shown as paused before their commit is due, or while they fetch without heartbeats', () => {
    const scenario = receive('java', 'debugger');
    assert.match(showAfter(scenario, 2), /^reading: /);
    scenario.run(15, 'silent');
    assert.match(show(scenario.fetch(13)), /^reading: /);
  });

  it('keep a stall that started before it', () => {
    const scenario = receive('java', 'off');
    scenario.run(20, 'blocked');
    assert.equal(hold(scenario, 'debugger').run(60, 'blocked')[0]?.rule, 'stuck-consumer');
    assert.match(show(scenario), /^slow or blocked/);
  });

  it('keep a silence that started long before it', () => {
    const scenario = receive('kafkajs', 'off');
    const before = showAfter(scenario, 25, 'silent');
    assert.match(before, /^! not committing/);
    assert.equal(showAfter(hold(scenario, 'debugger'), 60, 'silent'), before);
  });

  it('are not shown as paused if they are practice consumers, which the brokers do not hold', () => {
    const scenario = new ConsumerScenario('eddy');
    scenario.clientId = 'practice-1';
    scenario.publish(10).start().fetch(0).commit(5).run(1);
    assert.match(showAfter(hold(scenario, 'debugger'), 25, 'silent'), /^! not committing/);
  });

  it('are reported if they retry', () => {
    const scenario = receive('java', 'debugger');
    for (let retry = 0; retry < 25; retry++) scenario.fetch(10).run(1);
    assert.match(show(scenario), /^! retrying/);
    assert.deepEqual([...scenario.reported], ['stuck-consumer']);
  });

  it('are reported if they keep fetching, and no debugger is known to be paused', () => {
    assert.match(showAfter(receive('java', 'always'), 20), /^slow or blocked/);
  });
});
