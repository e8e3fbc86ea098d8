/** The output, error messages and exit codes of the CLI commands that work with any cluster. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { requireFeature } from '../../requireFeature.ts';
import { type CleanUp, cleanUp, eventually } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';
import { outputLines, run, start } from './terminal.ts';
import type { CliResult } from './waitForResult.ts';

describe('the command line', () => {
  const clean: CleanUp = cleanUp();
  let client: ClusterService;
  beforeEach(() => {
    client = openClient(clean);
  });

  it('reads all messages oldest first, the last N, a range, and those that match an expression', async () => {
    const topic = await createTestTopic(clean, client, 3);
    const start = Date.now() - 100_000;
    await client.produce(
      Array.from({ length: 90 }, (_, index) => ({
        topic,
        partition: [0, 0, 0, 0, 1, 2][index % 6] ?? 0,
        timestamp: start + index * 1_000,
        value: bytes(index === 50 ? 'fifty' : `{"id": ${index}}`),
      })),
    );
    const idsOf = (result: CliResult): readonly (number | string)[] =>
      outputLines(result).map((line) => {
        const { value } = JSON.parse(line);
        return value === 'fifty' ? value : JSON.parse(value).id;
      });
    const read = (...args: readonly string[]) => run(['read', topic, '--format', 'json', ...args]);
    const all = Array.from({ length: 90 }, (_, index) => (index === 50 ? 'fifty' : index));
    const [everything, newest, range, filtered, offsets] = await Promise.all([
      read(),
      read('--from', '-7'),
      read('--from', new Date(start + 20_000).toISOString(), '--to', String(start + 23_000)),
      read('--where', 'value.id % 40 == 1', '--max', '2'),
      read('--partition', '1-2', '--from', '3', '--to', '5'),
    ]);
    assert.deepEqual(idsOf(everything), all);
    assert.deepEqual(idsOf(newest), all.slice(-7));
    assert.deepEqual(idsOf(range), [20, 21, 22]);
    assert.deepEqual(idsOf(filtered), [1, 41]);
    assert.deepEqual(idsOf(offsets), [22, 23, 28, 29]);
    assert.equal(
      (await read('--where', 'value.id == 1')).stderr,
      'eddy: 1 message could not be evaluated: value is a string\n',
    );
  });

  it('follows a topic until --max is reached, regardless of the timestamps of new messages', async () => {
    const topic = await createTestTopic(clean, client, 1);
    const yesterday = Date.now() - 86_400_000;
    const old = { topic, value: bytes('old'), timestamp: yesterday };
    await client.produce([old, { topic, value: bytes('there') }]);
    const child = start('read', topic, '--from', '-1h', '--follow', '--max', '2', '--format', 'json');
    let stdout = '';
    child.stdout?.on('data', (data: Buffer) => {
      stdout += data;
    });
    const closed = once(child, 'close');
    await eventually('the existing message', () => stdout.includes('"there"') || undefined);
    await client.produce([{ topic, value: bytes('new'), timestamp: yesterday }]);
    await closed;
    assert.match(stdout, /^.*"there".*\n.*"new".*\n$/);
    assert.equal(child.exitCode, 0);
  });

  it('exits silently when its output pipe is closed', async () => {
    const topic = await createTestTopic(clean, client, 1);
    await client.produce(Array.from({ length: 5_000 }, () => ({ topic, value: bytes('a'.repeat(200)) })));
    const child = start('read', topic);
    child.stdout?.once('data', () => child.stdout?.destroy());
    const help = start('read', '--help');
    help.stdout?.destroy();
    for (const item of [child, help]) {
      const stderr = item.stderr && text(item.stderr);
      if (item.exitCode === null) await once(item, 'exit');
      assert.deepEqual([item.exitCode, await stderr], [0, '']);
    }
  });

  it('publishes a stream up to its first invalid line, and nothing from an invalid file', async () => {
    const topic = await createTestTopic(clean, client, 1);
    const result = await run(
      ['publish', topic],
      '{"value":"a"}\n{"value":"b","partition":-1}\n{"value":"c"}\n',
    );
    assert.deepEqual([result.code, result.stdout], [1, `1 message sent to ${topic}\n`]);
    assert.match(result.stderr, /^eddy: line 2: "partition" must be/);
    const file = await run([
      'publish',
      topic,
      join(import.meta.dirname, 'commandLine.test.ts'),
      '--format',
      'json',
    ]);
    assert.deepEqual([file.code, file.stdout], [1, '']);
    assert.match(file.stderr, /commandLine.test.ts:1: This is not valid JSON: .* No message was sent/);
    assert.equal(outputLines(await run(['read', topic])).length, 1);
  });

  it('prints the number of sent messages on Ctrl+C', async function () {
    requireFeature(this, 'signals');
    const topic = await createTestTopic(clean, client, 1);
    const child = start('publish', topic);
    assert.ok(child.stdout !== null && child.stderr !== null);
    const [stdout, stderr] = [text(child.stdout), text(child.stderr)];
    child.stdin?.write('a\nb\n');
    await eventually(
      'both have arrived',
      async () => (await client.offsets([topic]))[0]?.high === 2 || undefined,
    );
    child.kill('SIGINT');
    await once(child, 'close');
    assert.deepEqual(
      [child.exitCode, await stdout, await stderr],
      [130, `2 messages sent to ${topic}\n`, ''],
    );
  });

  it('prints topics and groups as JSON lines', async () => {
    const topic = await createTestTopic(clean, client, 2);
    await client.produce([0, 1, 1].map((partition) => ({ topic, partition, value: bytes('a') })));
    await client.admin.alterGroupOffsets(`${topic}-readers`, [{ topic, partition: 1, offset: 1 }]);
    const [topics, groups] = await Promise.all([
      run(['topics', '--format', 'json']),
      run(['groups', `${topic}-readers`, '--format', 'json']),
    ]);
    const line = outputLines(topics).find((item) => item.includes(topic)) ?? '';
    const exact = (await client.eddy()) !== undefined;
    assert.deepEqual(JSON.parse(line), { topic, partitions: 2, replicas: 3, messages: 3, exact });
    const group = { group: `${topic}-readers`, state: 'Empty', topic, partition: 1 };
    const progress = { committed: 1, end: 2, lag: 1, removed: 0, member: null };
    const unread = { partition: 0, committed: null, end: 1, lag: null, waiting: null };
    const model = {
      waiting: 1,
      approximate: false,
      position: null,
      status: 'stopped',
      note: 'Has no members.',
      reason: null,
    };
    assert.deepEqual(
      outputLines(groups).map((item) => JSON.parse(item)),
      [
        { ...group, ...progress, ...model },
        { ...group, ...progress, ...model, ...unread },
      ],
    );
  });

  it('pipes a partition that has messages, but no commit of a stopped group', async () => {
    const topic = await createTestTopic(clean, client, 3);
    const group = `${topic}-readers`;
    await client.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset: 0 }]);
    await client.produce([{ topic, partition: 1, value: bytes('a') }]);
    const result = await run(['groups', group]);
    assert.deepEqual(
      outputLines(result).map((line) => line.split('\t').slice(3, 7).join(' ')),
      ['0 0 0 0', '1 - 1 -'],
    );
    assert.match(result.stderr, /has no commit in \S+-1, so its lag is unknown/);
  });

  it('sorts groups by name', async () => {
    const topic = await createTestTopic(clean, client, 1);
    const names = ['c', 'a', 'd', 'b'].map((name) => `${topic}-${name}`);
    for (const name of names)
      await client.admin.alterGroupOffsets(name, [{ topic, partition: 0, offset: 0 }]);
    const listed = outputLines(await run(['groups'])).map((line) => line.split('\t')[0] ?? '');
    assert.deepEqual(
      listed.filter((name) => names.includes(name)),
      names.toSorted(),
    );
  });

  it('warns about a committed offset beyond the end of the partition', async () => {
    const topic = await createTestTopic(clean, client, 1);
    const group = `${topic}-readers`;
    await client.produce(Array.from({ length: 10 }, () => ({ topic, value: bytes('a') })));
    await client.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset: 500 }]);
    const { code, stdout, stderr } = await run(['groups', group]);
    assert.deepEqual([code, stdout], [0, `${[group, 'Empty', topic, 0, 500, 10, '-', 0, '-'].join('\t')}\n`]);
    assert.match(stderr, /committed offset 500 of \S+-0, which is beyond the end, 10: auto\.offset\.reset/);
  });

  it('prints a committed offset of Long.MAX_VALUE exactly, and resets it', async () => {
    const topic = await createTestTopic(clean, client, 1);
    const group = `${topic}-readers`;
    await client.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset: Number.POSITIVE_INFINITY }]);
    const text = await run(['groups', group]);
    assert.match(text.stdout, /\t0\t9223372036854775807\t0\t-\t0\t-\n$/);
    assert.match(text.stderr, /committed offset 9223372036854775807 of/);
    const json = await run(['groups', group, '--format', 'json']);
    assert.match(json.stdout, /"committed":9223372036854775807,"end":0,"lag":null,"removed":0/);
    const reset = await run([
      'group',
      'reset',
      group,
      '--topic',
      topic,
      '--to',
      'latest',
      '--yes',
      '--format',
      'json',
    ]);
    assert.match(reset.stdout, /"from":9223372036854775807,"to":0/);
  });

  it('prints an error, and exits with 2 for invalid input and with 3 for an unreachable cluster', async () => {
    const missingTopic = await run(['read', 'no-such-topic']);
    assert.deepEqual([missingTopic.code, missingTopic.stderr], [2, 'eddy: topic not found: no-such-topic\n']);
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const closedAddress = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    await once(server.close(), 'close');
    const unreachable = await run(['topics', '--bootstrap-servers', closedAddress]);
    assert.deepEqual([unreachable.code, unreachable.stdout], [3, '']);
    assert.match(unreachable.stderr, new RegExp(`^eddy: ${closedAddress}: Connection refused`));
    const invalidCases: readonly (readonly [readonly string[], RegExp])[] = [
      [['read', 'a', 'b'], /^eddy: topic not found: a, b\n$/],
      [['read', 'a', '--where', 'value.id =='], /^eddy: --where value\.id ==: .+\nTry --help\.\n$/],
      [['groups', 'no-such-group'], /^eddy: consumer group not found: no-such-group\n$/],
      [['publish', 'no/topic'], /^eddy: "no\/topic" is not a valid topic name\.\n$/],
    ];
    for (const [args, pattern] of invalidCases) {
      const { code, stderr } = await run(args, 'a\n');
      assert.match(stderr, pattern);
      assert.equal(code, 2, stderr);
    }
  });
});
