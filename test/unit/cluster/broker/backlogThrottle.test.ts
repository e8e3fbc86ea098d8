/** Tests which slowed topics get room while a group is late with its commit. */
import assert from 'node:assert/strict';
import { BacklogThrottle } from '../../../../src/cluster/broker/backlogThrottle.ts';
import type { Backlog } from '../../../../src/cluster/broker/measureBacklogs.ts';
import type { MeasuredTopic } from '../../../../src/cluster/broker/storedTopics.ts';

describe('the grace of a late group', () => {
  const limitBytes = 1_000;
  let throttle: BacklogThrottle;
  let sizesBytes: Record<string, number>;
  let usedBytes: number;
  let now: number;
  let commitCount: number;

  /** Measures after the given time, and returns the topics that accept a write immediately. */
  function listWritableAfter(seconds: number): string[] {
    now += seconds * 1_000;
    const backlogs = Object.entries(sizesBytes).map(
      ([name, sizeBytes]): Backlog => ({
        topic: { id: name, name } as MeasuredTopic,
        groupId: name === 'downstream' ? 'other' : 'app',
        sizeBytes,
        groupSizeBytes: Object.values(sizesBytes).reduce((sum, size) => sum + size),
        shareBytes: name === 'downstream' ? 100 : 250,
        positionKey: name === 'downstream' ? String(now) : String(commitCount),
        isRepartition: name === 'repartition',
        hasOtherInput: 'repartition' in sizesBytes || 'retries' in sizesBytes,
      }),
    );
    throttle.update(backlogs, { limitBytes, usedBytes }, now);
    return Object.keys(sizesBytes).filter((name) => throttle.getDelayMs(name, now) === 0);
  }

  /** Writes to the topics in the given order. */
  function start(initialSizesBytes: Record<string, number>): void {
    sizesBytes = initialSizesBytes;
    for (const name of Object.keys(sizesBytes)) throttle.recordWrite(name, 1);
    assert.deepEqual(listWritableAfter(0), []);
  }

  beforeEach(() => {
    throttle = new BacklogThrottle(() => 'stuck');
    usedBytes = limitBytes;
    now = 0;
    commitCount = 0;
  });

  it('starts after the commit interval with the topic whose first write is latest, and extends', () => {
    start({ input: 300, retries: 600 });
    throttle.recordWrite('input', 1);
    assert.deepEqual(listWritableAfter(30), []);
    assert.deepEqual(listWritableAfter(3), ['retries']);
    assert.deepEqual(listWritableAfter(10), ['input', 'retries']);
  });

  it('follows the order of the first writes, and not that of the topics or their delays', () => {
    sizesBytes = { retries: 600, input: 300 };
    for (const name of ['input', 'retries']) throttle.recordWrite(name, 1);
    assert.deepEqual(listWritableAfter(0), []);
    assert.deepEqual(listWritableAfter(33), ['retries']);
  });

  it('has all room above the limit', () => {
    start({ input: 600, retries: 300 });
    assert.equal(throttle.getDelayMs('input', now), 5_000);
    usedBytes = limitBytes + 1;
    assert.deepEqual(listWritableAfter(1), []);
    assert.equal(throttle.getDelayMs('input', now), Number.POSITIVE_INFINITY);
  });

  it('leaves that room to an input only while the commits reduce the total backlog', () => {
    usedBytes = limitBytes + 1;
    start({ input: 700, retries: 300 });
    const commit = (nextSizesBytes: Record<string, number>): string[] => {
      sizesBytes = nextSizesBytes;
      commitCount++;
      return listWritableAfter(5);
    };
    assert.deepEqual(commit({ input: 600, retries: 400 }), []);
    assert.deepEqual(commit({ input: 500, retries: 400 }), ['input']);
    usedBytes = 1_190;
    assert.deepEqual(listWritableAfter(1), []);
  });

  it('reaches a stored topic whose first write since a restart is still waiting', () => {
    sizesBytes = { input: 300, repartition: 600 };
    usedBytes = limitBytes + 1;
    throttle.recordWrite('input', 1);
    assert.deepEqual(listWritableAfter(0), []);
    assert.deepEqual(listWritableAfter(33), ['repartition']);
  });

  it('forgets the first write of a deleted topic', () => {
    throttle.recordWrite('retries', 1);
    throttle.remove('retries');
    start({ input: 300, retries: 600 });
    assert.deepEqual(listWritableAfter(33), ['retries']);
  });

  it('starts with a repartition topic, and ends below the ceiling', () => {
    start({ repartition: 600, input: 300 });
    usedBytes = 1_180;
    assert.deepEqual(listWritableAfter(33), ['repartition']);
    usedBytes = 1_190;
    assert.deepEqual(listWritableAfter(1), []);
  });

  it("includes another group's small backlog, but leaves room for the flush of its writer", () => {
    start({ input: 700, downstream: 200 });
    assert.deepEqual(listWritableAfter(30), []);
    usedBytes = 1_120;
    assert.deepEqual(listWritableAfter(3), ['downstream']);
    usedBytes = 1_130;
    assert.deepEqual(listWritableAfter(1), []);
  });
});
