/** Tests generated certificates with Node's TLS. The interop tests cover Java and librdkafka. */
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect, createServer } from 'node:tls';
import { createCertificate } from '../../../../src/services/savedClusters/certificate.ts';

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
    const listener = createServer({ ...server, ca: client.cert, requestCert: true }, (socket) =>
      socket.on('error', () => undefined).end(socket.getPeerX509Certificate()?.subject ?? ''),
    );
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    const { port } = listener.address() as AddressInfo;
    const handshake = (ca: string): Promise<string> =>
      text(connect({ port, host: '127.0.0.1', ca, ...client })).catch((error: Error) => error.message);
    const results = await Promise.all([handshake(server.cert), handshake(client.cert)]);
    listener.close();
    assert.match(results[0] ?? '', /^CN=anna/);
    assert.match(results[1] ?? '', /self-signed certificate/);
  });
});
