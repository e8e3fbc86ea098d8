/** Tests the spans that a delivery log stores, and the memory that it reports for them. */
import assert from 'node:assert/strict';
import { DeliveryLog, type Usage } from '../../../../../src/cluster/diagnosis/history/deliveryLog.ts';

describe('DeliveryLog', () => {
  let usage: Usage;
  let log: DeliveryLog;
  beforeEach(() => {
    usage = { spanCount: 0 };
    log = new DeliveryLog(usage, 0);
  });

  function fillAllLists(): void {
    log.addDelivery(0, 9, 0);
    log.addCommit(9, 0);
    log.addRepeat({ start: 0, end: 9 }, { reason: 'seek', kind: 'attempt' }, 0);
    log.addSkip(0, 9);
  }

  it('no longer reports a message as passed over after the commit has moved before it', () => {
    fillAllLists();
    log.addPassedOver({ start: 0, end: 5 });
    log.addCommit(2, 1);
    assert.deepEqual(log.passedOver, [{ start: 0, end: 2 }]);
  });

  it('joins only adjacent deliveries within half a second, and keeps the time of the first one', () => {
    for (const [start, end, at] of [
      [0, 1, 1_000],
      [1, 2, 1_499],
      [2, 3, 1_500],
      [4, 5, 1_501],
      [0, 5, 3_000],
    ] as const)
      log.addDelivery(start, end, at);
    assert.deepEqual(
      log.received.map(({ start, end, at, isExact }) => isExact && `${start}-${end} at ${at}`),
      ['0-2 at 1000', '2-3 at 1500', '3-4 at 3000', '4-5 at 1501'],
    );
  });

  it('counts every stored span toward the memory limit, and stores no empty one', () => {
    fillAllLists();
    log.removeSkips(3, 4);
    log.markCauseUncertain(3);
    log.addCommit(9, 5_000);
    log.addSkip(10, 10);
    log.removeSkips(6, 6);
    assert.deepEqual([log.spanCount, usage.spanCount], [7, 7]);
  });

  it('revises one message of a repeated range, and invents no repeat', () => {
    fillAllLists();
    log.addRepeat({ start: 0, end: 9 }, { reason: 'seek', kind: 'attempt' }, 0);
    log.discountRepeats(0, 2);
    log.discountRepeats(1, 1);
    log.clearAttempts(2);
    log.markCauseUncertain(20);
    log.clearAttempts(20);
    assert.deepEqual(
      log.repeats.map(({ start, end, count, attempts }) => `${start}-${end}: ${attempts} of ${count}`),
      ['1-2: 2 of 2', '2-3: 1 of 3', '3-9: 3 of 3'],
    );
  });

  it('remembers a seek across a rebalance, but not across an offset reset', () => {
    log.addDelivery(0, 1, 0);
    const seeks = (['rebalance', 'seek', 'rebalance', 'offsetReset'] as const).map((reason) => {
      if (reason === 'offsetReset') log.startReplay(0);
      log.addRepeat({ start: 0, end: 1 }, { reason, kind: 'attempt' }, 0);
      return log.repeats[0]?.hasSeek;
    });
    assert.deepEqual(seeks, [false, true, true, false]);
  });

  it('truncates every list, and knows the offsets that are written again', () => {
    fillAllLists();
    log.knownFrom = 5;
    log.truncate(3);
    const ends = [log.received, log.commits, log.repeats, log.skips].flat().map(({ end }) => end);
    assert.deepEqual([ends, log.knownFrom], [[3, 3, 3, 3], 3]);
  });

  it('shrinks by joining the oldest spans, whose time becomes an upper bound', () => {
    for (const offset of [0, 1, 2, 3]) {
      log.addDelivery(offset, offset + 1, 1_000 * offset);
      log.addCommit(offset + 1, 1_000 * offset);
    }
    log.shrink(2);
    const expected = [
      { start: 0, end: 3, at: 2_000, isExact: false },
      { start: 3, end: 4, at: 3_000, isExact: true },
    ];
    assert.deepEqual([log.received, log.commits, log.knownFrom], [expected, expected, 0]);
  });

  it('drops old spans instead of joining them across a skip, and passes the gap to a log that adopts it', () => {
    for (const offset of [0, 2, 4, 6]) log.addDelivery(offset, offset + 1, 0);
    log.shrink(2);
    const adopting = new DeliveryLog(usage, 0);
    adopting.adopt(log);
    assert.deepEqual([adopting.received.map(({ start }) => start), adopting.knownFrom], [[4, 6], 3]);
  });
});
