/** `read --deliveries` and `trace --deliveries` with a real consumer. */
import assert from 'node:assert/strict';
import { isEddy } from '../cluster.ts';
import { connectConsumer, createTopic } from '../kafkajs/clients.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { bytes, openClient } from './clients.ts';
import { outputLines, run } from './terminal.ts';

describe('the deliveries of messages on the command line', () => {
  const clean = cleanUp();

  it('reports the state of each message, in output that publish accepts', async () => {
    const [topic, copy, groupId] = [await createTopic(clean), await createTopic(clean), unique('billing')];
    const client = openClient(clean);
    const values = ['skipped', 'committed', 'received', 'waiting'];
    const messages = values.map((value) => ({ topic, key: bytes('13'), value: bytes(value) }));
    await client.produce(messages.slice(0, 3));
    await client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 1 }]);
    const consumer = await connectConsumer(clean, { groupId });
    const received: string[] = [];
    await consumer.subscribe({ topic });
    await consumer.run({
      autoCommit: false,
      eachMessage: async ({ message }) => void received.push(message.offset),
    });
    await eventually('two messages', async () => received.length === 2 || undefined);
    await consumer.commitOffsets([{ topic, partition: 0, offset: '2' }]);
    await consumer.disconnect();
    await client.produce(messages.slice(3));

    const json = await run(['read', topic, '--deliveries', '--format', 'json']);
    const trace = await run(['trace', '13', '--topic', topic, '--deliveries', '--format', 'json']);
    const expected = isEddy()
      ? ['skipped 0', 'committed 1', 'received 1', 'waiting 0']
      : ['committed null', 'committed null', 'waiting null', 'waiting null'];
    for (const result of [json, trace]) {
      const deliveries = outputLines(result)
        .flatMap((line) => JSON.parse(line).deliveries)
        .filter(({ group }) => group === groupId);
      assert.deepEqual(
        deliveries.map(({ state, count }) => `${state} ${count}`),
        expected,
      );
      assert.equal(result.stderr.includes('reports only offsets'), !isEddy());
    }

    const csv = await run(['read', topic, '--deliveries', '--format', 'csv']);
    assert.match(csv.stdout, /,size,publisher,deliveries\r\n.*: committed/s);
    for (const { stdout } of [json, csv])
      assert.doesNotMatch((await run(['publish', copy], stdout)).stderr, /publisher|deliveries/);
    const copied = outputLines(await run(['read', copy])).map((line) => line.split('\t').at(-1));
    assert.deepEqual(copied, [...values, ...values]);
  });
});
