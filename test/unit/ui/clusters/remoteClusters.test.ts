/**
 * Where things of an added cluster are kept: secrets in the secret storage, and in nothing else that is
 * written anywhere.
 */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Memento, SecretStorage } from 'vscode';
import { importCluster } from '../../../../src/connection/import/clientProperties.ts';
import type { SavedCluster, SecretChanges } from '../../../../src/connection/savedCluster.ts';
import { RemoteClusters } from '../../../../src/ui/clusters/remoteClusters.ts';

function setup() {
  const storedState = new Map<string, unknown>();
  const storedSecrets = new Map<string, string>();
  const globalState: Memento & { setKeysForSync(): void } = {
    keys: () => [...storedState.keys()],
    get: <Value>(key: string, fallback?: Value) => (storedState.get(key) ?? fallback) as Value,
    // As the editor does: what is kept is a text.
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

describe('added clusters', () => {
  it('keep every secret in the secret storage, and none in the memory', async () => {
    const { remotes, memory: storedState, vault: storedSecrets } = setup();
    await remotes.save(saved, allSecrets);
    assert.doesNotMatch(JSON.stringify([...storedState]), /hidden/);
    assert.deepEqual(JSON.parse(storedSecrets.get('eddy.cluster.x1') ?? ''), allSecrets);
    assert.doesNotMatch(JSON.stringify(remotes.list), /hidden/);
    assert.deepEqual(await remotes.storedSecrets('x1'), new Set(Object.keys(allSecrets)));
  });

  it('keep secrets there that an import has found', async () => {
    const module = 'org.apache.kafka.common.security';
    const files: readonly Readonly<Record<string, string>>[] = [
      {
        'sasl.mechanism': 'PLAIN',
        'sasl.jaas.config': `${module}.plain.PlainLoginModule required username="me" password="hidden-1";`,
        'ssl.keystore.key': '-----BEGIN PRIVATE KEY-----hidden2-----END PRIVATE KEY-----',
        'ssl.key.password': 'hidden-3',
        'ssl.truststore.password': 'hidden-4',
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

  it('keep what is not typed anew, and forget what is given up', async () => {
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

  it('say where they were saved last, unless an older version has saved them', async () => {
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

  it('leave nothing behind when they are removed, and tell of each change', async () => {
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

  it('read certificates that PowerShell has written, and say of others that they are no PEM', async () => {
    const { remotes } = setup();
    const directory = mkdtempSync(join(tmpdir(), 'eddy-ca-'));
    const caFile = join(directory, 'ca.pem');
    const profile = () => remotes.loadProfile({ ...saved, caFile });
    writeFileSync(caFile, '\uFEFF-----BEGIN CERTIFICATE-----\r\n', 'utf16le');
    assert.equal((await profile()).security?.tls?.ca, '-----BEGIN CERTIFICATE-----\r\n');
    writeFileSync(caFile, Buffer.from([0x30, 0x82, 0, 1]));
    await assert.rejects(profile, { message: 'it is not in PEM format', path: caFile });
    rmSync(directory, { recursive: true });
  });
});
