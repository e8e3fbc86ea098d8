/** Tests how the controller registers, fences and shuts down brokers, and the effect on partitions. */
import assert from 'node:assert/strict';
import {
  fenceBroker,
  processBrokerHeartbeat,
  registerBroker,
  unregisterBroker,
} from '../../../../../src/cluster/broker/controller/brokerChanges.ts';
import { createTopics } from '../../../../../src/cluster/broker/controller/createTopics.ts';
import { assertError } from '../testCluster.ts';
import { registration, TestState } from './controllerState.ts';

/** Creates a state in which broker 1 leads and all three brokers are in sync. */
function createState(): TestState {
  const state = new TestState().brokers(1, 2, 3);
  state.topic('orders', [{ replicas: [1, 2, 3], isr: [1, 2, 3], leader: 1 }]);
  return state;
}

function getPartition(state: TestState, topic = 'orders') {
  const { leader, isr, leaderEpoch } = state.image.topicsByName.get(topic)?.partitions[0] ?? {};
  return { leader, isr, leaderEpoch };
}

/** Returns the eligible leader replicas of a partition (KIP-966). */
function getElr(state: TestState, topic = 'orders') {
  const { elr, lastKnownElr } = state.image.topicsByName.get(topic)?.partitions[0] ?? {};
  return { elr, lastKnownElr };
}

/** @param previousBrokerEpoch The epoch that a clean shutdown stored on disk. */
function register(state: TestState, brokerId: number, incarnationId: string, previousBrokerEpoch = -1) {
  const { records, response } = registerBroker(state, {
    brokerId,
    clusterId: 'c',
    incarnationId,
    listeners: [],
    features: [],
    rack: null,
    isMigratingZkBroker: false,
    logDirs: [],
    previousBrokerEpoch,
  });
  state.replay(...records);
  return { records, response };
}

function heartbeat(
  state: TestState,
  brokerId: number,
  change: { wantShutDown?: boolean; offset?: number; epoch?: number },
) {
  const { records, response } = processBrokerHeartbeat(state, {
    brokerId,
    brokerEpoch: change.epoch ?? state.image.brokers.get(brokerId)?.epoch ?? -1,
    currentMetadataOffset: change.offset ?? state.image.offset,
    wantFence: false,
    wantShutDown: change.wantShutDown ?? false,
    offlineLogDirs: [],
    cordonedLogDirs: null,
  });
  state.replay(...records);
  return response;
}

describe('registerBroker', () => {
  it('registers a new broker as fenced, with the record offset as its epoch', () => {
    const state = new TestState().brokers(1);
    const { response } = register(state, 2, 'a');
    assert.deepEqual([response.errorCode, response.brokerEpoch], [0, state.image.offset]);
    assert.equal(state.image.brokers.get(2)?.epoch, state.image.offset);
    assert.equal(state.image.isActive(2), false);
  });

  it('returns the same epoch for a retry from the same incarnation', () => {
    const state = new TestState();
    const first = register(state, 1, 'a').response.brokerEpoch;
    const again = register(state, 1, 'a');
    assert.deepEqual([again.response.brokerEpoch, again.records], [first, []]);
  });

  it('rejects a new incarnation until the previous session expires', () => {
    const state = createState();
    assertError(register(state, 1, 'another').response.errorCode, 'DUPLICATE_BROKER_REGISTRATION');
    state.time += state.configs.number('broker.session.timeout.ms');
    assertError(register(state, 1, 'another').response.errorCode, 'NONE');
  });

  it('accepts a new incarnation immediately after a clean shutdown', () => {
    const state = createState();
    const { epoch } = state.image.brokers.get(1) ?? {};
    assertError(register(state, 1, 'another', epoch).response.errorCode, 'NONE');
  });

  it('removes the previous incarnation as leader and from all ISRs', () => {
    const state = createState();
    state.time += 1_000_000;
    const { response } = register(state, 1, 'another');
    assert.deepEqual(getPartition(state), { leader: 2, isr: [2, 3], leaderEpoch: 1 });
    assert.equal(
      response.brokerEpoch,
      state.image.offset,
      'the epoch is the offset of the registration itself',
    );
  });

  it('accepts a new incarnation of a fenced broker immediately', () => {
    const state = createState();
    state.replay(...fenceBroker(state, 3));
    assertError(register(state, 3, 'another').response.errorCode, 'NONE');
  });
});

describe('broker restart while its partition is offline', () => {
  /** Creates a state in which both brokers are fenced, and broker 1 was the last in-sync replica. */
  function createOfflineState(): TestState {
    const state = new TestState().brokers(1, 2);
    state.topic('orders', [{ replicas: [1, 2], isr: [1], leader: 1 }]);
    state.replay(...fenceBroker(state, 1), ...fenceBroker(state, 2));
    return state;
  }

  it('keeps the broker eligible after a clean shutdown and elects it cleanly when it is unfenced', () => {
    const state = createOfflineState();
    register(state, 1, 'another', state.image.brokers.get(1)?.epoch);
    assert.deepEqual(getElr(state), { elr: [1], lastKnownElr: [1] });
    heartbeat(state, 1, {});
    assert.deepEqual(getPartition(state), { leader: 1, isr: [1], leaderEpoch: 2 });
    assert.equal(state.image.topicsByName.get('orders')?.partitions[0]?.leaderRecoveryState, 0);
  });

  for (const [what, previousBrokerEpoch] of [
    ['a crash', -1],
    ['a crash since an earlier clean stop', 7],
  ] as const) {
    it(`removes the broker from the ELR after ${what}, and elects it uncleanly as the last known leader`, () => {
      const state = createOfflineState();
      register(state, 1, 'another', previousBrokerEpoch);
      assert.deepEqual(getElr(state), { elr: [], lastKnownElr: [1] });
      heartbeat(state, 1, {});
      assert.deepEqual(getPartition(state), { leader: 1, isr: [1], leaderEpoch: 2 });
      assert.deepEqual(getElr(state), { elr: [], lastKnownElr: [] });
      assert.equal(state.image.topicsByName.get('orders')?.partitions[0]?.leaderRecoveryState, 1);
    });
  }

  it('does not elect a broker that is not the last known leader', () => {
    const state = createOfflineState();
    register(state, 2, 'another');
    heartbeat(state, 2, {});
    assert.deepEqual(getPartition(state), { leader: -1, isr: [], leaderEpoch: 1 });
  });

  it('elects the broker that registers last after all three crash', () => {
    const state = createState();
    state.time += 1_000_000;
    for (const brokerId of [2, 1, 3]) {
      register(state, brokerId, 'another');
      heartbeat(state, brokerId, {});
    }
    assert.deepEqual(getPartition(state), { leader: 3, isr: [3], leaderEpoch: 3 });
  });
});

describe('heartbeat', () => {
  it('unfences a broker only after it has replayed its own registration', () => {
    const state = new TestState();
    const epoch = register(state, 1, 'a').response.brokerEpoch ?? -1;
    const early = heartbeat(state, 1, { offset: epoch - 1 });
    assert.deepEqual([early.isCaughtUp, early.isFenced], [false, true]);
    const late = heartbeat(state, 1, { offset: epoch });
    assert.deepEqual([late.isCaughtUp, late.isFenced], [true, false]);
    assert.ok(state.image.isActive(1));
  });

  it('restores partitions that only this broker can lead', () => {
    const state = new TestState().brokers(1, 2);
    state.topic('orders', [{ replicas: [1, 2], isr: [1], leader: 1 }]);
    state.replay(...fenceBroker(state, 1));
    assert.deepEqual(getPartition(state), { leader: -1, isr: [], leaderEpoch: 1 });
    assert.deepEqual(getElr(state), { elr: [1], lastKnownElr: [1] });
    heartbeat(state, 1, {});
    assert.deepEqual(getPartition(state), { leader: 1, isr: [1], leaderEpoch: 2 });
    assert.deepEqual(getElr(state), { elr: [], lastKnownElr: [] });
  });

  it('rejects an unknown broker and a stale epoch', () => {
    const state = createState();
    assertError(heartbeat(state, 9, {}).errorCode, 'BROKER_ID_NOT_REGISTERED');
    assertError(heartbeat(state, 1, { epoch: 99 }).errorCode, 'STALE_BROKER_EPOCH');
  });

  it('keeps the session alive', () => {
    const state = createState();
    state.time += 8_000;
    heartbeat(state, 1, {});
    state.time += 8_000;
    assert.deepEqual(state.sessions.removeExpired(state.time), [2, 3]);
  });
});

describe('controlled shutdown', () => {
  it('moves leadership first and approves the shutdown on the next heartbeat', () => {
    const state = createState();
    const first = heartbeat(state, 1, { wantShutDown: true });
    assert.deepEqual([first.shouldShutDown, first.isFenced], [false, false]);
    assert.deepEqual(getPartition(state), { leader: 2, isr: [2, 3], leaderEpoch: 1 });
    const second = heartbeat(state, 1, { wantShutDown: true });
    assert.deepEqual([second.shouldShutDown, second.isFenced], [true, true]);
    assert.equal(state.image.isActive(1), false);
  });

  it('excludes the broker from the ISR of new topics', () => {
    const state = createState();
    heartbeat(state, 1, { wantShutDown: true });
    const { records } = createTopics(state, {
      topics: [{ name: 'new', numPartitions: 3, replicationFactor: 3, assignments: [], configs: [] }],
      timeoutMs: 0,
      validateOnly: false,
    });
    state.replay(...records);
    const partitions = state.image.topicsByName.get('new')?.partitions ?? [];
    assert.equal(partitions.length, 3);
    for (const { leader, isr } of partitions) {
      assert.notEqual(leader, 1);
      assert.ok(!isr.includes(1));
    }
  });

  it('removes the broker from any remaining partitions when it stops', () => {
    const state = createState();
    heartbeat(state, 1, { wantShutDown: true });
    state.topic('late', [{ replicas: [1, 2], isr: [1, 2], leader: 1 }]);
    heartbeat(state, 1, { wantShutDown: true });
    assert.deepEqual(getPartition(state, 'late'), { leader: 2, isr: [2], leaderEpoch: 1 });
  });

  it('completes immediately for a fenced broker', () => {
    const state = createState();
    state.replay(...fenceBroker(state, 1));
    assert.equal(heartbeat(state, 1, { wantShutDown: true }).shouldShutDown, true);
  });

  it('leaves a partition offline if no other replica can lead', () => {
    const state = new TestState().brokers(1, 2);
    state.topic('orders', [{ replicas: [1, 2], isr: [1], leader: 1 }]);
    heartbeat(state, 1, { wantShutDown: true });
    assert.deepEqual(getPartition(state), { leader: -1, isr: [], leaderEpoch: 1 });
    assert.deepEqual(getElr(state), { elr: [1], lastKnownElr: [1] });
  });
});

describe('fenceBroker', () => {
  it('does nothing for a fenced or unknown broker', () => {
    const state = new TestState().replay(registration(1));
    assert.deepEqual([fenceBroker(state, 1), fenceBroker(state, 2)], [[], []]);
  });

  it('does not elect a broker that is shutting down', () => {
    const state = createState();
    heartbeat(state, 2, { wantShutDown: true });
    state.replay(...fenceBroker(state, 1));
    assert.deepEqual(getPartition(state), { leader: 3, isr: [3], leaderEpoch: 1 });
  });

  it('elects uncleanly only if the topic allows it', () => {
    const state = new TestState().brokers(1, 2);
    state.topic('strict', [{ replicas: [1, 2], isr: [1], leader: 1 }]);
    state.topic('loose', [{ replicas: [1, 2], isr: [1], leader: 1 }]);
    const config = {
      resourceType: 2,
      resourceName: 'loose',
      name: 'unclean.leader.election.enable',
      value: 'true',
    };
    state.replay({ type: 'Config', value: config });
    state.replay(...fenceBroker(state, 1));
    assert.deepEqual(getPartition(state, 'strict'), { leader: -1, isr: [], leaderEpoch: 1 });
    assert.deepEqual(getPartition(state, 'loose'), { leader: 2, isr: [2], leaderEpoch: 1 });
  });
});

describe('unregisterBroker', () => {
  it('removes the broker from the image and from ISRs, and rejects an unknown broker', () => {
    const state = createState();
    const { records, response } = unregisterBroker(state, { brokerId: 1 });
    assertError(response.errorCode, 'NONE');
    state.replay(...records);
    assert.deepEqual([...state.image.brokers.keys()], [2, 3]);
    assert.deepEqual(getPartition(state), { leader: 2, isr: [2, 3], leaderEpoch: 1 });
    state.time += 1_000_000;
    assert.deepEqual(state.sessions.removeExpired(state.time), [2, 3], 'its session is removed');
    assertError(unregisterBroker(state, { brokerId: 1 }).response.errorCode, 'BROKER_ID_NOT_REGISTERED');
  });
});
