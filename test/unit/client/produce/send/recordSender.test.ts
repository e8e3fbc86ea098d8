/** Tests the size of the sender's requests, and its memory use. */
import assert from 'node:assert/strict';
import { setImmediate as turn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { ConnectionPool } from '../../../../../src/client/connection/connectionPool.ts';
import { PackedMessages } from '../../../../../src/client/produce/send/packedMessages.ts';
import { RecordSender } from '../../../../../src/client/produce/send/recordSender.ts';
import type { MessageToSend } from '../../../../../src/formats/messages/message.ts';
import { produceApi } from '../../../../../src/formats/protocol/messages/produce.ts';
import { readRecordCount } from '../../../../../src/formats/protocol/recordBatch.ts';
import { FakeBroker, handleApi } from '../../fakeBroker.ts';

describe('RecordSender', () => {
  let broker: FakeBroker;
  let pool: ConnectionPool;
  let sender: RecordSender;
  let recordCounts: number[];

  beforeEach(async () => {
    recordCounts = [];
    broker = await FakeBroker.start(
      handleApi(produceApi, 8, ({ topicData }) => {
        recordCounts.push(readRecordCount(topicData[0]?.partitionData[0]?.records as Buffer, 0));
        const partitionResponses = [{ index: 0, errorCode: 0, baseOffset: 0 }];
        return { responses: [{ name: 't', topicId: '', partitionResponses }] };
      }),
    );
    pool = new ConnectionPool({ id: 'x', name: 'x', bootstrapServers: [broker.address] }, { clientId: 'x' });
    sender = new RecordSender(pool, () => true);
  });

  afterEach(async () => {
    await pool.close();
    broker.close();
  });

  function send(message: MessageToSend, count: number) {
    const messages = new PackedMessages();
    for (let index = 0; index < count; index++) messages.add(message, undefined);
    return sender.send({ messages, topics: ['t'], topicAt: () => 't' }, { acks: '1' });
  }

  it('counts headers toward the size of a request', async () => {
    await send({ value: null, headers: [{ key: 'large', value: Buffer.alloc(200_000) }] }, 5);
    assert.deepEqual(recordCounts, [2, 2, 1]);
  });

  it('does not retain the results of earlier sends', async () => {
    setFlagsFromString('--expose-gc');
    const collect: () => void = runInNewContext('gc');
    const result = await send({ value: null }, 1).then((progress) => new WeakRef(progress));
    await send({ value: null }, 1);
    await turn();
    collect();
    assert.equal(result.deref(), undefined);
  });
});
