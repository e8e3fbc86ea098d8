/** The `topic`, `group` and `schema` commands. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { isEddy } from '../cluster.ts';
import { type CleanUp, cleanUp, eventually, unique } from '../support.ts';
import { bytes, createTestTopic, openClient, read } from './clients.ts';
import { cli, outputLines, run } from './terminal.ts';
import type { CliResult } from './waitForResult.ts';

function parseResult(result: CliResult) {
  assert.equal(result.code, 0, result.stderr);
  return outputLines(result).map((line) => JSON.parse(line));
}

const runJson = async (...args: readonly string[]) => parseResult(await run([...args, '--format', 'json']));

async function startRegistry(clean: CleanUp): Promise<string> {
  const options = ['--port', '0', '--brokers', '1', '--schema-registry', '0', '--stop-with-stdin'];
  const child = spawn(process.execPath, [cli, 'broker', ...options], { stdio: ['pipe', 'pipe', 'ignore'] });
  const exited = once(child, 'exit');
  clean.defer(async () => {
    child.stdin.end();
    await exited;
  });
  for await (const line of createInterface({ input: child.stdout }))
    if (line.startsWith('registry ')) return line.slice('registry '.length);
  throw new Error('the registry did not start');
}

describe('administration on the command line', () => {
  const clean: CleanUp = cleanUp();

  it('creates, alters, describes and deletes a topic, and adds partitions only with --yes', async () => {
    const client = openClient(clean);
    const topic = unique('eddy.admin.event.tested');
    const exists = async () => (await client.metadata()).topics.some(({ name }) => name === topic);
    clean.defer(async () => (await exists()) && client.deleteTopics([topic]));
    const create = ['--partitions', '2', '--replication-factor', '2', '--set', 'retention.ms=60000'];
    assert.deepEqual(await runJson('topic', 'create', topic, ...create), [
      { topic, partitions: 2, replicas: 2, configs: { 'retention.ms': '60000' } },
    ]);
    const changes = ['--partitions', '3', '--set', 'max.message.bytes=5000', '--unset', 'retention.ms'];
    const unconfirmed = await run(['topic', 'alter', topic, ...changes], 'y\n');
    assert.deepEqual([unconfirmed.code, unconfirmed.stdout], [2, '']);
    assert.match(unconfirmed.stderr, /retention.ms: 60000 -> default\npartitions: 2 -> 3\n.*Add --yes/s);
    const [altered] = await runJson('topic', 'alter', topic, ...changes, '--yes');
    assert.equal(altered.changes.length, 3);
    const [{ partitions, configs }] = await runJson('topic', 'describe', topic);
    assert.equal(partitions.length, 3);
    assert.deepEqual(configs, [{ name: 'max.message.bytes', value: '5000', source: 'dynamic-topic' }]);
    const unclean = await run(['topic', 'alter', topic, '--set', 'unclean.leader.election.enable=true']);
    assert.deepEqual([unclean.code, unclean.stdout], [2, '']);
    assert.match(unclean.stderr, /can make the brokers delete messages.*Add --yes/s);
    assert.deepEqual(await runJson('topic', 'delete', topic, '--yes'), [{ topic, deleted: true }]);
    await eventually('the topic to disappear', async () => !(await exists()) || undefined);
  });

  it('confirms a change of the retention only if it can delete messages', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const alter = (retentionMs: number) =>
      run(['topic', 'alter', topic, '--set', `retention.ms=${retentionMs}`]);
    const longer = await alter(9_000_000_000);
    const shorter = await alter(60_000);
    assert.deepEqual([longer.code, shorter.code, shorter.stdout], [0, 2, '']);
    assert.doesNotMatch(longer.stderr, /delete/);
    assert.match(shorter.stderr, /can make the brokers delete messages.*Add --yes/s);
  });

  it('purges a topic only with --yes, and neither in read-only mode nor if it is compacted', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    await client.produce([0, 1, 1].map((partition) => ({ topic, partition, value: bytes('a') })));
    const purge = ['topic', 'purge', topic];
    const [unconfirmed, readOnly] = await Promise.all([
      run(purge, 'y\n'),
      run([...purge, '--yes', '--read-only']),
    ]);
    assert.deepEqual([unconfirmed.code, unconfirmed.stdout, readOnly.stdout], [2, '', '']);
    assert.match(unconfirmed.stderr, /up to 3 messages from 2 partitions.*cannot be undone.*Add --yes/s);
    assert.match(readOnly.stderr, /read-only/);
    const partitions = [
      { partition: 0, from: 0, to: 1 },
      { partition: 1, from: 0, to: 2 },
    ];
    assert.deepEqual(await runJson(...purge, '--yes'), [{ topic, partitions }]);
    assert.deepEqual(
      (await client.offsets([topic])).map(({ low, high }) => high - low),
      [0, 0],
    );
    await runJson('topic', 'alter', topic, '--set', 'cleanup.policy=compact', '--yes');
    const compacted = await run([...purge, '--yes']);
    assert.deepEqual([compacted.code, compacted.stdout], [3, '']);
    assert.match(compacted.stderr, /compacted topic.*"compact,delete"/);
  });

  it('resets, describes and deletes a group, but not while it has members', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const group = unique('billing');
    const start = Date.now() - 60_000;
    await client.produce([0, 1, 2].map((index) => ({ topic, value: bytes('a'), timestamp: start + index })));
    const consumer = await read(clean, client, { groupId: group, topics: [topic], from: 'earliest' });
    await consumer.waitForCount(3);
    const reset = ['group', 'reset', group, '--topic', topic, '--to', String(start + 1), '--yes'];
    const rejected = await run(reset);
    assert.equal(rejected.code, 3);
    assert.match(
      rejected.stderr,
      /^eddy: using the cluster at .*\neddy: \S+ has 1 active member\. Stop its consumers before you reset offsets\.\n$/,
    );
    await consumer.consumption.close();
    assert.deepEqual(await runJson(...reset), [
      { group, topic, partition: 0, from: 3, to: 1, lag: 2, clamped: false },
    ]);
    const [{ state, offsets }] = await runJson('group', 'describe', group);
    assert.equal(state, 'Empty');
    const [{ committed, end, lag, member, waiting, status }] = offsets;
    assert.deepEqual(
      [offsets.length, committed, end, lag, member, waiting, status],
      [1, 1, 3, 2, null, 2, 'stopped'],
    );
    assert.deepEqual(await runJson('group', 'delete', group, '--yes'), [{ group, deleted: true }]);
    assert.equal((await client.describeGroup(group)).state, 'Dead');
  });

  it('resets a group in all its topics, and warns for each topic that skips messages', async () => {
    const client = openClient(clean);
    const [busy, quiet] = [await createTestTopic(clean, client, 2), await createTestTopic(clean, client, 1)];
    const group = unique('billing');
    const start = Date.now() - 60_000;
    const message = { partition: 0, value: bytes('a') };
    await client.produce([0, 1, 2].map((index) => ({ ...message, topic: busy, timestamp: start + index })));
    await client.produce([0, 0].map(() => ({ ...message, topic: quiet, timestamp: start })));
    await client.admin.alterGroupOffsets(group, [
      { topic: busy, partition: 0, offset: 3 },
      { topic: quiet, partition: 0, offset: 1 },
    ]);
    const reset = ['group', 'reset', group, '--all-topics', '--to', String(start + 1)];
    const [unconfirmed, readOnly] = await Promise.all([run(reset), run([...reset, '--yes', '--read-only'])]);
    assert.deepEqual([unconfirmed.code, unconfirmed.stdout, readOnly.stdout], [2, '', '']);
    assert.match(readOnly.stderr, /read-only/);
    assert.match(unconfirmed.stderr, /^Start at the first message since [\d-]+ [\d:]+ \S+\.$/m);
    assert.match(unconfirmed.stderr, new RegExp(`^${busy} +2 +2 +0 +2$`, 'm'));
    assert.match(
      unconfirmed.stderr,
      new RegExp(`^${quiet}: Messages skipped: up to 1\\. There is no message since`, 'm'),
    );
    assert.doesNotMatch(unconfirmed.stderr, new RegExp(`${busy}:|permissions`));
    const rows = await runJson(...reset, '--yes');
    assert.deepEqual(
      new Set(rows),
      new Set([
        { group, topic: busy, partition: 0, from: 3, to: 1, lag: 2, clamped: false },
        { group, topic: busy, partition: 1, from: null, to: 0, lag: 0, clamped: false },
        { group, topic: quiet, partition: 0, from: 1, to: 2, lag: 0, clamped: false },
      ]),
    );
    assert.deepEqual(
      (await client.describeGroup(group)).partitions.map(({ committed }) => committed),
      rows.map(({ to }) => to),
    );
    await runJson(...reset.with(-1, 'latest'), '--yes');
    assert.match((await run(reset.with(-1, '2099-01-01'))).stderr, /is in the future.*skips no messages/);
  });

  it('rejects --all-topics with a narrower option, and does not create a group', async () => {
    const group = unique('billing');
    for (const [options, error] of [
      ['--to earliest --topic orders', /cannot be combined with --topic/],
      ['--to earliest --partition 0', /cannot be combined with --partition/],
      ['--shift 1', /cannot be combined with --shift/],
      ['--to 5', /needs --to earliest\|latest\|TIME/],
      ['--to earliest', /consumer group not found/],
    ] as const) {
      const result = await run(['group', 'reset', group, '--all-topics', '--yes', ...options.split(' ')]);
      assert.deepEqual([result.code, result.stdout], [2, '']);
      assert.match(result.stderr, error);
    }
    assert.equal((await run(['group', 'reset', group, '--to', 'earliest', '--yes'])).code, 2);
    assert.equal((await openClient(clean).describeGroup(group)).state, 'Dead');
  });

  it('shifts a group in one partition, and deletes its offsets in one topic', async () => {
    const client = openClient(clean);
    const [topic, other] = [await createTestTopic(clean, client, 3), await createTestTopic(clean, client, 1)];
    const group = unique('billing');
    await client.produce([0, 0, 1, 1, 2].map((partition) => ({ topic, partition, value: bytes('a') })));
    const offsets = [
      { topic, partition: 0 },
      { topic, partition: 1 },
      { topic: other, partition: 0 },
    ];
    await client.admin.alterGroupOffsets(
      group,
      offsets.map((item) => ({ ...item, offset: 0 })),
    );
    const reset = ['group', 'reset', group, '--topic', topic, '--yes'];
    const shift = async (...args: readonly string[]) =>
      (await runJson(...reset, ...args)).map(({ partition, from, to }) => `${partition}: ${from} -> ${to}`);
    assert.deepEqual(await shift('--partition', '1', '--shift', '1'), ['1: 0 -> 1']);
    assert.deepEqual(await shift('--shift', '-1'), ['0: 0 -> 0', '1: 1 -> 0']);
    const seconds = String(Math.floor(Date.now() / 1_000));
    for (const [args, message] of [
      [['--partition', '2', '--shift', '1'], /no committed offset in \S+-2/],
      [['--partition', '3', '--to', '0'], /has no partition 3/],
      [['--to', seconds], new RegExp(`time in seconds, use ${seconds}000`)],
    ] as const) {
      const { code, stderr } = await run([...reset, ...args]);
      assert.equal(code, 2);
      assert.match(stderr, message);
    }
    assert.deepEqual(await runJson('group', 'delete', group, '--topic', topic, '--yes'), [
      { group, topic, deleted: true },
    ]);
    const { partitions } = await client.describeGroup(group);
    assert.deepEqual(
      partitions.map((item) => item.topic),
      [other],
    );
  });

  it('registers, lists and prints a schema, and exits with 1 for an incompatible one', async function () {
    if (!isEddy()) this.skip();
    const folder = await mkdtemp(join(tmpdir(), 'eddy-schema-'));
    clean.defer(() => rm(folder, { recursive: true }));
    const [first, incompatible] = [join(folder, 'first.avsc'), join(folder, 'incompatible.avsc')];
    await Promise.all([writeFile(first, '"string"'), writeFile(incompatible, '"int"')]);
    const registry = ['--schema-registry', await startRegistry(clean)];
    const version = { subject: 'orders-value', version: 1, id: 1 };
    assert.deepEqual(await runJson('schema', 'register', 'orders-value', first, ...registry), [
      { ...version, created: true },
    ]);
    const [listed, printed, checked] = await Promise.all([
      runJson('schema', 'list', ...registry),
      run(['schema', 'get', 'orders-value', ...registry]),
      run(['schema', 'check', 'orders-value', incompatible, ...registry]),
    ]);
    assert.deepEqual(listed, [{ ...version, type: 'AVRO' }]);
    assert.equal(printed.stdout, '"string"\n');
    assert.equal(checked.code, 1);
    assert.match(checked.stdout, /is incompatible with orders-value, whose latest version is 1\.\n {2}\S/);
  });
});
