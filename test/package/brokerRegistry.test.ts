/** Tests `broker --schema-registry` and `--schema` with the built bundles. */
// @slow

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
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

  it('is the default of the commands that publish to its cluster', async () => {
    using broker = spawn(
      process.execPath,
      command('--schema-registry 0 --topic a:1 --schema a-value=order.avsc'),
      { cwd },
    );
    const [ready] = await once(createInterface({ input: broker.stdout }), 'line');
    using folder = mkdtempDisposableSync(join(tmpdir(), 'eddy-registry-'));
    const file = join(folder.path, 'order.kafka');
    const value = '{"unknown": 1}';
    writeFileSync(file, `PRODUCER\ntopic: a\n${value}\n`);
    for (const args of [
      ['publish', 'a'],
      ['run', file],
    ]) {
      const servers = ['--bootstrap-servers', ready.replace(/^ready /, '')];
      const { status, stdout, stderr } = spawnSync(process.execPath, [cli, ...args, ...servers], {
        input: value,
        encoding: 'utf8',
      });
      assert.match(stdout + stderr, /The field "id" is missing/);
      assert.notEqual(status, 0);
    }
  });

  it('is the default of the commands that decode', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'eddy-registry-'));
    writeFileSync(join(folder.path, 'name.avsc'), '"string"');
    const args = command('--schema-registry 0 --topic a:1 --schema a-value=name.avsc');
    using broker = spawn(process.execPath, args, { cwd: folder.path });
    const [ready] = await once(createInterface({ input: broker.stdout }), 'line');
    const servers = ['--bootstrap-servers', ready.replace(/^ready /, '')];
    const run = (line: string, input = '') =>
      spawnSync(process.execPath, [cli, ...line.split(' '), ...servers], { input, encoding: 'utf8' }).stdout;
    run('publish a', '"lamp-7731"');
    assert.equal(JSON.parse(run('read a --format json')).value, 'lamp-7731');
    assert.match(run('trace lamp-7731 --format json'), /"value":"lamp-7731"/);
    assert.match(run('read a --format json --raw'), /"value":\{"base64"/);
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
