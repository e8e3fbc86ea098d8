/** The `run` command as CI uses it: with a service on the shared cluster, and with its own cluster. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cleanUp, unique } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';
import { cli, run, start } from './terminal.ts';
import { waitForResult } from './waitForResult.ts';

describe('run', () => {
  const clean = cleanUp();
  let folder: string;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-run-'));
    mkdirSync(join(folder, '.eddy'));
    clean.defer(async () => rmSync(folder, { recursive: true }));
  });

  function write(name: string, ...blocks: readonly string[]): string {
    writeFileSync(join(folder, name), blocks.join('\n###\n'));
    return join(folder, name);
  }

  const runStandalone = (...args: readonly string[]) =>
    waitForResult(spawn(process.execPath, [cli, 'run', ...args], { cwd: folder }));

  it('sees the messages that a service produces, and none from before the run', async () => {
    const client = openClient(clean);
    const [orders, payments] = [
      await createTestTopic(clean, client, 1),
      await createTestTopic(clean, client, 3),
    ];
    await client.produce([{ topic: payments, value: bytes('{"id": "old"}') }]);
    await client.consume(
      { topics: [orders], from: 'earliest' },
      { onRecord: ({ value }) => void client.produce([{ topic: payments, value }]), onError: () => {} },
    );
    const consumer = `CONSUMER\ntopic: ${payments}\n-- @within: 0s\n`;
    const group = `-- @group: ${unique('run')}\n`;
    const file = write(
      'a.kafka',
      `PRODUCER order\ntopic: ${orders}\n{"id": "{{string.uuid}}"}`,
      `CONSUMER\ntopic: ${payments}\n-- @within: 30s\n-- @expect: value.id == "{{order.value.id}}"`,
      `${consumer}from: earliest\n-- @expect-count: 2`,
      `${consumer}${group}-- @expect-count: 1`,
      `${consumer}${group}-- @expect-none`,
    );
    const { code, stdout, stderr } = await run(['run', file]);
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /^4 passed$/m);
  });

  it('commits past the waiting messages of an existing group only with --yes', async () => {
    const client = openClient(clean);
    const [topic, group] = [await createTestTopic(clean, client, 2), unique('billing')];
    await client.produce([{ topic, partition: 1, value: bytes('invoice') }]);
    // The message waits in a partition for which the group has no offset.
    await client.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset: 0 }]);
    const expectation = `CONSUMER\ntopic: ${topic}\n-- @group: ${group}\n-- @within: 30s\n-- @expect: value == "test"`;
    const file = write('a.kafka', `PRODUCER\ntopic: ${topic}\n-- @partition: 1\ntest`, expectation);
    const rejected = await run(['run', file]);
    assert.equal(rejected.code, 3);
    assert.match(rejected.stdout, /has waiting messages in .* add --yes/);
    const { partitions } = await client.describeGroup(group);
    assert.deepEqual(
      partitions.flatMap(({ committed }) => committed ?? []),
      [0],
    );
    assert.equal((await run(['run', file, '--yes'])).code, 0);
    assert.equal((await run(['run', file])).code, 0, 'only the message of the run itself waits');
  });

  it('lets the blocks and files of a new group read the older messages in turn', async () => {
    const client = openClient(clean);
    const topics = await Promise.all([1, 2, 3].map(() => createTestTopic(clean, client, 1)));
    await client.produce(topics.map((topic) => ({ topic, value: bytes('old') })));
    const options = `from: earliest\n-- @group: ${unique('test')}\n-- @within: 30s\n-- @expect: value == "old"`;
    const blocks = topics.map((topic) => `CONSUMER\ntopic: ${topic}\n${options}`);
    const files = [write('a.kafka', ...blocks.slice(0, 2)), write('b.kafka', ...blocks.slice(2))];
    const { code, stdout } = await run(['run', ...files]);
    assert.equal(code, 0, stdout);
  });

  it('runs a test with its own group again, until another client commits to that group', async () => {
    const client = openClient(clean);
    const [topic, group] = [await createTestTopic(clean, client, 1), unique('test')];
    const file = write(
      'a.kafka',
      `PRODUCER\ntopic: ${topic}\n-- @messages: lines\nfirst\nsecond`,
      `CONSUMER\ntopic: ${topic}\n-- @group: ${group}\n-- @within: 30s\n-- @expect: value == "first"`,
    );
    for (const attempt of [1, 2, 3]) {
      const { code, stderr } = await run(['run', file]);
      assert.equal(code, 0, `run ${attempt}`);
      assert.doesNotMatch(stderr, /application/, `run ${attempt}`);
    }
    await client.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset: 5 }]);
    const { code, stderr } = await run(['run', file, '--yes']);
    assert.equal(code, 0);
    assert.match(stderr, /Its application will not receive/);
    assert.match((await run(['run', file])).stdout, /has waiting messages/, 'consent applies to one run');
  });

  it('writes and reads JSON, Avro and Protobuf with inline schemas and file(…)', async () => {
    const avro = '{"type":"record","name":"Berth","fields":[{"name":"depth","type":"int"}]}';
    const jsonSchema = '{"properties":{"depth":{"maximum":10}}}';
    const fields = 'int32 depth = 1; google.protobuf.Int32Value cranes = 2;';
    write('berth.avsc', avro);
    write('berth.json', jsonSchema);
    write(
      'berth.proto',
      `syntax = "proto3"; package port; import "google/protobuf/wrappers.proto"; message Ship {} message Berth { ${fields} }`,
    );
    const value = '{ "depth": 5 }';
    const text = Buffer.from(value).toString('hex');
    const forms = [
      ['json', value, text],
      [`json\nvalue-schema: ${jsonSchema}`, value, text],
      ['json\nvalue-schema: file(berth.json)', value, text],
      [`avro\nvalue-schema: ${avro}`, value, '0a'],
      ['avro\nvalue-schema: file(./berth.avsc)', value, '0a'],
      [
        'protobuf(port.Berth)\nvalue-schema: file(berth.proto)',
        '{"depth":5,"cranes":{"value":2}}',
        '080512020802',
      ],
    ];
    const blocks = forms.flatMap(([format, json, hex], index) => {
      const consumer = `CONSUMER\ntopic: berths-${index}\n-- @within: 30s\nvalue-format:`;
      return [
        `PRODUCER\ntopic: berths-${index}\nvalue-format: ${format}\n${json}`,
        `${consumer} string(hex)\n-- @expect: value == "${hex}"`,
        `${consumer} ${format}\n-- @expect: value.depth == 5`,
      ];
    });
    const tooDeep = `PRODUCER\ntopic: deep\nvalue-format: json\nvalue-schema: ${jsonSchema}\n{"depth": 11}`;
    const { stdout } = await runStandalone(write('a.kafka', ...blocks, tooDeep), '--brokers', '1');
    assert.match(stdout, /does not match its schema.*12 passed, 1 errored/s);
  });

  it('applies the memory and disk limits to its own cluster', async () => {
    const large = `PRODUCER\ntopic: large\n-- @messages: rows.csv\n{{row.n}}${'x'.repeat(900_000)}`;
    write('rows.csv', `n\n${'a\n'.repeat(30)}`);
    const limits = ['--brokers', '1', '--memory-limit', '16', '--disk-limit', '0'];
    const { code, stdout } = await runStandalone(write('a.kafka', large), ...limits);
    assert.equal(code, 3, stdout);
    assert.match(stdout, /limit/);
  });

  it('does not read the date in a variable as an offset', async () => {
    const block = `CONSUMER\ntopic: ${unique('any')}\nfrom: {{since}}\n-- @expect-none`;
    const { code, stdout } = await run(['run', write('a.kafka', block), '--var', 'since=2026-03-01']);
    assert.equal(code, 3);
    assert.match(stdout, /is read as offset 2026/);
  });

  it('does not treat a missing topic as an empty one', async () => {
    const block = `CONSUMER\ntopic: ${unique('missing')}\n-- @within: 0s\n-- @expect-none`;
    const { code, stdout } = await run(['run', write('a.kafka', block, block)]);
    assert.equal(code, 3);
    assert.match(stdout, /does not exist.*1 errored, 1 skipped/s);
  });

  it('prints the warnings of a block, and reports a missing partition', async () => {
    const head = `PRODUCER\ntopic: ${await createTestTopic(clean, openClient(clean), 1)}\n`;
    const file = write('a.kafka', `${head}{"id": "{{string.uuid"}`, `${head}-- @partition: 9\n1`);
    const { stdout } = await run(['run', file]);
    assert.match(stdout, /Warning: Template "string.uuid" does not end.*has no partition 9/s);
  });

  it('fails @expect-none for a misspelt field and a binary key, and suggests the fixes', async () => {
    const topic = `topic: ${await createTestTopic(clean, openClient(clean), 1)}\n`;
    const consumer = `CONSUMER\n${topic}-- @within: 0s\n`;
    const file = write(
      'a.kafka',
      `PRODUCER\n${topic}key-format: long\nkey: -2\n{"status": "FAILED"}`,
      `${consumer}-- @expect: value.staus == "FAILED"\n-- @expect-none`,
      `${consumer}-- @expect: key == -2\n-- @expect-none`,
    );
    const { code, stdout } = await run(['run', file, '--junit', join(folder, 'junit.xml')]);
    assert.equal(code, 1, stdout);
    assert.match(stdout, /2 failed/);
    for (const output of [stdout, readFileSync(join(folder, 'junit.xml'), 'utf8')]) {
      assert.match(output, /Warning: No message that was read has value.staus. Did you mean value.status\?/);
      assert.match(output, /Warning: Cannot filter by key because it is binary data. Add .*key-format: long/);
    }
  });

  it('evaluates conditions on the decoded keys, values and headers', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const hex = (digits: string) => Buffer.from(digits, 'hex');
    const headers = [{ key: 'kafka_dlt-original-offset', value: hex('00000000000004d2') }];
    await client.produce([{ topic, key: hex('0020000000000001'), value: hex('81a16e07'), headers }]);
    await client.produce([{ topic, key: hex('ab'.repeat(16)), value: null }]);
    const consumer = `CONSUMER\ntopic: ${topic}\nfrom: earliest\n-- @within: 0s\n`;
    const file = write(
      'a.kafka',
      `${consumer}key-format: long\n-- @expect: key in [9007199254740993] && key == "9007199254740993"`,
      `${consumer}key-format: uuid\n-- @expect: key == "abababab-abab-abab-abab-abababababab"`,
      `${consumer}value-format: msgpack\n-- @expect: value.n == 7`,
      `${consumer}-- @expect: headers["kafka_dlt-original-offset"] == 1234`,
    );
    const { stdout } = await run(['run', file]);
    assert.match(stdout, /^4 passed$/m);
    assert.doesNotMatch(stdout, /Warning/);
  });

  it('suggests --env for a named cluster, and accepts a name that only one file uses', async () => {
    write('a.kafka', '-- @cluster: staging\n-- @do: wait 0s');
    write('b.kafka', '-- @do: wait 0s');
    assert.match((await run(['run', folder])).stderr, /--env NAME/);
    assert.equal((await run(['run', folder, '--env', 'staging'])).code, 0);
    assert.match((await run(['run', folder, '--env', 'stagign'])).stderr, /--env stagign: neither/);
  });

  it('fails when it is interrupted', async () => {
    const topic = await createTestTopic(clean, openClient(clean), 1);
    const child = start(
      'run',
      write('a.kafka', `CONSUMER\ntopic: ${topic}\n-- @within: 50s\n-- @expect-none`),
    );
    const result = waitForResult(child);
    child.stdout?.once('data', () => child.kill('SIGINT'));
    const { code, stdout } = await result;
    assert.equal(code, 130);
    assert.match(stdout, /^1 skipped$/m);
  });

  it('decodes with its own schema registry, and masks secrets in its reports', async () => {
    write('.eddy/environments.json', '{"ci": {"token": {"secret": true}, "id": 7}}');
    write('a.avsc', '{"type": "record", "name": "A", "fields": [{"name": "token", "type": "string"}]}');
    const formats = 'topic: a\nkey-format: long\nvalue-format: avro\n';
    write(
      'a.kafka',
      `PRODUCER\n${formats}key: {{id}}\n{"token": "{{token}}"}`,
      `CONSUMER\n${formats}-- @expect: key == 7 && value.token == "{{token}}"\n-- @expect-none`,
    );
    const { code, stdout, stderr } = await runStandalone(
      ...'a.kafka --env ci --var token=se"same --schema a-value=a.avsc --junit a.xml'.split(' '),
    );
    assert.equal(code, 1, stdout + stderr);
    assert.match(stdout, /none was expected.*key: 7.*"token":"••••".*at a.kafka:8/s);
    assert.doesNotMatch(stdout + readFileSync(join(folder, 'a.xml'), 'utf8'), /same/);
  });

  it('masks a credential from the environment in a failed expectation and in the JUnit file', async () => {
    write(
      'a.kafka',
      'PRODUCER\ntopic: a\nheaders: login={{env.SHOP_SECRET}}\n{"paid": false}',
      'CONSUMER\ntopic: a\n-- @within: 0s\n-- @expect: value.paid == "{{env.SHOP_SECRET}}"',
    );
    const options = { cwd: folder, env: { ...process.env, SHOP_SECRET: 'open-sesame' } };
    const child = spawn(process.execPath, [cli, 'run', 'a.kafka', '--junit', 'a.xml'], options);
    const { code, stdout, stderr } = await waitForResult(child);
    assert.equal(code, 1, stdout + stderr);
    assert.match(stdout, /login=••••/);
    assert.doesNotMatch(stdout + stderr + readFileSync(join(folder, 'a.xml'), 'utf8'), /sesame/);
  });

  it('publishes during faults, and restores all brokers for the next file', async () => {
    const three = 'PRODUCER\ntopic: a\n-- @messages: lines\n1\n2\n3';
    const count = (expected: number) => `CONSUMER\ntopic: a\n-- @within: 0s\n-- @expect-count: ${expected}`;
    write(
      'a.kafka',
      '-- @do: isolate 1',
      three,
      '-- @do: heal\n-- @do: slow 3 20ms\n-- @do: stop 2',
      three,
      count(6),
      '-- @do: kill 1',
    );
    write('b.kafka', three, count(3));
    const { code, stdout, stderr } = await runStandalone('.', '--topic', 'a:3');
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /^2 passed$/m);
  });
});
