/** Tests that a broken registry configuration does not affect the brokers. */
import assert from 'node:assert/strict';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import {
  buildClusterProfile,
  type SavedCluster,
} from '../../../../src/services/savedClusters/savedCluster.ts';

describe('saved schema registry', () => {
  it('builds the profile despite a missing PEM file and names the file when a request fails', async () => {
    const saved: SavedCluster = {
      id: 'a',
      name: 'staging',
      bootstrapServers: ['127.0.0.1:0'],
      readOnly: false,
      protocol: 'PLAINTEXT',
      schemaRegistry: { url: 'https://127.0.0.1:0', caFile: 'gone.pem' },
    };
    const { schemaRegistry } = await buildClusterProfile(saved, {});
    assert.ok(schemaRegistry);
    await assert.rejects(new RegistryClient(schemaRegistry).subjects(), /Cannot read gone\.pem: ENOENT/);
  });
});
