import assert from 'node:assert/strict';
import { compatibilityPartitioner, defaultPartitioner } from '@platformatic/kafka';
import kafkajs from 'kafkajs';
import type { SampledMessage } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import { type HashName, hashKey } from '../../../../../src/cluster/diagnosis/keyHashes.ts';
import { mixedPartitioners } from '../../../../../src/cluster/diagnosis/rules/mixedPartitioners.ts';
import { FakeCluster, fakeGroup, fakeMember } from '../fakeCluster.ts';

const java = { clientId: 'shop', family: 'java' } as const;
const python = { clientId: 'import', family: 'librdkafka' } as const;
const orders = { topic: 'orders', partition: 0 };

describe('mixed-partitioners', () => {
  type Partitioner = (key: Buffer, index: number) => number;
  const byHash =
    (hash: HashName, count: number): Partitioner =>
    (key) =>
      hashKey(key)[hash] % count;

  function setUp(partitionCount: number, prefix = 'customer') {
    const cluster = new FakeCluster(mixedPartitioners);
    cluster.createTopic('orders', partitionCount);
    const publish = (partitioner: Partitioner, publisher?: SampledMessage['publisher'], from = 0) => {
      for (let index = from; index < from + 40; index++) {
        const key = Buffer.from(`${prefix}-${index}`);
        cluster.append({ ...orders, partition: partitioner(key, index) }, { key, publisher });
      }
      return cluster.run(1);
    };
    return { cluster, publish };
  }

  it('computes the published check values of CRC-32 and FNV-1a', () => {
    assert.equal(hashKey(Buffer.from('123456789')).CRC32, 0xcbf43926);
    assert.equal(hashKey(Buffer.from('foobar'))['FNV-1a'], Math.abs(0xbf9cf968 | 0));
  });

  it('names the hash of each client, until one client changes it', () => {
    const { publish } = setUp(3);
    assert.deepEqual(publish(byHash('murmur2', 3), java), []);
    const [problem] = publish(byHash('CRC32', 3), python);
    assert.match(
      `${problem?.message} ${problem?.fix}`,
      /shop uses murmur2.*import uses CRC32.*murmur2_random/,
    );
    assert.deepEqual(publish(byHash('murmur2', 3), python), []);
  });

  it('works without publishers, and forgets old messages', () => {
    const { cluster, publish } = setUp(6);
    publish(byHash('murmur2', 6));
    assert.match(publish(byHash('FNV-1a', 6))[0]?.fix ?? '', /sarama\.NewMurmur2Partitioner/);
    assert.deepEqual(cluster.run(300), []);
  });

  it('accepts a changed partition count, round robin and explicit partitions', () => {
    for (let seed = 0; seed < 100; seed++) {
      const count = 2 + (seed % 5);
      for (const other of [
        byHash('murmur2', count - 1),
        (_, index) => index % count,
        () => 0,
      ] as Partitioner[]) {
        const { publish } = setUp(count, `key${seed}`);
        publish(byHash('murmur2', count), java);
        assert.deepEqual(publish(other, python), []);
      }
    }
  });

  it('recognises the legacy partitioner of KafkaJS', () => {
    const partitioner = kafkajs.Partitioners.LegacyPartitioner();
    const partitionMetadata = Array.from({ length: 7 }, (_, partitionId) => ({
      ...{ partitionId, partitionErrorCode: 0, leader: 1, replicas: [1], isr: [1] },
    }));
    // The prefixes cover every length of the last block.
    for (const prefix of ['', 'a', 'ab', 'abc', 'customer', '주문']) {
      const { publish } = setUp(7, prefix);
      publish(byHash('murmur2', 7), java);
      const [problem] = publish(
        (key) => partitioner({ topic: 'orders', partitionMetadata, message: { key, value: null } }),
        { clientId: 'web', family: 'kafkajs' },
      );
      assert.match(`${problem?.message} ${problem?.fix}`, /web uses LegacyPartitioner.*DefaultPartitioner/);
    }
  });

  it('recognises the default partitioner of @platformatic/kafka, and accepts its compatible one', () => {
    const { publish } = setUp(7);
    const web = { clientId: 'web', family: 'platformatic' } as const;
    const message = { topic: 'orders' };
    publish(byHash('murmur2', 7), java);
    const [problem] = publish((key) => defaultPartitioner(message, key) % 7, web);
    assert.match(
      `${problem?.message} ${problem?.fix}`,
      /web uses unsigned murmur2.*compatibilityPartitioner/,
    );
    assert.deepEqual(
      publish((key) => compatibilityPartitioner(message, key) % 7, web),
      [],
    );
  });

  describe('with two input topics', () => {
    const joinStore = 'stats-KSTREAM-JOINTHIS-0000000004-store-changelog';

    function run(
      hash: HashName,
      internalTopics: readonly string[],
      clientId = 'stats-StreamThread-1-consumer',
      publisher: SampledMessage['publisher'] = java,
    ) {
      const { cluster, publish } = setUp(3);
      for (const name of ['clicks', ...internalTopics]) cluster.createTopic(name, 3);
      for (let index = 0; index < 40; index++) {
        const key = Buffer.from(`customer-${index}`);
        cluster.append({ topic: 'clicks', partition: hashKey(key)[hash] % 3 }, { key, publisher: python });
      }
      cluster.run(1);
      publish(byHash('murmur2', 3), publisher);
      const inputs = ['orders', 'clicks', ...internalTopics.filter((name) => name.endsWith('-repartition'))];
      const assignment = inputs.map((topic) => ({ topic, partition: 0 }));
      cluster.groups = [fakeGroup('stats', [fakeMember(clientId, ...assignment)])];
      return cluster.run(1);
    }

    it('reports the inputs of a join of streams, or of a stream and a table', () => {
      for (const store of [joinStore, 'stats-clicks-STATE-STORE-0000000001-changelog']) {
        const [problem, ...others] = run('CRC32', [
          store,
          'stats-KSTREAM-AGGREGATE-STATE-STORE-0000000009-repartition',
        ]);
        assert.match(
          `${problem?.message} ${problem?.fix}`,
          /stats reads orders and clicks.*shop uses murmur2.*import uses CRC32.*murmur2_random/,
        );
        assert.deepEqual([problem?.subject.topic, others], ['clicks', []]);
      }
    });

    it('does not report a join whose input is mixed itself, has another partition count, or has no keys', () => {
      const { cluster } = mix();
      const inputs = { clicks: 3, views: 6, likes: 3, shares: 3 };
      for (const [name, count] of Object.entries({ ...inputs, [joinStore]: 3 }))
        cluster.createTopic(name, count);
      for (let index = 0; index < 40; index++) {
        const key = Buffer.from(`customer-${index}`);
        cluster.append({ topic: 'clicks', partition: hashKey(key).CRC32 % 3 }, { key });
        cluster.append({ topic: 'views', partition: hashKey(key).murmur2 % 3 }, { key });
      }
      const assignment = ['orders', ...Object.keys(inputs)].map((topic) => ({ topic, partition: 0 }));
      cluster.groups = [fakeGroup('stats', [fakeMember('stats-StreamThread-1-consumer', ...assignment)])];
      assert.deepEqual(
        cluster.run().map(({ key }) => key),
        ['orders'],
      );
    });

    it('reports two producers that have the same client ID', () => {
      assert.equal(run('CRC32', [joinStore], undefined, python).length, 1);
    });

    it('accepts one partitioner, a group without a join, and repartitioned inputs', () => {
      assert.deepEqual(run('murmur2', [joinStore]), []);
      assert.deepEqual(run('CRC32', ['stats-counts-changelog']), []);
      assert.deepEqual(run('CRC32', [joinStore], 'audit'), []);
      assert.deepEqual(run('CRC32', [joinStore, 'stats-clicks-repartition']), []);
    });
  });

  it('retains a bounded number of keys', () => {
    const { publish } = setUp(3);
    for (let from = 0; from < 2_000; from += 40) publish(byHash('murmur2', 3), java, from);
    assert.deepEqual(publish(byHash('CRC32', 3), python, 0), []);
    assert.equal(publish(byHash('CRC32', 3), python, 1_960).length, 1);
  });

  function mix(partitionCount = 3) {
    const scenario = setUp(partitionCount);
    scenario.publish(byHash('murmur2', partitionCount), java);
    scenario.publish(byHash('CRC32', partitionCount), python);
    return scenario;
  }

  it('ends when the topic is deleted or gets more partitions', () => {
    for (const topics of [[], [{ name: 'orders', id: 'orders-id', partitionCount: 4 }]]) {
      const { cluster } = mix(2);
      assert.equal(cluster.run().length, 1);
      cluster.topics = topics;
      assert.deepEqual(cluster.run(), []);
    }
  });

  it('ends when the first client changes its hash, but not for new keys of another client', () => {
    const { publish } = mix();
    assert.equal(publish(byHash('CRC32', 3), { ...java, clientId: 'other' }, 40).length, 1);
    assert.equal(publish(byHash('CRC32', 3), { ...java, family: 'go' }, 80).length, 1);
    assert.deepEqual(publish(byHash('CRC32', 3), java, 120), []);
  });

  it('skips missing, empty and long keys', () => {
    const { cluster } = mix();
    for (const partition of [0, 1, 2])
      cluster.append({ ...orders, partition }, {}, { key: Buffer.of() }, { key: Buffer.alloc(257) });
    assert.equal(cluster.run().length, 1);
  });

  it('does not read a topic with one partition', () => {
    const { cluster, publish } = setUp(1);
    cluster.readMessages = () => assert.fail('The rule must not read.');
    assert.deepEqual(
      publish(() => 0),
      [],
    );
  });

  it('needs more keys than chance explains, and counts those that are in two partitions', () => {
    const { cluster, publish } = setUp(3);
    publish(byHash('murmur2', 3), java);
    const keys = Array.from({ length: 40 }, (_, index) => Buffer.from(`customer-${index}`));
    const moved = keys.filter((key) => hashKey(key).CRC32 % 3 !== hashKey(key).murmur2 % 3);
    for (const key of moved.slice(0, 7)) {
      assert.deepEqual(cluster.run(), []);
      cluster.append({ ...orders, partition: hashKey(key).CRC32 % 3 }, { key, publisher: python });
    }
    assert.equal(cluster.run()[0]?.evidence.keyCount, 7);
    assert.equal(publish(byHash('CRC32', 3), python, 40)[0]?.evidence.keyCount, 7);
  });
});
