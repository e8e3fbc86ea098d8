/** Tests, with real sockets, detecting whether another process's cluster is reachable. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { AttachedClusterMonitor } from '../../../../../src/services/clusters/embedded/attachedClusterMonitor.ts';

describe('AttachedClusterMonitor', () => {
  const servers: Server[] = [];
  let attachment: AttachedClusterMonitor | undefined;

  afterEach(() => {
    attachment?.close();
    for (const server of servers.splice(0)) server.close();
  });

  async function listen(port = 0): Promise<{ readonly server: Server; readonly port: number }> {
    const server = createServer((socket) => socket.on('error', () => undefined).resume());
    servers.push(server);
    server.listen(port, '127.0.0.1');
    await once(server, 'listening');
    return { server, port: (server.address() as AddressInfo).port };
  }

  /** Monitors the ports, and returns a function that waits for the next change of reachability. */
  function attachTo(...ports: readonly number[]): () => Promise<boolean> {
    let notify: (isThere: boolean) => void = () => undefined;
    const bootstrapServers = ports.map((port) => `127.0.0.1:${port}`);
    const monitor = new AttachedClusterMonitor(
      { bootstrapServers, owner: 'x' },
      () => notify(monitor.isAlive),
      10,
    );
    attachment = monitor;
    return () =>
      new Promise((resolve) => {
        notify = resolve;
      });
  }

  it('reports when the cluster stops and when it restarts', async () => {
    const { server, port } = await listen();
    const nextChange = attachTo(port);
    assert.equal(attachment?.isAlive, true);
    server.close();
    assert.equal(await nextChange(), false);
    const reconnected = nextChange();
    await listen(port);
    assert.equal(await reconnected, true);
  });

  it('stays reachable while at least one broker listens', async () => {
    const [first, second] = [await listen(), await listen()];
    const nextChange = attachTo(first.port, second.port);
    first.server.close();
    const changed = await Promise.race([
      nextChange(),
      new Promise((resolve) => setTimeout(resolve, 100, 'quiet')),
    ]);
    assert.equal(changed, 'quiet');
    second.server.close();
    assert.equal(await nextChange(), false);
  });

  it('reports no changes after it is closed', async () => {
    const { server, port } = await listen();
    const nextChange = attachTo(port);
    attachment?.close();
    server.close();
    const changed = await Promise.race([
      nextChange(),
      new Promise((resolve) => setTimeout(resolve, 100, 'quiet')),
    ]);
    assert.equal(changed, 'quiet');
  });
});
