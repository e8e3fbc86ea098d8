/** Tests the ports that are derived from a cluster file. */
import assert from 'node:assert/strict';
import {
  containerListenerOptions,
  listContainerPorts,
} from '../../../../src/services/project/containerAccess.ts';

const containers = { host: 'kafka', port: 29092, schemaRegistry: { host: 'registry', port: 8081 } };

describe('container access', () => {
  it('opens nothing for a file without containers', () => {
    assert.equal(containerListenerOptions({}, '/project'), undefined);
    assert.deepEqual(listContainerPorts({}), []);
  });

  it("derives the loopback ports from the file's port", () => {
    const loopbackPorts = (port: number): unknown => {
      const options = containerListenerOptions({ port, brokers: 2, containers }, '/project');
      return [...(options?.schemaRegistry ?? []), ...(options?.listeners[0]?.brokers ?? [])].map(
        (entry) => entry.loopbackPort,
      );
    };
    assert.deepEqual(loopbackPorts(9092), [19091, 19092, 19093]);
    assert.deepEqual(loopbackPorts(0), [19091, 19092, 19093]);
    assert.deepEqual(loopbackPorts(65000), [54999, 55000, 55001]);
  });

  it("lists the brokers' addresses before the registry's", () => {
    assert.deepEqual(
      listContainerPorts({ brokers: 2, containers }).map(({ host, port }) => `${host}:${port}`),
      ['kafka:29092', 'kafka:29093', 'registry:8081'],
    );
  });
});
