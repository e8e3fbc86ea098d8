/**
 * Tests how settings and stored keys configure the embedded cluster's security, and that keys survive
 * restarts.
 */
import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  createEmbeddedSecurity,
  noSecurity,
  sanitizeSecuritySettings,
} from '../../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import { KeyStore } from '../../../../../src/services/clusters/embedded/keyStore.ts';
import { requireFeature } from '../../../../requireFeature.ts';

describe('embedded cluster security', () => {
  let directory = '';
  const secrets = new Map<string, string>();
  const storage = {
    get: async (key: string) => secrets.get(key),
    store: async (key: string, value: string) => void secrets.set(key, value),
  };
  const loadSecurity = async (settings: Parameters<typeof sanitizeSecuritySettings>[0]) => {
    const safe = sanitizeSecuritySettings(settings);
    return createEmbeddedSecurity(safe, await new KeyStore(storage, directory).loadKeys(safe), Date.now());
  };

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'eddy-keys-'));
    secrets.clear();
  });

  afterEach(() => rm(directory, { recursive: true }));

  it('is off by default and creates no files or secrets', async () => {
    const open = await loadSecurity({ users: ['app'], clientCertificates: true, authorizer: true });
    assert.deepEqual([open.listener, open.internalClient], [{}, {}]);
    assert.deepEqual([noSecurity.listener, noSecurity.internalClient], [{}, {}]);
    assert.deepEqual([await readdir(directory), secrets.size], [[], 0]);
  });

  it('generates the certificate and passwords once and reuses them', async () => {
    const settings = { protocol: 'SASL_SSL', mechanisms: ['PLAIN'], users: ['app'] };
    const [first, second] = [
      await loadSecurity(settings),
      await loadSecurity({ ...settings, users: ['app', 'other'] }),
    ];
    const { tls, sasl } = first.listener;
    assert.deepEqual(second.listener.tls, tls);
    assert.deepEqual(
      sasl?.users.map(({ name }) => name),
      ['eddy', 'app'],
    );
    assert.deepEqual(second.listener.sasl?.users.slice(0, 2), sasl?.users);
    assert.equal(await readFile(join(directory, 'ca.pem'), 'utf8'), first.internalClient.tls?.ca);
    const { sasl: own } = first.internalClient;
    assert.ok(own?.mechanism === 'PLAIN' && own.username === 'eddy' && own.password.length >= 16);
    assert.equal((await readdir(directory)).includes('clients'), false);
  });

  it('lets only the owner read the private key', async function () {
    requireFeature(this, 'fileModes');
    await loadSecurity({ protocol: 'SASL_SSL', mechanisms: ['PLAIN'], users: ['app'] });
    assert.equal((await stat(join(directory, 'cluster.pem'))).mode & 0o077, 0);
  });

  it('stores the password of a user that is added later', async () => {
    const settings = { protocol: 'SASL_PLAINTEXT', mechanisms: ['PLAIN'], users: ['app', 'other'] };
    await loadSecurity({ ...settings, users: ['app'] });
    const first = await loadSecurity(settings);
    const second = await loadSecurity(settings);
    assert.equal(first.listener.sasl?.users.length, 3);
    assert.deepEqual(second.listener.sasl?.users, first.listener.sasl?.users);
  });

  it('makes Eddy a super user with SASL or client certificates', async () => {
    const aclSettings = { authorizer: true, superUsers: ['anna', 'User:x'] };
    const withSasl = await loadSecurity({
      ...aclSettings,
      protocol: 'SASL_PLAINTEXT',
      mechanisms: ['OAUTHBEARER'],
    });
    assert.deepEqual(withSasl.listener.authorizer?.superUsers, ['User:eddy', 'User:anna', 'User:x']);
    assert.equal(withSasl.internalClient.sasl?.mechanism, 'OAUTHBEARER');
    const mutualTlsSettings = { ...aclSettings, protocol: 'SSL', clientCertificates: true, users: ['a/b'] };
    const withMutualTls = await loadSecurity(mutualTlsSettings);
    assert.deepEqual(withMutualTls.listener.authorizer?.superUsers, [
      'User:CN=eddy',
      'User:CN=anna',
      'User:x',
    ]);
    assert.equal(withMutualTls.listener.tls?.clientCa?.match(/BEGIN CERTIFICATE/g)?.length, 2);
    assert.deepEqual(await readdir(join(directory, 'clients')), ['a%2Fb.pem', 'eddy.pem']);
    // Without authentication there are no principals, so an authorizer would deny everything.
    assert.equal((await loadSecurity({ ...aclSettings, protocol: 'SSL' })).listener.authorizer, undefined);
  });

  it('drops invalid values from the settings', () => {
    const settings = sanitizeSecuritySettings({
      protocol: 'TLS',
      mechanisms: ['GSSAPI', 3],
      users: [' app ', '', 'app', 'eddy'],
    });
    assert.deepEqual(
      [settings.protocol, settings.mechanisms, settings.users],
      ['PLAINTEXT', ['SCRAM-SHA-512'], ['app']],
    );
  });
});
