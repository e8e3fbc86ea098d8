/** Tests which messages represent a send. */
import assert from 'node:assert/strict';
import { type HistorySource, sampleSends } from '../../../../src/services/outcomes/sampleSends.ts';

describe('sampleSends', () => {
  it('has no samples on a cluster without a message history', async () => {
    const source: HistorySource = {
      listExceptions: async () => undefined,
      readRecorded: () => assert.fail('requested the history'),
    };
    const send = { topic: 'orders', at: 0, partitions: [{ partition: 0, first: 0, last: 3 }] };
    assert.deepEqual(await sampleSends(source, [send]), [[]]);
  });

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
