import assert from 'node:assert/strict';
import { detectDebugger } from '../../../../../src/cluster/server/processes/detectDebugger.ts';

const results: Readonly<Record<string, true | undefined>> = {
  'java -agentlib:jdwp=transport=dt_socket -jar app.jar': true,
  'java --unknown value -Xrunjdwp:server=y shop.App': true,
  'java shop.App -agentlib:jdwp': undefined,
  'node --inspect-brk=0 app.js': true,
  'node --inspect-port=0 app.js --inspect': undefined,
  'python3 -m debugpy --listen 0 app.py': true,
  'python /PyCharm CE.app/pydevd.py --file app.py': true,
  'python app.py': undefined,
  '__debug_bin123.exe': true,
  '/shop/orders --inspect': undefined,
};

describe('detectDebugger', () => {
  for (const [commandLine, expected] of Object.entries(results)) {
    it(`returns ${expected} for ${commandLine}`, async () => {
      const [executable = '', ...args] = commandLine.split(' ');
      assert.equal(await detectDebugger({ executable, args }), expected);
    });
  }

  it('excludes a debugger only if the libraries of the JVM are known', async () => {
    const detect = (...libraries: string[]) => detectDebugger({ executable: 'java', args: [], libraries });
    assert.equal(await detect('libjvm.dylib', 'libjdwp.dylib'), true);
    assert.equal(await detect('libjvm.dylib'), false);
    assert.equal(await detect('dyld'), undefined);
  });
});
