/** Tests the connection probe on real sockets. Each kind of failure has its own finding. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer as createTlsServer } from 'node:tls';
import {
  readOfferedMechanisms,
  readProbeFrame,
  saslHandshakeRequest,
} from '../../../src/client/connection/probeFrames.ts';
import type { ClusterSecurity } from '../../../src/client/model.ts';
import { probeConnection } from '../../../src/client/probeConnection.ts';

describe('probeConnection', () => {
  const servers: Server[] = [];
  let directory: string;
  let cert: string;
  let key: string;

  before('create a self-signed certificate', () => {
    directory = mkdtempSync(join(tmpdir(), 'eddy-probe-'));
    const [keyFile, certFile] = [join(directory, 'key.pem'), join(directory, 'cert.pem')];
    const subject = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost'];
    const days = ['-days', '1'];
    execFileSync(
      'openssl',
      [
        'req',
        '-x509',
        '-newkey',
        'rsa:2048',
        '-nodes',
        '-keyout',
        keyFile,
        '-out',
        certFile,
        ...days,
        ...subject,
      ],
      { stdio: 'ignore' },
    );
    [cert, key] = [readFileSync(certFile, 'utf8'), readFileSync(keyFile, 'utf8')];
  });

  after(() => {
    for (const server of servers) server.close();
    rmSync(directory, { recursive: true, force: true });
  });

  async function listen(server: Server): Promise<string> {
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  const onData = (response: (socket: Socket) => void) => (socket: Socket) => {
    socket.on('error', () => undefined);
    socket.on('data', () => response(socket));
  };

  async function probeKind(server: string, security: ClusterSecurity = {}): Promise<string> {
    const [finding] = await probeConnection({ id: 'x', name: 'x', bootstrapServers: [server], security });
    return finding?.kind ?? 'nothing';
  }

  it('detects an unknown host', async () => {
    assert.equal(await probeKind('no-such-host.invalid:9092'), 'noSuchHost');
  });

  it('distinguishes an unknown host from a DNS timeout', async () => {
    const probeWith = (lookup: () => Promise<unknown>) =>
      probeConnection(
        { id: 'x', name: 'x', bootstrapServers: ['kafka.internal:9092'] },
        { lookup, timeoutMs: 50 },
      );
    const failingLookup = (code: string) => () =>
      Promise.reject(Object.assign(new Error(`${code} here`), { code }));
    const server = 'kafka.internal:9092';
    assert.deepEqual(await probeWith(failingLookup('ENOTFOUND')), [{ kind: 'noSuchHost', server }]);
    assert.deepEqual(await probeWith(failingLookup('EAI_AGAIN')), [{ kind: 'dnsTimeout', server }]);
    assert.deepEqual(await probeWith(() => new Promise(() => undefined)), [{ kind: 'dnsTimeout', server }]);
    assert.deepEqual(await probeWith(failingLookup('EMFILE')), [
      { kind: 'unreachable', server, reason: 'EMFILE: EMFILE here' },
    ]);
  });

  it('detects a refused connection', async () => {
    const server = createServer();
    const address = await listen(server);
    await new Promise((resolve) => server.close(resolve));
    assert.equal(await probeKind(address), 'refused');
  });

  it('detects an HTTP server', async () => {
    const address = await listen(createServer(onData((socket) => socket.end('HTTP/1.1 400 Bad Request'))));
    const [finding] = await probeConnection({ id: 'x', name: 'x', bootstrapServers: [address] });
    assert.deepEqual(finding, { kind: 'notKafka', server: address, received: 'HTTP/1.1 400 Bad Request' });
  });

  it('detects a server that closes the connection', async () => {
    assert.equal(
      await probeKind(await listen(createServer(onData((socket) => socket.end())))),
      'connectionClosed',
    );
  });

  it('detects a mismatch between TLS and plaintext in both directions', async () => {
    const secure = await listen(createTlsServer({ cert, key }, () => undefined));
    assert.equal(await probeKind(secure), 'tlsRequired');
    const plain = await listen(createServer(onData((socket) => socket.end('no TLS here'))));
    assert.equal(await probeKind(plain, { tls: {} }), 'plaintextRequired');
  });

  /**
   * Creates a broker that responds to both probes and resets the connection on anything but a Kafka request.
   */
  const broker = (offered: string) =>
    createServer((socket) => {
      socket.on('error', () => undefined);
      socket.on('data', (request: Buffer) => {
        const key = request.readInt16BE(4);
        if (request.readInt32BE(0) > 1_000) socket.resetAndDestroy();
        else if (key === 18) socket.write(Buffer.from([0, 0, 0, 10, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]));
        else {
          const list = offered === '' ? [0, 0, 0, 0] : [0, 0, 0, 1, 0, offered.length];
          const body = Buffer.concat([Buffer.from([0, 0, 0, 0, 0, 34, ...list]), Buffer.from(offered)]);
          socket.write(Buffer.concat([Buffer.from([0, 0, 0, body.length]), body]));
        }
      });
    });

  it('detects that a login is required and lists the mechanisms', async () => {
    const server = await listen(broker('SCRAM-SHA-256'));
    const [finding] = await probeConnection({ id: 'x', name: 'x', bootstrapServers: [server] });
    assert.deepEqual(finding, { kind: 'loginRequired', server, offered: ['SCRAM-SHA-256'] });
  });

  it('detects a plaintext broker that resets a TLS connection', async () => {
    assert.equal(await probeKind(await listen(broker('')), { tls: {} }), 'plaintextRequired');
  });

  it('detects an untrusted certificate and a host name mismatch', async () => {
    const address = await listen(createTlsServer({ cert, key }, () => undefined));
    assert.equal(await probeKind(address, { tls: {} }), 'unknownAuthority');
    assert.equal(await probeKind(address, { tls: { ca: cert } }), 'hostnameMismatch');
    // The finding "notKafka" shows that the TLS handshake succeeded.
    const named = { tls: { ca: cert, serverName: 'localhost' } };
    const nonKafkaServer = await listen(
      createTlsServer(
        { cert, key },
        onData((socket) => socket.end('hello')),
      ),
    );
    assert.equal(await probeKind(nonKafkaServer, named), 'notKafka');
    assert.equal(await probeKind(nonKafkaServer, { tls: { ca: cert, anyName: true } }), 'notKafka');
    assert.equal(await probeKind(nonKafkaServer, { tls: { anyName: true } }), 'unknownAuthority');
  });

  it('detects an invalid client certificate', async () => {
    const address = await listen(createTlsServer({ cert, key }, () => undefined));
    assert.equal(
      await probeKind(address, { tls: { ca: cert, cert: 'nonsense', key: 'nonsense' } }),
      'badCertificate',
    );
  });

  it('detects that a client certificate is required', async () => {
    const options = { cert, key, ca: cert, requestCert: true, rejectUnauthorized: true };
    const address = await listen(createTlsServer(options, () => undefined));
    const tls = { ca: cert, serverName: 'localhost' };
    assert.equal(await probeKind(address, { tls }), 'clientCertificateRequired');
  });
});

describe('probe frames', () => {
  it('distinguishes complete frames, partial frames and other data', () => {
    assert.equal(readProbeFrame(Buffer.from('HTTP/1.1')), 'none');
    assert.equal(readProbeFrame(Buffer.from([0, 0])), 'more');
    assert.equal(readProbeFrame(Buffer.from([0, 0, 0, 9, 1])), 'more');
    assert.deepEqual(readProbeFrame(Buffer.from([0, 0, 0, 4, 1, 2, 3, 4])), Buffer.from([1, 2, 3, 4]));
  });

  it('encodes a SaslHandshake request and reads the offered mechanisms', () => {
    assert.match(saslHandshakeRequest('PLAIN').toString('latin1'), /eddy.*PLAIN$/s);
    const response = Buffer.concat([
      Buffer.from([0, 0, 0, 0, 0, 33, 0, 0, 0, 2, 0, 5]),
      Buffer.from('PLAIN'),
      Buffer.from([0, 13]),
      Buffer.from('SCRAM-SHA-256'),
    ]);
    assert.deepEqual(readOfferedMechanisms(response), ['PLAIN', 'SCRAM-SHA-256']);
  });
});
