/** Tests `broker --schema-registry` and `--schema` with the built bundles. */
// @slow

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const cwd = join(import.meta.dirname, '..', 'interop', 'schemas', 'orders');
const command = (args: string): string[] => [
  cli,
  ...`broker --port 0 --brokers 1 --stop-with-stdin ${args}`.split(' '),
];

function assertFails(args: string, code: number, reason: RegExp): void {
  const { status, stdout, stderr } = spawnSync(process.execPath, command(args), { cwd, encoding: 'utf8' });
  assert.match(stderr, reason);
  assert.deepEqual([status, stdout], [code, '']);
}

describe('the schema registry of the broker command', () => {
  it('registers the files and their imports before it is ready, and reports a port that is in use', async () => {
    const args = '--schema-registry 0 --schema a=order.avsc --schema b=order.proto';
    using broker = spawn(process.execPath, command(args), { cwd });
    const lines = createInterface({ input: broker.stdout })[Symbol.asyncIterator]();
    assert.match(String((await lines.next()).value), /^ready /);
    const url = new URL('/subjects', String((await lines.next()).value).replace(/^registry /, ''));
    assert.deepEqual(await (await fetch(url)).json(), ['a', 'b', 'people/customer.proto']);
    assertFails(`--schema-registry ${url.port}`, 1, /Port \d+ on 127.0.0.1 is in use/);
  });

  it('does not start with a schema that it cannot register', () => {
    assertFails('--schema a=order.avsc', 2, /--schema requires --schema-registry/);
    assertFails('--schema-registry 0 --schema order.avsc', 2, /expected SUBJECT=FILE/);
    assertFails('--schema-registry 0 --schema a=missing.avsc', 1, /--schema a=missing.avsc: /);
    assertFails(
      '--schema-registry 0 --schema a=order.avsc --schema a=order.proto',
      1,
      // The reason appears only once.
      /^(?!.*incompatible.*incompatible).*a=order.proto: .*incompatible/s,
    );
  });
});
