/** Tests data directories with Node.js for Windows: names that differ only in case, the lock and a scanner. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { cleanUp } from '../conformance/support.ts';
import {
  cliPath,
  createFolder,
  getWindowsPath,
  runEddy,
  runNode,
  startBroker,
  startNode,
} from './windows.ts';

const root = join(import.meta.dirname, '../..');
const heldFileTests = [
  'test/integration/services/clusters/embedded/virusScanner.test.ts',
  'test/unit/cluster/server/storage/fileStorage.test.ts',
  'test/unit/cluster/server/storage/persistence.test.ts',
];
const topics = ['Orders', 'orders', 'aux.log', 'nul.'];
const options = ['--data-dir', 'data', '--brokers', '1'];

describe('a data directory on Windows', () => {
  const { defer } = cleanUp();

  it('keeps topics apart whose names differ only in case or are reserved', async () => {
    const blocks = topics.map((topic) => `PRODUCER\ntopic: ${topic}\nfor ${topic}\n`);
    const folder = createFolder({ 'publish.kafka': blocks.join('###\n') });
    const killed = await startBroker(folder, ...options, ...topics.map((topic) => `--topic=${topic}:1`));
    defer(killed.kill);
    await runEddy(folder, 'run', killed.servers, 'publish.kafka');
    await killed.kill();
    const { servers, kill } = await startBroker(folder, ...options);
    defer(kill);
    for (const topic of topics) {
      const output = await runEddy(folder, 'read', servers, topic, '--format', 'json');
      assert.equal(JSON.parse(output).value, `for ${topic}`);
    }
  });

  for (const file of heldFileTests) {
    it(`passes ${basename(file)}, whose files fail with EBUSY and EPERM`, async function () {
      this.timeout(300_000);
      const mocha = getWindowsPath(join(root, 'node_modules/mocha/bin/mocha.js'));
      assert.match(await runNode(root, [mocha, file]), /\d+ passing/);
    });
  }

  it('is locked while its cluster runs, but not by a program that reuses the process ID', async () => {
    const folder = createFolder();
    const killed = await startBroker(folder, ...options);
    defer(killed.kill);
    const second = startNode(folder, [cliPath, 'broker', '--port', '0', ...options]);
    defer(second.kill);
    await assert.rejects(second.waitForOutput(/^ready/m), /The data directory is in use by process \d+/);
    await killed.kill();
    const other = startNode(folder, ['-e', "console.log('pid', process.pid); setInterval(() => {}, 1000)"]);
    defer(other.kill);
    const [, pid = ''] = await other.waitForOutput(/^pid (\d+)\n/m);
    const lockFile = join(folder, 'data', '.lock');
    writeFileSync(lockFile, readFileSync(lockFile, 'utf8').replace(/^\d+/, pid));
    defer((await startBroker(folder, ...options)).kill);
  });
});
