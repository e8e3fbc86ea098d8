/** Tests the precedence of defaults, the cluster file and explicit options. */
import assert from 'node:assert/strict';
import type { ClusterFile } from '../../../../src/services/project/clusterFile.ts';
import { addInternalUser } from '../../../../src/services/project/internalUser.ts';
import { mergeServerOptions } from '../../../../src/services/project/mergeServerOptions.ts';

describe('mergeServerOptions', () => {
  const file: ClusterFile = {
    brokers: 2,
    port: 19_092,
    configs: { 'num.partitions': 1, 'auto.create.topics.enable': false, 'default.replication.factor': 2 },
    topics: { orders: { partitions: 4, replicationFactor: 2, configs: { 'retention.ms': 1 } }, audit: {} },
  };

  it('limits the replicas, with the replication factor that each topic gets', () => {
    const topics = Array.from({ length: 51 }, (_, index) => ({ name: `t${index}`, partitions: 10_000 }));
    const configs = { 'default.replication.factor': 2 };
    assert.equal(mergeServerOptions({}, { topics: topics.slice(1) }).topics.length, 50);
    assert.equal(mergeServerOptions({ configs }, { topics }).topics.length, 51);
    const error = /^RangeError: .* 1530000 replicas .* 1500000/;
    assert.throws(() => mergeServerOptions({}, { topics }), error);
    const replicated = topics.map((topic) => ({ ...topic, replicationFactor: 3 }));
    assert.throws(() => mergeServerOptions({ configs }, { topics: replicated }), error);
  });

  it('limits the partitions of the file and the options together', () => {
    const topics = Array.from({ length: 100 }, (_, index) => ({ name: `t${index}`, partitions: 10_000 }));
    assert.equal(mergeServerOptions({}, { topics, brokers: 1 }).topics.length, 100);
    assert.throws(() => mergeServerOptions(file, { topics }), /^RangeError: .* 1000005 .* 1000000/);
  });

  it('uses the defaults without a file', () => {
    assert.deepEqual(mergeServerOptions({}, { topics: [{ name: 'orders' }] }), {
      ports: [9092, 9093, 9094],
      autoCreateTopics: true,
      defaultPartitions: 3,
      defaultReplicationFactor: 3,
      memoryLimitMebibytes: 1024,
      topics: [{ name: 'orders', partitions: 3, configs: {} }],
    });
  });

  it('takes the values of the file for options that are not set', () => {
    const { ports, configs, topics } = mergeServerOptions(file, { brokers: undefined, port: undefined });
    assert.deepEqual(ports, [19_092, 19_093]);
    assert.equal(configs?.['auto.create.topics.enable'], 'false');
    assert.deepEqual(topics, [
      { name: 'orders', partitions: 4, replicationFactor: 2, configs: { 'retention.ms': '1' } },
      { name: 'audit', partitions: 1, configs: {} },
    ]);
  });

  it('lets explicit options override the file, including its configs and replication factors', () => {
    const { ports, configs, topics } = mergeServerOptions(file, {
      brokers: 1,
      port: 0,
      autoCreateTopics: true,
      defaultPartitions: 5,
      configs: { 'message.max.bytes': 10 },
      topics: [{ name: 'orders', partitions: 2 }],
    });
    assert.deepEqual(ports, [0]);
    assert.deepEqual(configs, { 'default.replication.factor': '1', 'message.max.bytes': '10' });
    assert.deepEqual(topics, [
      { name: 'audit', partitions: 5, configs: {} },
      { name: 'orders', partitions: 2, replicationFactor: 1, configs: { 'retention.ms': '1' } },
    ]);
  });

  it('starts the registry if the file needs one', () => {
    const schemas = { 'orders-value': 'order.avsc' };
    assert.equal(mergeServerOptions({ schemas }, {}).schemaRegistryPort, 8081);
    assert.equal(mergeServerOptions({ schemas }, { port: 0 }).schemaRegistryPort, 0);
    assert.equal(mergeServerOptions({ schemaRegistry: { port: 8085 } }, {}).schemaRegistryPort, 8085);
    assert.equal(mergeServerOptions({}, { schemaRegistryPort: 0 }).schemaRegistryPort, undefined);
  });

  it('rejects ports above the highest one', () => {
    assert.throws(() => mergeServerOptions({ port: 65_535 }, {}), /at most 65533/);
  });

  it('merges users by name, and enforces ACLs only if there are any', () => {
    const users = { alice: 'a', bob: 'b' };
    assert.equal(mergeServerOptions({ users }, {}).security?.authorizer, undefined);
    const acls = [{ user: 'alice', operations: ['Read'], topic: 'orders' }];
    const sasl = { mechanisms: ['PLAIN'], users: [{ name: 'bob', password: 'c' }], maxReauthMs: 0 } as const;
    assert.deepEqual(
      mergeServerOptions({ users, acls, superUsers: ['bob'] }, { security: { sasl } }).security,
      {
        sasl: { ...sasl, users: [{ name: 'alice', password: 'a' }, ...sasl.users] },
        authorizer: { superUsers: ['User:bob'], allowsWithoutAcl: false },
      },
    );
  });
});

describe('addInternalUser', () => {
  it('uses a new password for each start', () => {
    const options = mergeServerOptions({ users: { alice: 'a' } }, {});
    assert.notDeepEqual(addInternalUser(options).security, addInternalUser(options).security);
  });

  it('does not enable the passwords of other users on a cluster that accepts only tokens', () => {
    const sasl = { mechanisms: ['OAUTHBEARER'], users: [], maxReauthMs: 0 } as const;
    const { options } = addInternalUser(
      mergeServerOptions({ users: { alice: 'a' } }, { security: { sasl } }),
    );
    assert.deepEqual(
      options.security?.sasl?.users.map(({ name }) => name),
      ['eddy-internal'],
    );
  });
});
