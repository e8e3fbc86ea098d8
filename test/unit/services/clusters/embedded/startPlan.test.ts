/** Tests how the settings and the cluster file are combined for a start in the editor. */
import assert from 'node:assert/strict';
import { noSecurity } from '../../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import {
  isContainerPort,
  toServerOptions,
  withFallbackPorts,
} from '../../../../../src/services/clusters/embedded/serverOptions.ts';
import {
  findRestartReason,
  listMovableBrokerPorts,
  planStart,
  usesDefaultRegistryPort,
} from '../../../../../src/services/clusters/embedded/startPlan.ts';
import { addFileListeners } from '../../../../../src/services/project/addFileListeners.ts';
import type { ClusterFile } from '../../../../../src/services/project/clusterFile.ts';
import { mergeServerOptions } from '../../../../../src/services/project/mergeServerOptions.ts';
import { defaults, createStartSources as sources } from './createStartSources.ts';

const containers = { host: 'kafka', port: 29_092 };

describe('listMovableBrokerPorts', () => {
  it('excludes the first port, and the ports that the user or the file has set', () => {
    const starts = [
      sources({}),
      sources({}, { port: 9092 }),
      sources({ port: 9092 }),
      sources({ containers }),
    ];
    assert.deepEqual(
      starts.map((start) => listMovableBrokerPorts(start, planStart(start).options)),
      [[9093, 9094], [], [], []],
    );
  });
});

describe('planStart', () => {
  const file: ClusterFile = {
    brokers: 2,
    port: 9192,
    configs: { 'num.partitions': 1 },
    topics: { orders: { replicationFactor: 2 } },
    schemas: { 'orders-value': 'order.avsc' },
    containers,
    listeners: [{ port: 9292 }],
  };

  it('uses only the settings without a file', () => {
    const expected = { ...toServerOptions(defaults, '/data'), security: {} };
    assert.deepEqual(planStart(sources(undefined)).options, expected);
  });

  it('applies the current setting for the process look-up at each start', () => {
    for (const content of [file, undefined]) {
      const { options } = planStart(sources(content, { processLookup: false }));
      assert.equal(options.processLookup, false);
      assert.equal(planStart(sources(content), options).options.processLookup, undefined);
    }
  });

  it('gives the options of eddy broker --fast-rejoin if no setting is set', () => {
    const expected = addFileListeners(
      mergeServerOptions(file, { fastRejoin: true, diskLimitMebibytes: undefined, startedBy: 'editor' }),
      {
        content: file,
        root: '/shop',
      },
    );
    assert.deepEqual(planStart(sources(file)).options, {
      ...expected,
      clusterFile: '/shop/.eddy/cluster.json',
      hasSeedFiles: false,
    });
  });

  it('lets the file turn off fast rejoin, unless the setting is explicit', () => {
    const strictFile = { configs: { 'eddy.fast.rejoin': false } };
    assert.deepEqual(planStart(sources(strictFile)).options.configs, { 'eddy.fast.rejoin': 'false' });
    assert.equal(planStart(sources(strictFile, { fastRejoin: true })).options.configs, undefined);
    assert.equal(planStart(sources(file, { fastRejoin: false })).options.fastRejoin, false);
  });

  it('lets explicit settings override the file, even if they equal the defaults', () => {
    const explicit = { brokers: 1, port: 9092, defaultPartitions: 3, schemaRegistryPort: 0 };
    const { options } = planStart(sources(file, explicit));
    assert.deepEqual(options.ports, [9092]);
    assert.deepEqual(options.topics, [{ name: 'orders', partitions: 3, replicationFactor: 1, configs: {} }]);
    assert.equal(options.schemaRegistryPort, undefined);
    assert.equal(options.containers?.listeners[0]?.brokers.length, 1);
  });

  it('needs no restart for a file with only disabledRules that 0.12.0 has stored with empty topics', () => {
    const rules = { disabledRules: ['skipped-messages'] };
    assert.equal(findRestartReason(sources({ ...rules, topics: {} }), sources(rules).file), undefined);
  });

  it('leaves the registry to the settings if the file has only disabledRules', () => {
    const rules = { disabledRules: ['skipped-messages'] };
    const starts = [
      sources(rules),
      sources({ disabledRules: [] }, { port: 0 }),
      sources(rules, { schemaRegistryPort: 0 }),
      sources({ ...rules, topics: {} }),
    ];
    const ports = starts.map((start) => planStart(start).options.schemaRegistryPort);
    assert.deepEqual(ports, [8081, 8081, undefined, undefined]);
  });

  it("limits the settings' replication factor by the file's number of brokers", () => {
    const { options } = planStart(sources({ brokers: 5 }, { defaultReplicationFactor: 7 }));
    assert.equal(options.defaultReplicationFactor, 5);
  });

  it('keeps the brokers and ports of the previous run, and takes the storage from the settings', () => {
    const previous = planStart(sources(file, { persistence: 'workspace' })).options;
    const { options } = planStart(sources({ brokers: 5, port: 1234, configs: { a: 1 } }), previous);
    assert.deepEqual([options.ports, options.storage], [[9192, 9193], undefined]);
    const stored = planStart(sources(undefined, { persistence: 'workspace' }), options);
    assert.deepEqual(stored.options.storage, previous.storage);
    assert.deepEqual(options.configs, { a: '1' });
  });

  it('drops the values of a file that the previous run had', () => {
    const { options } = planStart(sources(undefined), planStart(sources(file)).options);
    assert.deepEqual(
      [options.configs, options.listeners, options.containers, options.topics],
      [undefined, undefined, undefined, []],
    );
  });

  it("connects as an internal super user, and attaches as the file's super user", () => {
    const acls = [{ user: 'app', operations: ['Read'], topic: 'orders' }];
    const plan = planStart(sources({ users: { app: 'a', admin: 'b' }, superUsers: ['admin'], acls }));
    const { sasl } = plan.security.internalClient;
    assert.ok(sasl !== undefined && 'password' in sasl);
    assert.deepEqual(plan.options.security?.sasl?.users.at(-1), {
      name: sasl.username,
      password: sasl.password,
    });
    assert.ok(plan.options.security?.authorizer?.superUsers.includes(`User:${sasl.username}`));
    assert.deepEqual(plan.attachClient.sasl, {
      mechanism: 'SCRAM-SHA-512',
      username: 'admin',
      password: 'b',
    });
    assert.equal(plan.security.settings.protocol, 'SASL_PLAINTEXT');
    assert.deepEqual(plan.security.settings.users, ['app', 'admin']);
    assert.equal(plan.security.keys.passwords.get('app'), 'a');
  });

  it('omits the users of the settings if only the file turns on SASL, because they cannot log in', () => {
    const security = { ...noSecurity, settings: { ...noSecurity.settings, users: ['app'] } };
    const plan = planStart({ ...sources({ users: { admin: 'a' } }), security });
    assert.deepEqual(plan.security.settings.users, ['admin']);
  });

  it('never offers the ports of the additional listeners as other ports', () => {
    const { options } = planStart(sources({ brokers: 1, containers, listeners: [{ port: 39_092 }] }));
    assert.deepEqual([isContainerPort(options, 19_092), isContainerPort(options, 9092)], [true, false]);
    assert.deepEqual(
      withFallbackPorts(options).map(({ ports }) => ports),
      [[29_092], [0]],
    );
  });
});

describe('usesDefaultRegistryPort', () => {
  it('is false if the user or the file has set the port', () => {
    assert.equal(usesDefaultRegistryPort(sources({ schemaRegistry: true })), true);
    assert.equal(usesDefaultRegistryPort(sources({ schemaRegistry: { port: 8081 } })), false);
    assert.equal(usesDefaultRegistryPort(sources(undefined, { schemaRegistryPort: 8081 })), false);
  });
});

describe('findRestartReason', () => {
  const cases: readonly (readonly [ClusterFile, string | undefined])[] = [
    [{ topics: { orders: {} }, seed: ['a.kafka'], terminalVariables: true }, undefined],
    [{ disabledRules: ['stuck-consumer'] }, undefined],
    [{ brokers: 1 }, 'brokers'],
    [{ port: 9192 }, 'ports'],
    [{ configs: { 'num.partitions': 1 } }, 'options'],
    [{ users: { app: 'a' } }, 'options'],
    [{ containers }, 'options'],
    [{ listeners: [{ port: 29_092 }] }, 'options'],
    [{ listeners: [] }, undefined],
    [{ schemas: { 'orders-value': 'order.avsc' } }, 'options'],
  ];
  for (const [content, reason] of cases) {
    it(`returns ${reason} for ${Object.keys(content).join(', ')}`, () => {
      assert.equal(findRestartReason(sources({}), sources(content).file), reason);
    });
  }

  it('ignores a key that a setting overrides', () => {
    assert.equal(findRestartReason(sources({}, { brokers: 3 }), sources({ brokers: 1 }).file), undefined);
  });

  it('keeps a running registry unless the file disables it', () => {
    assert.equal(findRestartReason(sources(undefined), sources({}).file), undefined);
    assert.equal(findRestartReason(sources(undefined), sources({ schemaRegistry: false }).file), 'options');
  });
});
