import assert from 'node:assert/strict';
import { ApiError } from '../../../../src/broker/controller/apiError.ts';
import type { StateBatch } from '../../../../src/broker/share/deliveryStates.ts';
import { SharePartition, type StateWrite } from '../../../../src/broker/share/sharePartition.ts';
import { applyStateUpdate, type ShareState } from '../../../../src/broker/share/state/shareState.ts';
import { errorCodes } from '../../../../src/protocol/errors.ts';
import { seededRandom } from '../../../simulation/seededRandom.ts';

const limits = { maxDeliveryCount: 5, lockDurationMs: 30_000, maxRecordLocks: 2_000, canRenew: true };
const [gap, accept, release, reject, renew] = [0, 1, 2, 3, 4] as const;
const [available, acknowledged, archived] = [0, 2, 4] as const;

/** A partition whose log has batches of `size` records, and a clock. */
class Desk {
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

  /** `0-4 x1`: from, to, and how often they were delivered. */
  take(
    memberId: string,
    { maxRecords = 500, isRecordLimit = false, aborted = -1, from = 0, more = {} } = {},
  ): string {
    const fetchOffset = this.share.nextFetchOffset;
    const first = Math.max(from, Math.floor(fetchOffset / this.#size) * this.#size);
    const batches = [];
    for (let firstOffset = first; firstOffset < this.#end; firstOffset += this.#size) {
      const lastOffset = firstOffset + this.#size - 1;
      batches.push({ firstOffset, lastOffset, isAborted: firstOffset === aborted });
    }
    const asked = { memberId, fetchOffset, batches, maxRecords, isRecordLimit, batchSize: 500 };
    return this.share
      .acquire(asked, { ...limits, ...more }, this.now)
      .map(({ firstOffset, lastOffset, deliveryCount }) => `${firstOffset}-${lastOffset} x${deliveryCount}`)
      .join(', ');
  }

  say(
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

  settle(change: StateWrite | undefined, isWritten = true): void {
    assert.ok(change);
    this.share.completeWrite(change.id, isWritten, limits, this.now);
  }
}

function refusal(run: () => unknown): number {
  try {
    run();
  } catch (error) {
    return ApiError.from(error).code;
  }
  return errorCodes.NONE;
}

describe('a share partition', () => {
  it('gives each record to one member', () => {
    const desk = new Desk({ size: 4, end: 12 });
    assert.equal(desk.take('a', { maxRecords: 1 }), '0-3 x1');
    assert.equal(desk.take('b', { maxRecords: 5, isRecordLimit: true }), '4-8 x1');
    assert.equal(desk.take('a'), '9-11 x1');
    assert.equal(desk.take('b'), '');
  });

  it('is through with what is accepted, rejected or not there, once that is written', () => {
    const desk = new Desk();
    desk.take('a');
    const change = desk.say('a', 0, 3, accept, reject, gap, accept);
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
    assert.equal(desk.share.startOffset, 0);
    desk.settle(change);
    assert.equal(desk.share.startOffset, 4);
  });

  it('offers what is released to others, but only once that is written', () => {
    const desk = new Desk();
    desk.take('a');
    const change = desk.say('a', 2, 3, release);
    assert.equal(desk.take('b'), '');
    desk.settle(change);
    assert.equal(desk.take('b'), '2-3 x2');
  });

  it('leaves a member what it had when the change could not be written', () => {
    const desk = new Desk();
    desk.take('a');
    desk.settle(desk.say('a', 0, 9, accept), false);
    assert.equal(desk.take('b'), '');
    desk.settle(desk.say('a', 0, 9, accept));
    assert.equal(desk.share.startOffset, 10);
  });

  it('takes records from a member that has them for too long, unless it renews its lock', () => {
    const desk = new Desk();
    desk.take('a');
    desk.now = 20_000;
    assert.equal(desk.say('a', 0, 4, renew), undefined);
    assert.equal(desk.share.nextLockExpiryMs, 30_000);
    desk.now = 30_000;
    const lost = desk.share.expireLocks(limits, desk.now);
    assert.deepEqual(lost?.stateBatches, [
      { firstOffset: 5, lastOffset: 9, deliveryState: available, deliveryCount: 1 },
    ]);
    assert.equal(desk.take('b'), '5-9 x2');
    assert.equal(desk.share.nextLockExpiryMs, 50_000);
    assert.equal(
      refusal(() => desk.say('a', 5, 9, accept)),
      errorCodes.INVALID_RECORD_STATE,
    );
  });

  it('a change that could not be written in time is no reason to keep a lock', () => {
    const desk = new Desk();
    desk.take('a');
    const change = desk.say('a', 0, 9, accept);
    desk.now = 40_000;
    assert.equal(desk.share.expireLocks(limits, desk.now), undefined);
    desk.settle(change, false);
    assert.equal(desk.take('b'), '0-9 x2');
  });

  it('gives what has come back several times out in smaller groups, in the end one by one, and then no more', () => {
    const desk = new Desk({ end: 8 });
    const seen: string[] = [];
    for (let round = 0; round < 6; round += 1) {
      const taken = desk.take('a');
      seen.push(taken);
      const [first, last] = taken.split(' ')[0]?.split('-').map(Number) ?? [];
      desk.settle(desk.say('a', first ?? 0, last ?? 0, release));
    }
    assert.deepEqual(seen, ['0-7 x1', '0-7 x2', '0-7 x3', '0-3 x4', '0-0 x5', '1-1 x5']);
    assert.equal(desk.share.startOffset, 2);
  });

  it('has no more under way than it may, but what comes back may always go', () => {
    const desk = new Desk({ end: 100 });
    const more = { maxRecordLocks: 10 };
    assert.equal(desk.take('a', { more }), '0-9 x1');
    assert.equal(desk.share.canAcquire({ ...limits, ...more }), false);
    desk.settle(desk.say('a', 4, 5, release));
    assert.equal(desk.share.canAcquire({ ...limits, ...more }), true);
    assert.equal(desk.take('b', { more }), '4-5 x2');
  });

  it('passes over aborted transactions, and over what compaction has removed', () => {
    const desk = new Desk({ size: 2, end: 10 });
    assert.equal(desk.take('a', { aborted: 2 }), '0-1 x1, 4-9 x1');
    desk.settle(desk.share.release('a', limits));
    assert.equal(desk.take('b', { from: 6 }), '6-9 x2');
    desk.settle(desk.say('b', 6, 9, accept));
    assert.equal(desk.share.startOffset, 10);
  });

  it('goes on after what was deleted', () => {
    const desk = new Desk();
    desk.take('a');
    desk.share.advanceStartOffset(4);
    desk.settle(desk.say('a', 0, 9, accept));
    assert.equal(desk.share.startOffset, 10);
    desk.share.advanceStartOffset(20);
    desk.grow(30);
    assert.equal(desk.take('a', { maxRecords: 1 }), '20-20 x1');
  });

  it('knows from what was written what others had: nobody has said that it is done', () => {
    const stateBatches = [
      { firstOffset: 2, lastOffset: 3, deliveryState: acknowledged, deliveryCount: 1 },
      { firstOffset: 6, lastOffset: 6, deliveryState: available, deliveryCount: 4 },
    ];
    const desk = new Desk({ stateBatches, end: 8 });
    assert.equal(desk.take('a'), '0-1 x1, 4-5 x1');
    assert.equal(desk.take('a'), '6-6 x5');
    assert.equal(desk.take('a'), '7-7 x1');
  });

  const refused: readonly (readonly [string, number, (desk: Desk) => unknown])[] = [
    ['records that are not acquired', errorCodes.INVALID_RECORD_STATE, (desk) => desk.say('a', 0, 0, accept)],
    [
      'records beyond the last',
      errorCodes.INVALID_REQUEST,
      (desk) => desk.take('a') && desk.say('a', 0, 10, accept),
    ],
    [
      'another member’s records',
      errorCodes.INVALID_RECORD_STATE,
      (desk) => desk.take('a') && desk.say('b', 0, 9, accept),
    ],
    [
      'records with a pending acknowledgement',
      errorCodes.INVALID_RECORD_STATE,
      (desk) => desk.take('a') && desk.say('a', 0, 1, accept) && desk.say('a', 1, 2, accept),
    ],
  ];
  for (const [what, code, run] of refused) {
    it(`refuses words about ${what}`, () =>
      assert.equal(
        refusal(() => run(new Desk())),
        code,
      ));
  }

  for (const seed of [1, 2, 3, 4, 5]) {
    it(`forgets nothing and gives nothing twice, whatever members do and whoever leads (${seed})`, () => {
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
      let desk = new Desk({ end: 60 });
      const accepted = new Set<number>();
      const write = (change: StateWrite | undefined): void => {
        if (change === undefined) return;
        const isWritten = random() < 0.8;
        if (isWritten) state = applyStateUpdate(state, { ...change, leaderEpoch: 0 });
        desk.share.completeWrite(change.id, isWritten, limits, desk.now);
        if (!isWritten) return;
        for (const batch of change.stateBatches) {
          for (let offset = batch.firstOffset; offset <= batch.lastOffset; offset += 1) {
            if (batch.deliveryState === acknowledged) accepted.add(offset);
          }
        }
      };
      for (let step = 0; step < 400; step += 1) {
        desk.now += pick(10_000);
        write(desk.share.expireLocks(limits, desk.now));
        if (pick(50) === 0) desk = Object.assign(new Desk({ ...state, end: 60 }), { now: desk.now });
        const member = `m${pick(3)}`;
        const taken = desk.take(member, { maxRecords: 1 + pick(6), isRecordLimit: true });
        for (const range of taken === '' ? [] : taken.split(', ')) {
          const [first = 0, last = 0] = range.split(' ')[0]?.split('-').map(Number) ?? [];
          for (let offset = first; offset <= last; offset += 1) {
            assert.ok(!accepted.has(offset), `${offset} is delivered after it was accepted`);
          }
          if (pick(4) > 0)
            write(desk.say(member, first, last, [accept, accept, release, reject][pick(4)] ?? accept));
        }
      }
      desk.now += 100_000;
      while (desk.share.startOffset < 60) {
        desk.share.expireLocks(limits, desk.now);
        const [first = 0, last = 0] = desk.take('last').split(' ')[0]?.split('-').map(Number) ?? [];
        desk.settle(desk.say('last', first, last, accept));
      }
      assert.equal(desk.share.startOffset, 60);
    });
  }
});
