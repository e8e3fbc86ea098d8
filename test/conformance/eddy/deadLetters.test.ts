/**
 * Sends dead letters back to real topics. The messages are unchanged and go to the partitions of their keys.
 */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import type { RecordToSend, StoredRecord } from '../../../src/formats/messages/message.ts';
import {
  type SendBackPlan,
  type SendBackResult,
  sendBack,
} from '../../../src/views/dashboard/messages/sendBack.ts';
import { cleanUp, unique } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';

/** Returns all records of a topic, sorted by partition and offset. */
async function readTopic(client: ClusterService, topic: string): Promise<readonly StoredRecord[]> {
  const offsets = await client.offsets([topic]);
  const ranges = offsets.map(({ partition, low, high }) => ({ topic, partition, offset: low, until: high }));
  const records: StoredRecord[] = [];
  const reading = await client.read(
    { ranges },
    { onRecords: (batch) => void records.push(...batch), onError: assert.ifError },
  );
  await reading.done;
  return records.toSorted((a, b) => a.partition - b.partition || a.offset - b.offset);
}

const content = ({ partition, key, value, headers }: StoredRecord) => ({ partition, key, value, headers });

describe('sending dead letters back', () => {
  const clean = cleanUp();

  it('preserves their bytes and creates no topic', async () => {
    const client = openClient(clean);
    const original = await createTestTopic(clean, client, 3);
    const deadLetterTopic = await createTestTopic(clean, client, 1);
    const missingTopic = unique('eddy.client.event.gone');
    const messages = Array.from({ length: 1_200 }, (_, index) => ({
      key: bytes(`key-${index % 40}`),
      value: index % 7 === 0 ? null : Uint8Array.of(0, 255, 128, index % 256),
      headers: [
        { key: 'a', value: bytes('1') },
        { key: 'a', value: null },
      ],
    }));
    await client.produce(messages.map((message): RecordToSend => ({ ...message, topic: original })));
    const before = await readTopic(client, original);
    const originHeader = (topic: string) => ({ key: 'kafka_dlt-original-topic', value: bytes(topic) });
    await client.produce([
      ...messages.map(
        (message): RecordToSend => ({
          ...message,
          topic: deadLetterTopic,
          headers: [...message.headers, originHeader(original), originHeader(deadLetterTopic)],
        }),
      ),
      { topic: deadLetterTopic, value: bytes('lost'), headers: [originHeader(missingTopic)] },
    ]);

    const plans: SendBackPlan[] = [];
    const shownResults: (readonly SendBackResult[])[] = [];
    const records = await readTopic(client, deadLetterTopic);
    const sent: StoredRecord[] = [];
    await sendBack(
      {
        records,
        isPartial: false,
        createSentCheck: () => () => undefined,
        mark: (batch, mark) => void (mark === 'sent' && sent.push(...batch)),
      },
      client,
      {
        l10n: englishLocalizer,
        checkWritable: () => true,
        chooseTopic: async () => assert.fail('every message names its original topic'),
        confirmPossiblySent: async () => assert.fail('no message is marked'),
        confirmSendBack: async (plan) => {
          plans.push(plan);
          return { keepsError: false };
        },
        withProgress: (_count, work) => work(new AbortController().signal, () => undefined),
        showResults: (results) => void shownResults.push(results),
      },
    );

    assert.deepEqual(plans[0]?.missing, [{ topic: missingTopic, count: 1 }]);
    assert.deepEqual(shownResults, [
      [{ topic: original, count: messages.length, sent: messages.length, failure: undefined, warnings: [] }],
    ]);
    assert.equal(sent.length, messages.length);
    const after = await readTopic(client, original);
    const ends = new Map(before.map(({ partition, offset }) => [partition, offset]));
    const added = after.filter(({ partition, offset }) => offset > (ends.get(partition) ?? -1));
    assert.equal(added.length, messages.length);
    assert.deepEqual(added.map(content), before.map(content));
    const { topics } = await client.metadata();
    assert.ok(!topics.some(({ name }) => name === missingTopic));
  });
});
