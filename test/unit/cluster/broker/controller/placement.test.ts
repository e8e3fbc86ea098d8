/** Tests that replica placement spreads leaders and followers evenly and uses fenced brokers last. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { placeReplicas } from '../../../../../src/cluster/broker/controller/placement.ts';

describe('placeReplicas', () => {
  it('assigns leaders round-robin from the start index', () => {
    const placed = placeReplicas({ alive: [1, 2, 3], fenced: [] }, 0, 6, 3, 1);
    assert.deepEqual(
      placed.map(([leader]) => leader),
      [2, 3, 1, 2, 3, 1],
    );
  });

  it('shifts followers in each round, so that no single broker takes over from a failed one', () => {
    const placed = placeReplicas({ alive: [1, 2, 3], fenced: [] }, 0, 6, 2, 0);
    const successors = placed.filter(([leader]) => leader === 1).map(([, follower]) => follower);
    assert.deepEqual(successors, [2, 3]);
  });

  it('continues the pattern of the existing partitions', () => {
    const brokers = { alive: [1, 2, 3], fenced: [] };
    const all = placeReplicas(brokers, 0, 9, 3, 2);
    assert.deepEqual(placeReplicas(brokers, 4, 5, 3, 2), all.slice(4));
  });

  it('uses fenced brokers only when needed and never as leaders, as in Kafka', () => {
    const placed = placeReplicas({ alive: [1, 3], fenced: [2, 4] }, 0, 4, 3, 0);
    for (const replicas of placed) {
      assert.deepEqual([...replicas.slice(0, 2)].sort(), [1, 3]);
      assert.ok([2, 4].includes(replicas[2] ?? 0));
    }
    assert.deepEqual([...new Set(placed.map(([, , third]) => third))].sort(), [2, 4]);
  });

  it('uses each broker at most once per partition, and spreads leaders and replicas evenly', async () => {
    const counts = fc.record({
      brokers: fc.integer({ min: 1, max: 9 }),
      fenced: fc.integer({ min: 0, max: 3 }),
      partitions: fc.integer({ min: 1, max: 60 }),
      factor: fc.integer({ min: 1, max: 9 }),
      start: fc.nat(8),
    });
    await fc.assert(
      fc.property(counts, ({ brokers, fenced, partitions, factor, start }) => {
        const alive = Array.from({ length: brokers }, (_, index) => index + 1);
        const dead = Array.from({ length: fenced }, (_, index) => 100 + index);
        const replicationFactor = Math.min(factor, brokers + fenced);
        const first = start % brokers;
        const placed = placeReplicas({ alive, fenced: dead }, 0, partitions, replicationFactor, first);
        assert.equal(placed.length, partitions);
        for (const replicas of placed) {
          assert.equal(replicas.length, replicationFactor);
          assert.equal(new Set(replicas).size, replicationFactor);
          assert.ok(alive.includes(replicas[0] ?? -1));
        }
        assertEvenSpread(
          placed.flatMap(([leader]) => leader ?? []),
          alive,
        );
        // Followers shift once per round, so they are even only after a full cycle of shifts.
        if (partitions % (brokers * Math.max(1, brokers - 1)) === 0) assertEvenSpread(placed.flat(), alive);
      }),
    );
  });
});

function assertEvenSpread(assigned: readonly number[], brokers: readonly number[]): void {
  const counts = brokers.map((broker) => assigned.filter((id) => id === broker).length);
  assert.ok(Math.max(...counts) - Math.min(...counts) <= 1, `${counts}`);
}
