/** Tests that commands do not repeat the requests for which Kafka logs a denial. */
// @slow

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import type { KafkaServer } from '../../src/cluster/server/server.ts';
import { startCluster } from '../../src/cluster/server/startCluster.ts';
import type { offsetFetchApi } from '../../src/formats/protocol/messages/offsetFetch.ts';
import type { Decoded } from '../../src/formats/protocol/schema.ts';
import { mergeServerOptions } from '../../src/services/project/mergeServerOptions.ts';
import { useFolderFixture } from '../integration/cli/ui/folderFixture.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');

describe('A command that polls a group with an offset in a hidden topic', () => {
  const { folder } = useFolderFixture();
  let server: KafkaServer;
  let address: string;
  let denialCount: number;

  before(async () => {
    const file = {
      brokers: 1,
      port: 0,
      topics: { orders: {}, wages: {} },
      users: { admin: 'secret', guest: 'secret' },
    };
    const authorizer = { superUsers: ['User:admin'], allowsWithoutAcl: false };
    const host = { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} };
    server = await startCluster(mergeServerOptions(file, { security: { authorizer } }), host);
    address = `127.0.0.1:${server.nodes[0]?.port}`;
    await createGroup(address);
    server.monitor.onRequest = ({ api, body }) => {
      if (api.name === 'OffsetFetch' && includesHiddenTopic(body)) denialCount++;
      if (api.name !== 'Metadata') return undefined;
      // Eddy does not spare the log of its own clusters, which it recognizes by their ID.
      return (response) => Object.assign(response, { clusterId: 'shared' });
    };
  });

  after(() => server.close());

  for (const [command, expected] of [
    ['doctor --duration 3s', /No findings/],
    ['wait billing --timeout 2s', /was not ready/],
  ] as const) {
    it(`causes one denial with ${command}`, async () => {
      const properties = [
        `bootstrap.servers=${address}`,
        'security.protocol=SASL_PLAINTEXT',
        'sasl.mechanism=PLAIN',
        'sasl.username=guest',
        'sasl.password=secret',
      ];
      folder.write({ 'guest.properties': properties.join('\n') });
      denialCount = 0;
      const args = [cli, ...command.split(' '), '--config', 'guest.properties'];
      const output = await new Promise<string>((resolve) => {
        execFile(process.execPath, args, { cwd: folder.root }, (_, stdout, stderr) =>
          resolve(stdout + stderr),
        );
      });
      assert.match(output, expected);
      assert.equal(denialCount, 1);
    });
  }
});

function includesHiddenTopic(body: unknown): boolean {
  const { groups } = body as Decoded<typeof offsetFetchApi.request>;
  return groups.some(({ topics }) => topics === null || topics.some(({ name }) => name === 'wages'));
}

async function createGroup(address: string): Promise<void> {
  const security = { sasl: { mechanism: 'PLAIN', username: 'admin', password: 'secret' } } as const;
  const client = new ClusterClient({
    profile: { id: 'x', name: 'x', bootstrapServers: [address], security },
  });
  const acl = { isPrefix: false, principal: 'User:guest', host: '*', isDenied: false };
  try {
    await client.admin.createAcls({ ...acl, type: 'topic', name: 'orders' }, ['Read']);
    await client.admin.createAcls({ ...acl, type: 'group', name: 'billing' }, ['Describe']);
    const offsets = ['orders', 'wages'].map((topic) => ({ topic, partition: 0, offset: 0 }));
    await client.admin.alterGroupOffsets('billing', offsets);
  } finally {
    await client.close();
  }
}
