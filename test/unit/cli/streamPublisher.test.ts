/** Tests how `eddy publish` sends its messages. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { StreamPublisher } from '../../../src/cli/streamPublisher.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { localError } from '../../../src/client/errors.ts';
import { SendError } from '../../../src/client/produce/sendError.ts';
import type { RecordToSend } from '../../../src/messages/message.ts';

describe('StreamPublisher', () => {
  const message = (line: number, size = 1) => ({ line, value: Buffer.alloc(size) });

  it('sends one request at a time and applies backpressure to the input', async () => {
    const calls: number[] = [];
    let inFlight = 0;
    const produce = async (records: readonly RecordToSend[]) => {
      assert.equal(++inFlight, 1);
      await sleep(5);
      inFlight -= 1;
      calls.push(records.length);
      return [];
    };
    const publisher = new StreamPublisher({ produce }, { topic: 'orders', keepsPartition: false });
    for (let line = 1; line <= 50; line++) await publisher.add([message(line, 200_000)]);
    await publisher.end();
    assert.equal(publisher.sent, 50);
    assert.ok(Math.max(...calls) <= 12 && calls.length < 50, `${calls}`);
  });

  it('stops at a rejected message and reports its line and the number of messages sent', async () => {
    const reason = localError('UNKNOWN', 'too large');
    const produce: ClusterService['produce'] = async () => {
      const first = { topic: 't', partition: 0, offset: 0, inSync: 1, replicas: 1 };
      throw new SendError(reason, 1, [first]);
    };
    const publisher = new StreamPublisher({ produce }, { topic: 'orders', keepsPartition: false });
    await publisher.add([message(3), message(5), message(6)]);
    await publisher.end();
    await publisher.add([message(7)]);
    await publisher.end();
    const { line, first, last, sent } = publisher.failure ?? {};
    assert.deepEqual([publisher.sent, line, first, last, sent], [1, 5, 3, 6, 1]);
  });
});
