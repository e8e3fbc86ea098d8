/** Tests that `eddy exec` reports the findings of the whole run. */
// @slow

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');

/** Mixes two key formats until `doctor` reports that, and then ends the finding by deleting the topic. */
const application = `const { Kafka } = require('kafkajs');
const send = (producer, key) => producer.send({ topic: 'orders', messages: [1, 2, 3].map(() => ({ key, value: '{}' })) });
const eddy = (...args) => require('node:child_process').spawnSync(process.execPath, [${JSON.stringify(cli)}, ...args]).status;
(async () => {
  for (const [clientId, key] of [['shop', Buffer.from([0, 0, 0, 0, 0, 0, 0, 7])], ['import', 'order-7']]) {
    const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
    const producer = new Kafka({ brokers, clientId, logLevel: 0 }).producer();
    await producer.connect();
    await send(producer, key);
    await producer.disconnect();
  }
  console.log(eddy('doctor'), eddy('topic', 'delete', 'orders', '--yes'), eddy('doctor'));
  process.exitCode = Number(process.argv[2]);
})();
`;

describe('the findings of exec', () => {
  let folder: string;

  function exec(options: readonly string[], ...args: readonly string[]) {
    const modules = join(createRequire(import.meta.url).resolve('kafkajs'), '..', '..');
    const command = [
      'exec',
      '--brokers',
      '1',
      '--topic',
      'orders:1',
      ...options,
      '--',
      process.execPath,
      ...args,
    ];
    const env = { ...process.env, NODE_PATH: modules };
    return spawnSync(process.execPath, [cli, ...command], {
      cwd: folder,
      env,
      encoding: 'utf8',
      timeout: 60_000,
    });
  }

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-exec-'));
    await writeFile(join(folder, 'shop.cjs'), application);
  });

  after(() => rm(folder, { recursive: true }));

  it('include one that has ended, and change neither standard output nor the exit code', () => {
    const { status, stdout, stderr } = exec([], 'shop.cjs', '0');
    assert.deepEqual([status, stdout], [0, '1 0 0\n'], stderr);
    assert.match(stderr, /eddy: 1 finding during the run:\nwarning mixed-formats\n.*\n {2}At: shop\.cjs:2\n/);
  });

  it('fail a successful command with --fail-on-findings', () => {
    assert.equal(exec(['--fail-on-findings'], 'shop.cjs', '0').status, 1);
  });

  it('do not replace the exit code of a failed command', () => {
    assert.equal(exec(['--fail-on-findings'], 'shop.cjs', '7').status, 7);
  });

  it('print nothing if there are none', () => {
    const { status, stderr } = exec(['--fail-on-findings'], cli, 'topics');
    assert.equal(status, 0);
    assert.doesNotMatch(stderr, /finding|no client connected/);
  });
});
