import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { ConfigEntry, LogDir } from '../../../../../src/client/adminService.ts';
import { brokerError } from '../../../../../src/client/errors.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import {
  type TopicDetailsAdmin,
  TopicDetailsCache,
} from '../../../../../src/services/clusters/live/topicDetails.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { SharedClusterFake } from './scheduler/sharedClusterFake.ts';

async function readDetails(admin: TopicDetailsAdmin): Promise<unknown> {
  const cache = new TopicDetailsCache();
  await cache.update(admin, await new SharedClusterFake(1, 0).service.metadata(), new Set(['t0']), 1_000);
  const details = cache.details.get('t0');
  return [details?.sizeBytes, details?.retention];
}

/** Brokers 1 and 2 both report these partition sizes. */
function createAdmin(sizes: readonly number[], future = false): TopicDetailsAdmin {
  const replicas = sizes.map((bytes, partition) => ({
    topic: 't0',
    partition,
    bytes,
    lag: 0,
    future,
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

  it('does not count a copy that is moving to another log directory', async () => {
    assert.deepEqual(await readDetails(createAdmin([10, 20, 30], true)), [undefined, retention]);
  });

  for (const [name, expected] of [
    ['TOPIC_AUTHORIZATION_FAILED', 'denied'],
    ['REQUEST_TIMED_OUT', undefined],
  ] as const) {
    it(`has the size if the configs fail with ${name}`, async () => {
      const admin = createAdmin([10, 20, 30]);
      const errors = new Map([['t0', brokerError(errorCodes[name])]]);
      admin.describeTopicConfigs = async () => ({ values: new Map(), errors });
      assert.deepEqual(await readDetails(admin), [60, expected]);
    });
  }

  for (const missing of ['retention.ms', 'retention.bytes', 'cleanup.policy']) {
    it(`has no retention without ${missing}`, async () => {
      const admin = createAdmin([10, 20, 30]);
      const { values, errors } = await admin.describeTopicConfigs(['t0']);
      const configs = [...values.values()].flat().filter(({ name }) => name !== missing);
      admin.describeTopicConfigs = async () => ({ values: new Map([['t0', configs]]), errors });
      assert.deepEqual(await readDetails(admin), [60, undefined]);
    });
  }
});

describe('TopicDetailsCache', () => {
  useFakeClock();
  let fake: SharedClusterFake;
  let cache: TopicDetailsCache;

  beforeEach(() => {
    fake = new SharedClusterFake(250, 0);
    cache = new TopicDetailsCache();
  });

  /** Returns the topics that have details. */
  async function show(...names: readonly string[]): Promise<readonly string[]> {
    await cache.update(fake.service.admin, await fake.service.metadata(), new Set(names), 1_000);
    return [...cache.details.keys()];
  }

  it('reads 200 topics per poll, starting with the unread ones', async () => {
    assert.equal((await show(...fake.topics)).length, 200);
    mock.timers.tick(1);
    assert.equal((await show(...fake.topics)).length, 250);
  });

  it('retains a topic that has left the screen, unless it was deleted', async () => {
    await show('t0', 't1');
    fake.topics.shift();
    assert.deepEqual(await show('t2', 'unknown'), ['t1', 't2']);
  });

  it('discards all details when it expires, and reads the visible ones once', async () => {
    await show('t0', 't1');
    cache.expire();
    assert.deepEqual([await show('t0'), await show('t0')], [['t0'], ['t0']]);
    cache.expire();
    assert.deepEqual([await show(), fake.count(/^sizes$/)], [[], 2]);
  });
});
