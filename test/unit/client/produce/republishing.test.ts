import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import type { ClusterInfo, NewTopic } from '../../../../src/client/model.ts';
import { prepareSchemasTopic } from '../../../../src/client/produce/stages/prepareSchemasTopic.ts';
import type { PipelineOptions } from '../../../../src/client/produce/stages/publishStage.ts';
import { createRetryHeaderStage } from '../../../../src/client/produce/stages/retryHeaderStage.ts';
import { checkFrameStyles } from '../../../../src/formats/messages/shape/frameStyle.ts';
import { readInput } from './input/readInput.ts';

describe('publishing an export', () => {
  it('warns once about aborted messages', async () => {
    const json = await readInput(
      '{"partition":0,"offset":1,"value":"a","transaction":"aborted"}\n'.repeat(2),
    );
    assert.equal(json.warnings.length, 1);
    assert.match(json.warnings.join(), /aborted or open .* line 1/);
    const csv = await readInput('offset,key,value,transaction\n0,a,b,\n1,c,d,open\n', { fileName: 'a.csv' });
    assert.match(csv.warnings.join(), /aborted or open .* line 3/);
  });

  it('reports or removes the retry count of a dead letter that is sent back', async () => {
    const { messages } = await readInput(
      '{"value":"v","headers":{"kafka_dlt-original-topic":"orders","retry_topic-attempts":"4"}}',
    );
    const run = async (topic: string, retryHeaders?: PipelineOptions['retryHeaders']) => {
      const kinds: string[] = [];
      const stage = createRetryHeaderStage({
        topic,
        retryHeaders,
        l10n,
        onWarning: ({ kind }) => kinds.push(kind),
      });
      const [message] = await stage(messages);
      return [message?.headers?.length, ...kinds];
    };
    assert.deepEqual(await run('orders'), [2, 'note']);
    assert.deepEqual(await run('orders', 'removeIfSentBack'), [0, 'note']);
    assert.deepEqual(await run('orders-dlt', 'removeIfSentBack'), [2]);
    assert.deepEqual(await run('other', 'remove'), [1]);
  });

  it('removes the error headers of a dead letter without a retry count, and keeps its own headers', async () => {
    const headers = { 'kafka_original-topic': 'orders', 'kafka_exception-message': 'late', reason: 'gift' };
    const { messages } = await readInput(JSON.stringify({ value: 'v', headers }));
    const options = { topic: 'orders', l10n, onWarning: () => {} };
    const [message] = await createRetryHeaderStage({ ...options, retryHeaders: 'removeWithFailure' })(
      messages,
    );
    assert.deepEqual(
      message?.headers?.map(({ key }) => key),
      ['reason'],
    );
  });

  it('lists the headers that remain after a reset, except those that the user has added', async () => {
    const headers = { original_topic: 'orders', tries: '3', source: 'cli', span: 'a' };
    const { messages } = await readInput(JSON.stringify({ value: 'v', headers }));
    const texts: string[] = [];
    await createRetryHeaderStage({
      topic: 'orders',
      retryHeaders: 'removeWithFailure',
      addedHeaders: [{ key: 'source', value: null }],
      l10n,
      onWarning: ({ text }) => texts.push(text),
    })(messages);
    assert.match(texts.join('\n'), /^These headers remain: span, tries\. .*$/);
  });

  it('removes the headers that an application has given its dead letter', async () => {
    const options = { topic: 'orders', l10n, onWarning: () => {} };
    const stage = createRetryHeaderStage({ ...options, retryHeaders: 'removeWithFailure' });
    for (const headers of [{ 'original-topic': 'orders', reason: 'late' }, { 'x-dlq-error': 'late' }]) {
      const { messages } = await readInput(JSON.stringify({ value: 'v', headers }));
      assert.deepEqual((await stage(messages))[0]?.headers, []);
    }
  });

  it('keeps the headers of an ordinary message among dead letters', async () => {
    const headers = {
      reason: 'refund',
      'failure-reason': 'declined',
      error: 'false',
      'original-timestamp': '5',
    };
    const { messages } = await readInput(JSON.stringify({ value: 'v', headers }));
    const options = { topic: 'orders', l10n, onWarning: () => {} };
    const stage = createRetryHeaderStage({ ...options, retryHeaders: 'removeWithFailure' });
    assert.deepEqual(await stage(messages), messages);
  });

  it('keeps a header that the user has added, even if it is named like an error header', async () => {
    const { messages } = await readInput('{"value":"v","headers":{"dlq-error":"late","reason":"replay"}}');
    const [message] = await createRetryHeaderStage({
      topic: 'orders',
      l10n,
      onWarning: () => {},
      retryHeaders: 'removeWithFailure',
      addedHeaders: [{ key: 'reason', value: Buffer.from('replay') }],
    })(messages);
    assert.deepEqual(
      message?.headers?.map(({ key }) => key),
      ['reason'],
    );
  });

  it('creates _schemas as a registry does, and only warns if that fails', async () => {
    const requests: NewTopic[] = [];
    const warnings: string[] = [];
    const service = {
      metadata: async () => ({ brokers: [{ id: 1 }, { id: 2 }], topics: [] }) as unknown as ClusterInfo,
      async createTopic(topic: NewTopic): Promise<void> {
        requests.push(topic);
        throw new Error('Denied.');
      },
    };
    for (const topic of ['orders', '_schemas'])
      await prepareSchemasTopic({ service, topic, l10n, onWarning: ({ text }) => warnings.push(text) });
    assert.deepEqual(requests, [
      { name: '_schemas', partitions: 1, replicationFactor: 2, configs: { 'cleanup.policy': 'compact' } },
    ]);
    assert.match(warnings.join(), /could not create it.*Denied/);
  });

  it('warns about a frame that differs from the frame of the topic', () => {
    const message = { value: Buffer.from('00000000030e', 'hex') };
    const headers = [{ key: 'apicurio.value.globalId', value: Buffer.from('0000000000000004', 'hex') }];
    assert.match(checkFrameStyles(message, { value: 'Apicurio' })[0]?.template ?? '', /cannot write/);
    assert.match(checkFrameStyles(message, { value: 'longPrefix' })[0]?.template ?? '', /topic uses 8/);
    assert.deepEqual(checkFrameStyles(message, { value: 'prefix' }), []);
    assert.deepEqual(checkFrameStyles({ ...message, headers }, { value: 'Apicurio' }), []);
  });
});
