/** Tests the dashboard behind an HTTPS forwarder. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { pipeline } from 'node:stream';
import { createServer } from 'node:tls';
import { createCertificate } from '../../src/services/savedClusters/certificate.ts';
import { TestBed } from './testBed.ts';

describe('the dashboard behind HTTPS', () => {
  const bed = new TestBed();
  const forwarder = createServer(
    createCertificate({ name: 'forwarder', hosts: [], from: Date.now(), to: Date.now() + 3_600_000 }),
  );
  after(() => void forwarder.close());

  it('connects through another port and a named origin', async () => {
    await once(forwarder.listen(0, '127.0.0.1'), 'listening');
    const { port } = forwarder.address() as AddressInfo;
    const named = `https://desk.localhost:${port}`;
    const eddy = await bed.start(
      ...`broker --port 0 --brokers 3 --ui --ui-port 0 --ui-origin ${named}/`.split(' '),
    );
    const link = new URL(eddy.printed('ui'));
    forwarder.on('secureConnection', (socket) =>
      pipeline(socket, connect(Number(link.port), '127.0.0.1'), socket, () => socket.destroy()),
    );
    const page = await bed.newPage({ ignoreHTTPSErrors: true });
    for (const origin of [`https://127.0.0.1:${port}`, named]) {
      await page.goto(`${origin}/${link.hash}`);
      await page.getByText('3 brokers', { exact: true }).waitFor();
      await page.goto('about:blank');
    }
    assert.equal(eddy.printed('forwarded'), `${named}/${link.hash}`);
  });

  it('rejects an origin with a path, a wildcard or no scheme', async () => {
    for (const origin of ['https://desk.test/eddy', 'https://*.test', 'desk.test'])
      await assert.rejects(bed.start('ui', '--origin', origin), /--origin must be one address/);
  });
});
