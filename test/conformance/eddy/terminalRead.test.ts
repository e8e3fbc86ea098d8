/** Checks that `read` hides no messages, and that no command passes escape sequences to a terminal. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { Kafka, logLevel } from 'kafkajs';
import { hashKey } from '../../../src/cluster/diagnosis/keyHashes.ts';
import { bootstrapServers } from '../cluster.ts';
import { type CleanUp, cleanUp, eventually, unique } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';
import { cli, outputLines, run, start } from './terminal.ts';
import { type CliResult, waitForResult } from './waitForResult.ts';

function listValues(result: CliResult): readonly string[] {
  return outputLines(result).map((line) => JSON.parse(line).value);
}

/** Runs a command whose standard output looks like a terminal without colours. */
function runOnTerminal(...args: readonly string[]): Promise<CliResult> {
  const setup =
    'data:text/javascript,Object.assign(process.stdout,{isTTY:true,columns:200,hasColors:()=>false})';
  const servers = `--bootstrap-server=${bootstrapServers().join(',')}`;
  return waitForResult(spawn(process.execPath, ['--import', setup, cli, ...args, servers]));
}

describe('reading on the command line', () => {
  const clean: CleanUp = cleanUp();

  it('reports an open transaction, and reads it with --uncommitted', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const kafka = new Kafka({ brokers: [...bootstrapServers()], logLevel: logLevel.NOTHING });
    const producer = kafka.producer({
      transactionalId: unique('held'),
      idempotent: true,
      maxInFlightRequests: 1,
    });
    await producer.connect();
    clean.defer(() => producer.disconnect());
    const transaction = await producer.transaction();
    await transaction.send({ topic, messages: [{ value: 'inside' }] });
    const read = ['read', topic, '--format', 'json'];
    const committed = await run(read);
    assert.deepEqual([committed.code, committed.stdout], [0, '']);
    assert.match(committed.stderr, /open transaction were not read: \S+-0\. .*--uncommitted/);
    const uncommitted = await run([...read, '--uncommitted', '--from', '-1']);
    assert.deepEqual([listValues(uncommitted), uncommitted.stderr], [['inside'], '']);
    await transaction.abort();
    // A transaction can start only after the previous one's marker is written.
    const second = await producer.transaction();
    await second.send({ topic, messages: [{ value: 'second' }] });
    const marked = await run([...read, '--uncommitted']);
    assert.match(marked.stdout, /"inside".*"transaction":"aborted"}\n.*"second".*"transaction":"open"}\n$/);
    const csv = await run(['read', topic, '--format', 'csv', '--uncommitted']);
    assert.match(csv.stdout, /,size,transaction\r\n.*,aborted\r\n.*,open\r\n$/);
    await second.abort();
  });

  it('reads the partition of a key first, and then the others', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 6);
    const long = Buffer.from('000000000000002a', 'hex');
    const key = bytes('order-7');
    const home = hashKey(key).murmur2 % 6;
    const timestamp = Date.now();
    await client.produce([
      { topic, partition: (home + 1) % 6, key, value: bytes('elsewhere'), timestamp: timestamp - 1_000 },
      { topic, partition: home, key: bytes('order-77b'), value: bytes('order-7'), timestamp },
      { topic, partition: home, key, value: bytes('home'), timestamp },
      { topic, key: long, value: bytes('long'), timestamp },
    ]);
    const find = async (...args: readonly string[]): Promise<readonly string[]> =>
      listValues(await run(['read', topic, '--format', 'json', '--key', ...args]));
    assert.deepEqual(await find('order-7'), ['home', 'elsewhere']);
    assert.deepEqual(await find('order-7', '--max', '1'), ['home']);
    assert.deepEqual(await find('42', '--key-format', 'long'), ['long']);
  });

  it('follows added partitions and new matching topics, and repeats no message', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const child = start('read', `${topic}*`, '--follow', '--max', '4', '--format', 'json');
    clean.defer(async () => child.kill());
    let stdout = '';
    child.stdout?.on('data', (data: Buffer) => {
      stdout += data;
    });
    const publish = async (name: string, partition: number, value: string): Promise<void> => {
      await client.produce([{ topic: name, partition, value: bytes(value) }]);
      await eventually(`the message "${value}"`, () => stdout.includes(`"${value}"`) || undefined);
    };
    await publish(topic, 0, 'first');
    await publish(topic, 0, 'followed');
    await client.admin.createPartitions(topic, 2);
    await publish(topic, 1, 'new partition');
    await client.createTopic({ name: `${topic}.more`, partitions: 1, replicationFactor: 1 });
    clean.defer(() => client.deleteTopics([`${topic}.more`]));
    await publish(`${topic}.more`, 0, 'new topic');
    assert.equal(await eventually('the exit', () => child.exitCode ?? undefined), 0);
    assert.deepEqual(listValues({ code: 0, stdout, stderr: '' }), [
      'first',
      'followed',
      'new partition',
      'new topic',
    ]);
  });

  it('escapes values and group names on a terminal, but not in a pipe', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const sequence = '\x1b[2J\x9bH';
    const group = unique(sequence);
    await client.produce([{ topic, value: bytes(sequence) }]);
    const results = [
      await runOnTerminal('read', topic, '--format', 'csv'),
      await runOnTerminal('group', 'reset', group, '--topic', topic, '--to', 'earliest', '--yes'),
      await runOnTerminal('group', 'delete', group, '--yes', '--format', 'json'),
    ];
    for (const { stdout, stderr } of results) {
      assert.ok(stdout.includes('\\u001b[2J\\u009bH'), stdout + stderr);
      assert.doesNotMatch(stdout + stderr, /[^\P{Cc}\r\n\t]/u);
    }
    assert.ok((await run(['read', topic, '--format', 'csv'])).stdout.includes(sequence));
  });
});
