/** The tests that every source with a command line and a working folder must pass. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from '../../../../../src/cluster/server/processes/findProgram.ts';
import {
  getSocketKey,
  type ProcessSource,
} from '../../../../../src/cluster/server/processes/processSource.ts';
import { nodePath } from '../../../../nodePath.ts';

export function itFindsProcesses(source: ProcessSource): void {
  it('finds the process, program and folder of a connection, and nothing after its exit', async () => {
    const folder = await realpath(await mkdtemp(join(tmpdir(), 'eddy 주문 ')));
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const brokerPort = (server.address() as AddressInfo).port;
    await writeFile(join(folder, 'worker.cjs'), `require('node:net').connect(${brokerPort}, '127.0.0.1');`);
    const child = spawn(nodePath, ['--import', 'node:os', 'worker.cjs', 'secret'], { cwd: folder });
    try {
      const [socket] = await once(server, 'connection');
      const ports = { clientPort: socket.remotePort, brokerPort };
      const pid = (await source.findOwners([ports])).get(getSocketKey(ports)) ?? assert.fail('no owner');
      const launch = (await source.readLaunch(pid)) ?? assert.fail('no launch');
      assert.deepEqual([pid, await findProgram(launch), launch.folder], [child.pid, 'worker.cjs', folder]);
      socket.destroy();
      await once(child, 'exit');
      assert.equal((await source.findOwners([ports])).size, 0);
      assert.equal(await source.readLaunch(pid), undefined);
    } finally {
      child.kill();
      server.close();
      await rm(folder, { recursive: true });
    }
  });

  it('ignores a child that has inherited the connection', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const brokerPort = (server.address() as AddressInfo).port;
    const socket = connect(brokerPort, '127.0.0.1');
    await once(socket, 'connect');
    const ports = { clientPort: socket.localPort ?? assert.fail('no port'), brokerPort };
    // A forked process has each descriptor under its parent's number.
    const descriptor: number = Reflect.get(socket, '_handle').fd;
    const child = spawn('sleep', ['30'], { stdio: [...Array(descriptor).fill('ignore'), descriptor] });
    try {
      assert.equal((await source.findOwners([ports])).get(getSocketKey(ports)), process.pid);
    } finally {
      child.kill();
      socket.destroy();
      server.close();
    }
  });
}
