/** Tests that the pipeline and `.kafka` files compare their messages with the topic. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../src/base/localizer.ts';
import { PublishPipeline } from '../../../src/client/produce/publishPipeline.ts';
import { RegistryClient } from '../../../src/client/schemas/registryClient.ts';
import { noChoices } from '../../../src/client/schemas/topicChoices.ts';
import { parseKafkaFile } from '../../../src/formats/kafkaFile/parse.ts';
import { runFile } from '../../../src/services/run/runFile.ts';
import { createRunVariables } from '../../../src/services/run/variables.ts';
import { useTimeZone } from '../../unit/base/time/useTimeZone.ts';
import { countingFunctions } from '../../unit/formats/kafkaFile/countingFunctions.ts';
import { useFolderFixture } from '../cli/ui/folderFixture.ts';

const topic = 'orders';
const framed = Buffer.from('00000000010e', 'hex');
const headers = [{ key: 'apicurio.value.globalId', value: Buffer.from('0000000000000004', 'hex') }];

describe('publishing to a topic with a subject and the frame of Apicurio', () => {
  const { startEddy, folder } = useFolderFixture();

  /** The topic has a copy of an application's message, and an earlier message with Eddy's frame. */
  async function start() {
    const { client, server } = await startEddy({ schemaRegistryPort: 0 });
    await client.produce([
      { topic, value: Buffer.from([14]), headers },
      { topic, value: framed },
    ]);
    return { service: client, registry: new RegistryClient({ url: server.schemaRegistry?.url ?? '' }), l10n };
  }

  it('warns although Eddy has published all its messages', async () => {
    const warnings: string[] = [];
    const pipeline = new PublishPipeline({
      ...(await start()),
      topic,
      keepsPartition: false,
      produceOptions: {},
      onWarning: ({ line, text }) => warnings.push(`${line} ${text}`),
    });
    const { sent } = await pipeline.send(() => [[{ line: 1, value: null }], [{ line: 2, value: framed }]]);
    assert.equal(sent, 2);
    assert.match(warnings.join('\n'), /^2 The topic uses the Apicurio frame.*$/);
  });

  /** Runs the block twice in one file, and returns the warnings. */
  async function runTwice(block: string): Promise<string> {
    const target = await start();
    await fetch(`${target.registry.url}/subjects/orders-value/versions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ schema: '"int"' }),
    });
    await target.service.produce([{ topic, value: Buffer.from([14]), headers }]);
    const warnings: string[] = [];
    const results = await runFile(parseKafkaFile(`${block}\n###\n${block}`), {
      ...target,
      choices: noChoices,
      folder: folder.root,
      brokers: undefined,
      variables: createRunVariables({ functions: countingFunctions() }),
      signal: new AbortController().signal,
      onWarning: (text) => warnings.push(text),
    });
    assert.deepEqual(
      results.map(({ state }) => state),
      ['passed', 'passed'],
    );
    return warnings.join('\n');
  }

  it('warns once in a .kafka file', async () => {
    assert.match(
      await runTwice('PRODUCER\ntopic: orders\nvalue-format: avro\n7\n'),
      /^The topic uses the Apicurio frame.*$/,
    );
  });

  it('warns once about a block without a schema', async () => {
    assert.match(
      await runTwice('PRODUCER\ntopic: orders\nvalue-format: string\n7\n'),
      /^The value has no schema ID.*"value-format:".*$/,
    );
  });

  describe('in Seoul', () => {
    useTimeZone('Asia/Seoul');

    it('warns once that the date of a block is UTC', async () => {
      const block = 'PRODUCER\ntopic: orders\n-- @allow-mismatch\n-- @timestamp: 2020-01-02\n7\n';
      assert.equal((await runTwice(block)).match(/2020-01-02 means midnight UTC/g)?.length, 1);
    });
  });

  it('does not warn about a block that allows a mismatch', async () => {
    assert.equal(await runTwice('PRODUCER\ntopic: orders\n-- @allow-mismatch\n7\n'), '');
  });
});
