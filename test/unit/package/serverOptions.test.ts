/** The validation and the defaults of the options of `startCluster`. */
import assert from 'node:assert/strict';
import type { ClusterOptions } from '../../../src/package/index.d.cts';
import { parseClusterOptions } from '../../../src/package/serverOptions.ts';

describe('parseClusterOptions', () => {
  it('defaults to three brokers on free ports, without storage or security', () => {
    assert.deepEqual(parseClusterOptions({}), {
      ports: [0, 0, 0],
      autoCreateTopics: true,
      defaultPartitions: 3,
      defaultReplicationFactor: 3,
      memoryLimitMebibytes: 1024,
      diskLimitMebibytes: undefined,
      startedBy: 'package',
      topics: [],
    });
  });

  it('limits the default replication factor to the number of brokers', () => {
    assert.equal(parseClusterOptions({ brokers: 2 }).defaultReplicationFactor, 2);
  });

  it('applies the default partition count to a topic, and converts its configs to strings', () => {
    const { topics } = parseClusterOptions({
      defaultPartitions: 5,
      topics: { orders: { configs: { 'retention.ms': 1 } } },
    });
    assert.deepEqual(topics, [{ name: 'orders', partitions: 5, configs: { 'retention.ms': '1' } }]);
  });

  it('accepts super users with and without the principal type', () => {
    const { security } = parseClusterOptions({ authorizer: { superUsers: ['admin', 'User:root'] } });
    assert.deepEqual(security?.authorizer, {
      superUsers: ['User:admin', 'User:root'],
      allowsWithoutAcl: false,
    });
  });

  it('requires no users if OAUTHBEARER is the only mechanism', () => {
    assert.deepEqual(
      parseClusterOptions({ sasl: { mechanisms: ['OAUTHBEARER'] } }).security?.sasl?.tokens,
      {},
    );
  });

  const invalid: readonly (readonly [ClusterOptions, RegExp])[] = [
    [{ brokers: 10 }, /brokers must be a whole number from 1 to 9/],
    [{ defaultPartitions: 1.5 }, /defaultPartitions must be a whole number of 1 or more/],
    [{ memoryLimit: 15 }, /memoryLimit .* 16 or more/],
    [{ brokers: 2, defaultReplicationFactor: 3 }, /defaultReplicationFactor .* from 1 to 2/],
    [{ flush: 'always' }, /flush requires dataDirectory/],
    [{ sasl: { mechanisms: [] } }, /sasl.mechanisms is empty/],
    [{ sasl: { mechanisms: ['OAUTHBEARER', 'PLAIN'] } }, /sasl.users is empty/],
  ];
  for (const [options, message] of invalid) {
    it(`rejects ${JSON.stringify(options)}`, () => {
      assert.throws(() => parseClusterOptions(options), { name: 'RangeError', message });
    });
  }
});

describe('the diskLimit option', () => {
  it('is at least 16 MiB, or 0 for a temporary cluster', () => {
    assert.equal(parseClusterOptions({ diskLimit: 64 }).diskLimitMebibytes, 64);
    assert.equal(parseClusterOptions({ diskLimit: 0 }).diskLimitMebibytes, 0);
    assert.throws(() => parseClusterOptions({ diskLimit: 15 }), /16 or more/);
    assert.throws(() => parseClusterOptions({ dataDirectory: 'data', diskLimit: 0 }), /16 or more/);
  });
});
