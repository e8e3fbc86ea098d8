import assert from 'node:assert/strict';
import type { GroupDiagnosis } from '../../../../src/dashboard/dashboardProtocol.ts';
import {
  type DiagnosisInput,
  type DiagnosisPartition,
  diagnoseGroup,
} from '../../../../src/dashboard/groups/diagnosis.ts';

function partition(number: number, change: Partial<DiagnosisPartition> = {}): DiagnosisPartition {
  return {
    partition: number,
    start: 0,
    end: 100,
    committed: 90,
    lag: 10,
    consumer: `c-${number}`,
    producedPerSecond: 32,
    consumedPerSecond: 32,
    observedMs: 10_000,
    ...change,
  };
}

function diagnose(
  partitions: readonly DiagnosisPartition[],
  change: Partial<DiagnosisInput> = {},
): GroupDiagnosis {
  return diagnoseGroup({
    state: 'Stable',
    members: 3,
    sessionTimeoutMs: 10_000,
    idleConsumers: 0,
    partitions,
    ...change,
  });
}

describe('diagnoseGroup', () => {
  it('reports a committed offset beyond the end first, with or without members', () => {
    const partitions = [partition(0, { committed: 500, end: 10, lag: undefined })];
    const expected = { kind: 'beyondEnd', partition: 0, committed: 500, end: 10 };
    assert.deepEqual(diagnose(partitions), expected);
    assert.deepEqual(diagnose(partitions, { state: 'Empty', members: 0 }), expected);
  });

  it('reports the partition that falls behind, its consumer and the number of idle consumers', () => {
    const partitions = [
      partition(0),
      partition(1, { lag: 1_204, consumedPerSecond: 21, consumer: 'practice-3' }),
      partition(2),
    ];
    assert.deepEqual(diagnose(partitions, { idleConsumers: 2 }), {
      kind: 'fallingBehind',
      partition: 1,
      consumer: 'practice-3',
      consumedPerSecond: 21,
      producedPerSecond: 32,
      ownedByConsumer: 1,
      idleConsumers: 2,
    });
  });

  it("picks the partition whose lag grows fastest and counts its consumer's partitions", () => {
    const partitions = [0, 1, 2].map((number) =>
      partition(number, { lag: 900, consumedPerSecond: 10 - number, consumer: 'only' }),
    );
    const diagnosis = diagnose(partitions, { members: 1 });
    assert.ok(
      diagnosis.kind === 'fallingBehind' && diagnosis.partition === 2 && diagnosis.ownedByConsumer === 3,
    );
  });

  it('treats an unassigned partition without lag as idle', () => {
    assert.equal(
      diagnose([partition(0, { lag: 0, producedPerSecond: 0, consumedPerSecond: 0, consumer: undefined })])
        .kind,
      'idle',
    );
  });

  it('estimates the catch-up time from the slowest partition', () => {
    const partitions = [
      partition(0, { lag: 100, producedPerSecond: 0, consumedPerSecond: 50 }),
      partition(1, { lag: 400, producedPerSecond: 0, consumedPerSecond: 10 }),
    ];
    assert.deepEqual(diagnose(partitions), {
      kind: 'catchingUp',
      seconds: 40,
      consumedPerSecond: 60,
      producedPerSecond: 0,
    });
  });

  it('reports a stalled partition only after more than a commit interval', () => {
    const stalled = { lag: 12, producedPerSecond: 0, consumedPerSecond: 0 };
    assert.deepEqual(diagnose([partition(0, { ...stalled, observedMs: 9_000 })]), {
      kind: 'stalled',
      partition: 0,
      consumer: 'c-0',
      waiting: 12,
    });
    assert.equal(diagnose([partition(0, { ...stalled, observedMs: 4_000 })]).kind, 'keepingUp');
    assert.equal(diagnose([partition(0, stalled)], { stalledPartitions: [] }).kind, 'keepingUp');
    assert.equal(diagnose([partition(0, { ...stalled, producedPerSecond: 32 })]).kind, 'stalled');
  });

  it('reports a killed consumer in preference to the lag that it causes', () => {
    const waiting = partition(0, { lag: 43, consumedPerSecond: 0.3 });
    assert.deepEqual(diagnose([waiting], { killed: 'practice-1' }), {
      kind: 'killed',
      consumer: 'practice-1',
      seconds: 10,
    });
  });

  it('reports keeping up, or idle without traffic and lag', () => {
    assert.deepEqual(diagnose([partition(0), partition(1)]), { kind: 'keepingUp', producedPerSecond: 64 });
    assert.deepEqual(diagnose([partition(0, { lag: 0, producedPerSecond: 0, consumedPerSecond: 0 })]), {
      kind: 'idle',
    });
  });

  it('distinguishes an empty group, a rebalance and a group without commits', () => {
    const unknown = partition(0, {
      lag: undefined,
      producedPerSecond: undefined,
      consumedPerSecond: undefined,
    });
    assert.deepEqual(
      diagnose([partition(0, { lag: 7 }), partition(1, { lag: 5 })], { members: 0, state: 'Empty' }),
      {
        kind: 'noConsumers',
        waiting: 12,
      },
    );
    const leaderless = partition(1, { lag: undefined, end: undefined });
    assert.deepEqual(
      diagnose([partition(0, { lag: 7 }), leaderless], { members: 0 }),
      { kind: 'noConsumers', waiting: null },
      'the number of waiting messages is unknown',
    );
    assert.deepEqual(diagnose([unknown], { members: 0, state: 'Dead' }), { kind: 'neverCommitted' });
    for (const state of ['PreparingRebalance', 'CompletingRebalance', 'Assigning', 'Reconciling']) {
      assert.deepEqual(diagnose([partition(0)], { state }), { kind: 'rebalancing' });
    }
    assert.deepEqual(diagnose([unknown]), { kind: 'neverCommitted' });
    assert.deepEqual(
      diagnose([partition(0, { producedPerSecond: undefined, consumedPerSecond: undefined })]),
      {
        kind: 'unknown',
      },
    );
  });
});
