/** Tests which messages represent a send. */
import assert from 'node:assert/strict';
import { type HistorySource, sampleSends } from '../../../../../src/views/dashboard/progress/sampleSends.ts';

describe('sampleSends', () => {
  it('omits a failed message that an application has published between those of the send', async () => {
    const publishers = ['eddy', 'shop', 'eddy', 'eddy'];
    const source: HistorySource = {
      listExceptions: async () => [
        { topic: 'orders', partition: 0, spans: [{ start: 1, end: 3 }], completeFrom: 0 },
      ],
      readRecorded: async (positions) =>
        positions.map(({ offset }) => ({ publisher: publishers[offset], deliveries: [] })),
    };
    const send = { topic: 'orders', at: 0, partitions: [{ partition: 0, first: 0, last: 3 }] };
    const [samples] = await sampleSends(source, [send]);
    assert.deepEqual(
      samples?.map(({ offset }) => offset),
      [0, 3, 2],
    );
  });
});
