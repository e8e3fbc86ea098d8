/** Tests which messages become candidates of a scan, their order, and the offsets that count as searched. */
import assert from 'node:assert/strict';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { readFetchedRecords } from '../../../../src/client/consume/recordReader.ts';
import { createPrefilter } from '../../../../src/client/search/createPrefilter.ts';
import type { ScanRequest } from '../../../../src/client/search/scanRequest.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { formatPositions, formatRanges, type ReadScript, range, runScan, serve } from './scriptedScan.ts';

const prefilter = createPrefilter({ filters: [], key: 'match' }, () => undefined);
const select: ScanRequest['select'] = (records) => records.filter(({ key }) => key !== null);
const attributesPosition = 21;
const maxTimestampPosition = 35;
const logAppendTimeFlag = 8;

/** @param text the timestamps of the records. A star marks a match. */
function createBatch(baseOffset: number, text: string): Buffer {
  const records = text
    .trim()
    .split(' ')
    .map((word) => ({
      key: word.endsWith('*') ? Buffer.from('match') : null,
      value: null,
      timestamp: Number.parseInt(word, 10),
    }));
  return encodeBatch({ baseOffset, records });
}

/** @param logs the fetch responses for each range */
function serveBatches(...logs: readonly (readonly Buffer[])[]): ReadScript {
  return async ({ ranges, options, onRecords, onSkipped }) => {
    for (const [index, requested] of ranges.entries()) {
      const position = { ...requested };
      for (const batch of logs[index] ?? []) {
        const records = readFetchedRecords(position, batch, { selectFilter: options.selectFilter });
        await onRecords(
          Array.from({ [Symbol.iterator]: () => records }).filter((item) => item !== undefined),
        );
        onSkipped(position);
      }
    }
  };
}

describe('the candidates of a scan', () => {
  const sample = createBatch(0, '0 '.repeat(50));

  it('are the first 50 messages of each topic, and then those that pass the prefilter', async () => {
    const log = Array.from({ length: 10 }, (_, index) => createBatch(index * 10, `${'0 '.repeat(9)}0*`));
    const ranges = [range(0, 0, 100, 'a'), range(0, 1, 100, 'b')];
    const { matches, readBytes } = await runScan({ ranges, prefilter }, serveBatches(log, log));
    const counts = ranges.map(({ topic }) => matches.filter((match) => match.topic === topic).length);
    assert.deepEqual(counts, [50 + 5, 59 + 4]);
    assert.equal(readBytes, 2 * Buffer.concat(log).length);
  });

  it('are copied out of their fetch response only if they are rare', async () => {
    const log = [sample, createBatch(50, '0* 0 0 0 0'), createBatch(55, '0* 0')];
    const request = { ranges: [range(0, 0, 57)], prefilter, select, isStreaming: true };
    const { matches } = await runScan(request, serveBatches(log));
    assert.deepEqual(
      matches.map(({ key }) => key?.buffer.byteLength === key?.length),
      [true, false],
    );
  });

  for (const order of ['oldestFirst', 'newestFirst'] as const) {
    it(`${order}: are copied if the caller retains the matches`, async () => {
      const { matches } = await runScan(
        { order, ranges: [range(0, 0, 1)] },
        serveBatches([createBatch(0, '0*')]),
      );
      assert.equal(matches[0]?.key?.buffer.byteLength, 'match'.length);
    });
  }

  describe('wait for a rejected message with a later timestamp', () => {
    /** Partition 0 has a match at the time 50. Partition 1 has the batch, and then a match at the time 10. */
    async function isDelayedBy(batch: Buffer, startOffset = 0): Promise<boolean> {
      const ranges = [range(0, 0, 51), range(1, startOffset, 6)];
      const script = serveBatches([sample, createBatch(50, '50*')], [batch, createBatch(5, '10*')]);
      const { matches } = await runScan({ ranges, prefilter, select }, script);
      return matches.at(-1)?.partition === 1;
    }

    it('only if it is within the range', async () => {
      assert.equal(await isDelayedBy(createBatch(0, '1 90 2'), 1), true);
      assert.equal(await isDelayedBy(createBatch(0, '1 90 2'), 2), false);
    });

    it('also if the batch header has no maximum timestamp', async () => {
      const batch = createBatch(0, '1 90 2');
      batch.writeBigInt64BE(-1n, maxTimestampPosition);
      assert.equal(await isDelayedBy(batch), true);
    });

    it("by the broker's time if the topic uses LogAppendTime", async () => {
      const batch = createBatch(0, '1 90 2');
      batch.writeInt16BE(logAppendTimeFlag, attributesPosition);
      batch.writeBigInt64BE(5n, maxTimestampPosition);
      assert.equal(await isDelayedBy(batch, 1), false);
    });
  });

  it('do not wait for the end of a partition that has only rejected messages', async () => {
    const request = { ranges: [range(0, 0, 51), range(1, 0, 9)], prefilter, select, maxMatches: 1 };
    const { remaining } = await runScan(request, async (reading) => {
      await serveBatches([sample, createBatch(50, '50*')], [createBatch(0, '60 70')])(reading);
      await reading.onRecords([]);
    });
    assert.equal(formatRanges(remaining), '1:2-9');
  });

  it('do not wait for a slow partition in an unmerged search', async () => {
    const stop = new AbortController();
    const ranges = [range(0, 0, 9), range(1, 0, 9)];
    const request = { ranges, order: 'newestFirst', isUnmerged: true, signal: stop.signal } as const;
    const { matches } = await runScan(request, async ({ onRecords }) => {
      await onRecords([record(3)]);
      stop.abort();
    });
    assert.equal(formatPositions(matches), '0:3');
  });

  it('remain unsearched until they are tested, unlike the offsets before them', async () => {
    const stop = new AbortController();
    const request = { ranges: [range(0, 0, 9), range(1, 0, 9)], signal: stop.signal };
    const { remaining } = await runScan(request, async ({ onRecords, onSkipped }) => {
      await onRecords([record(3), record(5)]);
      onSkipped(range(0, 8, 9));
      await nextTurn();
      stop.abort();
    });
    assert.equal(formatRanges(remaining), '0:3-9 1:0-9');
  });

  it('are distinguished by topic and partition at the match limit', async () => {
    const ranges = [range(1, 0, 1, 'a'), range(0, 0, 1, 'b'), range(1, 0, 1, 'b')];
    const records = ranges.map((position, timestamp) => record(0, { ...position, timestamp }));
    const { remaining } = await runScan({ ranges, maxMatches: 2 }, async ({ onRecords, onEnd }) => {
      await onRecords(records.slice(0, 2));
      for (const ended of ranges.slice(0, 2)) onEnd(ended);
      await onRecords(records.slice(2));
    });
    assert.deepEqual(remaining, ranges.slice(2));
  });

  it('are tested in chunks of at most 1,000 messages or 512 KB', async () => {
    const records = Array.from({ length: 1_003 }, (_, offset) => ({
      ...record(offset),
      size: offset < 2 ? 256 * 1024 : 1,
    }));
    const counts: number[] = [];
    await runScan(
      { ranges: [range(0, 0, 1_003)], onMatches: ({ length }) => counts.push(length) },
      serve(records),
    );
    assert.deepEqual(counts, [2, 1_000, 1]);
  });
});
