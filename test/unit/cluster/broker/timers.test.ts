/** Tests that timers run once and in order, even if others are added or cancelled meanwhile. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { type Timer, Timers } from '../../../../src/cluster/broker/timers.ts';

describe('Timers', () => {
  it('runs due timers by deadline, with ties in scheduling order', () => {
    const timers = new Timers(0);
    const ran: string[] = [];
    for (const [name, at] of [
      ['b', 20],
      ['a', 10],
      ['c', 20],
      ['d', 30],
    ] as const) {
      timers.schedule(at, () => ran.push(name));
    }
    timers.advanceTo(20);
    assert.deepEqual(ran, ['a', 'b', 'c']);
    assert.equal(timers.nextDeadline(), 30);
    timers.advanceTo(30);
    assert.equal(timers.nextDeadline(), undefined);
  });

  it('delays the wake-up only for routine timers', async () => {
    const entry = fc.record({
      at: fc.nat(1_000),
      kind: fc.constantFrom('routine', 'routine', 'urgent', 'expiry', 'cancelled'),
    });
    const property = fc.property(fc.array(entry), (entries) => {
      const timers = new Timers(0);
      let expected = Infinity;
      for (const { at, kind } of entries) {
        const isRoutine = kind === 'routine';
        const timer =
          kind === 'expiry' ? timers.scheduleExpiry(at, () => {}) : timers.schedule(at, () => {}, isRoutine);
        if (kind === 'cancelled') timer.cancel();
        else expected = Math.min(expected, isRoutine ? at + 250 : at);
      }
      assert.equal(timers.nextWakeUp(250) ?? Infinity, expected);
    });
    await fc.assert(property, { seed: 1 });
  });

  it('runs an already due timer that a callback schedules in the same call', () => {
    const timers = new Timers(0);
    const ran: number[] = [];
    timers.schedule(5, () => timers.schedule(1, (now) => ran.push(now)));
    timers.advanceTo(9);
    assert.deepEqual(ran, [9]);
  });

  it('postpones deadlines by skipped time and excludes it from activeMs', () => {
    const timers = new Timers(0);
    const ran: number[] = [];
    timers.schedule(10, (now) => ran.push(now));
    timers.advanceTo(4);
    timers.skip(1_000);
    assert.deepEqual([timers.now, timers.activeMs, timers.nextDeadline()], [1_004, 4, 1_010]);
    timers.schedule(1_012, (now) => ran.push(now));
    timers.advanceTo(1_009);
    assert.deepEqual(ran, []);
    timers.advanceTo(1_010);
    timers.advanceTo(1_012);
    assert.deepEqual(ran, [1_010, 1_012]);
  });

  it('advances only expiry timers in a leap', () => {
    const timers = new Timers(0);
    const ran: string[] = [];
    timers.schedule(10, () => ran.push('wait'));
    timers.scheduleExpiry(1_000, () => ran.push('first to expire'));
    timers.scheduleExpiry(1_005, () => ran.push('next to expire'));
    timers.leap(1_000);
    assert.deepEqual([timers.now, timers.activeMs, timers.nextExpiry()], [1_000, 0, 1_000]);
    timers.advanceTo(1_000);
    assert.deepEqual(ran, ['first to expire']);
    timers.advanceTo(1_010);
    assert.deepEqual(ran, ['first to expire', 'next to expire', 'wait']);
    timers.scheduleExpiry(1_020, () => ran.push('later'));
    timers.skip(100);
    assert.equal(timers.nextDeadline(), 1_120);
  });

  it('runs ordinary and expiry timers in one order, with ties in scheduling order', () => {
    const timers = new Timers(0);
    const ran: string[] = [];
    timers.scheduleExpiry(5, () => ran.push('a'));
    timers.schedule(5, () => ran.push('b'));
    timers.scheduleExpiry(5, () => ran.push('c'));
    timers.schedule(4, () => ran.push('first'));
    timers.advanceTo(5);
    assert.deepEqual(ran, ['first', 'a', 'b', 'c']);
  });

  it('never moves the clock backwards', () => {
    const timers = new Timers(50);
    timers.advanceTo(10);
    assert.equal(timers.now, 50);
  });

  it('does not run a timer that another timer with the same deadline cancelled', () => {
    const timers = new Timers(0);
    const ran: string[] = [];
    let second: Timer | undefined;
    timers.schedule(5, () => second?.cancel());
    second = timers.schedule(5, () => ran.push('second'));
    timers.advanceTo(5);
    second.cancel();
    assert.deepEqual(ran, []);
  });

  it('matches a sorted list for any set of cancellations', async () => {
    const entries = fc.array(fc.record({ at: fc.nat(50), cancelled: fc.boolean() }), {
      maxLength: 400,
      size: 'max',
    });
    await fc.assert(
      fc.property(entries, (list) => {
        const timers = new Timers(0);
        const ran: number[] = [];
        const scheduled = list.map(({ at }, index) => timers.schedule(at, () => ran.push(index)));
        list.forEach(({ cancelled }, index) => {
          if (cancelled) scheduled[index]?.cancel();
        });
        const expected = list
          .map((entry, index) => ({ ...entry, index }))
          .filter(({ cancelled }) => !cancelled)
          .sort((a, b) => a.at - b.at || a.index - b.index);
        assert.equal(timers.nextDeadline(), expected[0]?.at);
        timers.advanceTo(50);
        assert.deepEqual(
          ran,
          expected.map(({ index }) => index),
        );
      }),
    );
  });
});
