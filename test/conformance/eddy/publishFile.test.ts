/** `eddy publish` sends a file completely or not at all. */
import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cleanUp, unique } from '../support.ts';
import { createTestTopic, openClient } from './clients.ts';
import { outputLines, pipe, run } from './terminal.ts';

describe('eddy publish with a file', () => {
  const clean = cleanUp();
  let folder: string;

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-publish-'));
  });
  after(() => rm(folder, { recursive: true }));

  async function publish(topic: string, name: string, text: string, ...options: readonly string[]) {
    await writeFile(join(folder, name), text);
    return await run(['publish', topic, join(folder, name), ...options]);
  }

  async function createTopic(configs: Readonly<Record<string, string>>): Promise<string> {
    const [client, name] = [openClient(clean), unique('eddy.client.event.tested')];
    await client.createTopic({ name, partitions: 1, replicationFactor: 3, configs });
    clean.defer(() => client.deleteTopics([name]));
    return name;
  }

  async function readMessages(topic: string): Promise<readonly unknown[]> {
    const lines = outputLines(await run(['read', topic, '--format', 'json']));
    return lines.map((line) => JSON.parse(line)).map(({ key, value }) => [key, value]);
  }

  it('publishes an array and CSV, and the CSV of eddy read', async () => {
    const client = openClient(clean);
    const [topic, copy] = [await createTestTopic(clean, client, 1), await createTestTopic(clean, client, 1)];
    await publish(topic, 'a.json', '[\n  {"key": "a", "value": "one"}\n]\n');
    await publish(topic, 'a.csv', 'key,value\n3,two\n,\n', '--key-format', 'long');
    await pipe(['read', topic, '--format', 'csv'], ['publish', copy]);
    assert.deepEqual(await readMessages(copy), [
      ['a', 'one'],
      [{ base64: 'AAAAAAAAAAM=' }, 'two'],
    ]);
  });

  it('warns about expired timestamps, replaces them on request, and counts tombstones', async () => {
    const [topic, copy] = [
      await createTopic({ 'retention.ms': '-1' }),
      await createTopic({ 'retention.ms': '7200000' }),
    ];
    const text = 'key,value,timestamp\na,1,2020-05-01\nb,,2020-05-01\n';
    const tombstoneNote = 'eddy: tombstones (null values): 1 of 2\n';
    assert.equal((await publish(topic, 'a.csv', text)).stderr, tombstoneNote);
    assert.equal((await publish(copy, 'a.csv', text, '--timestamp', 'now')).stderr, tombstoneNote);
    assert.equal(
      outputLines(await run(['read', copy, '--from', '2021-01-01', '--format', 'json'])).length,
      2,
    );
    const { stdout, stderr } = await publish(copy, 'a.csv', text);
    assert.equal(stdout, `2 messages sent to ${copy}\n`);
    assert.match(stderr, /^eddy: warning: line 2: .* retention of 2 h.* --timestamp now/);
    assert.equal((await publish(copy, 'a.csv', text, '--timestamp', 'today')).code, 2);
  });

  it('reports that it has created a topic, and names a similar one', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    assert.equal((await publish(topic, 'a.txt', 'a')).stderr, '');
    const { code, stderr } = await publish(`${topic}s`, 'a.txt', 'a');
    clean.defer(() => client.deleteTopics([`${topic}s`]));
    assert.equal(code, 0);
    assert.equal(
      stderr,
      `eddy: the topic ${topic}s did not exist, and was created. Did you mean ${topic}?\n`,
    );
  });

  it('sends nothing from a file with a message that the topic would reject', async () => {
    const topic = await createTopic({ 'max.message.bytes': '1000' });
    // A batch with one message of this size has exactly 1000 bytes.
    const largest = 'x'.repeat(930);
    const large = await publish(topic, 'a.txt', `a\n${largest}x\nb\n`);
    assert.match(large.stderr, /a.txt:2: The message has 1001 bytes, .* No message was sent/);
    const lines = '{"partition":0,"value":"a"}\n{"partition":1,"value":"b"}';
    const partition = await publish(topic, 'a.jsonl', lines, '--keep-partition');
    assert.match(partition.stderr, /a.jsonl:2: The topic has no partition 1/);
    assert.deepEqual([large.code, partition.code, (await publish(topic, 'b.txt', largest)).code], [1, 1, 0]);
    assert.deepEqual(await readMessages(topic), [[null, largest]]);
  });

  it('sends nothing to a compacted topic if a key is missing', async () => {
    const topic = await createTopic({ 'cleanup.policy': 'compact' });
    const { stderr } = await publish(topic, 'a.csv', 'key,value\na,1\n,2');
    assert.match(stderr, /a.csv:3: The message has no key.* No message was sent/);
  });

  it("applies the broker's size limit to a topic that does not exist yet", async () => {
    const { stderr } = await publish('publish-file-missing', 'a.txt', `a\n${'x'.repeat(2_000_000)}\nb\n`);
    assert.match(stderr, /a.txt:2: .*max.message.bytes.* No message was sent/);
  });
});
