/** The guards of the server of `eddy ui`. */
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, Server } from 'node:net';
import { mock } from 'node:test';
import { eventually } from '../../../conformance/support.ts';
import { connectPage, httpRequest, startTestServer } from './testServer.ts';

describe('the server of eddy ui', () => {
  const started: Awaited<ReturnType<typeof startTestServer>>[] = [];
  const start: typeof startTestServer = async (...args) => {
    const ui = await startTestServer(...args);
    started.push(ui);
    return ui;
  };
  afterEach(async () => {
    mock.restoreAll();
    await Promise.all(started.splice(0).map(({ server }) => server.close()));
  });

  it('listens only on loopback', async () => {
    const listen = mock.method(Server.prototype, 'listen');
    await start();
    assert.deepEqual(
      new Set(listen.mock.calls.map((call) => call.arguments.at(1))),
      new Set(['127.0.0.1', '::1']),
    );
  });

  describe('token', () => {
    it('gives each tab its own session, and closes it with the tab', async () => {
      const { link, tabs } = await start();
      const [first, second] = [await connectPage(link), await connectPage(link)];
      second.send({ type: 'ready' });
      first.socket.close();
      await eventually(
        'the request and the close',
        () => (tabs[0]?.isClosed && tabs[1]?.received[0]) || undefined,
      );
      assert.deepEqual(
        tabs.map(({ received, isClosed }) => [received, isClosed]),
        [
          [[], true],
          [[{ type: 'ready' }], false],
        ],
      );
    });

    it('opens no session for a missing, wrong or shortened token', async () => {
      const { link, tabs } = await start();
      const page = link.replace(/#.*/, '');
      for (const invalid of [page, `${page}#token=`, `${page}#token=${'a'.repeat(43)}`, link.slice(0, -1)]) {
        const { closeCode, messages } = await connectPage(invalid);
        assert.equal(await closeCode, 4401);
        assert.deepEqual(messages, [{ type: 'init' }]);
      }
      assert.deepEqual(tabs, []);
    });

    it('rejects the token of another port', async () => {
      const secret = randomBytes(32);
      const [first, second] = [await start({}, secret), await start({}, secret)];
      const page = await connectPage(first.link.replace(`:${first.port}`, `:${second.port}`));
      assert.equal(await page.closeCode, 4401);
    });

    it('accepts the same link after a restart on the same port', async () => {
      const secret = randomBytes(32);
      const first = await start({}, secret);
      const page = await connectPage(first.link);
      await first.server.close();
      assert.equal(await page.closeCode, 1001);
      assert.equal(first.tabs[0]?.isClosed, true);
      const { tabs } = await start({}, secret, first.port);
      await connectPage(first.link);
      assert.equal(tabs.length, 1);
    });

    it('keeps the token out of cookies, referrers and the page', async () => {
      const { link } = await start();
      const response = await httpRequest(link, '/');
      assert.match(link, /^http:\/\/127\.0\.0\.1:\d+\/#token=[\w-]{43}$/);
      assert.ok(!JSON.stringify(response).includes(link.slice(-43)));
      assert.equal(response.headers['set-cookie'], undefined);
      assert.equal(response.headers['referrer-policy'], 'no-referrer');
    });

    it('redirects the link for the browser only once', async () => {
      const { server, link } = await start();
      const path = new URL(server.createLaunchLink()).pathname;
      assert.equal((await httpRequest(link, '/open/other')).status, 404);
      assert.equal((await httpRequest(link, path)).headers.location, link);
      assert.equal((await httpRequest(link, path)).status, 404);
    });

    it('lets an unused link for the browser expire', async () => {
      const { server, link } = await start();
      const path = new URL(server.createLaunchLink()).pathname;
      const laterMs = Date.now() + 121_000;
      mock.method(Date, 'now', () => laterMs);
      assert.equal((await httpRequest(link, path)).status, 404);
    });
  });

  describe('other sites', () => {
    it('rejects another Host, also with the token', async () => {
      const { link, port, tabs } = await start();
      for (const host of [`rebound.example:${port}`, `127.0.0.1.example:${port}`]) {
        assert.equal((await httpRequest(link, '/', { headers: { host } })).status, 403, host);
        await assert.rejects(connectPage(link, { headers: { host }, origin: `http://${host}` }), /403/);
      }
      assert.deepEqual(tabs, []);
      assert.equal((await httpRequest(link, '/', { headers: { host: `localhost:${port}` } })).status, 200);
    });

    it('accepts a forwarded port on each loopback name, also with HTTPS', async () => {
      const { link, port, tabs } = await start();
      for (const host of ['127.0.0.1', `localhost:${port + 1}`, '[::1]:8443']) {
        assert.equal((await httpRequest(link, '/', { headers: { host } })).status, 200, host);
        for (const scheme of ['http', 'https'])
          await connectPage(link, { headers: { host }, origin: `${scheme}://${host}` });
      }
      assert.equal(tabs.length, 6);
    });

    it('accepts exactly the named origin, with either Host, and still requires the token', async () => {
      const origin = 'https://desk.test';
      const { server, link, tabs } = await startTestServer({}, undefined, 0, origin);
      try {
        for (const headers of [{}, { host: 'desk.test' }]) {
          await connectPage(link, { headers, origin });
          const withoutToken = await connectPage(new URL(link).origin, { headers, origin });
          assert.equal(await withoutToken.closeCode, 4401);
          for (const other of ['http://desk.test', 'https://desk.test:8443'])
            await assert.rejects(connectPage(link, { headers, origin: other }), /403/);
        }
        assert.equal(tabs.length, 2);
      } finally {
        await server.close();
      }
    });

    it('logs once why the page of an unnamed origin cannot connect', async () => {
      const { link, logs } = await start();
      for (const origin of ['https://desk.test', 'https://lab.test'])
        await assert.rejects(connectPage(link, { origin }), /403/);
      assert.equal(logs.filter((line) => line.includes('--origin')).length, 1);
    });

    it('rejects another Origin, and a WebSocket without one', async () => {
      const { link, port, tabs } = await start();
      for (const origin of ['https://site.example', `http://127.0.0.1:${port + 1}`, 'null']) {
        assert.equal((await httpRequest(link, '/', { headers: { origin } })).status, 403, origin);
        await assert.rejects(connectPage(link, { origin }), /403/);
      }
      await assert.rejects(connectPage(link, { origin: '' }), /403/);
      assert.deepEqual(tabs, []);
    });

    it('allows no inline code, no other source and no frame around the page', async () => {
      const { link, port } = await start();
      const policy = String((await httpRequest(link, '/')).headers['content-security-policy']).split('; ');
      const sources = new Set(policy.flatMap((directive) => directive.split(' ').slice(1)));
      const emptyStyle = `'sha256-${createHash('sha256').digest('base64')}'`;
      assert.deepEqual(
        sources,
        new Set([
          `'none'`,
          `'self'`,
          emptyStyle,
          `ws://127.0.0.1:${port}`,
          `wss://127.0.0.1:${port}`,
          'blob:',
        ]),
      );
      for (const directive of [
        `default-src 'none'`,
        `script-src 'self'`,
        `frame-ancestors 'none'`,
        'worker-src blob:',
      ])
        assert.ok(policy.includes(directive), directive);
    });

    it('serves only the listed assets', async () => {
      const { link } = await start();
      for (const path of ['/package.json', '/../package.json', '/%2e%2e/package.json', '//', '/%', '/socket'])
        assert.equal((await httpRequest(link, path)).status, 404, path);
      assert.equal((await httpRequest(link, '/?view=flow')).body, 'the page');
    });
  });

  describe('limits', () => {
    it('rejects other methods, bodies and large headers', async () => {
      const { link } = await start({ maxHeaderBytes: 1024 });
      assert.equal((await httpRequest(link, '/', { method: 'POST' })).status, 405);
      assert.equal((await httpRequest(link, '/', { headers: { 'content-length': 1 } }, 'x')).status, 413);
      assert.equal((await httpRequest(link, '/', { headers: { cookie: 'x'.repeat(2048) } })).status, 431);
    });

    it('limits the rate of HTTP requests', async () => {
      const { link } = await start({ httpRate: { burst: 1, perSecond: 0 } });
      assert.equal((await httpRequest(link, '/')).status, 200);
      assert.equal((await httpRequest(link, '/')).status, 429);
      await assert.rejects(connectPage(link), /429/);
    });

    it('disconnects a page that sends too many requests', async () => {
      const { link, tabs } = await start({ messageRate: { burst: 2, perSecond: 0 } });
      const page = await connectPage(link);
      for (const id of [1, 2, 3, 4]) page.send({ id });
      assert.equal(await page.closeCode, 1008);
      assert.deepEqual(tabs[0]?.received, [{ id: 1 }, { id: 2 }]);
    });

    it('disconnects only the page whose request is too large, invalid or fails', async () => {
      const { link, tabs, logs } = await start({ maxMessageBytes: 100 });
      await connectPage(link);
      const cases = [
        [`{"a":"${'x'.repeat(100)}"}`, 1009],
        ['{', 1008],
        ['null', 1008],
        [Buffer.from('{}'), 1008],
        ['{"fail":1}', 1011],
      ] as const;
      for (const [data, code] of cases) {
        const page = await connectPage(link);
        page.socket.send(data);
        assert.equal(await page.closeCode, code);
      }
      assert.equal(logs.filter((line) => line.includes('a page')).length, cases.length);
      assert.deepEqual(
        tabs.flatMap(({ received }) => received),
        [],
      );
      assert.equal(tabs[0]?.isClosed, false);
    });

    it('limits the number of tabs', async () => {
      const { link, tabs } = await start({ maxTabs: 1 });
      const first = await connectPage(link);
      assert.equal(await (await connectPage(link)).closeCode, 4429);
      first.socket.close();
      await eventually('the first tab closes', () => tabs[0]?.isClosed || undefined);
      await connectPage(link);
      assert.equal(tabs.length, 2);
    });

    it('limits the number of connections', async () => {
      const { link } = await start({ maxConnections: 1 });
      await connectPage(link);
      await assert.rejects(httpRequest(link, '/'), /ECONNRESET|EPIPE|hang up/);
    });

    it('closes a connection that sends no request', async () => {
      const { port } = await start({ idleTimeoutMs: 20 });
      const socket = connect(port, '127.0.0.1').resume();
      assert.deepEqual(await once(socket, 'close'), [false]);
    });
  });

  describe('back-pressure', () => {
    /** Larger than the socket buffers of the operating system. */
    const large = { text: 'x'.repeat(24 * 1024 * 1024) };

    it('waits until a slow page has read its updates', async () => {
      const { link, tabs } = await start();
      const page = await connectPage(link);
      page.socket.pause();
      tabs[0]?.socket.send(large);
      page.send({ type: 'next' });
      await httpRequest(link, '/');
      assert.deepEqual([tabs[0]?.socket.isCongested, tabs[0]?.received], [true, []]);
      page.socket.resume();
      await eventually('the delayed request', () => tabs[0]?.received[0]);
      assert.equal(tabs[0]?.socket.isCongested, false);
    });

    it('disconnects a page that has too much unread data', async () => {
      const { link, tabs, logs } = await start({ maxUnsentBytes: 1024 * 1024 });
      (await connectPage(link)).socket.pause();
      tabs[0]?.socket.send(large);
      tabs[0]?.socket.send({});
      await eventually('the session closes', () => tabs[0]?.isClosed || undefined);
      assert.match(logs.join(), /does not read/);
    });
  });
});
