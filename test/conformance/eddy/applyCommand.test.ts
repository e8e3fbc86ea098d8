/** The `apply` command, with the topics and seed files of a cluster file. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cleanUp, eventually, unique } from '../support.ts';
import { createTestTopic, openClient } from './clients.ts';
import { outputLines, run } from './terminal.ts';

describe('apply', () => {
  const clean = cleanUp();
  let folder: string;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-apply-'));
    clean.defer(async () => rmSync(folder, { recursive: true }));
  });

  function write(name: string, text: string): string {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  }

  it('shows the plan, applies it only with --yes, and then finds no changes', async () => {
    const client = openClient(clean);
    const [existing, added] = [await createTestTopic(clean, client, 1), unique('apply')];
    const configs = { 'cleanup.policy': 'compact, delete', 'min.cleanable.dirty.ratio': 1 };
    const topics = { [existing]: { partitions: 2, configs }, [added]: { replicationFactor: 2 } };
    write('seed.kafka', `PRODUCER\ntopic: ${added}\nhello\n`);
    const args = ['apply', '--file', write('cluster.json', JSON.stringify({ topics, seed: ['seed.kafka'] }))];

    const preview = await run([...args, '--format', 'json']);
    assert.equal(preview.code, 2);
    assert.match(preview.stderr, /Add --yes/);
    const kinds = outputLines(preview).map((line) => JSON.parse(line).kind);
    assert.deepEqual(kinds, ['addPartitions', 'setTopicConfigs', 'createTopic']);
    assert.deepEqual(Object.keys(JSON.parse(outputLines(preview)[0] ?? '')), ['kind', 'topic', 'from', 'to']);

    const applied = await run([...args, '--yes', '--seed']);
    assert.equal(applied.code, 0);
    assert.match(
      applied.stderr,
      /^eddy: warning: this change can delete messages: .*cleanup\.policy.*\neddy: note: .*metadata refresh.*\n$/,
    );
    clean.defer(() => client.deleteTopics([added]));
    assert.match(
      applied.stdout,
      /\(1 -> 2\)\n.*\n {2}create topic .*\n {2}run seed file seed.kafka\nApplied/,
    );
    await eventually('the seed message', async () => {
      await client.metadata();
      return (await client.offsets([added])).find(({ high }) => high === 1);
    });

    const repeated = await run(args);
    assert.equal(repeated.code, 0);
    assert.match(repeated.stdout, /^No changes for \S+\.\n$/);

    write('cluster.json', JSON.stringify({ topics: { [existing]: {} } }));
    const withoutConfigs = await run(args);
    assert.equal(withoutConfigs.code, 0);
    assert.match(
      withoutConfigs.stdout,
      /^No changes .*\nNote: .* keeps cleanup\.policy=.*--unset cleanup\.policy/,
    );
  });

  it('applies the rest, and exits with 1, if the cluster cannot get all that the file declares', async () => {
    const client = openClient(clean);
    const [topic, added] = [await createTestTopic(clean, client, 2), unique('apply')];
    write('order.avsc', '"string"');
    for (const [content, output] of [
      [{ topics: { [topic]: { partitions: 1 }, [added]: {} } }, /cannot remove partitions.*Applied/s],
      [{ schemas: { 'orders-value': 'order.avsc' } }, /schemas and registry settings are skipped/],
    ] as const) {
      const file = write('cluster.json', JSON.stringify(content));
      const { code, stdout, stderr } = await run(['apply', '--file', file, '--yes']);
      assert.equal(code, 1);
      assert.match(stdout, output);
      assert.match(stderr, /still differs from the file/);
    }
    await client.deleteTopics([added]);
  });

  it('exits with 2 for an invalid file, and names the line', async () => {
    const { code, stderr } = await run(['apply', '--file', write('cluster.json', '{\n"topic": {} }')]);
    assert.equal(code, 2);
    assert.match(stderr, /cluster\.json:2: Unknown key "topic"\. Did you mean "topics"\?/);
  });
});
