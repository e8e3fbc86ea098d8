/** Tests generated certificates with Node's TLS. The interop tests cover Java and librdkafka. */
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect, createServer } from 'node:tls';
import {
  type CertificatePair,
  createCertificate,
} from '../../../../src/services/savedClusters/certificate.ts';

const [from, to] = [Date.parse('2020-01-02T03:04:05Z'), Date.parse('2060-01-02T03:04:05Z')];

describe('createCertificate', () => {
  const server = createCertificate({ name: 'Eddy', hosts: ['localhost', '127.0.0.1'], from, to });
  const client = createCertificate({ name: 'anna, =ü', hosts: [], from, to });

  it('sets the subject, the host names and the validity period', () => {
    const parsed = new X509Certificate(server.cert);
    assert.deepEqual(
      [parsed.subject, parsed.issuer, parsed.subjectAltName, parsed.ca],
      ['CN=Eddy', 'CN=Eddy', 'DNS:localhost, IP Address:127.0.0.1', false],
    );
    assert.deepEqual(
      [parsed.validFrom, parsed.validTo],
      ['Jan  2 03:04:05 2020 GMT', 'Jan  2 03:04:05 2060 GMT'],
    );
    assert.ok(parsed.verify(parsed.publicKey));
    assert.match(new X509Certificate(client.cert).subject, /^CN=anna/);
  });

  it('supports mutual TLS and fails with an unrelated CA', async () => {
    assert.match(await handshake(server, client, server.cert, client.cert), /^CN=anna/);
    assert.equal(await handshake(server, client, client.cert, client.cert), 'DEPTH_ZERO_SELF_SIGNED_CERT');
  });

  it('is trusted among other certificates with the same subject', async () => {
    const servers = [server, createCertificate({ name: 'Eddy', hosts: ['127.0.0.1'], from, to })];
    const ca = servers.map(({ cert }) => cert).join('');
    for (const pair of servers) assert.match(await handshake(pair, client, ca, client.cert), /^CN=anna/);
  });

  it('identifies clients whose names differ only in case', async () => {
    const users = ['eddy', 'Eddy'].map((name) => createCertificate({ name, hosts: [], from, to }));
    const clientCa = users.map(({ cert }) => cert).join('');
    const subjects = await Promise.all(users.map((user) => handshake(server, user, server.cert, clientCa)));
    assert.deepEqual(subjects, ['CN=eddy', 'CN=Eddy']);
  });
});

/** Returns the client's subject as the server received it, or the client's error code. */
async function handshake(
  server: CertificatePair,
  client: CertificatePair,
  ca: string,
  clientCa: string,
): Promise<string> {
  const listener = createServer({ ...server, ca: clientCa, requestCert: true }, (socket) =>
    socket.on('error', () => undefined).end(socket.getPeerX509Certificate()?.subject ?? ''),
  );
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const { port } = listener.address() as AddressInfo;
  return await text(connect({ port, host: '127.0.0.1', ca, ...client }))
    .catch((error: NodeJS.ErrnoException) => String(error.code))
    .finally(() => listener.close());
}
