/** Tests the debugger check of Linux with a real JVM, whose agent is not among its arguments. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { createProcDebuggerCheck } from '../../../src/cluster/server/processes/createProcDebuggerCheck.ts';
import { eventually } from '../../conformance/support.ts';

const agent = '-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0';
/** `jar t` waits for its standard input, and needs no compilation. */
const args = ['-Xmx32m', '-m', 'jdk.jartool/sun.tools.jar.Main', 't'];

describe('createProcDebuggerCheck', () => {
  before(function () {
    if (process.platform !== 'linux') this.skip();
  });

  it('follows a late attach and a detach', async () => {
    const java = spawn('java', args, { env: { ...process.env, JAVA_TOOL_OPTIONS: agent } });
    try {
      const [line] = await once(java.stdout, 'data');
      const port = Number(/address: (\d+)/.exec(String(line))?.[1]);
      const pid = java.pid ?? assert.fail('no process');
      const check = createProcDebuggerCheck(pid, { executable: 'java', args }, undefined);
      assert.equal(check(), false);
      const socket = connect(port, '127.0.0.1').resume();
      socket.write('JDWP-Handshake');
      await eventually('the attach', () => check() || undefined);
      socket.end();
      await eventually('the detach', () => check() === false || undefined);
      java.kill('SIGKILL');
      await once(java, 'exit');
      assert.equal(check(), undefined);
    } finally {
      java.kill('SIGKILL');
    }
  });
});
