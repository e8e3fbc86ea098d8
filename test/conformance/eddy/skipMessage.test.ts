/** Stall detection and skipping against real logs, with KafkaJS as the application. */
import assert from 'node:assert/strict';
import { findNextMessage } from '../../../src/client/groups/nextMessage.ts';
import { skipMessage } from '../../../src/client/groups/skipMessage.ts';
import { connectProducer, createTopic } from '../kafkajs/clients.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { openClient } from './clients.ts';

describe('skipping a message', () => {
  const clean = cleanUp();

  it('finds the next message behind transaction markers and aborted messages, and skips only that one', async () => {
    const client = openClient(clean);
    const topic = await createTopic(clean);
    const producer = await connectProducer(clean, {
      transactionalId: unique('skip'),
      maxInFlightRequests: 1,
    });
    // The messages have the offsets 0, 2 (aborted), 4 and 6. A marker follows each one.
    for (const end of ['commit', 'abort', 'commit', 'commit'] as const) {
      const transaction = await producer.transaction();
      await transaction.send({ topic, messages: [{ value: end }] });
      await transaction[end]();
    }
    const at = (offset: number) => ({ topic, partition: 0, offset });
    await eventually('the last marker', async () => {
      return (await findNextMessage(client, { ...at(7), until: 8 })) === 'none' || undefined;
    });
    assert.equal(await findNextMessage(client, { ...at(1), until: 4 }), 'none');
    const next = await findNextMessage(client, { ...at(1), until: 8 });
    assert.equal(typeof next === 'string' ? next : next.offset, 4);

    const groupId = unique('skip');
    await client.admin.alterGroupOffsets(groupId, [at(1)]);
    const options = { signal: new AbortController().signal, pollIntervalMs: 100, timeoutMs: 10_000 };
    assert.equal(await skipMessage(client, { cluster: 'test', groupId, message: at(6) }, options), 'behind');
    assert.equal(await skipMessage(client, { cluster: 'test', groupId, message: at(4) }, options), 'skipped');
    assert.equal((await client.describeGroup(groupId)).partitions[0]?.committed, 5);
  });
});
