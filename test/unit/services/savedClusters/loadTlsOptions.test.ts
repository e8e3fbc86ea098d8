/** Tests loading PEM files and Java stores, with real TLS handshakes that require a client certificate. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect, createServer, rootCertificates, type Server } from 'node:tls';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { toNodeTlsOptions } from '../../../../src/client/auth/tlsOptions.ts';
import { loadTlsOptions } from '../../../../src/services/savedClusters/loadTlsOptions.ts';
import type { ClusterSecrets, SavedAccess } from '../../../../src/services/savedClusters/savedCluster.ts';
import { temporaryDirectory } from '../../cluster/server/storage/temporaryDirectory.ts';
import { fixture } from './keyStore/support.ts';

const load = (saved: SavedAccess, secrets: ClusterSecrets = {}) =>
  loadTlsOptions(saved, secrets, englishLocalizer);
const keyStorePassword = 'changeit';

describe('loadTlsOptions', () => {
  const directory = temporaryDirectory();
  let server: Server;

  before(async () => {
    const pem = readFileSync(fixture('broker.pem'));
    const options = { cert: pem, key: pem, ca: readFileSync(fixture('root.pem')), requestCert: true };
    server = createServer(options, (socket) => socket.end(String(socket.getPeerCertificate().subject.CN)));
    await once(server.listen(0, '127.0.0.1'), 'listening');
  });
  after(() => server.close());

  /** Returns the client's name as the server sees it. The server trusts only the root, so it needs the chain. */
  async function handshake(saved: SavedAccess, secrets: ClusterSecrets): Promise<string> {
    const { port } = server.address() as AddressInfo;
    return await text(connect(toNodeTlsOptions(await load(saved, secrets), { host: '127.0.0.1', port })));
  }

  function write(content: Uint8Array | string): string {
    const path = join(directory(), 'store.jks');
    writeFileSync(path, content);
    return path;
  }

  for (const [file, secrets, name] of [
    ['rsa.jks', { keyStorePassword }, 'rsa'],
    ['ec-key-password.jks', { keyStorePassword, passphrase: 'keysecret' }, 'ec'],
    ['ec-key-password.jks', { passphrase: 'keysecret' }, 'ec'],
    ['keytool-legacy-ec.p12', { keyStorePassword }, 'ec'],
    ['openssl-ec.p12', { keyStorePassword }, 'ec'],
    ['openssl-ec.p12', { keyStorePassword, passphrase: 'ignored by keytool' }, 'ec'],
    ['openssl-legacy-rsa.p12', { keyStorePassword }, 'rsa'],
    ['openssl-unicode.p12', { keyStorePassword: 'pä비밀' }, 'ec'],
    ['openssl-empty-password.p12', {}, 'ec'],
    ['openssl-unencrypted.p12', {}, 'ec'],
  ] as const) {
    it(`authenticates with ${file} and ${Object.keys(secrets).join(' and ') || 'no password'}`, async () => {
      assert.equal(await handshake({ caFile: fixture('root.pem'), certFile: fixture(file) }, secrets), name);
    });
  }

  it('prefers a key from a trusted CA, then one that is not self-signed', async () => {
    const certFile = fixture('several.p12');
    for (const caFile of ['root.pem', 'trust.jks'].map(fixture))
      assert.equal(await handshake({ caFile, certFile }, { keyStorePassword }), 'rsa');
    const { ca: both = '' } = await load({ caFile: fixture('trust.jks') });
    const ca = both.replace(readFileSync(fixture('root.pem'), 'utf8'), '');
    assert.equal((await load({ ca, certFile }, { keyStorePassword })).cert, ca);
  });

  for (const [file, secrets] of [
    ['trust.jks', { trustStorePassword: 'changeit' }],
    ['trust.jks', {}],
    ['trust-pkcs12.jks', { trustStorePassword: 'changeit' }],
    ['trust-intermediate.jks', {}],
  ] as const) {
    it(`trusts the server with ${file} ${'trustStorePassword' in secrets ? 'and its' : 'without a'} password`, async () => {
      const saved = { caFile: fixture(file), certFile: fixture('rsa.jks') };
      assert.equal(await handshake(saved, { ...secrets, keyStorePassword }), 'rsa');
    });
  }

  it('rejects a server that none of the configured CAs has signed', async () => {
    await assert.rejects(handshake({ ca: rootCertificates.join('\n') }, {}), {
      code: /SELF_SIGNED|UNABLE_TO/,
    });
  });

  for (const [file, secrets, message] of [
    ['rsa.jks', { keyStorePassword: 'hidden' }, /password is wrong.*ssl\.keystore\.password/],
    ['openssl-ec.p12', { keyStorePassword: 'hidden' }, /password is wrong.*ssl\.keystore\.password/],
    ['rsa.jks', {}, /requires a password/],
    ['openssl-legacy-rsa.p12', {}, /requires a password/],
    ['ec-key-password.jks', { keyStorePassword }, /private key is wrong.*ssl\.key\.password/],
    ['trust.jks', { keyStorePassword }, /no private key/],
    ['openssl-key-only.p12', { keyStorePassword }, /no certificate for its private key/],
    ['openssl-camellia.p12', { keyStorePassword }, /algorithm 1\.2\.392\S+ is not supported/],
    ['openssl-slow.p12', { keyStorePassword }, /more than 2000000 hash iterations/],
  ] as const) {
    it(`rejects the key store ${file} with ${message}`, async () => {
      await assert.rejects(load({ certFile: fixture(file) }, secrets), (error: Error) => {
        assert.ok(error.message.startsWith(`Cannot read key store ${fixture(file)}.`));
        assert.match(error.message, message);
        return !error.message.includes('hidden');
      });
    });
  }

  for (const [file, secrets, message] of [
    ['trust.jks', { trustStorePassword: 'x' }, /password is wrong.*ssl\.truststore\.password/],
    ['trust-pkcs12.jks', {}, /requires a password.*ssl\.truststore\.password/],
    ['openssl-key-only.p12', {}, /contains no certificate/],
    ['trust.jceks', {}, /JCEKS is not supported.*keytool -importkeystore .* -srcstoretype JCEKS/],
  ] as const) {
    it(`rejects the trust store ${file} with ${message}`, async () => {
      await assert.rejects(load({ caFile: fixture(file) }, secrets), message);
    });
  }

  it('rejects truncated stores, other formats and oversized files', async () => {
    const jks = readFileSync(fixture('trust-intermediate.jks'));
    const entry = jks.subarray(12, -20);
    const count = Buffer.from([0, 0, 0x08, 0]);
    for (const [content, message] of [
      [jks.subarray(0, -1), /damaged or incomplete/],
      [readFileSync(fixture('openssl-ec.p12')).subarray(0, 500), /damaged or incomplete/],
      [
        Buffer.concat([jks.subarray(0, 8), count, ...Array(2048).fill(entry), jks.subarray(-20)]),
        /more than 2000/,
      ],
      [Buffer.from('0000000200000014', 'hex'), /BKS is not supported/],
      [jks.toString('base64'), /not a PEM, JKS or PKCS12 file/],
      ['', /not a PEM, JKS or PKCS12 file/],
      [Buffer.alloc(4 * 2 ** 20 + 1), /larger than 4 MiB/],
    ] as const) {
      await assert.rejects(load({ caFile: write(content) }), message);
    }
  });

  it('reads a PEM file in UTF-16 whatever its name is', async () => {
    const ca = readFileSync(fixture('root.pem'), 'utf8');
    assert.deepEqual(await load({ caFile: write(Buffer.from(`\ufeff${ca}`, 'utf16le')) }), { ca });
  });
});
