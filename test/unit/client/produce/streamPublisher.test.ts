/** Tests how `eddy publish` sends its messages. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { KafkaError, localError } from '../../../../src/client/errors.ts';
import { SendError } from '../../../../src/client/produce/send/sendError.ts';
import { StreamPublisher } from '../../../../src/client/produce/streamPublisher.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('StreamPublisher', () => {
  const message = (line: number, size = 1) => ({ line, value: Buffer.alloc(size) });

  it('sends one request at a time and applies backpressure to the input', async () => {
    const calls: number[] = [];
    let inFlight = 0;
    const producePacked: ClusterService['producePacked'] = async (_topic, messages) => {
      assert.equal(++inFlight, 1);
      await sleep(5);
      inFlight -= 1;
      calls.push(messages.count);
    };
    const publisher = new StreamPublisher(
      { producePacked, produce: () => assert.fail() },
      { topic: 'orders', keepsPartition: false },
    );
    for (let line = 1; line <= 50; line++) await publisher.add([message(line, 200_000)]);
    await publisher.end();
    assert.equal(publisher.sent, 50);
    assert.ok(Math.max(...calls) <= 12 && calls.length < 50, `${calls}`);
  });

  it('reports each offset, and waits for a recovery only after the first acknowledgement', async () => {
    const events: unknown[] = [];
    const produce: ClusterService['produce'] = async (_records, options) => {
      const offset = events.push(options?.awaitsRecovery);
      return [{ topic: 'orders', partition: 0, offset, inSync: 1, replicas: 1 }];
    };
    const publisher = new StreamPublisher(
      { produce, producePacked: () => assert.fail() },
      {
        topic: 'orders',
        keepsPartition: false,
        maxBatchMessages: 1,
        onAcknowledged: ({ line }, { offset }) => events.push(`line ${line} at ${offset}`),
      },
    );
    await publisher.add([message(7), message(8)]);
    await publisher.end();
    assert.deepEqual(events, [false, 'line 7 at 1', true, 'line 8 at 3']);
  });

  /** Returns a publisher and the number of messages in each of its sends. */
  function createPublisher(onSend = () => {}, signal?: AbortSignal) {
    const counts: number[] = [];
    const producePacked: ClusterService['producePacked'] = async (_topic, messages) => {
      counts.push(messages.count);
      onSend();
    };
    const target = { topic: 'orders', keepsPartition: false };
    return {
      counts,
      publisher: new StreamPublisher({ producePacked, produce: () => assert.fail() }, target, signal),
    };
  }

  it('sends held messages only at the end, in batches of limited size', async () => {
    const { publisher, counts } = createPublisher();
    for (let line = 1; line <= 5; line++) assert.ok(publisher.hold([message(line, 2 ** 20)]));
    assert.deepEqual(counts, []);
    await publisher.end();
    assert.deepEqual([counts, publisher.sent], [[2, 2, 1], 5]);
  });

  it('sends none of the held messages after they were discarded', async () => {
    const { publisher, counts } = createPublisher();
    assert.ok(publisher.hold([message(1, 5 * 2 ** 20), message(2)]));
    publisher.discardHeld();
    await publisher.add([message(1)]);
    await publisher.end();
    assert.deepEqual(counts, [1]);
  });

  describe('with messages that arrive during a send', () => {
    const clock = useFakeClock();

    async function startLingering() {
      const { publisher, counts } = createPublisher();
      await Promise.all([publisher.add([message(1)]), publisher.add([message(2)])]);
      await clock.advance(1);
      assert.deepEqual(counts, [1]);
      return { publisher, counts };
    }

    it('collects more messages for 25 ms', async () => {
      const { publisher, counts } = await startLingering();
      await publisher.add([message(3)]);
      await clock.advance(25);
      assert.deepEqual(counts, [1, 2]);
    });

    it('sends a full batch immediately', async () => {
      const { publisher, counts } = await startLingering();
      await publisher.add([message(3, 2 ** 21)]);
      assert.deepEqual(counts, [1, 2]);
    });

    it('sends immediately at the end of the input', async () => {
      const { publisher, counts } = await startLingering();
      await publisher.end();
      assert.deepEqual(counts, [1, 1]);
    });
  });

  it('sends no further batch after a cancellation', async () => {
    const interrupt = new AbortController();
    const { publisher, counts } = createPublisher(() => interrupt.abort(), interrupt.signal);
    publisher.hold([message(1, 2 ** 21), message(2)]);
    await publisher.end();
    assert.deepEqual([counts, publisher.sent, publisher.failure?.error.name], [[1], 1, 'CANCELLED']);
  });

  it('reports the line that a full cluster rejects only if it was the only message', async () => {
    const reason = new KafkaError({ code: 44, name: 'POLICY_VIOLATION', retriable: false, message: 'Full.' });
    const findRejectedLine = async (...batches: readonly number[][]): Promise<number | undefined> => {
      const { publisher, counts } = createPublisher(() => {
        if (counts.length === batches.length) throw new SendError(reason, undefined);
      });
      for (const lines of batches) await publisher.add(lines.map((line) => message(line)));
      await publisher.end();
      assert.ok(publisher.failure);
      return publisher.failure.line;
    };
    assert.equal(await findRejectedLine([3]), 3);
    assert.equal(await findRejectedLine([3, 4]), undefined);
    assert.equal(await findRejectedLine([3], [4]), undefined);
  });

  it('stops at a rejected message and reports its line and the number of messages sent', async () => {
    const reason = localError('UNKNOWN', 'too large');
    const producePacked: ClusterService['producePacked'] = async () => {
      const first = { topic: 't', partition: 0, offset: 0, inSync: 1, replicas: 1 };
      throw new SendError(reason, 1, [first]);
    };
    const publisher = new StreamPublisher(
      { producePacked, produce: () => assert.fail() },
      { topic: 'orders', keepsPartition: false },
    );
    await publisher.add([message(3), message(5), message(6)]);
    await publisher.end();
    await publisher.add([message(7)]);
    await publisher.end();
    const { line, first, last, sent } = publisher.failure ?? {};
    assert.deepEqual([publisher.sent, line, first, last, sent], [1, 5, 3, 6, 1]);
  });
});
