/** Without the manifest's port attributes, a remote window offers "Open in Browser" for Kafka's ports. */
import assert from 'node:assert/strict';
import manifest from '../../package.json' with { type: 'json' };
import { fallbackFirstPorts } from '../../src/services/clusters/embedded/serverOptions.ts';
import { maxBrokers } from '../../src/services/project/clusterFileRule.ts';
import { defaultRegistryPort } from '../../src/services/project/compose/planRegistry.ts';
import { defaultPort } from '../../src/services/project/mergeServerOptions.ts';

describe('port forwarding in a remote window', () => {
  it('is silent for the registry, and for the default and fallback ports of all brokers', () => {
    const ranges = [defaultPort, ...fallbackFirstPorts].map((port) => `${port}-${port + maxBrokers - 1}`);
    assert.deepEqual(
      manifest.contributes.configurationDefaults['remote.portsAttributes'],
      Object.fromEntries([defaultRegistryPort, ...ranges].map((key) => [key, { onAutoForward: 'silent' }])),
    );
  });
});
