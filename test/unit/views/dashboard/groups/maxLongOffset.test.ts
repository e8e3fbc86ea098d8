/** A committed Long.MAX_VALUE is decoded as Infinity. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import { formatOffset } from '../../../../../src/base/kafka/formatOffset.ts';
import { summarizeReset } from '../../../../../src/client/groups/offsetReset.ts';
import { buildLagPoints, computePartitionRates } from '../../../../../src/views/dashboard/groups/rates.ts';
import { listPartitionItems } from '../../../../../src/views/dashboard/groups/resetPreview.ts';
import { detail, sampleGroupTopicSnapshot } from '../../../webview/fixtures/sampleData.ts';

describe('a committed offset of Long.MAX_VALUE in the dashboard', () => {
  const committed = Number.POSITIVE_INFINITY;

  it('reaches the webview through JSON', () => {
    const partitions = detail.partitions.map((item) => ({ ...item, committed }));
    const [row] = JSON.parse(JSON.stringify(sampleGroupTopicSnapshot({ partitions }))).partitions;
    assert.notEqual(row.committed, null);
    assert.equal(formatOffset(row.committed), '9223372036854775807');
  });

  it('does not count as processed messages', () => {
    const samples = [0, 0, 0, 0, committed].map((offset, index) => ({
      at: index * 1_000,
      ends: [5],
      lags: [5],
      ages: [0],
      committed: [offset],
    }));
    assert.equal(computePartitionRates(samples, 0).consumedPerSecond, 0);
    assert.equal(buildLagPoints(samples, 0).at(-1)?.consumed ?? 0, 0);
  });

  it('is exact in the preview of a reset', () => {
    const partition = { topic: 'orders', partition: 0, low: 0, high: 3, committed };
    const summary = summarizeReset('orders', [partition], { kind: 'latest' });
    const [item] = listPartitionItems({ rows: summary.rows, summaries: [summary] }, englishFormatter);
    assert.equal(item?.description, '9223372036854775807 → 3 · lag 0');
  });
});
