/** Tests how remote clusters are stored. Secrets must go to the secret storage and nowhere else. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Memento, SecretStorage } from 'vscode';
import { importCluster } from '../../../../src/services/savedClusters/import/clientProperties.ts';
import { RemoteClusters } from '../../../../src/services/savedClusters/remoteClusters.ts';
import type { SavedCluster, SecretChanges } from '../../../../src/services/savedClusters/savedCluster.ts';

function setup() {
  const storedState = new Map<string, unknown>();
  const storedSecrets = new Map<string, string>();
  const globalState: Memento & { setKeysForSync(): void } = {
    keys: () => [...storedState.keys()],
    get: <Value>(key: string, fallback?: Value) => (storedState.get(key) ?? fallback) as Value,
    // VS Code stores values as JSON.
    update: async (key, value) => void storedState.set(key, JSON.parse(JSON.stringify(value))),
    setKeysForSync: () => undefined,
  };
  const secrets: SecretStorage = {
    get: async (key) => storedSecrets.get(key),
    store: async (key, value) => void storedSecrets.set(key, value),
    delete: async (key) => void storedSecrets.delete(key),
    onDidChange: () => ({ dispose: () => undefined }),
  };
  return {
    remotes: new RemoteClusters({ globalState, secrets }, 'wsl'),
    memory: storedState,
    vault: storedSecrets,
  };
}

const saved: SavedCluster = {
  id: 'x1',
  name: 'staging',
  bootstrapServers: ['a:1'],
  readOnly: false,
  protocol: 'SASL_SSL',
  mechanism: 'PLAIN',
  username: 'me',
};
const allSecrets: Required<SecretChanges> = {
  trustStorePassword: 'hidden-trust',
  keyStorePassword: 'hidden-store',
  'registry.trustStorePassword': 'hidden-registry-trust',
  'registry.keyStorePassword': 'hidden-registry-store',
  'registry.password': 'hidden-registry-password',
  'registry.token': 'hidden-registry-token',
  'registry.clientSecret': 'hidden-registry-clientSecret',
  'registry.key': 'hidden-registry-key',
  'registry.passphrase': 'hidden-registry-passphrase',
  password: 'hidden-password',
  token: 'hidden-token',
  clientSecret: 'hidden-client',
  accessKeyId: 'hidden-id',
  secretAccessKey: 'hidden-aws',
  sessionToken: 'hidden-session',
  key: 'hidden-key',
  passphrase: 'hidden-phrase',
};

describe('RemoteClusters', () => {
  it('stores every secret in the secret storage and none in globalState', async () => {
    const { remotes, memory: storedState, vault: storedSecrets } = setup();
    await remotes.save(saved, allSecrets);
    assert.doesNotMatch(JSON.stringify([...storedState]), /hidden/);
    assert.deepEqual(JSON.parse(storedSecrets.get('eddy.cluster.x1') ?? ''), allSecrets);
    assert.doesNotMatch(JSON.stringify(remotes.list), /hidden/);
    assert.deepEqual(await remotes.storedSecrets('x1'), new Set(Object.keys(allSecrets)));
  });

  it('stores imported secrets only in the secret storage', async () => {
    const module = 'org.apache.kafka.common.security';
    const files: readonly Readonly<Record<string, string>>[] = [
      {
        'sasl.mechanism': 'PLAIN',
        'sasl.jaas.config': `${module}.plain.PlainLoginModule required username="me" password="hidden-1";`,
        'ssl.keystore.key': '-----BEGIN PRIVATE KEY-----hidden2-----END PRIVATE KEY-----',
        'ssl.key.password': 'hidden-3',
        'ssl.truststore.location': 'trust.jks',
        'ssl.truststore.password': 'hidden-4',
        'ssl.keystore.location': 'client.p12',
        'ssl.keystore.password': 'hidden-8',
      },
      {
        'sasl.mechanism': 'OAUTHBEARER',
        'sasl.jaas.config': `${module}.oauthbearer.OAuthBearerLoginModule required clientId="me" clientSecret="hidden-5" oauth.access.token="hidden-6";`,
      },
      { 'sasl.mechanism': 'PLAIN', 'sasl.username': 'me', 'sasl.password': 'hidden-7' },
    ];
    for (const settings of files) {
      const { remotes, memory: storedState, vault: storedSecrets } = setup();
      const connectionSettings = { 'bootstrap.servers': 'a:1', 'security.protocol': 'SASL_SSL' };
      const imported = importCluster(new Map(Object.entries({ ...connectionSettings, ...settings })));
      await remotes.save({ ...saved, ...imported.connection }, imported.secrets);
      assert.doesNotMatch(JSON.stringify([...storedState]), /hidden/);
      assert.doesNotMatch(JSON.stringify(imported.notes), /hidden/);
      assert.match([...storedSecrets.values()].join(), /hidden/);
    }
  });

  it('keeps unchanged secrets and deletes cleared ones', async () => {
    const { remotes, vault: storedSecrets } = setup();
    await remotes.save(saved, { password: 'hidden-1', passphrase: 'hidden-2' });
    await remotes.save({ ...saved, name: 'other' }, { passphrase: null });
    assert.deepEqual(JSON.parse(storedSecrets.get('eddy.cluster.x1') ?? ''), { password: 'hidden-1' });
    assert.deepEqual(
      remotes.list.map(({ name }) => name),
      ['other'],
    );
    const { security } = await remotes.loadProfile(saved, { password: 'tried' });
    assert.deepEqual(security?.sasl, { mechanism: 'PLAIN', username: 'me', password: 'tried' });
  });

  it('records where a cluster was saved, and reads entries of older versions', async () => {
    const { remotes, memory: storedState } = setup();
    const before =
      '{"id":"x1","name":"staging","bootstrapServers":["127.0.0.1:1"],"readOnly":false,"protocol":"PLAINTEXT"}';
    storedState.set('eddy.clusters', [JSON.parse(before)]);
    const [old] = remotes.list;
    assert.ok(old !== undefined);
    assert.equal(JSON.stringify(old), before);
    const { bootstrapServers, security } = await remotes.loadProfile(old);
    assert.deepEqual([bootstrapServers, security], [['127.0.0.1:1'], {}]);
    await remotes.save({ ...old, savedIn: 'local' }, {});
    assert.deepEqual(remotes.list, [{ ...old, savedIn: 'wsl' }]);
  });

  it('deletes all data of a removed cluster and fires change events', async () => {
    const { remotes, memory: storedState, vault: storedSecrets } = setup();
    let changeCount = 0;
    const listener = remotes.onDidChange(() => {
      changeCount += 1;
    });
    await remotes.save(saved, allSecrets);
    await remotes.remove('x1');
    assert.deepEqual([storedSecrets.size, storedState.get('eddy.clusters')], [0, []]);
    assert.equal(changeCount, 2);
    listener.dispose();
    await remotes.save(saved, {});
    assert.equal(changeCount, 2);
  });

  it('reads UTF-16 certificates from PowerShell and rejects files that are not PEM', async () => {
    const { remotes } = setup();
    const directory = mkdtempSync(join(tmpdir(), 'eddy-ca-'));
    const caFile = join(directory, 'ca.pem');
    const profile = () => remotes.loadProfile({ ...saved, caFile });
    writeFileSync(caFile, '\uFEFF-----BEGIN CERTIFICATE-----\r\n', 'utf16le');
    assert.equal((await profile()).security?.tls?.ca, '-----BEGIN CERTIFICATE-----\r\n');
    writeFileSync(caFile, Buffer.from([0x30, 0x82, 0, 1]));
    await assert.rejects(profile, /ca\.pem is not a PEM, JKS or PKCS12 file/);
    rmSync(directory, { recursive: true });
  });
});
