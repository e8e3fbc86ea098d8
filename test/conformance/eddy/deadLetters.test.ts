/** Dead letters go back to real topics: the same messages, where their keys belong. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { type SendBackPlan, sendBack } from '../../../src/dashboard/messages/sendBack.ts';
import type { RecordToSend, StoredRecord } from '../../../src/messages/message.ts';
import { cleanUp, unique } from '../support.ts';
import { bytes, newTopic, openClient } from './clients.ts';

/** All there is, by partition and offset. */
async function contentOf(client: ClusterService, topic: string): Promise<readonly StoredRecord[]> {
  const offsets = await client.offsets([topic]);
  const ranges = offsets.map(({ partition, low, high }) => ({ topic, partition, offset: low, until: high }));
  const records: StoredRecord[] = [];
  const reading = await client.read(
    { ranges },
    { onRecords: (taken) => void records.push(...taken), onError: assert.ifError },
  );
  await reading.done;
  return records.toSorted((one, other) => one.partition - other.partition || one.offset - other.offset);
}

const content = ({ partition, key, value, headers }: StoredRecord) => ({ partition, key, value, headers });

describe('Dead letters', () => {
  const clean = cleanUp();

  it('go back byte for byte, and create no topic', async () => {
    const client = openClient(clean);
    const original = await newTopic(clean, client, 3);
    const letters = await newTopic(clean, client, 1);
    const gone = unique('eddy.client.event.gone');
    const messages = Array.from({ length: 1_200 }, (_, index) => ({
      key: bytes(`key-${index % 40}`),
      value: index % 7 === 0 ? null : Uint8Array.of(0, 255, 128, index % 256),
      headers: [
        { key: 'a', value: bytes('1') },
        { key: 'a', value: null },
      ],
    }));
    await client.produce(messages.map((message): RecordToSend => ({ ...message, topic: original })));
    const before = await contentOf(client, original);
    const failed = (topic: string) => ({ key: 'kafka_dlt-original-topic', value: bytes(topic) });
    await client.produce([
      ...messages.map(
        (message): RecordToSend => ({
          ...message,
          topic: letters,
          headers: [...message.headers, failed(original), failed(letters)],
        }),
      ),
      { topic: letters, value: bytes('lost'), headers: [failed(gone)] },
    ]);

    const plans: SendBackPlan[] = [];
    const records = await contentOf(client, letters);
    const sent: StoredRecord[] = [];
    await sendBack(
      { records, isPartial: false, wasSent: () => false, onSent: (some) => void sent.push(...some) },
      client,
      {
        checkWritable: () => true,
        chooseTopic: async () => assert.fail('every message names its original topic'),
        confirmSendBack: async (plan) => {
          plans.push(plan);
          return { keepsError: false };
        },
        withProgress: (_count, work) => work(new AbortController().signal, () => undefined),
        showResults: (outcomes) =>
          assert.deepEqual(outcomes, [{ topic: original, count: messages.length, sent: messages.length }]),
      },
    );

    assert.deepEqual(plans[0]?.missing, [{ topic: gone, count: 1 }]);
    assert.equal(sent.length, messages.length);
    const after = await contentOf(client, original);
    const ends = new Map(before.map(({ partition, offset }) => [partition, offset]));
    const added = after.filter(({ partition, offset }) => offset > (ends.get(partition) ?? -1));
    assert.deepEqual(added.map(content), before.map(content));
    const { topics } = await client.metadata();
    assert.ok(!topics.some(({ name }) => name === gone));
  });
});
