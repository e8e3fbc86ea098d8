/** Tests the parsing of the Windows tools. The samples are written for this test, and are not recordings. */
import assert from 'node:assert/strict';
import { detectDebugger } from '../../../../../src/cluster/server/processes/detectDebugger.ts';
import { createNetstatSource } from '../../../../../src/cluster/server/processes/netstatSource.ts';

const sourceWith = (...lines: readonly string[]) => createNetstatSource(async () => lines.join('\r\n'));

describe('createNetstatSource', () => {
  it('finds the client side of loopback connections in any language', async () => {
    const source = sourceWith(
      '  프로토콜  로컬 주소  외부 주소  상태  PID',
      `  TCP    127.0.0.1:9092    127.0.0.1:5001   HERGESTELLT   ${process.ppid}`,
      `  TCP    127.0.0.1:5001    127.0.0.1:9092   HERGESTELLT   ${process.pid}`,
      `  TCP    [::1]:5002        [::1]:9092       연결 됨        ${process.pid}`,
      '  TCP    127.0.0.1:5003    127.0.0.1:9092   WARTEND       0',
      `  TCP    192.0.2.1:5004    192.0.2.2:9092   HERGESTELLT   ${process.pid}`,
    );
    const sockets = [5001, 5002, 5003, 5004].map((clientPort) => ({ clientPort, brokerPort: 9092 }));
    const owners = Object.fromEntries(await source.findOwners(sockets));
    assert.deepEqual(owners, { '5001>9092': process.pid, '5002>9092': process.pid });
  });

  it('detects the JDWP agent among the modules of a JVM', async () => {
    const results = { 'ntdll.dll,jvm.dll,jdwp.dll': true, 'ntdll.dll,jvm.dll': false, 'N/A': undefined };
    for (const [modules, expected] of Object.entries(results)) {
      const launch = await sourceWith(`"java.exe","412","${modules}"`).readLaunch(412);
      assert.equal(await detectDebugger(launch ?? assert.fail('no launch')), expected);
    }
  });

  it('reads the name of the executable', async () => {
    const source = sourceWith('', '"order service.exe","412","Console","1","9.120 K"');
    assert.deepEqual(await source.readLaunch(412), { executable: 'order service.exe', args: [] });
    assert.equal(await source.readLaunch(41), undefined);
  });
});
