/** Tests fetching OAuth tokens and validating the endpoint URL. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { endpointProblem, fetchToken } from '../../../../src/client/auth/tokenEndpoint.ts';

describe('OAuth token endpoint', () => {
  const servers: Server[] = [];
  after(() => {
    for (const server of servers) server.close();
  });

  async function startEndpoint(
    respond: (response: ServerResponse, request: IncomingMessage) => void,
  ): Promise<string> {
    const server = createServer((request, response) => respond(response, request)).listen(0, '127.0.0.1');
    servers.push(server);
    await once(server, 'listening');
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}/token`;
  }

  const requestToken = (tokenEndpoint: string): Promise<string> =>
    fetchToken({ mechanism: 'OAUTHBEARER', tokenEndpoint, clientId: 'me', clientSecret: 's' });

  it('requires TLS except on localhost', () => {
    for (const url of [
      'https://login.example.com/token',
      'http://localhost:8080/token',
      'http://127.0.0.1/t',
      'http://[::1]:8080/t',
      'http://keycloak.localhost/t',
    ]) {
      assert.equal(endpointProblem(url), undefined, url);
    }
    for (const url of [
      'http://login.example.com/token',
      'http://10.0.0.1/t',
      'http://localhost.evil.com/t',
    ]) {
      assert.equal(endpointProblem(url), 'unencrypted', url);
    }
    for (const url of ['', 'login.example.com/token', 'ftp://localhost/x']) {
      assert.equal(endpointProblem(url), 'invalidUrl', url);
    }
  });

  it('rejects a remote endpoint without TLS before sending anything', async () => {
    await assert.rejects(requestToken('http://login.example.invalid/token'), {
      name: 'AUTHENTICATION',
      message: /The URL of the token endpoint/,
    });
  });

  it('returns the access token', async () => {
    const address = await startEndpoint((response) => response.end('{"access_token":"t"}'));
    assert.equal(await requestToken(address), 't');
  });

  it("URL-encodes the client ID and secret according to Kafka's header.urlencode", async () => {
    const tokenEndpoint = await startEndpoint((response, { headers }) => {
      const [, credentials = ''] = headers.authorization?.split(' ') ?? [];
      response.end(JSON.stringify({ access_token: Buffer.from(credentials, 'base64').toString() }));
    });
    const login = { mechanism: 'OAUTHBEARER', tokenEndpoint, clientId: 'é/1', clientSecret: 's+%' } as const;
    assert.equal(await fetchToken({ ...login, headerUrlencode: false }), 'é/1:s+%');
    assert.equal(await fetchToken({ ...login, headerUrlencode: true }), '%C3%A9%2F1:s%2B%25');
    assert.equal(
      await fetchToken(login),
      '%C3%A9%2F1:s%2B%25',
      'the default for clusters saved before the option existed',
    );
  });

  it('reports the error description of the endpoint', async () => {
    const address = await startEndpoint((response) => {
      response.writeHead(401).end('{"error":"invalid_client","error_description":"Who are you?"}');
    });
    await assert.rejects(requestToken(address), { name: 'AUTHENTICATION', message: /Who are you\?/ });
  });

  it('treats an outage as retriable and a rejection as fatal', async () => {
    const closed = await startEndpoint((response) => response.socket?.destroy());
    await assert.rejects(requestToken(closed), {
      name: 'AUTHENTICATION',
      retriable: true,
      message: /Cannot reach the token endpoint/,
    });
    for (const [status, retriable] of [
      [503, true],
      [429, true],
      [400, false],
      [401, false],
    ] as const) {
      const address = await startEndpoint((response) => response.writeHead(status).end());
      await assert.rejects(requestToken(address), { name: 'AUTHENTICATION', retriable }, `${status}`);
    }
  });

  it('does not follow redirects', async () => {
    const address = await startEndpoint((response) => {
      response.writeHead(307, { location: 'http://example.invalid/' }).end();
    });
    await assert.rejects(requestToken(address), { name: 'AUTHENTICATION', message: /HTTP 307/ });
  });
});
