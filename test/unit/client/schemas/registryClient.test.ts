/**
 * Tests the registry client against canned responses: authentication, TLS, older registries and invalid
 * responses.
 */
// @slow

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { createServer as createSecureServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { inBackground } from '../../../../src/client/connection/inBackground.ts';
import { getRegistrationStatus } from '../../../../src/client/schemas/registrationStatus.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { createCertificate } from '../../../../src/services/savedClusters/certificate.ts';

const schema = { kind: 'AVRO', text: '"int"', references: [] } as const;
const stored = { subject: 's', version: 2, id: 7, schema: schema.text };

describe('RegistryClient', () => {
  let server: Server;
  let requests: IncomingMessage[];

  /**
   * Starts a server with canned responses. The first three digits of an `error_code` become the HTTP status.
   */
  async function serve(responses: Readonly<Record<string, unknown>>, tls?: ServerOptions): Promise<string> {
    requests = [];
    server = tls === undefined ? createServer() : createSecureServer(tls);
    server.on('request', (request, response) => {
      requests.push(request);
      const body = responses[`${request.method} ${request.url}`] ?? { error_code: 404, message: 'Not Found' };
      const status = Number(String(Object(body).error_code ?? 200).slice(0, 3));
      response.writeHead(status, { location: '/moved', connection: 'close' });
      response.end(typeof body === 'string' ? body : JSON.stringify(body));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `${tls ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  const createClient = async (responses: Readonly<Record<string, unknown>>) =>
    new RegistryClient({ url: await serve(responses) });

  afterEach(() => void server.close());

  for (const [config, method] of [
    [{ compatibilityLevel: 'FULL' }, 'DELETE'],
    [{ compatibilityLevel: 'FULL', compatibilityGroup: 'major' }, 'PUT'],
  ] as const) {
    it(`removes the level of ${JSON.stringify(config)} with ${method}`, async () => {
      const client = await createClient({
        'GET /config/s': config,
        'GET /config': { compatibilityLevel: 'FULL' },
        [`${method} /config/s`]: {},
      });
      await client.setLevel('s', undefined);
      assert.equal(requests[1]?.method, method);
    });
  }

  it('reports a registry that ignores the removal of a level, and deletes nothing', async () => {
    const client = await createClient({
      'GET /config/s': { compatibilityLevel: 'FULL', normalize: true },
      'GET /config': { compatibilityLevel: 'BACKWARD' },
      'PUT /config/s': {},
    });
    await assert.rejects(client.setLevel('s', undefined), /without its other settings \(normalize\)/);
  });

  it('suggests HTTPS only if the registry has never responded', async () => {
    const client = await createClient({ 'GET /subjects': [] });
    await client.subjects();
    server.removeAllListeners('request').on('request', ({ socket }) => socket.destroy());
    await assert.rejects(client.subjects(), /Check the registry and your network/);
    await assert.rejects(new RegistryClient({ url: client.url }).subjects(), /requires https/);
  });

  it('cancels a request without a response when it is closed', async () => {
    const client = await createClient({});
    const received = once(server.removeAllListeners('request'), 'request');
    const pending = client.subjects();
    await received;
    client.close();
    await assert.rejects(pending, ({ message }: Error) => !message.includes('No response'));
  });

  it('encodes a subject as one path segment after the base path', async () => {
    const url = await serve({
      'GET /sr/subjects/a%2Fb.proto/versions': [1],
      'GET /sr/subjects/../versions': [2],
    });
    const client = new RegistryClient({ url: `${url}/sr` });
    assert.deepEqual([await client.versions('a/b.proto'), await client.versions('..')], [[1], [2]]);
  });

  it("loads the references that Karapace's look-up response omits", async () => {
    const references = [{ name: 'shop.Address', subject: 'address', version: 1 }];
    const client = await createClient({
      'POST /subjects/s': stored,
      'POST /subjects/s/versions': { id: stored.id },
      'GET /subjects/s/versions/2': { ...stored, references },
    });
    for (const operation of ['lookUp', 'register'] as const)
      assert.deepEqual((await client[operation]('s', { ...schema, references }))?.references, references);
  });

  it('uses basic authentication', async () => {
    const url = await serve({ 'GET /subjects': [] });
    await new RegistryClient({ url, login: { username: 'me', password: 'p:w' } }).subjects();
    assert.equal(requests[0]?.headers.authorization, `Basic ${btoa('me:p:w')}`);
  });

  it('fetches one token for all requests', async () => {
    const url = await serve({ 'GET /subjects': [], 'POST /token': { access_token: 'abc' } });
    const login = {
      mechanism: 'OAUTHBEARER',
      tokenEndpoint: `${url}/token`,
      clientId: 'a',
      clientSecret: 'b',
    } as const;
    const client = new RegistryClient({ url, login, logicalCluster: 'lsrc-1' });
    await Promise.all([client.subjects(), client.subjects()]);
    const sent = requests
      .slice(1)
      .map(({ headers }) => `${headers.authorization} ${headers['target-sr-cluster']}`);
    assert.deepEqual(sent, ['Bearer abc lsrc-1', 'Bearer abc lsrc-1']);
  });

  it('verifies the server certificate and presents the client certificate', async () => {
    const certificate = createCertificate({
      name: 'registry',
      hosts: ['127.0.0.1'],
      from: Date.now() - 60_000,
      to: Date.now() + 3_600_000,
    });
    const tls = { ...certificate, ca: certificate.cert };
    const url = await serve({ 'GET /subjects': ['s'] }, { ...tls, requestCert: true });
    await assert.rejects(new RegistryClient({ url }).subjects(), /certificate is not trusted/);
    await assert.rejects(new RegistryClient({ url, tls: { ca: tls.ca } }).subjects(), {
      failure: 'unreachable',
    });
    assert.deepEqual(await new RegistryClient({ url, tls }).subjects(), ['s']);
  });

  for (const [body, failure, message] of [
    [{ error_code: 401 }, 'unauthorized', /valid login/],
    [{ error_code: 40301, message: 'No access to s' }, 'forbidden', /No access to s/],
    [{ error_code: 50101 }, 'unreachable', /HTTP 501/],
    [{ error_code: 302 }, 'rejected', /redirects/],
    [{ error_code: 404 }, 'rejected', /Check the URL/],
    ['<html>', 'rejected', /Check the URL/],
    [{ ...stored, references: [1] }, 'rejected', /Check the URL/],
  ] as const) {
    it(`reports a specific error for the response ${JSON.stringify(body)}`, async () => {
      const client = await createClient({ 'GET /subjects/s/versions/2': body });
      await assert.rejects(client.version('s', 2), { failure, message });
      assert.equal(requests.length, 1);
    });
  }

  for (const status of [408, 429, 503, 520]) {
    it(`repeats a request after HTTP ${status}`, async () => {
      const client = await createClient({
        get 'GET /subjects'() {
          return requests.length === 1 ? { error_code: status } : ['s'];
        },
      });
      assert.deepEqual([await client.subjects(), requests.length], [['s'], 2]);
    });
  }

  it('gives up after three retries, and leaves the retry of a poll to the next poll', async () => {
    const client = await createClient({ 'GET /subjects': { error_code: 408 } });
    await assert.rejects(
      inBackground(() => client.subjects()),
      { failure: 'unreachable' },
    );
    assert.equal(requests.length, 1);
    await assert.rejects(client.subjects(), { failure: 'unreachable', message: /HTTP 408/ });
    assert.equal(requests.length, 5);
  });

  it('accepts a match from a context only if the subject or the URL names it', async () => {
    const inContext = { ...stored, subject: ':.qa:s' };
    const client = await createClient({
      'GET /subjects/s/versions/latest': inContext,
      'POST /subjects/s': inContext,
      'POST /subjects/%3A.qa%3As': inContext,
      'POST /contexts/.qa/subjects/s': inContext,
    });
    assert.equal(await client.lookUp('s', schema), undefined);
    assert.equal((await getRegistrationStatus(client, 's', schema)).state, 'new');
    assert.equal((await client.lookUp(':.qa:s', schema))?.id, 7);
    assert.equal(
      (await new RegistryClient({ url: `${client.url}/contexts/.qa` }).lookUp('s', schema))?.id,
      7,
    );
  });

  it('supports the routes and responses of an older registry', async () => {
    const client = await createClient({
      'POST /subjects/s/versions': { id: 7 },
      'POST /subjects/s': stored,
      'POST /compatibility/subjects/s/versions/latest?verbose=true': { is_compatible: false },
      'POST /compatibility/subjects/new/versions/latest?verbose=true': { error_code: 40401 },
      'GET /schemas/ids/7': { schema: schema.text },
    });
    assert.equal((await client.register('s', schema)).version, 2);
    assert.equal((await client.checkCompatibility('s', schema)).length, 1);
    assert.deepEqual(await client.checkCompatibility('new', schema), []);
    assert.deepEqual(await client.findSchema({ type: 'id', id: 7 }), { ...schema, id: 7 });
    assert.equal(await client.findSchema({ type: 'guid', guid: 'a' }), undefined);
  });

  it('returns the preferred subject of a schema that belongs to several', async () => {
    const client = await createClient({
      'GET /schemas/ids/7?subject=t': stored,
      'GET /schemas/ids/7/versions': [stored, { subject: 't', version: 5 }],
    });
    assert.deepEqual(await client.findSchema({ type: 'id', id: 7 }, 't'), {
      ...schema,
      id: 7,
      subject: 't',
      version: 5,
    });
  });

  it('loads each reference once, even in a cycle', async () => {
    const referenceTo = (name: string) => ({ references: [{ name, subject: name, version: 1 }] });
    const client = await createClient({
      'GET /subjects/a/versions/1?deleted=true': { ...stored, ...referenceTo('b') },
      'GET /subjects/b/versions/1?deleted=true': { ...stored, ...referenceTo('a') },
    });
    const { references } = await client.loadSource({ ...schema, ...referenceTo('a') });
    assert.deepEqual(
      references.map(({ name }) => name),
      ['b', 'a'],
    );
  });

  it('uses the native Apicurio API for 8-byte IDs', async () => {
    const url = await serve({ 'GET /apis/registry/v2/ids/globalIds/3': 'message A {}' });
    const client = new RegistryClient({ url: `${url}/apis/ccompat/v7`, idBytes: 8 });
    assert.deepEqual(await client.findSchema({ type: 'id', id: 3 }), {
      kind: 'PROTOBUF',
      text: 'message A {}',
      references: [],
    });
  });

  it('writes the global ID if Apicurio IDs have 8 bytes, and never that of another version', async () => {
    const artifact = 'GET /apis/registry/v2/groups/default/artifacts/s';
    const origin = await serve({
      [`${artifact}/versions/1/meta`]: { contentId: 3, globalId: 4 },
      [`${artifact}/meta`]: { contentId: 8, globalId: 9 },
    });
    const url = `${origin}/apis/ccompat/v6`;
    const first = { ...schema, subject: 's', version: 1, id: 3 };
    const client = new RegistryClient({ url, idBytes: 8 });
    assert.equal(await client.findFrameId(first), 4);
    assert.equal(await new RegistryClient({ url }).findFrameId(first), 3);
    await assert.rejects(client.findFrameId({ ...first, version: 2, id: 5 }), /no global ID/);
  });

  it('sends no changes to a read-only registry', async () => {
    const client = new RegistryClient({ url: await serve({ 'POST /subjects/s': stored }) }, 'locked');
    const changes = [
      client.register('s', schema),
      client.setLevel('s', 'NONE'),
      client.setLevel('s', undefined),
      client.delete('s', 1, 'soft'),
    ];
    await Promise.all(
      changes.map((change) => assert.rejects(change, { failure: 'readOnly', message: 'locked' })),
    );
    assert.equal(requests.length, 0);
    assert.equal((await client.lookUp('s', schema))?.id, 7);
  });
});
