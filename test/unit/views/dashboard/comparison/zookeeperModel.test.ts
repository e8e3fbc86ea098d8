/**
 * Tests the model of Kafka with ZooKeeper on 3 brokers and 2 topics. Every broker hosts all 53 partitions,
 * and the lost broker leads 18.
 */
import assert from 'node:assert/strict';
import {
  type BrokerLoss,
  createModelSettings,
  estimateInitialReads,
  estimateSessionExpiry,
  type ModelStep,
  simulateBrokerLoss,
  simulateOutage,
} from '../../../../../src/views/dashboard/comparison/zookeeperModel.ts';

const controllerLoss: BrokerLoss = {
  wasController: true,
  otherBrokers: 2,
  topics: 2,
  partitions: 53,
  replicas: 53,
  inSync: 53,
  led: 18,
  movable: 18,
};
const brokerLoss: BrokerLoss = { ...controllerLoss, wasController: false };

function table(steps: readonly ModelStep[]): readonly unknown[] {
  return steps.map(({ at, type, reads, writes, brokerRequests }) => [
    at,
    type,
    reads,
    writes,
    brokerRequests,
  ]);
}

describe('ZooKeeper model', () => {
  it('elects a controller, which reads all metadata and then moves leaders', () => {
    assert.deepEqual(table(simulateBrokerLoss(controllerLoss, createModelSettings(1_000))), [
      [0, 'brokerLost', 0, 0, 0],
      [917, 'sessionEnds', 0, 0, 0],
      [927, 'controllerElected', 8, 1, 0],
      [961, 'allRead', 75, 1, 0],
      [1_001, 'leadersMoved', 146, 72, 14],
    ]);
  });

  it('scales the delay with the session timeout', () => {
    const times = simulateBrokerLoss(controllerLoss, createModelSettings(18_000)).map(({ at }) => at);
    assert.deepEqual(times, [0, 16_500, 16_510, 16_544, 16_584]);
    assert.deepEqual(estimateSessionExpiry(createModelSettings(18_000)), {
      earliest: 12_000,
      middle: 16_500,
      latest: 21_000,
    });
  });

  it('moves the leaders of a non-controller broker, and then removes it from the other ISRs', () => {
    assert.deepEqual(table(simulateBrokerLoss(brokerLoss, createModelSettings(1_000))), [
      [0, 'brokerLost', 0, 0, 0],
      [917, 'sessionEnds', 0, 0, 0],
      [931, 'leadersMoved', 21, 18, 4],
      [953, 'isrWritten', 74, 53, 8],
    ]);
  });

  it('sends no leader change requests for partitions without an eligible leader', () => {
    const alone = { ...brokerLoss, replicas: 3, inSync: 3, led: 3, movable: 0 };
    const [, , moved, written] = simulateBrokerLoss(alone, createModelSettings(1_000));
    assert.deepEqual([moved?.reads, moved?.writes, moved?.brokerRequests], [6, 0, 0]);
    assert.deepEqual([written?.reads, written?.writes, written?.brokerRequests], [9, 3, 4]);
  });

  it('changes nothing while ZooKeeper is down', () => {
    assert.deepEqual(table(simulateOutage(10_000)), [
      [0, 'zookeeperDown', 0, 0, 0],
      [10_000, 'zookeeperBack', 0, 0, 0],
    ]);
  });

  it('scales the initial reads with the number of partitions', () => {
    const estimates = [1_000, 10_000, 100_000].map((partitions) =>
      estimateInitialReads(
        { otherBrokers: 2, topics: partitions / 10, partitions },
        createModelSettings(1_000),
      ),
    );
    assert.deepEqual(estimates, [
      { reads: 1_112, ms: 240 },
      { reads: 11_012, ms: 2_220 },
      { reads: 110_012, ms: 22_020 },
    ]);
  });
});
