/** Tests that `npm start` prints an address only if the workbench serves its page. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { waitForWorkbench } from '../../scripts/waitForWorkbench.ts';

const options = {
  child: { exitCode: null, signalCode: null },
  headers: { cookie: 'session=1' },
  timeoutMs: 60_000,
};

describe('the start of the browser workbench', () => {
  let server: Server;

  /** As in code-server, the health check passes even if the request for the page fails. */
  async function serve(servePage: RequestListener): Promise<string> {
    server = createServer((request, response) => {
      if (request.url === '/healthz') response.end();
      else servePage(request, response);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  afterEach(() => server.close().closeAllConnections());

  it('repeats the request with the session cookie until the page arrives', async () => {
    const cookies: unknown[] = [];
    const url = await serve(({ headers }, response) => {
      if (cookies.push(headers.cookie) === 1) response.destroy();
      else response.end('<html>');
    });
    await waitForWorkbench(url, options);
    assert.deepEqual(cookies, ['session=1', 'session=1']);
  });

  it('waits until the server has registered its routes', async () => {
    const statuses = [404, 404, 200];
    const url = await serve((_request, response) => response.writeHead(statuses.shift() ?? 500).end());
    await waitForWorkbench(url, options);
    assert.deepEqual(statuses, []);
  });

  it("fails with the page's error", async () => {
    const url = await serve((_request, response) => response.writeHead(500).end('Cannot find module'));
    await assert.rejects(waitForWorkbench(url, options), /returned HTTP 500: Cannot find module/);
  });

  it('does not accept the login page', async () => {
    const url = await serve((_request, response) => response.writeHead(302, { location: '/healthz' }).end());
    await assert.rejects(waitForWorkbench(url, options), /returned HTTP 302/);
  });

  it('fails if the response never arrives', async () => {
    const url = await serve(() => undefined);
    await assert.rejects(
      waitForWorkbench(url, { ...options, timeoutMs: 100 }),
      /no page within 0\.1 seconds/,
    );
  });

  for (const [child, reason] of [
    [{ exitCode: 3, signalCode: null }, /ended with exit code 3/],
    [{ exitCode: null, signalCode: 'SIGKILL' }, /ended with SIGKILL/],
  ] as const) {
    it(`fails if the process ends with ${child.signalCode ?? 'an exit code'}`, async () => {
      const url = await serve((_request, response) => response.destroy());
      await assert.rejects(waitForWorkbench(url, { ...options, child }), reason);
    });
  }
});
