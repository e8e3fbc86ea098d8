/** Tests the warnings about timestamps, with the retention from a topic's or a broker's configs. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import {
  createTimestampWarner,
  withoutTimestamps,
} from '../../../../../src/client/produce/stages/timestampWarner.ts';
import { fetchTopicLimits } from '../../../../../src/client/produce/stages/topicLimits.ts';

const nowMs = Date.UTC(2026, 5, 10);
const lastWeek = Date.UTC(2026, 5, 3);
const oneDay = { 'cleanup.policy': 'delete', 'retention.ms': '86400000' };

async function warn(
  configs: Record<string, string | null>,
  ...timestamps: (number | undefined)[]
): Promise<string> {
  const entries = Object.entries(configs).map(([name, value]) => ({ name, value }));
  const service = {
    metadata: async () => ({ topics: [{ name: 'orders', partitions: [] }] }),
    admin: { describeTopicConfigs: async () => ({ values: new Map([['orders', entries]]) }) },
  };
  const { retentionMs } = await fetchTopicLimits(service as never, 'orders');
  const warnings: string[] = [];
  const onWarning = (line: number, text: string) => warnings.push(`${line}: ${text}`);
  const check = createTimestampWarner({ retentionMs, nowMs, l10n: englishLocalizer, onWarning });
  for (const [index, timestamp] of timestamps.entries()) check([{ line: index + 1, timestamp, value: null }]);
  return warnings.join('\n');
}

describe('timestamp warnings', () => {
  it('reports the first message that is older than the retention', async () => {
    assert.match(await warn(oneDay, nowMs, undefined, -1, lastWeek, 0), /^4: .*2026-06-03.* of 24 h.*$/);
    const broker = { 'log.cleanup.policy': 'delete', 'log.retention.ms': null, 'log.retention.hours': '72' };
    assert.match(await warn(broker, lastWeek), /retention of 3 d/);
  });

  it('accepts old messages that the topic retains', async () => {
    for (const config of [
      { 'retention.ms': '-1' },
      { 'cleanup.policy': 'compact' },
      { 'message.timestamp.type': 'LogAppendTime' },
    ])
      assert.equal(await warn({ ...oneDay, ...config }, lastWeek), '');
  });

  it('reports seconds and dates once, even if the retention is unknown', async () => {
    assert.match(await warn({}, 1790000000, 1790000001), /^1: .* in seconds.*$/);
    for (const date of [20260603, 202606031405, 20260603140559])
      assert.match(await warn({}, date, date), /^1: .* seems to be a date.*$/);
    assert.doesNotMatch(await warn({}, lastWeek, 1000, 20000000), /seems/);
  });

  it('reports an old message if the retention cannot be read', async () => {
    assert.match(await warn({}, nowMs - 60_000, lastWeek, 0), /^2: .*could not read .*2026-06-03.*$/);
  });

  it('reports the timestamp 0, and a short retention in milliseconds', async () => {
    assert.match(
      await warn({ 'retention.ms': '1500' }, nowMs - 1_500, 0),
      /^2: .*1970-01-01T00:00:00Z .* of 1500 ms/,
    );
  });

  it('can be avoided by removing the timestamps', () => {
    assert.deepEqual(withoutTimestamps([{ value: null, timestamp: 1 }]), [
      { value: null, timestamp: undefined },
    ]);
  });
});
