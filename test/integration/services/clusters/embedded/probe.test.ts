/** Tests identifying the cluster on a port through the Kafka protocol, which works on every platform. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { mock } from 'node:test';
import { ClusterClient } from '../../../../../src/client/clusterClient.ts';
import { isEddyCluster } from '../../../../../src/client/connection/metadata.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import {
  createEmbeddedSecurity,
  sanitizeSecuritySettings,
} from '../../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import { KeyStore } from '../../../../../src/services/clusters/embedded/keyStore.ts';
import { findOwnRegistry, probeCluster } from '../../../../../src/services/clusters/embedded/probe.ts';
import { cleanUp } from '../../../../conformance/support.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const otherName = { 'eddy.machine': 'laptop.lan (darwin)' };
const otherId = { 'eddy.machine.id': 'other' };

describe('probeCluster', () => {
  const clean = cleanUp();
  const directory = temporaryDirectory();
  let server: KafkaServer | undefined;

  afterEach(async () => {
    await server?.close();
    server = undefined;
  });

  const fileStorage = (): { readonly storage: { readonly directory: string; readonly flush: 'os' } } => ({
    storage: { directory: directory(), flush: 'os' },
  });
  const options = {
    ports: [0],
    autoCreateTopics: true,
    defaultPartitions: 1,
    defaultReplicationFactor: 1,
    memoryLimitMebibytes: 64,
    topics: [],
  };
  const onFailure = (error: unknown): void => assert.fail(String(error));
  const host = { onFailure, log: () => undefined, memoryChanged: () => undefined };
  for (const [storageKind, storage] of [
    ['memory', () => ({})],
    ['files', fileStorage],
  ] as const) {
    it(`recognizes an Eddy cluster that stores its data in ${storageKind}`, async () => {
      server = await startCluster({ ...options, ...storage() }, host);
      const result = await probeCluster(`127.0.0.1:${server.listening[0]?.port}`);
      assert.ok(result);
      assert.equal(isEddyCluster(result.info), true);
      assert.equal(result.isLocalEddy, true);
      // The ID must stay valid for Kafka's tools: 16 bytes in base64url.
      assert.match(result.info.clusterId, /^[\w-]{22}$/);
    });
  }

  it('recognizes a secured cluster only with matching security settings', async () => {
    const secrets = new Map<string, string>();
    const storage = {
      get: async (key: string) => secrets.get(key),
      store: async (key: string, value: string) => void secrets.set(key, value),
    };
    const settings = sanitizeSecuritySettings({
      protocol: 'SASL_SSL',
      authorizer: true,
      clientCertificates: true,
    });
    const loadSecurity = async () =>
      createEmbeddedSecurity(
        settings,
        await new KeyStore(storage, directory()).loadKeys(settings),
        Date.now(),
      );
    server = await startCluster({ ...options, security: (await loadSecurity()).listener }, host);
    const address = `127.0.0.1:${server.listening[0]?.port}`;
    const result = await probeCluster(address, (await loadSecurity()).internalClient);
    assert.equal(result?.isLocalEddy, true);
    assert.equal(await probeCluster(address), undefined);
  });

  it('finds the registry without a permission, and does not report a failed request as no registry', async () => {
    const security = { authorizer: { superUsers: [], allowsWithoutAcl: false } };
    server = await startCluster({ ...options, schemaRegistryPort: 0, security }, host);
    const bootstrapServers = [`127.0.0.1:${server.listening[0]?.port}`];
    const client = new ClusterClient({ profile: { id: 'test', name: '', bootstrapServers } });
    try {
      assert.match((await findOwnRegistry(client))?.url ?? '', /^http:/);
      for (const names of [undefined, ['eddy.machine', 'num.partitions']]) {
        const { errors } = await client.admin.describeBrokerConfigs([1], names && { names });
        assert.equal(errors.get(1)?.name, 'CLUSTER_AUTHORIZATION_FAILED');
      }
      const errors = new Map([[1, new Error('Busy.')]]);
      mock.method(client.admin, 'describeBrokerConfigs', async () => ({ values: new Map(), errors }));
      assert.match((await findOwnRegistry(client))?.problem ?? '', /did not report its URL.*Busy/);
    } finally {
      await client.close();
    }
  });

  /** Starts a cluster that denies all other configs, and reports the given identity. */
  async function startWithIdentity(configs: Readonly<Record<string, string>>): Promise<ClusterClient> {
    const security = { authorizer: { superUsers: [], allowsWithoutAcl: false } };
    server = await startCluster({ ...options, schemaRegistryPort: 0, security }, host);
    const bootstrapServers = [`127.0.0.1:${server.listening[0]?.port}`];
    const client = new ClusterClient({ profile: { id: 'test', name: '', bootstrapServers } });
    clean.defer(() => client.close());
    const describeConfigs = client.admin.describeBrokerConfigs.bind(client.admin);
    const withIdentity: typeof describeConfigs = async (ids, request) => {
      const result = await describeConfigs(ids, request);
      for (const entry of [...result.values.values()].flat())
        Object.assign(entry, { value: configs[entry.name] ?? entry.value });
      return result;
    };
    mock.method(client.admin, 'describeBrokerConfigs', withIdentity);
    return client;
  }

  for (const [title, configs, isLocal] of [
    ['finds the registry after a change of the host name', otherName, process.platform !== 'win32'],
    ['finds the registry by the host name alone', otherId, true],
    ['ignores the registry of another machine', { ...otherName, ...otherId }, false],
  ] as const) {
    it(title, async () => {
      const registry = await findOwnRegistry(await startWithIdentity(configs));
      assert.equal(registry?.url, isLocal ? server?.schemaRegistry?.url : undefined);
    });
  }

  it("does not mistake another cluster ID for Eddy's", () => {
    assert.equal(isEddyCluster({ clusterId: 'MkU3OEVBNTcwNTJENDM2Qg' }), false);
  });

  it('returns undefined for a server that is not Kafka', async () => {
    const web = createServer((socket) => {
      socket.on('error', () => undefined);
      socket.end('HTTP/1.1 400 Bad Request\r\n\r\n');
    }).listen(0, '127.0.0.1');
    await once(web, 'listening');
    assert.equal(await probeCluster(`127.0.0.1:${(web.address() as AddressInfo).port}`), undefined);
    web.close();
  });
});
