/** Tests which messages represent a send. */
import assert from 'node:assert/strict';
import type { SentRecord } from '../../../../src/client/model.ts';
import { SentOffsets } from '../../../../src/client/produce/send/sentOffsets.ts';
import { type HistorySource, sampleSends } from '../../../../src/services/outcomes/sampleSends.ts';

describe('sampleSends', () => {
  it('has no samples on a cluster without a message history', async () => {
    const source: HistorySource = {
      listExceptions: async () => undefined,
      readRecorded: () => assert.fail('requested the history'),
    };
    const send = { topic: 'orders', startedAt: 0, at: 0, partitions: [{ partition: 0, first: 0, last: 3 }] };
    assert.deepEqual(await sampleSends(source, [send]), [[]]);
  });

  async function sampleOffsets(own: readonly number[], maxExceptional?: number) {
    const source: HistorySource = {
      listExceptions: async () => [
        { topic: 'orders', partition: 0, spans: [{ start: 1, end: 90 }], completeFrom: 0 },
      ],
      readRecorded: async (positions) => positions.map(() => ({ publisher: 'eddy', deliveries: [] })),
    };
    const sent = new SentOffsets(own.map((offset) => ({ partition: 0, offset }) as SentRecord));
    const send = { topic: 'orders', startedAt: 0, at: 0, partitions: sent.ranges };
    const [samples] = await sampleSends(source, [send], maxExceptional);
    return samples?.map(({ offset }) => offset);
  }

  it('finds its own failed messages among many of a producer with the same client ID', async () => {
    assert.deepEqual(await sampleOffsets([0, 1, 3, 90]), [0, 90, 1, 3]);
  });

  it('includes a message whose acknowledgement has arrived out of order', async () => {
    assert.deepEqual(await sampleOffsets([0, 90, 7]), [0, 90, 7]);
  });

  it('reads the newest exceptional messages up to the limit', async () => {
    assert.deepEqual(await sampleOffsets([0, 1, 2, 5, 6, 90], 3), [0, 90, 2, 5, 6]);
  });
});
