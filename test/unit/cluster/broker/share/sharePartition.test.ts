import assert from 'node:assert/strict';
import { ApiError } from '../../../../../src/cluster/broker/controller/apiError.ts';
import type { StateBatch } from '../../../../../src/cluster/broker/share/deliveryStates.ts';
import { SharePartition, type StateWrite } from '../../../../../src/cluster/broker/share/sharePartition.ts';
import {
  applyStateUpdate,
  type ShareState,
} from '../../../../../src/cluster/broker/share/state/shareState.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';

const limits = {
  maxDeliveryCount: 5,
  lockDurationMs: 30_000,
  maxRecordLocks: 2_000,
  canRenew: true,
  hasDeadLetterTopic: false,
};
const [gap, accept, release, reject, renew] = [0, 1, 2, 3, 4] as const;
const [available, acknowledged, archived] = [0, 2, 4] as const;

/** A share partition with a manual clock, over a log whose batches have `size` records. */
class SharePartitionHarness {
  now = 0;
  readonly #size: number;
  #end: number;
  readonly share: SharePartition;

  constructor({ startOffset = 0, end = 10, size = 1, stateBatches = [] as readonly StateBatch[] } = {}) {
    this.#size = size;
    this.#end = end;
    this.share = new SharePartition({ stateEpoch: 1, startOffset, stateBatches });
  }

  grow(count: number): void {
    this.#end += count;
  }

  /** Acquires records and formats them as `0-4 x1`: the offset range and the delivery count. */
  acquire(
    memberId: string,
    { maxRecords = 500, isRecordLimit = false, aborted = -1, from = 0, more: limitOverrides = {} } = {},
  ): string {
    const fetchOffset = this.share.nextFetchOffset;
    const first = Math.max(from, Math.floor(fetchOffset / this.#size) * this.#size);
    const batches = [];
    for (let firstOffset = first; firstOffset < this.#end; firstOffset += this.#size) {
      const lastOffset = firstOffset + this.#size - 1;
      batches.push({ firstOffset, lastOffset, isAborted: firstOffset === aborted });
    }
    const request = { memberId, fetchOffset, batches, maxRecords, isRecordLimit, batchSize: 500 };
    return this.share
      .acquire(request, { ...limits, ...limitOverrides }, this.now)
      .map(({ firstOffset, lastOffset, deliveryCount }) => `${firstOffset}-${lastOffset} x${deliveryCount}`)
      .join(', ');
  }

  acknowledge(
    memberId: string,
    firstOffset: number,
    lastOffset: number,
    ...acknowledgeTypes: number[]
  ): StateWrite | undefined {
    return this.share.acknowledge(
      memberId,
      [{ firstOffset, lastOffset, acknowledgeTypes }],
      limits,
      this.now,
    );
  }

  completeWrite(change: StateWrite | undefined, isWritten = true): void {
    assert.ok(change);
    this.share.completeWrite(change.id, isWritten, limits, this.now);
  }
}

function getErrorCode(run: () => unknown): number {
  try {
    run();
  } catch (error) {
    return ApiError.from(error).code;
  }
  return errorCodes.NONE;
}

describe('SharePartition', () => {
  it('gives each record to one member', () => {
    const harness = new SharePartitionHarness({ size: 4, end: 12 });
    assert.equal(harness.acquire('a', { maxRecords: 1 }), '0-3 x1');
    assert.equal(harness.acquire('b', { maxRecords: 5, isRecordLimit: true }), '4-8 x1');
    assert.equal(harness.acquire('a'), '9-11 x1');
    assert.equal(harness.acquire('b'), '');
  });

  it('advances past accepted, rejected and gap records after the state is written', () => {
    const harness = new SharePartitionHarness();
    harness.acquire('a');
    const change = harness.acknowledge('a', 0, 3, accept, reject, gap, accept);
    assert.deepEqual(change, {
      id: 1,
      startOffset: 0,
      deliveryCompleteCount: 4,
      stateBatches: [
        { firstOffset: 0, lastOffset: 0, deliveryState: acknowledged, deliveryCount: 1 },
        { firstOffset: 1, lastOffset: 2, deliveryState: archived, deliveryCount: 1 },
        { firstOffset: 3, lastOffset: 3, deliveryState: acknowledged, deliveryCount: 1 },
      ],
    });
    assert.equal(harness.share.startOffset, 0);
    harness.completeWrite(change);
    assert.equal(harness.share.startOffset, 4);
  });

  it('redelivers released records only after the state is written', () => {
    const harness = new SharePartitionHarness();
    harness.acquire('a');
    const change = harness.acknowledge('a', 2, 3, release);
    assert.equal(harness.acquire('b'), '');
    harness.completeWrite(change);
    assert.equal(harness.acquire('b'), '2-3 x2');
  });

  it('keeps records acquired if the state write fails', () => {
    const harness = new SharePartitionHarness();
    harness.acquire('a');
    harness.completeWrite(harness.acknowledge('a', 0, 9, accept), false);
    assert.equal(harness.acquire('b'), '');
    harness.completeWrite(harness.acknowledge('a', 0, 9, accept));
    assert.equal(harness.share.startOffset, 10);
  });

  it('expires acquisition locks unless the member renews them', () => {
    const harness = new SharePartitionHarness();
    harness.acquire('a');
    harness.now = 20_000;
    assert.equal(harness.acknowledge('a', 0, 4, renew), undefined);
    assert.equal(harness.share.nextLockExpiryMs, 30_000);
    harness.now = 30_000;
    const expired = harness.share.expireLocks(limits, harness.now);
    assert.deepEqual(expired?.stateBatches, [
      { firstOffset: 5, lastOffset: 9, deliveryState: available, deliveryCount: 1 },
    ]);
    assert.equal(harness.acquire('b'), '5-9 x2');
    assert.equal(harness.share.nextLockExpiryMs, 50_000);
    assert.equal(
      getErrorCode(() => harness.acknowledge('a', 5, 9, accept)),
      errorCodes.INVALID_RECORD_STATE,
    );
  });

  it('releases an expired lock when the pending state write fails', () => {
    const harness = new SharePartitionHarness();
    harness.acquire('a');
    const change = harness.acknowledge('a', 0, 9, accept);
    harness.now = 40_000;
    assert.equal(harness.share.expireLocks(limits, harness.now), undefined);
    harness.completeWrite(change, false);
    assert.equal(harness.acquire('b'), '0-9 x2');
  });

  it('redelivers repeatedly released records in shrinking batches, and archives them at the delivery limit', () => {
    const harness = new SharePartitionHarness({ end: 8 });
    const seen: string[] = [];
    for (let round = 0; round < 6; round += 1) {
      const acquired = harness.acquire('a');
      seen.push(acquired);
      const [first, last] = acquired.split(' ')[0]?.split('-').map(Number) ?? [];
      harness.completeWrite(harness.acknowledge('a', first ?? 0, last ?? 0, release));
    }
    assert.deepEqual(seen, ['0-7 x1', '0-7 x2', '0-7 x3', '0-3 x4', '0-0 x5', '1-1 x5']);
    assert.equal(harness.share.startOffset, 2);
  });

  it('limits in-flight records, but always allows redelivery', () => {
    const harness = new SharePartitionHarness({ end: 100 });
    const limitOverrides = { maxRecordLocks: 10 };
    assert.equal(harness.acquire('a', { more: limitOverrides }), '0-9 x1');
    assert.equal(harness.share.canAcquire({ ...limits, ...limitOverrides }), false);
    harness.completeWrite(harness.acknowledge('a', 4, 5, release));
    assert.equal(harness.share.canAcquire({ ...limits, ...limitOverrides }), true);
    assert.equal(harness.acquire('b', { more: limitOverrides }), '4-5 x2');
  });

  it('skips aborted transactions and compacted offsets', () => {
    const harness = new SharePartitionHarness({ size: 2, end: 10 });
    assert.equal(harness.acquire('a', { aborted: 2 }), '0-1 x1, 4-9 x1');
    harness.completeWrite(harness.share.release('a', limits));
    assert.equal(harness.acquire('b', { from: 6 }), '6-9 x2');
    harness.completeWrite(harness.acknowledge('b', 6, 9, accept));
    assert.equal(harness.share.startOffset, 10);
  });

  it('continues after deleted records', () => {
    const harness = new SharePartitionHarness();
    harness.acquire('a');
    harness.share.advanceStartOffset(4);
    harness.completeWrite(harness.acknowledge('a', 0, 9, accept));
    assert.equal(harness.share.startOffset, 10);
    harness.share.advanceStartOffset(20);
    harness.grow(30);
    assert.equal(harness.acquire('a', { maxRecords: 1 }), '20-20 x1');
  });

  it('restores delivery states and counts from the persisted state', () => {
    const stateBatches = [
      { firstOffset: 2, lastOffset: 3, deliveryState: acknowledged, deliveryCount: 1 },
      { firstOffset: 6, lastOffset: 6, deliveryState: available, deliveryCount: 4 },
    ];
    const harness = new SharePartitionHarness({ stateBatches, end: 8 });
    assert.equal(harness.acquire('a'), '0-1 x1, 4-5 x1');
    assert.equal(harness.acquire('a'), '6-6 x5');
    assert.equal(harness.acquire('a'), '7-7 x1');
  });

  const rejections: readonly (readonly [string, number, (harness: SharePartitionHarness) => unknown])[] = [
    [
      'records that are not acquired',
      errorCodes.INVALID_RECORD_STATE,
      (harness) => harness.acknowledge('a', 0, 0, accept),
    ],
    [
      'records beyond the last',
      errorCodes.INVALID_REQUEST,
      (harness) => harness.acquire('a') && harness.acknowledge('a', 0, 10, accept),
    ],
    [
      'another member’s records',
      errorCodes.INVALID_RECORD_STATE,
      (harness) => harness.acquire('a') && harness.acknowledge('b', 0, 9, accept),
    ],
    [
      'records with a pending acknowledgement',
      errorCodes.INVALID_RECORD_STATE,
      (harness) =>
        harness.acquire('a') &&
        harness.acknowledge('a', 0, 1, accept) &&
        harness.acknowledge('a', 1, 2, accept),
    ],
  ];
  for (const [what, code, run] of rejections) {
    it(`rejects an acknowledgement of ${what}`, () =>
      assert.equal(
        getErrorCode(() => run(new SharePartitionHarness())),
        code,
      ));
  }

  for (const seed of [1, 2, 3, 4, 5]) {
    it(`loses no record and never redelivers an accepted one under random operations (seed ${seed})`, () => {
      const random = seededRandom(seed);
      const pick = (count: number): number => Math.floor(random() * count);
      let state: ShareState = {
        snapshotEpoch: 0,
        stateEpoch: 1,
        leaderEpoch: 0,
        startOffset: 0,
        deliveryCompleteCount: 0,
        stateBatches: [],
      };
      let harness = new SharePartitionHarness({ end: 60 });
      const accepted = new Set<number>();
      const write = (change: StateWrite | undefined): void => {
        if (change === undefined) return;
        const isWritten = random() < 0.8;
        if (isWritten) state = applyStateUpdate(state, { ...change, leaderEpoch: 0 });
        harness.share.completeWrite(change.id, isWritten, limits, harness.now);
        if (!isWritten) return;
        for (const batch of change.stateBatches) {
          for (let offset = batch.firstOffset; offset <= batch.lastOffset; offset += 1) {
            if (batch.deliveryState === acknowledged) accepted.add(offset);
          }
        }
      };
      for (let step = 0; step < 400; step += 1) {
        harness.now += pick(10_000);
        write(harness.share.expireLocks(limits, harness.now));
        if (pick(50) === 0)
          harness = Object.assign(new SharePartitionHarness({ ...state, end: 60 }), { now: harness.now });
        const member = `m${pick(3)}`;
        const acquired = harness.acquire(member, { maxRecords: 1 + pick(6), isRecordLimit: true });
        for (const range of acquired === '' ? [] : acquired.split(', ')) {
          const [first = 0, last = 0] = range.split(' ')[0]?.split('-').map(Number) ?? [];
          for (let offset = first; offset <= last; offset += 1) {
            assert.ok(!accepted.has(offset), `${offset} is delivered after it was accepted`);
          }
          if (pick(4) > 0)
            write(
              harness.acknowledge(member, first, last, [accept, accept, release, reject][pick(4)] ?? accept),
            );
        }
      }
      harness.now += 100_000;
      while (harness.share.startOffset < 60) {
        harness.share.expireLocks(limits, harness.now);
        const [first = 0, last = 0] = harness.acquire('last').split(' ')[0]?.split('-').map(Number) ?? [];
        harness.completeWrite(harness.acknowledge('last', first, last, accept));
      }
      assert.equal(harness.share.startOffset, 60);
    });
  }
});
