/** Tests Debian's build of kcat, a popular tool for inspecting Kafka clusters. */
import assert from 'node:assert/strict';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { cli } from '../../conformance/eddy/terminal.ts';
import { createTopic } from '../../conformance/kafkajs/clients.ts';
import { cleanUp, unique } from '../../conformance/support.ts';
import { isInstalled, run, splitLines } from './command.ts';
import { createFeatureRecorder } from './featureRecorder.ts';

describe('kcat', () => {
  const clean = cleanUp();

  before(async function requireKcat() {
    if (!(await isInstalled('kcat', '-V'))) throw new Error('kcat is missing: apt-get install kcat');
  });

  const kcat = (args: readonly string[], input = ''): Promise<string> =>
    run('kcat', ['-b', bootstrapServers().join(','), ...args], { input });

  /** Returns `key=value` for every record of a topic. */
  const readAll = async (topic: string): Promise<readonly string[]> =>
    splitLines(await kcat(['-C', '-q', '-e', '-o', 'beginning', '-t', topic, '-f', '%k=%s\\n']));

  const recorder = createFeatureRecorder(
    'kcat',
    async () =>
      /Version (\S+) .*librdkafka (\S+)/
        .exec(await run('kcat', ['-V']))
        ?.slice(1)
        .join(' on librdkafka ') ?? '',
  );

  it('lists the brokers and the topic', async () => {
    const topic = await createTopic(clean, 3);
    const listed = JSON.parse(await kcat(['-L', '-J', '-t', topic]));
    const brokers = (listed.brokers as readonly { readonly name: string }[]).map(({ name }) => name).sort();
    assert.deepEqual(brokers, [...bootstrapServers()].sort());
    assert.equal(listed.topics[0].partitions.length, 3);
  });

  for (const codec of ['none', 'gzip', 'snappy', 'lz4', 'zstd']) {
    it(`produces with ${codec} and consumes`, async () => {
      const topic = await createTopic(clean, 3);
      const records = Array.from({ length: 200 }, (_, index) => `key${index}=${'value '.repeat(10)}${index}`);
      await kcat(['-P', '-t', topic, '-K', '=', '-z', codec, '-X', 'acks=all'], `${records.join('\n')}\n`);
      assert.deepEqual([...(await readAll(topic))].sort(), [...records].sort());
      if (codec !== 'none') recorder.record('Compression', codec);
    });
  }

  it('produces idempotently, in order', async () => {
    const topic = await createTopic(clean);
    const records = Array.from({ length: 5000 }, (_, index) => `k=${index}`);
    const idempotent = ['-X', 'enable.idempotence=true', '-X', 'linger.ms=0', '-X', 'batch.num.messages=100'];
    await kcat(['-P', '-t', topic, '-K', '=', ...idempotent], `${records.join('\n')}\n`);
    assert.deepEqual(await readAll(topic), records);
  });

  for (const acks of ['0', '1']) {
    it(`produces with acks=${acks}`, async () => {
      const topic = await createTopic(clean);
      await kcat(['-P', '-t', topic, '-K', '=', '-X', `acks=${acks}`], 'a=1\nb=2\n');
      assert.deepEqual(await readAll(topic), ['a=1', 'b=2']);
    });
  }

  it('writes and reads headers, null values and partitions', async () => {
    const topic = await createTopic(clean, 3);
    await kcat(
      ['-P', '-t', topic, '-p', '2', '-K', '=', '-Z', '-H', 'trace=abc', '-H', 'again=def'],
      'gone=\n',
    );
    const format = '%p %o %k %S %h\\n';
    const read = await kcat(['-C', '-q', '-e', '-o', 'beginning', '-t', topic, '-f', format]);
    assert.deepEqual(splitLines(read), ['2 0 gone -1 trace=abc,again=def']);
    recorder.record('Messages', 'headers');
  });

  it('exports JSON from which eddy publish restores the same messages', async () => {
    const [source, copy] = await Promise.all([createTopic(clean), createTopic(clean)]);
    const headers = ['-H', 'city=대구', '-H', 'city=광주', '-H', 'empty=', '-H', 'null'];
    await kcat(['-P', '-t', source, '-K', '=', '-Z', ...headers], '주문-1={ "price": 1.50 }\n주문-1=\n');
    await kcat(['-P', '-t', source, '-K', '='], 'empty=\n키가 없는 "메시지"\n');
    const consume = (topic: string, ...format: readonly string[]): Promise<string> =>
      kcat(['-C', '-q', '-e', '-o', 'beginning', '-t', topic, ...format]);

    const args = [cli, 'publish', copy, '--bootstrap-servers', bootstrapServers().join(',')];
    await run(process.execPath, args, { input: await consume(source, '-J') });

    // The sizes (%K and %S) distinguish null from empty text.
    const format = ['-f', '%T %K %k %S %s %h\\n'];
    const originals = splitLines(await consume(source, ...format));
    assert.equal(originals.length, 4);
    assert.deepEqual(splitLines(await consume(copy, ...format)), originals);
  });

  it('finds the earliest offset, the latest offset and offsets by timestamp', async () => {
    const topic = await createTopic(clean);
    await kcat(['-P', '-t', topic], 'a\nb\nc\n');
    for (const [timestamp, offset] of [
      ['-2', 0],
      ['-1', 3],
      ['1', 0],
    ] as const) {
      const output = await kcat(['-Q', '-t', `${topic}:0:${timestamp}`]);
      assert.ok(output.includes(`offset ${offset}`), output);
    }
  });

  it('consumes in a group and resumes from its committed offsets', async () => {
    const topic = await createTopic(clean, 3);
    const group = unique('conformance.kcat');
    const settings = ['-X', 'auto.offset.reset=earliest', '-X', 'session.timeout.ms=6000'];
    const consume = (count: number): Promise<string> =>
      kcat(['-G', group, '-q', '-c', `${count}`, '-f', '%s\\n', ...settings, topic]);
    const values = (from: number, count: number) =>
      Array.from({ length: count }, (_, index) => `${from + index}`);
    await kcat(['-P', '-t', topic, '-p', '1'], `${values(0, 30).join('\n')}\n`);
    assert.deepEqual(splitLines(await consume(30)), values(0, 30));
    await kcat(['-P', '-t', topic, '-p', '1'], `${values(30, 10).join('\n')}\n`);
    assert.deepEqual(splitLines(await consume(10)), values(30, 10));
    recorder.record('Groups', 'classic');
  });
});
