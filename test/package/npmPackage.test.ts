/** Packs the npm package, and installs it offline into an empty folder. */
// @slow

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { shellCommand } from '../../scripts/shellCommand.ts';
import { installPackage } from './installPackage.ts';
import { assertCompleteNotices, sharedEntryPoints } from './notices.ts';

const root = join(import.meta.dirname, '..', '..');
const maxPackageBytes = 5_320_000;

const useCluster = `
const cluster = await startCluster({ brokers: 2, topics: { orders: { partitions: 1 } }, startTimeoutMs: 120_000 });
await cluster.kill(2);
await cluster.start(2);
console.log(cluster.bootstrapServers);
`;
/** The programs do not stop the cluster. Their processes must exit anyway. */
const programs = {
  'program.mjs': `import { startCluster } from 'eddy-kafka';${useCluster}`,
  'program.cjs': `const { startCluster } = require('eddy-kafka');(async () => {${useCluster}})();`,
};

const typed = `
export async function use(): Promise<string> {
  await using cluster: Cluster = await startCluster({ topics: { orders: { configs: { 'retention.ms': 1000 } } } });
  await cluster.fault({ api: 'Produce', error: 'NOT_LEADER_OR_FOLLOWER', times: 3 });
  // KafkaJS requires a mutable array.
  const brokers: string[] = cluster.brokers;
  await cluster.advance(brokers.length);
  // @ts-expect-error: broker IDs are numbers
  await cluster.kill('first');
  return cluster.bootstrapServers;
}
`;
const typedPrograms = {
  'typed.mts': `import { type Cluster, startCluster } from 'eddy-kafka';${typed}`,
  'typed.cts': `import eddy = require('eddy-kafka');\nimport Cluster = eddy.Cluster;\nconst { startCluster } = eddy;${typed}`,
};

describe('the npm package', function () {
  // npm packs and installs for several seconds of processor time, which takes minutes on an overloaded
  // machine.
  this.timeout(600_000);
  let folder = '';
  const run = (command: string, args: readonly string[]): string => {
    const { error, status, signal, stdout, stderr } = spawnSync(
      ...shellCommand(command, args, { cwd: folder }),
    );
    assert.ifError(error);
    const ending = signal ?? `exit code ${status}`;
    assert.equal(status, 0, `${command} ${args.join(' ')} ended with ${ending}:\n${stdout}${stderr}`);
    return String(stdout);
  };

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-npm-'));
    assert.ok(statSync(installPackage(folder)).size < maxPackageBytes);
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  for (const [name, text] of Object.entries(programs)) {
    it(`starts a cluster in ${name}, and lets the process exit`, () => {
      writeFileSync(join(folder, name), text);
      assert.match(run(process.execPath, [name]), /^127\.0\.0\.1:\d+,127\.0\.0\.1:\d+\n$/);
    });
  }

  it('keeps the process alive until it has reported a start timeout', () => {
    const text = `import { startCluster } from 'eddy-kafka';
await startCluster({ startTimeoutMs: 1 }).catch((error) => console.log(error.message));`;
    writeFileSync(join(folder, 'timeout.mjs'), text);
    assert.equal(run(process.execPath, ['timeout.mjs']), 'The cluster did not start within 1 ms.\n');
  });

  const installed = (path: string): string => join(folder, 'node_modules', 'eddy-kafka', path);

  it('has a notice for every bundled package and grammar', async () => {
    const notices = readFileSync(installed('dist/THIRD_PARTY_NOTICES.txt'), 'utf8');
    await assertCompleteNotices(notices, [...sharedEntryPoints, 'src/package/startCluster.ts']);
  });

  it('keeps the libraries of "mcp" and "ui" out of the bundle that every command reads', () => {
    const bundles = globSync('*.cjs', { cwd: installed('dist') });
    const findBundles = (text: string): string[] =>
      bundles.filter((name) => readFileSync(installed(`dist/${name}`)).includes(text));
    assert.deepEqual(findBundles('"ZodString"'), ['mcpLibraries.cjs']);
    assert.deepEqual(findBundles('"tools/list"'), ['mcpLibraries.cjs']);
    assert.deepEqual(findBundles('Sec-WebSocket-Accept'), ['servers.cjs']);
  });

  it('contains exactly the bundles that its entry points load, and has no dependencies', () => {
    const bundles = globSync('dist/**/*.cjs', { cwd: installed('.') });
    const loaded = new Set(['cli.cjs', 'index.cjs']);
    for (const name of loaded) {
      const bundle = bundles.find((path) => basename(path) === name);
      assert.ok(bundle !== undefined, `${name} is missing`);
      const text = readFileSync(installed(bundle), 'utf8');
      for (const reference of text.match(/\w+\.cjs(?=["'`])/g) ?? []) loaded.add(reference);
    }
    assert.deepEqual(bundles.map((path) => basename(path)).sort(), [...loaded].sort());
    assert.deepEqual(globSync('node_modules/*', { cwd: folder }), [join('node_modules', 'eddy-kafka')]);
  });

  it('has types for ES modules and CommonJS', () => {
    for (const [name, text] of Object.entries(typedPrograms)) writeFileSync(join(folder, name), text);
    const options = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2022', '--types', ''];
    run(join(root, 'node_modules', '.bin', 'tsc'), [...options, ...Object.keys(typedPrograms)]);
  });

  it('provides the CLI commands, and stops the cluster when standard input closes', async () => {
    const args = [
      'eddy',
      'broker',
      '--port',
      '0',
      '--brokers',
      '1',
      '--topic',
      'orders:1',
      '--stop-with-stdin',
    ];
    const broker = spawn(...shellCommand('npx', args, { cwd: folder }));
    const [ready] = await once(broker.stdout.setEncoding('utf8'), 'data');
    const server = ['--bootstrap-servers', /^ready (\S+)\n$/.exec(ready)?.[1] ?? ''];
    writeFileSync(join(folder, 'messages.txt'), 'first\nsecond\n');
    run('npx', ['eddy', 'publish', ...server, 'orders', 'messages.txt']);
    assert.match(run('npx', ['eddy', 'read', ...server, 'orders']), /first[\s\S]*second/);
    assert.match(run('npx', ['eddy', 'topics', ...server]), /orders/);
    run('npx', ['eddy', 'groups', ...server]);
    const ended = once(broker, 'exit');
    broker.stdin.end();
    assert.deepEqual(await ended, [0, null]);
  });

  it('runs a .kafka file with the bundled template functions', () => {
    const text = 'PRODUCER\ntopic: a\n{{string.uuid}}\n###\nCONSUMER\ntopic: a\n-- @expect: size == 36\n';
    writeFileSync(join(folder, 'a.kafka'), text);
    assert.match(run('npx', ['eddy', 'run', 'a.kafka']), /^1 passed$/m);
  });

  it('lints with the bundled grammars', () => {
    const listener = 'import org.springframework.kafka.annotation.KafkaListener;\n';
    const text = `${listener}class Orders { @KafkaListener(topics = "orders.v1") void on(String order) {} }\n`;
    writeFileSync(join(folder, 'Orders.java'), text);
    const output = run('npx', ['eddy', 'lint', '--all', '--fail-on', 'error', 'Orders.java']);
    assert.match(output, /orders\.v1/);
  });
});
