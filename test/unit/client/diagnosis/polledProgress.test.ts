/** Tests which groups of a shared cluster need attention, and which requests that decision costs. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { describeNote } from '../../../../src/cluster/diagnosis/progress/describeProgress.ts';
import type { GroupProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import { compareProgress } from '../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';
import { OtherKafka } from './otherKafka.ts';

function createKafka(changes: Partial<OtherKafka> = {}): OtherKafka {
  const messages = Array.from({ length: 5_000 }, (_, offset) => offset);
  return Object.assign(new OtherKafka(), { messages, end: 100, messageAgeMs: 600_000 }, changes);
}

/** Polls every 10 seconds, and returns the last result. */
async function poll(kafka: OtherKafka, count = 1, isWatched = false): Promise<GroupProgress> {
  kafka.now += 10_000;
  const polled = { getOffsets: () => [], openTransactions: [], isWatched: () => isWatched };
  const [group] = await kafka.reader.addProgress([await kafka.describeGroup()], { polled });
  if (count > 1) return await poll(kafka, count - 1, isWatched);
  return group?.progress ?? assert.fail();
}

describe('the progress of groups on a shared cluster', () => {
  it('sends no request for a stopped group outside the focus, or for a count in a list', async () => {
    const kafka = createKafka({ state: 'Empty' });
    assert.partialDeepStrictEqual(await poll(kafka, 10), { waiting: 100, isApproximate: true });
    const offsets = [{ topic: 'orders', partition: 0, low: 2, high: 9 }];
    const counts = await kafka.reader.countMessages(offsets, { readsMessages: false });
    assert.partialDeepStrictEqual(counts, [{ count: 7, isApproximate: true }]);
    assert.deepEqual([kafka.readCount, kafka.offsetsCount], [0, 0]);
  });

  it('confirms a stall once, although more messages arrive', async () => {
    const kafka = createKafka();
    assert.equal((await poll(kafka, 2)).status, 'reading');
    assert.equal(kafka.readCount, 0);
    for (; kafka.end < 120; kafka.end++) assert.equal((await poll(kafka)).status, 'not-committing');
    assert.deepEqual([kafka.readCount, kafka.offsetsCount], [1, 1]);
  });

  it('detects a stall without the Read permission, and rarely tries to read again', async () => {
    const kafka = createKafka({ isReadable: false });
    assert.equal((await poll(kafka, 3)).status, 'not-committing');
    await poll(kafka, 180);
    assert.ok(kafka.readCount <= 7, String(kafka.readCount));
  });

  it('does not mistake aborted messages or an open transaction for a stall', async () => {
    assert.equal((await poll(createKafka({ messages: [] }), 3)).status, 'caught-up');
    const kafka = createKafka({ lastStable: 0 });
    assert.equal((await poll(kafka, 3)).status, 'reading');
    assert.equal((await poll(kafka)).status, 'waiting-for-transaction');
    Object.assign(kafka, { lastStable: undefined, committed: 100 });
    assert.equal((await poll(kafka)).status, 'caught-up');
  });

  it('learns a commit interval from the first commit, and still detects a stall', async () => {
    const kafka = createKafka({ messageAgeMs: 55_000 });
    await poll(kafka, 3);
    for (let step = 0; step < 30; step++) {
      if (step % 6 === 0) kafka.committed = kafka.end;
      kafka.end += 20;
      assert.equal(needsAttention(await poll(kafka)), false, `step ${step}`);
    }
    assert.equal(kafka.readCount, 1);
    assert.equal((await poll(kafka, 7)).status, 'not-committing');
  });

  it('does not report a group that commits every minute, whenever the polls start', async () => {
    for (let phase = 0; phase < 6; phase++) {
      const kafka = createKafka();
      for (let step = phase; step < 24; step++) {
        if (step % 6 === 0) kafka.committed = kafka.end;
        Object.assign(kafka, { end: kafka.end + 20, messageAgeMs: (step % 6) * 10_000 });
        assert.equal(needsAttention(await poll(kafka)), false, `phase ${phase}, step ${step}`);
      }
    }
  });

  it('reports a stall at a new message without delay, except in the first polls of an unknown group', async () => {
    const unknown = createKafka({ messageAgeMs: 20_000 });
    assert.partialDeepStrictEqual(await poll(unknown, 3), { isFine: false, fact: { type: 'oldMessage' } });
    assert.equal((await poll(unknown, 6)).status, 'not-committing');
    const frequent = createKafka({ messageAgeMs: 20_000 });
    for (const committed of [0, 1, 2]) await poll(Object.assign(frequent, { committed }));
    assert.equal((await poll(frequent, 2)).status, 'not-committing');
    const quiet = createKafka({ messageAgeMs: 20_000, end: 0 });
    await poll(quiet, 9);
    assert.equal((await poll(Object.assign(quiet, { end: 1 }), 3)).status, 'not-committing');
  });

  it('does not learn from a stall that a restart has ended', async () => {
    const kafka = createKafka();
    await poll(kafka, 10);
    Object.assign(kafka, { memberId: 'b', committed: 50 });
    assert.equal((await poll(kafka, 3)).status, 'not-committing');
  });

  it('ranks the oldest stall first, and a growing lag above a stopped group', async () => {
    const slow = createKafka();
    for (let step = 1; step <= 4; step++)
      await poll(Object.assign(slow, { committed: step, end: 100 * step }));
    const expected = [
      await poll(createKafka({ messageAgeMs: 900_000 }), 3),
      await poll(createKafka({ end: 900 }), 3),
      await poll(slow),
      await poll(createKafka({ state: 'Empty', end: 5_000 })),
    ];
    assert.deepEqual(expected.toReversed().sort(compareProgress), expected);
    assert.deepEqual(expected.map(needsAttention), [true, true, true, false]);
    slow.committed = slow.end - 1;
    assert.equal((await poll(slow)).isFine, true);
  });

  it('does not apply the sample of a deleted topic to a new one', async () => {
    const kafka = createKafka({ messages: [] });
    assert.equal((await poll(kafka, 3)).waiting, 0);
    kafka.reader.removeTopic('orders');
    assert.partialDeepStrictEqual(await poll(kafka), { waiting: 100, isApproximate: true });
  });

  it('does not count down the lag of a compacted topic', async () => {
    const kafka = createKafka({ state: 'Empty', messages: [8_998, 8_999], end: 9_000 });
    const lags = [];
    for (let step = 0; step < 100; step++) lags.push((await poll(kafka, 1, true)).waiting);
    assert.deepEqual([...new Set(lags.slice(1))], [2]);
  });

  it('reads the backlog of a running group before those of stopped groups', async () => {
    const kafka = createKafka();
    const stopped = [1, 2, 3, 4].map(async (committed) => ({
      ...(await createKafka({ state: 'Empty', committed }).describeGroup()),
      groupId: `stopped-${committed}`,
    }));
    const groups = await kafka.reader.addProgress(await Promise.all([...stopped, kafka.describeGroup()]));
    assert.equal(groups.at(-1)?.progress?.oldestAgeMs, 600_000);
  });

  it('reports the age of the next message after one reading of one group', async () => {
    const kafka = createKafka({ messageAgeMs: 180_000, end: 5_000 });
    const [group] = await kafka.reader.addProgress([await kafka.describeGroup()]);
    const note = describeNote(group?.progress ?? assert.fail(), englishFormatter);
    assert.match(note ?? '', /offset 0, whose timestamp is 3\s?m\w* old/);
  });
});
