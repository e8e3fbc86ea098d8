/** Tests which requests reach a schema registry or its token endpoint after a denial. */
import assert from 'node:assert/strict';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mock } from 'node:test';
import { forgetDenials } from '../../../../src/client/connection/denialMemory.ts';
import { inBackground } from '../../../../src/client/connection/inBackground.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { RegistryWatcher } from '../../../../src/services/clusters/live/registryWatcher.ts';

describe('background requests to a registry', () => {
  const login = { username: 'dev', password: 'secret' };
  const denied = { failure: 'unauthorized' };
  const poll = (registry: RegistryClient) => inBackground(() => registry.subjects());
  let server: Server;
  let url: string;
  let status: number;
  let requestCount: number;

  beforeEach(async () => {
    [status, requestCount] = [401, 0];
    server = createServer((_, response) => {
      requestCount++;
      response.writeHead(status, { connection: 'close' }).end('[]');
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    mock.timers.enable({ apis: ['Date', 'setTimeout'], now: Date.now() });
  });

  afterEach(() => {
    mock.timers.reset();
    server.close();
  });

  it('pause only the denied request, for ten minutes', async () => {
    const registry = new RegistryClient({ url, login });
    const forbidden = { failure: 'forbidden' };
    status = 403;
    await assert.rejects(poll(registry), forbidden);
    status = 200;
    assert.deepEqual(await inBackground(() => registry.versions('orders')), []);
    mock.timers.tick(599_000);
    await assert.rejects(poll(registry), forbidden);
    mock.timers.tick(1_000);
    assert.deepEqual([await poll(registry), requestCount], [[], 3]);
  });

  it('pause after a rejected password, until a request of the user succeeds', async () => {
    const registry = new RegistryClient({ url, login });
    await assert.rejects(registry.versions('orders'), denied);
    status = 200;
    mock.timers.tick(3_600_000);
    await assert.rejects(poll(registry), denied);
    await registry.versions('orders');
    assert.deepEqual([await poll(registry), requestCount], [[], 3]);
  });

  it('do not repeat a rejected client secret', async () => {
    const oauth = { mechanism: 'OAUTHBEARER', tokenEndpoint: url, clientId: 'a', clientSecret: 'b' } as const;
    const registry = new RegistryClient({ url, login: oauth });
    await assert.rejects(poll(registry), denied);
    mock.timers.tick(3_600_000);
    await assert.rejects(poll(registry), denied);
    assert.equal(requestCount, 1);
  });

  it('resume after a refresh, but not when _schemas grows', async () => {
    const schemaRegistry = { url, login };
    const watcher = new RegistryWatcher(() => undefined);
    watcher.connect(new RegistryClient(schemaRegistry));
    for (const endOffset of [1, 2, 3]) await watcher.refreshIfNeeded(endOffset);
    assert.equal(requestCount, 1);
    forgetDenials({ id: 'x', name: 'x', bootstrapServers: [], schemaRegistry });
    await watcher.refreshIfNeeded(4);
    assert.equal(requestCount, 2);
  });
});
