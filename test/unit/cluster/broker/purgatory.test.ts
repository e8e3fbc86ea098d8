/**
 * Tests that delayed operations complete once and by their deadline, even if a completion touches watched
 * keys.
 */
import assert from 'node:assert/strict';
import { Purgatory } from '../../../../src/cluster/broker/purgatory.ts';
import { Timers } from '../../../../src/cluster/broker/timers.ts';

function createPurgatory() {
  const timers = new Timers(0);
  const purgatory = new Purgatory(timers);
  const completed: string[] = [];
  const ready = new Set<string>();
  const operation = (name: string, onComplete: () => void = () => {}) => ({
    tryComplete: () => {
      if (!ready.has(name)) return false;
      completed.push(name);
      onComplete();
      return true;
    },
    expire: () => completed.push(`${name} expired`),
  });
  return { timers, purgatory, completed, ready, operation };
}

describe('Purgatory', () => {
  it('does not watch an operation that completes immediately', () => {
    const { purgatory, completed, ready, operation } = createPurgatory();
    ready.add('a');
    purgatory.tryCompleteElseWatch(operation('a'), ['x'], 10);
    assert.deepEqual([completed, purgatory.watchedKeys], [['a'], 0]);
  });

  it('retries when a watched key is touched, then removes the keys and the deadline', () => {
    const { timers, purgatory, completed, ready, operation } = createPurgatory();
    purgatory.tryCompleteElseWatch(operation('a'), ['x', 'y'], 10);
    purgatory.touch('x');
    ready.add('a');
    purgatory.touch('z');
    assert.deepEqual(completed, []);
    purgatory.touch('y');
    purgatory.touch('x');
    timers.advanceTo(20);
    assert.deepEqual([completed, purgatory.watchedKeys, timers.nextDeadline()], [['a'], 0, undefined]);
  });

  it('completes operations in order of arrival', () => {
    const { purgatory, completed, ready, operation } = createPurgatory();
    for (const name of ['a', 'b', 'c']) {
      purgatory.tryCompleteElseWatch(operation(name), ['x'], 10);
      ready.add(name);
    }
    purgatory.touch('x');
    assert.deepEqual(completed, ['a', 'b', 'c']);
  });

  it('retries once at the end of a batch of touches', () => {
    const { purgatory, completed, operation } = createPurgatory();
    let tries = 0;
    const counted = {
      tryComplete: () => {
        tries += 1;
        return false;
      },
      expire: () => {},
    };
    purgatory.tryCompleteElseWatch(counted, ['x', 'y', 'z'], 10);
    purgatory.tryCompleteElseWatch(operation('b'), ['y'], 10);
    purgatory.batch(() => {
      for (const key of ['x', 'y']) purgatory.touch(key);
      purgatory.batch(() => purgatory.touch('z'));
      assert.equal(tries, 1, 'only the initial attempt has run');
    });
    assert.deepEqual([tries, completed], [2, []]);
    purgatory.touch('x');
    assert.equal(tries, 3, 'touches after the batch retry immediately');
  });

  it('expires an operation at its deadline, and never without one', () => {
    const { timers, purgatory, completed, operation } = createPurgatory();
    purgatory.tryCompleteElseWatch(operation('a'), ['x'], 10);
    purgatory.tryCompleteElseWatch(operation('b'), ['x'], Number.POSITIVE_INFINITY);
    timers.advanceTo(9);
    assert.deepEqual(completed, []);
    timers.advanceTo(1_000_000);
    assert.deepEqual([completed, timers.nextDeadline()], [['a expired'], undefined]);
  });

  it('drops a cancelled operation without completing it', () => {
    const { timers, purgatory, completed, ready, operation } = createPurgatory();
    const cancel = purgatory.tryCompleteElseWatch(operation('a'), ['x'], 10);
    cancel();
    cancel();
    ready.add('a');
    purgatory.touch('x');
    timers.advanceTo(20);
    assert.deepEqual([completed, purgatory.watchedKeys], [[], 0]);
  });

  it('completes an operation once if its completion touches its own key', () => {
    const { purgatory, completed, ready, operation } = createPurgatory();
    const touch = (): void => purgatory.touch('x');
    purgatory.tryCompleteElseWatch(operation('a', touch), ['x'], 10);
    purgatory.tryCompleteElseWatch(operation('b', touch), ['x'], 10);
    ready.add('a').add('b');
    purgatory.touch('x');
    assert.deepEqual(completed, ['a', 'b']);
    assert.equal(purgatory.watchedKeys, 0);
  });

  it('keeps an operation that a completion adds to the same key', () => {
    const { purgatory, completed, ready, operation } = createPurgatory();
    const add = (): void => {
      purgatory.tryCompleteElseWatch(operation('later'), ['x'], 10);
    };
    purgatory.tryCompleteElseWatch(operation('a', add), ['x'], 10);
    ready.add('a');
    purgatory.touch('x');
    ready.add('later');
    purgatory.touch('x');
    assert.deepEqual(completed, ['a', 'later']);
  });
});
