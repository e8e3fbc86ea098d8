/** Tests that `eddy exec` reports a command that has not used the cluster. */
// @slow

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const project = { brokers: 1, topics: { orders: {} }, schemas: { id: 'id.avsc' }, seed: ['seed.kafka'] };

describe('the note of exec about an unused cluster', () => {
  const directory = temporaryDirectory();

  function exec(...command: readonly string[]) {
    writeFileSync(join(directory(), 'cluster.json'), JSON.stringify(project));
    writeFileSync(join(directory(), 'id.avsc'), '"long"');
    writeFileSync(join(directory(), 'seed.kafka'), 'PRODUCER\ntopic: orders\n{"id": 1}\n');
    const args = [cli, 'exec', '--file', 'cluster.json', '--fail-on-findings', '--', ...command];
    return spawnSync(process.execPath, args, { cwd: directory(), encoding: 'utf8', timeout: 60_000 });
  }

  it('appears despite the seed files, and changes neither standard output nor the exit code', () => {
    const { status, stdout, stderr } = exec(process.execPath, '-e', '0');
    assert.deepEqual([status, stdout], [0, ''], stderr);
    assert.match(stderr, /no client connected.*@EmbeddedKafka or Testcontainers/s);
    assert.doesNotMatch(stderr, /failed/);
  });

  it('names the failure of the command as a possible reason', () => {
    const { status, stderr } = exec(process.execPath, '-e', 'process.exit(7)');
    assert.equal(status, 7);
    assert.match(stderr, /no client connected.*@EmbeddedKafka.*failed before/s);
  });

  it('appears if the application uses only the registry', () => {
    const { status, stderr } = exec(
      process.execPath,
      '-e',
      "fetch(process.env.SCHEMA_REGISTRY_URL + '/subjects')",
    );
    assert.equal(status, 0, stderr);
    assert.match(stderr, /no client connected/);
  });

  for (const args of [['status'], ['schema', 'list']]) {
    it(`does not appear after "eddy ${args.join(' ')}"`, () => {
      const { status, stderr } = exec(process.execPath, cli, ...args);
      assert.equal(status, 0, stderr);
      assert.doesNotMatch(stderr, /no client connected/);
    });
  }
});
