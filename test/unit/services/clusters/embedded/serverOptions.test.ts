/** Tests converting settings, which may be invalid, to server options. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  avoidDeniedRegistryPort,
  toServerOptions,
  withFallbackPorts,
} from '../../../../../src/services/clusters/embedded/serverOptions.ts';
import { defaults } from './createStartSources.ts';

const directory = '/workspace/cluster';

describe('server options', () => {
  it('gives the brokers consecutive ports', () => {
    assert.deepEqual(toServerOptions(defaults, directory).ports, [9092, 9093, 9094]);
  });

  it('lets the system choose every port for port 0', () => {
    assert.deepEqual(toServerOptions({ ...defaults, port: 0 }, directory).ports, [0, 0, 0]);
  });

  it('runs a schema registry unless its port is 0', () => {
    assert.equal(toServerOptions(defaults, directory).schemaRegistryPort, 8081);
    assert.equal(
      toServerOptions({ ...defaults, schemaRegistryPort: 0 }, directory).schemaRegistryPort,
      undefined,
    );
  });

  it('gives a stored cluster a smaller memory limit, unless the user has set one', () => {
    const toLimit = (persistence: 'none' | 'workspace', memoryLimit: number | null): number =>
      toServerOptions({ ...defaults, persistence, memoryLimit }, directory).memoryLimitMebibytes;
    assert.deepEqual(
      [toLimit('workspace', null), toLimit('none', null), toLimit('workspace', 1024)],
      [256, 1024, 1024],
    );
  });

  it('limits the replication factor to the number of brokers', () => {
    assert.equal(toServerOptions({ ...defaults, brokers: 2 }, directory).defaultReplicationFactor, 2);
  });

  it('returns valid options for any settings', async () => {
    const anything = fc.oneof(fc.double(), fc.integer(), fc.constant(Number.NaN));
    const settings = fc.record({
      brokers: anything,
      port: anything,
      schemaRegistryPort: anything,
      autoCreateTopics: fc.boolean(),
      fastRejoin: fc.boolean(),
      defaultPartitions: anything,
      defaultReplicationFactor: anything,
      memoryLimit: anything,
      persistence: fc.constantFrom('none' as const, 'workspace' as const),
      flush: fc.constantFrom('os' as const, 'always' as const),
    });
    await fc.assert(
      fc.property(settings, (generated) => {
        const options = toServerOptions(generated, directory);
        const { ports, defaultPartitions, defaultReplicationFactor, memoryLimitMebibytes } = options;
        assert.ok(ports.length >= 1 && ports.length <= 9);
        assert.ok(ports.every((port) => Number.isInteger(port) && port >= 0 && port <= 65_535));
        assert.ok(Number.isInteger(defaultPartitions) && defaultPartitions >= 1);
        assert.ok(Number.isInteger(memoryLimitMebibytes) && memoryLimitMebibytes >= 16);
        assert.ok(defaultReplicationFactor >= 1 && defaultReplicationFactor <= ports.length);
      }),
    );
  });

  it('stores the data unless persistence is none, and enables fsync only when it is configured', () => {
    assert.equal(toServerOptions(defaults, directory).storage, undefined);
    const persistent = { ...defaults, persistence: 'workspace' } as const;
    assert.deepEqual(toServerOptions(persistent, directory).storage, {
      directory,
      flush: 'os',
    });
    const alwaysFlush = { ...persistent, flush: 'always' } as const;
    assert.deepEqual(toServerOptions(alwaysFlush, directory).storage, {
      directory,
      flush: 'always',
    });
    const invalid = { ...persistent, persistence: 'disk', flush: 7 } as unknown as typeof persistent;
    assert.equal(toServerOptions(invalid, directory).storage?.flush, 'os');
  });

  it('tries well-known alternative ports before random ones', () => {
    const attempts = withFallbackPorts(toServerOptions(defaults, directory)).map(({ ports }) => ports);
    assert.deepEqual(attempts[0], [19092, 19093, 19094]);
    assert.deepEqual(attempts.at(-1), [0, 0, 0]);
  });
});

describe('avoidDeniedRegistryPort', () => {
  it('leaves the reserved range, skips ports that are denied or needed, and ends with any free port', () => {
    const select = (schemaRegistryPort: number, ...denied: number[]) => {
      const options = toServerOptions({ ...defaults, port: 19_092, schemaRegistryPort }, directory);
      return avoidDeniedRegistryPort(options, new Set(denied)).schemaRegistryPort;
    };
    assert.deepEqual(
      [
        select(8_081, 8_082),
        select(8_081, 8_081),
        select(8_081, 8_081, 18_081),
        select(9_092, 9_092),
        select(60_000, 60_000),
      ],
      [8_081, 18_081, 28_081, 29_092, 0],
    );
  });
});
