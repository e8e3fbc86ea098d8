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

describe('the reading of a group', () => {
  it('says first that a committed offset is beyond the end, with members and without', () => {
    const partitions = [partition(0, { committed: 500, end: 10, lag: undefined })];
    const expected = { kind: 'beyondEnd', partition: 0, committed: 500, end: 10 };
    assert.deepEqual(diagnose(partitions), expected);
    assert.deepEqual(diagnose(partitions, { state: 'Empty', members: 0 }), expected);
  });

  it('says which partition falls behind, who has it, and how many idle beside it', () => {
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

  it('names the partition whose lag grows fastest, and counts what its consumer has', () => {
    const partitions = [0, 1, 2].map((number) =>
      partition(number, { lag: 900, consumedPerSecond: 10 - number, consumer: 'only' }),
    );
    const diagnosis = diagnose(partitions, { members: 1 });
    assert.ok(
      diagnosis.kind === 'fallingBehind' && diagnosis.partition === 2 && diagnosis.ownedByConsumer === 3,
    );
  });

  it('does not call it falling behind that nobody has a partition that is empty', () => {
    assert.equal(
      diagnose([partition(0, { lag: 0, producedPerSecond: 0, consumedPerSecond: 0, consumer: undefined })])
        .kind,
      'idle',
    );
  });

  it('says how long catching up takes: as long as the slowest partition', () => {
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

  it('says that a partition stands still only after longer than commits take', () => {
    const stalled = { lag: 12, producedPerSecond: 0, consumedPerSecond: 0 };
    assert.deepEqual(diagnose([partition(0, { ...stalled, observedMs: 9_000 })]), {
      kind: 'stalled',
      partition: 0,
      consumer: 'c-0',
      waiting: 12,
    });
    assert.equal(diagnose([partition(0, { ...stalled, observedMs: 4_000 })]).kind, 'keepingUp');
    assert.equal(diagnose([partition(0, { ...stalled, producedPerSecond: 32 })]).kind, 'stalled');
  });

  it('names the killed consumer before what follows from it', () => {
    const waiting = partition(0, { lag: 43, consumedPerSecond: 0.3 });
    assert.deepEqual(diagnose([waiting], { killed: 'practice-1' }), {
      kind: 'killed',
      consumer: 'practice-1',
      seconds: 10,
    });
  });

  it('keeps up, or is idle when nothing arrives and nothing waits', () => {
    assert.deepEqual(diagnose([partition(0), partition(1)]), { kind: 'keepingUp', producedPerSecond: 64 });
    assert.deepEqual(diagnose([partition(0, { lag: 0, producedPerSecond: 0, consumedPerSecond: 0 })]), {
      kind: 'idle',
    });
  });

  it('tells an empty group, a rebalance and a group without commits apart', () => {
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
