/** Tests that a connection test attributes a failure to a file, the editor or the cluster. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { parseBrokerAddress } from '../../../../src/client/connection/connectionPool.ts';
import { formatFinding } from '../../../../src/services/savedClusters/formatFinding.ts';
import {
  buildClusterProfile,
  type SavedCluster,
} from '../../../../src/services/savedClusters/savedCluster.ts';
import { createProbe, testCluster } from '../../../../src/services/savedClusters/testCluster.ts';
import { cleanUp } from '../../../conformance/support.ts';
import { FakeBroker } from '../../client/fakeBroker.ts';
import { l10n } from '../../views/sidebar/support.ts';

const saved: SavedCluster = {
  id: 'x',
  name: 'x',
  bootstrapServers: ['127.0.0.1:1'],
  readOnly: false,
  protocol: 'SSL',
  caFile: '/no/such/ca.pem',
};
const connected = { kind: 'connected', brokers: 1, clusterId: 'c' } as const;

describe('testCluster', () => {
  const clean = cleanUp();

  it('gives no advice about TLS if the open connection has worked with the same settings', async () => {
    const broker = await FakeBroker.start();
    clean.defer(async () => broker.close());
    let isDown = false;
    const gateway = createServer((socket) => {
      if (isDown) socket.on('error', () => {}).once('data', () => socket.end());
      else pipeline(socket, connect(parseBrokerAddress(broker.address)), socket, () => {});
    });
    await once(gateway.listen(0, '127.0.0.1'), 'listening');
    clean.defer(async () => void gateway.close());
    const server = `127.0.0.1:${(gateway.address() as AddressInfo).port}`;
    const profile = { id: 'x', name: 'x', bootstrapServers: [server] };
    const client = new ClusterClient({ profile });
    await client.metadata().finally(() => client.close());
    isDown = true;
    const probe = createProbe(profile);
    assert.deepEqual(await probe({ ...profile }), [{ kind: 'interrupted', server }]);
    assert.deepEqual(
      await probe({ ...profile, security: { sasl: { mechanism: 'PLAIN', username: 'u', password: 'p' } } }),
      [{ kind: 'connectionClosed', server }],
    );
  });

  it('names the file that cannot be read', async () => {
    const results = await testCluster(() => buildClusterProfile(saved, {}));
    assert.deepEqual(results, [{ kind: 'unreadableFile', file: '/no/such/ca.pem', reason: 'ENOENT' }]);
    assert.match(
      results.map((finding) => formatFinding(finding, l10n)).join(),
      /\/no\/such\/ca\.pem.*ENOENT/,
    );
  });

  it('reports an unrelated error as "notTested"', async () => {
    const results = await testCluster(() => Promise.reject(new Error('the keychain is locked')));
    assert.deepEqual(results, [{ kind: 'notTested', reason: 'the keychain is locked' }]);
    const broken = await testCluster(
      async () => ({ id: 'x', name: 'x', bootstrapServers: [] }),
      () => Promise.reject(new Error('boom')),
    );
    assert.deepEqual(broken, [{ kind: 'notTested', reason: 'boom' }]);
  });

  it('returns the findings of the connection probe', async () => {
    const profile = async () => ({ id: 'x', name: 'x', bootstrapServers: [] });
    assert.deepEqual(await testCluster(profile, async () => [connected]), [connected]);
  });
});
