/** Tests the listeners that a cluster file declares: their ports, their security and their conflicts. */
import assert from 'node:assert/strict';
import { addFileListeners } from '../../../../src/services/project/addFileListeners.ts';
import type { ClusterFile } from '../../../../src/services/project/clusterFile.ts';
import { assignContainerPorts } from '../../../../src/services/project/containerAccess.ts';
import { listHostPorts } from '../../../../src/services/project/listHostPorts.ts';
import { mergeServerOptions } from '../../../../src/services/project/mergeServerOptions.ts';
import { parseClusterFile } from '../../../../src/services/project/parseClusterFile.ts';

const kafka = { host: 'kafka', port: 9092 };
const listProblems = (file: ClusterFile) =>
  parseClusterFile(JSON.stringify(file)).problems.map(({ message }) => message);

describe('the listeners of a cluster file', () => {
  it('advertises the address of a proxy, also for more brokers than the file declares', () => {
    const listeners = [{ port: [7000, 7100], advertisedHost: 'proxy', advertisedPort: 8000, sasl: false }];
    const content = { brokers: 2, listeners };
    const options = addFileListeners(mergeServerOptions(content, { brokers: 3 }), { content, root: '/shop' });
    const brokers = [7000, 7100, 7101].map((loopbackPort, index) => ({
      host: 'proxy',
      port: 8000 + index,
      loopbackPort,
    }));
    assert.deepEqual(options.listeners, [{ brokers, skipsSasl: true }]);
  });

  it('gives each broker its own host name, and each listener its own ports and sockets', () => {
    const listeners = [{ host: ['kafka-1', 'kafka-2'], port: 9092 }];
    const ports = assignContainerPorts({
      brokers: 2,
      containers: { ...kafka, loopbackPort: 20_000, listeners },
    });
    assert.deepEqual(
      ports.listeners
        .flat()
        .map((entry) => `${entry.host}:${entry.port} ${entry.loopbackPort} ${entry.socketName}`),
      [
        'kafka:9092 20000 broker-1.sock',
        'kafka:9093 20001 broker-2.sock',
        'kafka-1:9092 19102 listener-2-broker-1.sock',
        'kafka-2:9092 19103 listener-2-broker-2.sock',
      ],
    );
  });

  it('lists every loopback port once', () => {
    const schemaRegistry = { host: ['a', 'b'], port: [80, 8081], loopbackPort: 20_000 };
    const file = { brokers: 1, listeners: [{ port: 29_092 }], containers: { ...kafka, schemaRegistry } };
    assert.deepEqual(listHostPorts(file), [9092, 8081, 20_000, 19_092, 29_092]);
  });

  it('makes the login on the first listener optional, unless an option requires it', () => {
    const file = { users: { app: 'secret' }, sasl: false };
    const sasl = { mechanisms: ['PLAIN' as const], users: [], maxReauthMs: 0 };
    assert.equal(mergeServerOptions(file, {}).security?.sasl?.isOptional, true);
    assert.equal(mergeServerOptions(file, { security: { sasl } }).security?.sasl?.isOptional, undefined);
  });

  const conflicts: readonly (readonly [ClusterFile, RegExp])[] = [
    [{ listeners: [{ port: 9093 }] }, /^"port" and "listeners\[0\].port" both use 9093/],
    [{ schemaRegistry: true, listeners: [{ port: 8080 }] }, /^"schemaRegistry.port" and .* 8081/],
    [{ containers: { ...kafka, loopbackPort: 9092 } }, /"containers.loopbackPort" both use 9092/],
    [{ containers: kafka, listeners: [{ port: 19_092 }] }, /^"containers.loopbackPort" and .* 19092/],
    [{ containers: { ...kafka, listeners: [{ host: 'Kafka', port: 9094 }] } }, /both use kafka:9094/],
    [{ containers: { host: ['a', 'b', 'a'], port: 9092 } }, /uses a:9092 twice/],
    [{ listeners: [{ port: 7000, advertisedPort: [1, 2, 2] }] }, /advertisedPort" uses 2 twice/],
    [{ listeners: [{ port: [7000] }] }, /needs one entry per broker, and "brokers" is 3/],
    [{ listeners: [{ port: 65_535 }] }, /port 65536, which does not exist/],
    [{ listeners: [{ port: 7000, sasl: true }] }, /SASL needs users/],
  ];
  for (const [file, message] of conflicts) {
    it(`rejects ${JSON.stringify(file)}`, () => {
      const problems = listProblems(file);
      assert.equal(problems.length, 1, problems.join('\n'));
      assert.match(problems.join(), message);
    });
  }

  it('accepts an overlap that options can resolve', () => {
    assert.deepEqual(listProblems({ schemaRegistry: { port: 9093 } }), []);
  });
});
