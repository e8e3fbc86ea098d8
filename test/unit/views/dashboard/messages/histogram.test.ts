import assert from 'node:assert/strict';
import {
  bucketBoundaries,
  chooseBucketMs,
  countPerBucket,
} from '../../../../../src/formats/messages/buckets.ts';
import { HistogramSampler } from '../../../../../src/views/dashboard/messages/histogramSampler.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { record } from './recordFixtures.ts';

const now = 10_000_000_000;
const request = { topic: 'orders', partitions: [0, 1], range: null, live: true, now, records: [] };

describe('message histogram', () => {
  it('chooses a round step that gives at most about sixty buckets', () => {
    assert.equal(chooseBucketMs({ from: 0, until: 5 * 60_000 }), 5_000);
    assert.equal(chooseBucketMs({ from: 0, until: 5 * 60_000 }, 20), 15_000);
    assert.equal(chooseBucketMs({ from: 0, until: 20_000 }), 1_000);
    assert.equal(chooseBucketMs({ from: 0, until: 7 * 86_400_000 }), 3 * 3_600_000);
    for (const span of [1, 59_999, 3_600_000, 86_400_000, 3e11, 1.7e15]) {
      const range = { from: 123, until: 123 + span };
      assert.ok(bucketBoundaries(range, chooseBucketMs(range)).length <= 63, String(span));
    }
    assert.deepEqual(bucketBoundaries({ from: 1_500, until: 3_200 }, 1_000), [1_000, 2_000, 3_000, 4_000]);
  });

  it('counts the offsets between two bucket boundaries across all partitions', () => {
    const borders = [
      new Map([[0, 5]]),
      new Map([
        [0, 8],
        [1, 2],
      ]),
      new Map([
        [0, 8],
        [1, 6],
      ]),
    ];
    assert.deepEqual(countPerBucket(borders, [0, 1]), [3, 4]);
  });

  it('counts without reading records and caches past buckets', async () => {
    const cluster = new FakeCluster();
    cluster.topics.set('orders', [0, 0]);
    const ages = [250_000, 249_000, 100_000, 2_000];
    await cluster.add(ages.map((age, offset) => record(offset, { timestamp: now - age })));
    await cluster.add([record(0, { partition: 1, timestamp: now - 1_000 })]);
    const sampler = new HistogramSampler(cluster.connection.service);
    const histogram = await sampler.sample(request);
    assert.ok(histogram !== null);
    assert.equal(histogram.live, true);
    assert.equal(
      histogram.counts.reduce((sum, count) => sum + count, 0),
      5,
    );
    assert.equal(histogram.counts[0], 2);
    assert.equal(cluster.readings.size, 0);
    const before = cluster.requestCount;
    await sampler.sample({ ...request, now: now + 2_000 });
    assert.ok(cluster.requestCount - before < 12, `${cluster.requestCount - before} requests`);
  });

  it('covers the listed messages of an active topic, and counts those that are too old', async () => {
    const cluster = new FakeCluster();
    cluster.topics.set('orders', [0, 0]);
    const records = [5, now - 400_000, now - 1_000].map((timestamp, offset) => record(offset, { timestamp }));
    await cluster.add(records);
    const histogram = await new HistogramSampler(cluster.connection.service).sample({ ...request, records });
    assert.deepEqual([histogram?.counts.filter(Boolean), histogram?.outliers], [[1, 1], 1]);
  });

  it('caches the buckets of an idle partition until it grows', async () => {
    const cluster = new FakeCluster();
    cluster.topics.set('orders', [0, 0]);
    const sampler = new HistogramSampler(cluster.connection.service);
    await cluster.add([record(0, { timestamp: now - 250_000 }), record(1, { timestamp: now - 1_000 })]);
    await sampler.sample(request);
    await cluster.add([record(2, { timestamp: now })]);
    cluster.requestCount = 0;
    await sampler.sample(request);
    assert.ok(cluster.requestCount < 12, `${cluster.requestCount} requests`);
    await cluster.add([record(0, { partition: 1, timestamp: now - 249_000 })]);
    assert.equal((await sampler.sample(request))?.counts[0], 2);
  });

  it('covers the whole history of an idle topic, and returns null for an empty one', async () => {
    const cluster = new FakeCluster();
    cluster.topics.set('orders', [0, 0]);
    const sampler = new HistogramSampler(cluster.connection.service);
    assert.equal(await sampler.sample(request), null);
    await cluster.add([record(0, { timestamp: 5_000 }), record(1, { timestamp: 65_500 })]);
    const histogram = await sampler.sample(request);
    assert.deepEqual([histogram?.from, histogram?.stepMs, histogram?.live], [4_000, 2_000, false]);
    assert.equal(histogram?.counts.at(-1), 1);
  });

  const day = 24 * 3_600_000;
  const total = (counts: readonly number[] = []) => counts.reduce((sum, count) => sum + count, 0);

  for (const [label, timestamp] of [
    ['in microseconds', now * 1_000],
    ['near zero', 5],
  ] as const) {
    for (const outlierOffset of [0, 500, 1_000]) {
      it(`fills the chart although the timestamp at offset ${outlierOffset} is ${label}`, async () => {
        const cluster = new FakeCluster();
        cluster.topics.set('orders', [0, 0]);
        const records = Array.from({ length: 1_001 }, (_, offset) =>
          record(offset, { timestamp: offset === outlierOffset ? timestamp : now - day + offset * 60_000 }),
        );
        await cluster.add(records);
        const sampler = new HistogramSampler(cluster.connection.service);
        const histogram = await sampler.sample({ ...request, records });
        const { counts = [], outliers } = histogram ?? {};
        assert.ok(counts.length <= 61 && counts.filter((count) => count > 0).length >= 25, counts.join());
        // A timestamp that is too early is counted with its neighbours unless it comes first.
        const isDetected = timestamp > now || outlierOffset === 0;
        assert.deepEqual([total(counts), outliers], isDetected ? [1_000, 1] : [1_001, 0]);
        assert.ok(cluster.requestCount < 200, `${cluster.requestCount} requests`);
        const before = cluster.requestCount;
        await sampler.sample({ ...request, records, now: now + 2_000 });
        assert.equal(cluster.requestCount - before, 1);
      });
    }
  }

  it('counts records after a far-future timestamp, which Kafka cannot find by time', async () => {
    const cluster = new FakeCluster();
    cluster.topics.set('orders', [0, 0]);
    const records = Array.from({ length: 1_001 }, (_, offset) =>
      record(offset, { timestamp: offset === 0 ? now * 1_000 : now - day + offset * 60_000 }),
    );
    await cluster.add(records);
    const sampler = new HistogramSampler(cluster.connection.service);
    const histogram = await sampler.sample({ ...request, records: records.slice(-400) });
    const { live, counts = [], outliers } = histogram ?? {};
    assert.deepEqual([live, total(counts), outliers], [false, 1_000, 1]);
    assert.ok(Math.max(...counts) < 40, counts.join());
    const before = cluster.ranges.length;
    await cluster.add([record(1_001, { timestamp: now - 3_600_000 })]);
    await sampler.sample({ ...request, records: records.slice(-400) });
    assert.ok(before <= 40 && cluster.ranges.length - before <= 3, 'earlier reads are cached');
  });

  it('covers an idle topic on a cluster without max-timestamp lookups', async () => {
    const cluster = new FakeCluster();
    cluster.topics.set('orders', [0, 0]);
    const { service } = cluster.connection;
    const offsetsForTimes: typeof service.admin.offsetsForTimes = async (partitions, time) =>
      time === 'max-timestamp'
        ? { items: [], failures: [] }
        : await service.admin.offsetsForTimes(partitions, time);
    const olderService = { ...service, admin: { ...service.admin, offsetsForTimes } };
    await cluster.add([record(0, { timestamp: now - 3_600_000 })]);
    const sampler = new HistogramSampler(olderService);
    const idle = await sampler.sample(request);
    assert.deepEqual([idle?.live, idle?.counts[0]], [false, 1]);
    await cluster.add([record(0, { partition: 1, timestamp: now * 1_000 })]);
    const withOutlier = await sampler.sample(request);
    assert.deepEqual([withOutlier?.live, withOutlier?.counts[0], withOutlier?.outliers], [false, 1, 1]);
    await cluster.add([record(1, { timestamp: now - 1_000 })]);
    const written = await sampler.sample(request);
    assert.deepEqual([written?.live, written?.counts.reduce((sum, count) => sum + count)], [true, 1]);
  });
});
