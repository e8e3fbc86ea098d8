import assert from 'node:assert/strict';
import type { ConfigEntry, LogDir } from '../../../../src/client/adminService.ts';
import { brokerError } from '../../../../src/client/errors.ts';
import { type TopicDetailsAdmin, TopicDetailsCache } from '../../../../src/clusters/live/topicDetails.ts';
import { errorCodes } from '../../../../src/protocol/errors.ts';
import { SharedClusterFake } from './scheduler/sharedClusterFake.ts';

async function readDetails(admin: TopicDetailsAdmin): Promise<unknown> {
  const cache = new TopicDetailsCache();
  await cache.update(admin, await new SharedClusterFake(1, 0).service.metadata(), new Set(['t0']), 1_000);
  const details = cache.details.get('t0');
  return [details?.sizeBytes, details?.retention];
}

/** Brokers 1 and 2 both report these partition sizes. */
function createAdmin(sizes: readonly number[]): TopicDetailsAdmin {
  const replicas = sizes.map((bytes, partition) => ({
    topic: 't0',
    partition,
    bytes,
    lag: 0,
    future: false,
  }));
  const dir: LogDir = { path: '/data', error: undefined, totalBytes: 0, usableBytes: 0, replicas };
  const configs = Object.entries({
    'retention.ms': '60000',
    'retention.bytes': '-1',
    'cleanup.policy': 'delete',
  }).map(([name, value]) => ({ name, value }) as ConfigEntry);
  return {
    describeLogDirs: async () => ({ values: new Map([1, 2].map((id) => [id, [dir]])), errors: new Map() }),
    describeTopicConfigs: async () => ({ values: new Map([['t0', configs]]), errors: new Map() }),
  };
}

describe('the size and retention of a topic', () => {
  const retention = { ms: 60_000, bytes: -1, cleanupPolicy: 'delete' };

  it('counts only the leader replicas', async () => {
    assert.deepEqual(await readDetails(createAdmin([10, 20, 30])), [60, retention]);
  });

  it('has no size if a partition is missing', async () => {
    assert.deepEqual(await readDetails(createAdmin([10, 20])), [undefined, retention]);
  });

  it('has the retention if only the size is denied', async () => {
    const errors = new Map([[1, brokerError(errorCodes.CLUSTER_AUTHORIZATION_FAILED)]]);
    const admin = { ...createAdmin([]), describeLogDirs: async () => ({ values: new Map(), errors }) };
    assert.deepEqual(await readDetails(admin), ['denied', retention]);
  });
});
