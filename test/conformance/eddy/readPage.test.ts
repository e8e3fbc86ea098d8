/** Pages backward through a topic with a busy and a quiet partition. */
import assert from 'node:assert/strict';
import type { BoundedRange } from '../../../src/client/consume/readRanges.ts';
import { readPage } from '../../../src/client/search/readPage.ts';
import { cleanUp } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';

describe('readPage', () => {
  const clean = cleanUp();

  it('returns the newest matches first, although older ones are closer to the end of their partition', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    const startMs = Date.now() - 60_000;
    await client.produce(
      Array.from({ length: 8_003 }, (_, id) => ({
        topic,
        partition: id < 3 ? 0 : 1,
        timestamp: startMs + id,
        value: bytes('-'),
      })),
    );
    let ranges: readonly BoundedRange[] = [3, 8_000].map((until, partition) => ({
      topic,
      partition,
      offset: 0,
      until,
    }));
    const pages: number[][] = [];
    while (ranges.length > 0 && pages.length < 5) {
      const { records, remaining } = await readPage(client, {
        ranges,
        isBackward: true,
        isFiltered: true,
        maxMessages: 2,
        maxSize: 100,
        measure: () => 1,
        select: (candidates) => candidates.filter(({ offset }) => offset < 3),
      });
      pages.push(records.map(({ timestamp }) => timestamp - startMs));
      ranges = remaining;
    }
    assert.equal(pages.join(' '), '4,5 2,3 0,1');
  });
});
