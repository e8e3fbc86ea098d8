/** What is wrong with a saved registry stays the registry's matter. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { RegistryClient } from '../../../src/client/schemas/registryClient.ts';
import { buildClusterProfile, type SavedCluster } from '../../../src/connection/savedCluster.ts';

describe('a saved schema registry', () => {
  it('leaves the brokers usable when its PEM file is gone, and names the file at each request', async () => {
    const saved: SavedCluster = {
      id: 'a',
      name: 'staging',
      bootstrapServers: ['127.0.0.1:0'],
      readOnly: false,
      protocol: 'PLAINTEXT',
      schemaRegistry: { url: 'https://127.0.0.1:0', caFile: 'gone.pem' },
    };
    const { schemaRegistry } = await buildClusterProfile(saved, {}, (path) => readFile(path, 'utf8'));
    assert.ok(schemaRegistry);
    await assert.rejects(new RegistryClient(schemaRegistry).subjects(), /Cannot read gone\.pem: ENOENT/);
  });
});
