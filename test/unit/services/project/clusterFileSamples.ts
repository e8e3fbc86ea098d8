/** Sample cluster files, shared by the tests of the parser, the formatter and the JSON schema. */
import type { ClusterFile } from '../../../../src/services/project/clusterFile.ts';

export const completeClusterFile: ClusterFile = {
  brokers: 3,
  port: 9092,
  sasl: false,
  listeners: [{ port: 9192, advertisedHost: 'proxy', advertisedPort: [7001, 7002, 7003], sasl: true }],
  configs: { 'num.partitions': 1, 'auto.create.topics.enable': false },
  topics: {
    orders: { partitions: 3, replicationFactor: 2, configs: { 'cleanup.policy': 'compact' } },
    log: {},
  },
  schemaRegistry: { port: 8085, compatibility: 'FULL' },
  schemas: { 'orders-value': ['v1.avsc', 'v2.avsc'], 'log-value': 'v1.avsc' },
  seed: ['kafka/seed.kafka'],
  users: { alice: 'secret', admin: 'secret' },
  acls: [
    { user: 'alice', operations: ['Read', 'Write'], topic: 'orders*' },
    { user: 'alice', operations: ['Alter'], cluster: true, deny: true },
    { user: 'alice', operations: ['Read'], group: '*' },
    { user: 'alice', operations: ['Write'], transactionalId: 'tx' },
  ],
  superUsers: ['admin'],
  terminalVariables: true,
  disabledRules: ['skipped-messages'],
  containers: {
    host: 'kafka',
    port: 29092,
    loopbackPort: 20000,
    sasl: false,
    listeners: [{ host: ['kafka-1', 'kafka-2', 'kafka-3'], port: 9092 }],
    schemaRegistry: { host: 'registry', port: 8081 },
  },
};

const acl = { user: 'alice', operations: ['Read'] };

/** Each file has one problem. */
export const invalidClusterFiles: readonly (readonly [content: unknown, message: RegExp])[] = [
  [{ disabledRules: ['stuck-consumers'] }, /Did you mean "stuck-consumer"/],
  [[], /^The file must be an object/],
  [{ topic: {} }, /^Unknown key "topic"\. Did you mean "topics"\?$/],
  [{ constructor: 1 }, /^Unknown key "constructor"\. The allowed keys are: brokers, port,/],
  [{ brokers: 10 }, /^"brokers" must be a whole number from 1 to 9\.$/],
  [{ port: '9092' }, /without quotes/],
  [{ configs: { a: ['b'] } }, /^"configs\.a" must be a string, a number or a boolean/],
  [{ topics: ['orders'] }, /^"topics" must be an object such as/],
  [{ topics: { 'a b': {} } }, /^Topic names cannot contain " "/],
  [{ topics: { '..': {} } }, /not a valid topic name/],
  [{ topics: { a: { partitions: 1.5 } } }, /^"topics\.a\.partitions" must be a whole number/],
  [{ topics: { a: { 'replication-factor': 1 } } }, /Did you mean "replicationFactor"/],
  [{ schemaRegistry: { compatibility: 'backward' } }, /Did you mean "BACKWARD"/],
  [{ schemas: { a: [] } }, /must be a list/],
  [{ schemas: { a: '/a.avsc' } }, /must be relative/],
  [{ seed: ['kafka\\a.kafka'] }, /forward slashes/],
  [{ users: { alice: '' } }, /must be a password/],
  [{ acls: [acl] }, /^"acls\[0\]" has no resource\. Add one of: topic, group/],
  [{ acls: [{ ...acl, topic: 'a', group: 'b' }] }, /several resources/],
  [{ acls: [{ ...acl, topic: '*.a' }] }, /a prefix such as/],
  [{ acls: [{ ...acl, cluster: false }] }, /must be true/],
  [{ acls: [{ ...acl, operations: ['read'], topic: 'a' }] }, /Did you mean "Read"/],
  [{ containers: { host: 'kafka' } }, /^"containers" has no "port"/],
  [{ containers: { host: 'kafka:1', port: 1 } }, /must be a host name/],
  [{ listeners: [{}] }, /has no "port"/],
  [{ listeners: Array(9).fill({ port: 1 }) }, /more than 8 entries/],
];
