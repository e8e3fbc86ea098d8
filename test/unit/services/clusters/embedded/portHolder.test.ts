/** Tests finding the process that listens on a port, using a fake Linux /proc. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findPortHolder } from '../../../../../src/services/clusters/embedded/portHolder.ts';
import { requireFeature } from '../../../../requireFeature.ts';

const header =
  '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n';

function tcpLine(port: number, state: string, inode: number): string {
  const address = `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  return `   0: ${address} 00000000:0000 ${state} 00000000:00000000 00:00000000 00000000  1000        0 ${inode} 1 0\n`;
}

describe('findPortHolder', () => {
  let proc: string;

  async function addProcess(pid: number, commandLine: readonly string[], inode: number): Promise<void> {
    await mkdir(join(proc, String(pid), 'fd'), { recursive: true });
    await writeFile(join(proc, String(pid), 'cmdline'), `${commandLine.join('\0')}\0`);
    await symlink('/dev/null', join(proc, String(pid), 'fd', '0'));
    await symlink(`socket:[${inode}]`, join(proc, String(pid), 'fd', '7'));
  }

  beforeEach(async () => {
    proc = await mkdtemp(join(tmpdir(), 'eddy-proc-'));
    await mkdir(join(proc, 'net'));
    await writeFile(join(proc, 'net/tcp'), header + tcpLine(9092, '01', 11) + tcpLine(9092, '0A', 22));
    await writeFile(join(proc, 'net/tcp6'), header + tcpLine(9093, '0A', 33));
  });

  afterEach(async () => {
    await rm(proc, { recursive: true });
  });

  it('finds the listening process and ignores connected ones', async function () {
    requireFeature(this, 'procLinks');
    await addProcess(100, ['/usr/bin/curl', 'x'], 11);
    await addProcess(200, ['/usr/lib/jvm/bin/java', 'kafka.Kafka'], 22);
    assert.deepEqual(await findPortHolder(9092, proc), { pid: 200, kind: 'process', command: 'java' });
  });

  it('finds IPv6 listeners', async function () {
    requireFeature(this, 'procLinks');
    await addProcess(300, ['redpanda'], 33);
    assert.equal((await findPortHolder(9093, proc))?.command, 'redpanda');
  });

  it('recognizes an extension host', async function () {
    requireFeature(this, 'procLinks');
    await addProcess(200, ['/opt/code/node', '/opt/code/out/bootstrap-fork', '--type=extensionHost'], 22);
    assert.equal((await findPortHolder(9092, proc))?.kind, 'extensionHost');
  });

  it('recognizes a desktop extension host by its executable, and ignores other Electron apps', async function () {
    requireFeature(this, 'procLinks');
    // Chromium rewrites its command line in /proc as a single string.
    const utility = (program: string) => [
      `${program} --type=utility --utility-sub-type=node.mojom.NodeService --lang=en-US`,
    ];
    await mkdir(join(proc, 'self'));
    await symlink('/usr/share/code/code', join(proc, 'self', 'exe'));
    await addProcess(200, utility('/usr/share/code/code'), 22);
    await symlink('/usr/share/code/code', join(proc, '200', 'exe'));
    await addProcess(300, utility('/opt/chat/chat'), 33);
    await symlink('/opt/chat/chat', join(proc, '300', 'exe'));
    assert.deepEqual(await findPortHolder(9092, proc), { pid: 200, kind: 'extensionHost', command: 'code' });
    assert.deepEqual(await findPortHolder(9093, proc), { pid: 300, kind: 'process', command: 'chat' });
  });

  it('returns undefined if the process belongs to another user', async () => {
    assert.equal(await findPortHolder(9092, proc), undefined);
  });

  it('returns undefined without /proc', async () => {
    assert.equal(await findPortHolder(9092, join(proc, 'nowhere')), undefined);
  });

  it('finds the current process on Linux', async function () {
    requireFeature(this, 'procfs');
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const address = server.address();
    assert.ok(typeof address === 'object' && address !== null);
    assert.equal((await findPortHolder(address.port))?.pid, process.pid);
    server.close();
  });
});
