/** Runs the process look-up with Node.js for Windows. Wine 8 has no `netstat -o`, so it tests the fallback. */
import assert from 'node:assert/strict';
import { cleanUp, eventually } from '../conformance/support.ts';
import { cliPath, createFolder, runEddy, startNode } from './windows.ts';

/** Starts a broker, and sends a Metadata request with the client ID `app`. Prints the broker's log. */
const program = `const args = [process.argv[2], 'broker', '--port', '0', '--brokers', '1', '--stop-with-stdin'];
const broker = require('node:child_process').spawn(process.execPath, args);
broker.stderr.pipe(process.stdout);
broker.stdout.once('data', (ready) => {
  const port = Number(/:(\\d+)/.exec(ready)[1]);
  const socket = require('node:net').connect(port, '127.0.0.1');
  socket.write(Buffer.from('000000110003000100000001000361707000000000', 'hex'));
  socket.once('data', () => console.log('connected', port, process.pid));
});`;

describe('the process look-up on Windows', () => {
  const { defer } = cleanUp();

  it('lists a client with its PID, or logs that netstat reports none', async () => {
    const folder = createFolder({ 'app.cjs': program });
    const app = startNode(folder, ['app.cjs', cliPath]);
    defer(app.kill);
    const [, port, pid] = await app.waitForOutput(/connected (\d+) (\d+)\n/);
    const args = ['status', '--clients', '--format=json', `--bootstrap-servers=127.0.0.1:${port}`];
    const readClient = async () => JSON.parse(await runEddy(folder, ...args));
    if (process.platform === 'win32') {
      assert.equal(await eventually('the PID', async () => (await readClient()).pid), Number(pid));
      return;
    }
    await app.waitForOutput(/look-up failed.*netstat listed no connection/);
    assert.deepEqual(await readClient(), { clientId: 'app', connections: 1 });
  });
});
