/** Transcripts of the sender's requests during errors, retries and cancellation. */
import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { mock } from 'node:test';
import type { ProduceOptions } from '../../../../src/client/clusterService.ts';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import { type KafkaError, localError } from '../../../../src/client/errors.ts';
import { PackedMessages } from '../../../../src/client/produce/send/packedMessages.ts';
import { partitionForKey } from '../../../../src/client/produce/send/partitioner.ts';
import { RecordSender } from '../../../../src/client/produce/send/recordSender.ts';
import { SendError } from '../../../../src/client/produce/send/sendError.ts';
import type { SendProgress } from '../../../../src/client/produce/send/sendProgress.ts';
import type { MessageToSend } from '../../../../src/formats/messages/message.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { initProducerIdApi } from '../../../../src/formats/protocol/messages/initProducerId.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import {
  readBaseSequence,
  readCompressionCodec,
  readProducerId,
  readRecordCount,
} from '../../../../src/formats/protocol/recordBatch.ts';
import { useFakeClock } from '../../fakeClock.ts';

type Outcome = keyof typeof errorCodes | 'NETWORK';

interface RequestBody {
  readonly allowAutoTopicCreation: boolean;
  readonly acks: number;
  readonly topicData: readonly { readonly partitionData: readonly { index: number; records: Buffer }[] }[];
}

/** Simulates one broker with the topic `t`. A request succeeds if its list of outcomes is empty. */
class ScriptedPool extends ConnectionPool {
  readonly transcript: string[] = [];
  readonly acks: number[] = [];
  readonly autoCreations: boolean[] = [];
  metadataOutcomes: Outcome[] = [];
  producerIdOutcomes: Outcome[] = [];
  batchOutcomes: Outcome[] = [];
  recordErrors: readonly object[] = [];
  connectOutcomes: Outcome[] = [];
  readonly codecs: number[] = [];
  leaderId = 1;
  #producerId = 0;

  override async request(api: unknown, _destination: unknown, body: unknown): Promise<never> {
    if (api === metadataApi) return this.#describe(body as RequestBody) as never;
    if (api !== initProducerIdApi) return this.#produce(body as RequestBody) as never;
    return {
      errorCode: takeCode(this.producerIdOutcomes),
      producerId: ++this.#producerId,
      producerEpoch: 0,
    } as never;
  }

  override async sendWithoutResponse(_api: unknown, _destination: unknown, body: unknown): Promise<void> {
    this.#produce(body as RequestBody);
  }

  override async version(): Promise<number> {
    return takeCode(this.connectOutcomes);
  }

  override disconnect(reason: KafkaError): void {
    this.transcript.push(`disconnect: ${reason.name}`);
  }

  #describe({ allowAutoTopicCreation }: RequestBody): object {
    this.autoCreations.push(allowAutoTopicCreation);
    const state = { errorCode: 0, leaderId: this.leaderId, replicaNodes: [1, 2, 3], isrNodes: [1, 2] };
    const partitions = [0, 1].map((partitionIndex) => ({ ...state, partitionIndex }));
    const topics = [{ name: 't', errorCode: takeCode(this.metadataOutcomes), partitions }];
    return { errorCode: 0, brokers: [{ nodeId: 1, host: '127.0.0.1', port: 0 }], topics };
  }

  #produce({ acks, topicData }: RequestBody): object {
    this.acks.push(acks);
    const partitionResponses = topicData[0]?.partitionData.map(({ index, records }) => {
      this.codecs.push(readCompressionCodec(records, 0));
      const writer = `producer ${readProducerId(records, 0)}, sequence ${readBaseSequence(records, 0)}`;
      this.transcript.push(`${readRecordCount(records, 0)} to t-${index}, ${writer}`);
      return {
        index,
        errorCode: takeCode(this.batchOutcomes),
        baseOffset: 40,
        recordErrors: this.recordErrors,
      };
    });
    return { responses: [{ name: 't', partitionResponses }] };
  }
}

function takeCode(outcomes: Outcome[]): number {
  const outcome = outcomes.shift() ?? 'NONE';
  if (outcome === 'NETWORK') throw localError('NETWORK', 'The connection was lost.');
  return errorCodes[outcome];
}

function always(outcome: Outcome): Outcome[] {
  return new Array(100).fill(outcome);
}

function toPartitions(...partitions: readonly (number | undefined)[]): readonly MessageToSend[] {
  return partitions.map((partition) => ({ partition, value: null }));
}

describe('the delivery of records', () => {
  const clock = useFakeClock();
  let pool: ScriptedPool;
  let sender: RecordSender;
  let hasMajority: () => boolean;
  let startMs: number;

  beforeEach(() => {
    pool = new ScriptedPool({ id: 'x', name: 'x', bootstrapServers: [] }, { clientId: 'x' });
    sender = new RecordSender(pool, () => hasMajority());
    hasMajority = () => true;
    startMs = Date.now();
  });

  function start(list: readonly MessageToSend[], options?: ProduceOptions): Promise<SendProgress> {
    const messages = new PackedMessages();
    for (const message of list) messages.add(message, message.partition);
    return sender.send({ messages, topics: ['t'], topicAt: () => 't' }, options);
  }

  /** Advances the clock in steps of 10 ms until the send has ended. */
  async function send(list = toPartitions(0), options?: ProduceOptions): Promise<SendProgress> {
    const sending = start(list, options);
    let isSettled = false;
    void Promise.allSettled([sending]).then(() => {
      isSettled = true;
    });
    while (Date.now() - startMs < 60_000) {
      await clock.advance(0);
      if (isSettled) return await sending;
      mock.timers.tick(10);
    }
    throw new Error('The send does not end.');
  }

  it('numbers the records of each partition, and returns their offsets', async () => {
    const sent = (await send(toPartitions(0, 1, 0))).listSent();
    const common = { topic: 't', inSync: 2, replicas: 3 };
    assert.deepEqual(sent, [
      { ...common, partition: 0, offset: 40 },
      { ...common, partition: 1, offset: 40 },
      { ...common, partition: 0, offset: 41 },
    ]);
    await send();
    assert.deepEqual(pool.transcript, [
      '2 to t-0, producer 1, sequence 0',
      '1 to t-1, producer 1, sequence 0',
      '1 to t-0, producer 1, sequence 2',
    ]);
  });

  it('is not idempotent without acks=all or without the permission', async () => {
    const unconfirmed = (await send(toPartitions(0, 0), { acks: '0' })).listSent();
    assert.deepEqual(
      unconfirmed.map(({ offset }) => offset),
      [-1, -1],
    );
    await send(toPartitions(0, 0), { acks: '1' });
    pool.producerIdOutcomes = ['COORDINATOR_LOAD_IN_PROGRESS', 'CLUSTER_AUTHORIZATION_FAILED'];
    await send(toPartitions(0, 0));
    assert.deepEqual(pool.acks, [0, 1, -1]);
    assert.deepEqual(pool.transcript, new Array(3).fill('2 to t-0, producer -1, sequence -1'));
  });

  it('hashes keys, and moves records without a key to another partition for each send', async () => {
    const keyed = [...'abcdef'].map((key) => ({ key: Buffer.from(key), value: null }));
    assert.deepEqual(
      (await send(keyed)).listSent().map(({ partition }) => partition),
      keyed.map(({ key }) => partitionForKey(key, 2)),
    );
    let partitions = '';
    for (let count = 0; count < 12; count++)
      for (const { partition } of (await send(toPartitions(undefined, undefined))).listSent())
        partitions += partition;
    assert.match(partitions, /^(?:(?:0011)+|(?:1100)+)$/);
  });

  it('names the record whose partition does not exist', async () => {
    for (const partition of [2, -1, 0.5]) {
      const message = `Topic t has no partition ${partition}. It has 2 partitions, numbered from 0.`;
      await assert.rejects(send(toPartitions(0, partition)), { message, record: 1 });
    }
    assert.deepEqual(pool.transcript, []);
  });

  it('sends a record alone if it is larger than a round', async () => {
    await send([{ partition: 0, value: Buffer.alloc(600_000) }, ...toPartitions(0)]);
    assert.deepEqual(pool.transcript, [
      '1 to t-0, producer 1, sequence 0',
      '1 to t-0, producer 1, sequence 1',
    ]);
  });

  it('retries only the failed batch with the same sequence, even without new metadata', async () => {
    pool.batchOutcomes = ['NONE', 'NOT_LEADER_OR_FOLLOWER', 'NETWORK'];
    pool.metadataOutcomes = ['NONE', 'NETWORK'];
    await send(toPartitions(0, 1), { onRetry: ({ name }) => pool.transcript.push(name) });
    const retried = '1 to t-1, producer 1, sequence 0';
    assert.deepEqual(pool.transcript.slice(1), [
      retried,
      'NOT_LEADER_OR_FOLLOWER',
      retried,
      'NETWORK',
      retried,
    ]);
  });

  it('waits for a leader', async () => {
    pool.leaderId = -1;
    const onRetry = ({ name }: KafkaError): void => {
      pool.transcript.push(name);
      pool.leaderId = 1;
    };
    await send(toPartitions(0), { onRetry });
    assert.deepEqual(pool.transcript, ['LEADER_NOT_AVAILABLE', '1 to t-0, producer 1, sequence 0']);
  });

  it('backs off until the delivery timeout, and never reuses the sequence of an abandoned batch', async () => {
    pool.batchOutcomes = always('REQUEST_TIMED_OUT');
    const retriesMs: number[] = [];
    const sending = send(toPartitions(0), { onRetry: () => retriesMs.push(Date.now() - startMs) });
    await assert.rejects(sending, { name: 'REQUEST_TIMED_OUT', inDoubt: new Set([0]) });
    assert.deepEqual([...retriesMs.slice(0, 6), retriesMs.at(-1)], [0, 100, 300, 700, 1_500, 2_500, 14_500]);
    pool.batchOutcomes = [];
    await send();
    assert.equal(pool.transcript.at(-1), '1 to t-0, producer 2, sequence 0');
  });

  for (const name of [
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
    'UNKNOWN_PRODUCER_ID',
    'INVALID_PRODUCER_EPOCH',
  ] as const) {
    it(`renews the producer ID once after ${name}`, async () => {
      pool.batchOutcomes = always(name);
      await assert.rejects(send(), { name });
      assert.deepEqual(pool.transcript, [
        '1 to t-0, producer 1, sequence 0',
        '1 to t-0, producer 2, sequence 0',
      ]);
    });
  }

  it('halves a batch that is too large, until it can name the record', async () => {
    pool.batchOutcomes = ['RECORD_LIST_TOO_LARGE', 'NONE', 'MESSAGE_TOO_LARGE', 'NONE', 'MESSAGE_TOO_LARGE'];
    const error = await send(toPartitions(0, 0, 0, 0, 0)).catch((reason: unknown) => reason);
    assert.ok(error instanceof SendError);
    assert.deepEqual(
      [error.record, error.acknowledged.filter(Boolean).length, error.inDoubt.size],
      [4, 4, 0],
    );
    assert.deepEqual(
      pool.transcript.map((line) => Number.parseInt(line, 10)),
      [5, 3, 2, 1, 1],
    );
  });

  it('reports a permanent error instead of a retriable one, and the records that may be stored', async () => {
    pool.batchOutcomes = ['INVALID_RECORD', 'REQUEST_TIMED_OUT'];
    await assert.rejects(send(toPartitions(0, 1, 0)), {
      name: 'INVALID_RECORD',
      record: undefined,
      inDoubt: new Set([1]),
    });
    pool.batchOutcomes = ['REQUEST_TIMED_OUT', 'INVALID_RECORD'];
    pool.recordErrors = [{ batchIndex: 1, batchIndexErrorMessage: 'No key.' }];
    await assert.rejects(send(toPartitions(0, 1, 1)), {
      message: 'No key.',
      record: 2,
      inDoubt: new Set([0]),
    });
  });

  it('reports a full cluster alike for every batch size, and without doubt', async () => {
    for (const messages of [toPartitions(0), toPartitions(0, 0)]) {
      pool.batchOutcomes = ['POLICY_VIOLATION'];
      await assert.rejects(send(messages), { record: undefined, inDoubt: new Set() });
    }
  });

  it('stays in doubt about a lost request, except for the records that are acknowledged later', async () => {
    pool.batchOutcomes = ['NETWORK', 'MESSAGE_TOO_LARGE', 'NONE', 'INVALID_RECORD'];
    await assert.rejects(send(toPartitions(0, 0)), { inDoubt: new Set([1]) });
  });

  it('never reuses the sequence of a batch in doubt if the half of another batch fails', async () => {
    pool.batchOutcomes = ['REQUEST_TIMED_OUT', 'MESSAGE_TOO_LARGE', 'MESSAGE_TOO_LARGE'];
    await assert.rejects(send(toPartitions(0, 1, 1)), { inDoubt: new Set([0]) });
    await send();
    assert.equal(pool.transcript.at(-1), '1 to t-0, producer 2, sequence 0');
  });

  it('has no doubt about records for a leader that it cannot connect to', async () => {
    pool.connectOutcomes = always('NETWORK');
    await assert.rejects(send(), { name: 'NETWORK', inDoubt: new Set() });
  });

  it('waits until the delivery timeout for a cluster that has responded before', async () => {
    await send();
    pool.metadataOutcomes = always('NETWORK');
    await assert.rejects(send(toPartitions(0), { awaitsRecovery: true }), { name: 'NETWORK' });
    assert.equal(Date.now() - startMs, 15_500);
    pool.metadataOutcomes = [...always('NETWORK').slice(0, 10), 'LEADER_NOT_AVAILABLE'];
    await send(toPartitions(0), { awaitsRecovery: true });
    assert.equal(pool.transcript.at(-1), '1 to t-0, producer 1, sequence 1');
  });

  it('compresses with the selected codec, and with auto only a record that is too large', async () => {
    await send(toPartitions(0), { compression: 'lz4' });
    pool.batchOutcomes = ['MESSAGE_TOO_LARGE', 'MESSAGE_TOO_LARGE'];
    await send(toPartitions(0, 0), { compression: 'auto' });
    pool.batchOutcomes = always('MESSAGE_TOO_LARGE');
    await assert.rejects(send(toPartitions(0), { compression: 'auto' }), { record: 0 });
    assert.deepEqual(pool.codecs, [3, 0, 0, 1, 0, 0, 1]);
  });

  it('requests a partitioner only for keys, and can be cancelled while it waits', async () => {
    const choosePartitioner = () => new Promise<never>(() => {});
    await send(toPartitions(undefined), { choosePartitioner });
    const stop = new AbortController();
    setTimeout(() => stop.abort(), 20);
    const sending = send([{ key: Buffer.from('a'), value: null }], {
      choosePartitioner,
      signal: stop.signal,
    });
    await assert.rejects(sending, { name: 'CANCELLED' });
  });

  it('reconnects after an idle connection was closed, and waits for the topic to be created', async () => {
    pool.metadataOutcomes = ['NETWORK', 'UNKNOWN_TOPIC_OR_PARTITION'];
    await send();
    assert.deepEqual(pool.autoCreations, [true, true, true]);
  });

  for (const [name, expectedMs] of [
    ['NETWORK', 0],
    ['TOPIC_AUTHORIZATION_FAILED', 0],
    ['UNKNOWN_TOPIC_OR_PARTITION', 4_050],
  ] as const) {
    it(`fails after ${expectedMs} ms if the first metadata requests end with ${name}`, async () => {
      pool.metadataOutcomes = always(name);
      await assert.rejects(send(toPartitions(0), { awaitsRecovery: true }), { name });
      assert.equal(Date.now() - startMs, expectedMs);
    });
  }

  for (const phase of ['metadataOutcomes', 'batchOutcomes'] as const) {
    it(`is cancelled immediately between two attempts: ${phase}`, async () => {
      pool[phase] = always('LEADER_NOT_AVAILABLE');
      const stop = new AbortController();
      setTimeout(() => stop.abort(), 20);
      await assert.rejects(send(toPartitions(0), { signal: stop.signal }), { name: 'CANCELLED' });
      assert.deepEqual([Date.now() - startMs, pool.transcript.at(-1)], [20, 'disconnect: CANCELLED']);
      assert.ok(!pool.autoCreations.includes(false), 'The metadata was refreshed after the cancellation.');
    });
  }

  it('sends nothing if it is already cancelled', async () => {
    await assert.rejects(send(toPartitions(0), { signal: AbortSignal.abort() }), { name: 'CANCELLED' });
    assert.deepEqual(pool.acks, []);
  });

  it('keeps the order of calls, also if those in between are cancelled', async () => {
    pool.batchOutcomes = ['NETWORK'];
    const stop = new AbortController();
    const first = start(toPartitions(0));
    setImmediate(() => stop.abort());
    for (const signal of [stop.signal, AbortSignal.abort()])
      await assert.rejects(send(toPartitions(1), { signal }), { name: 'CANCELLED' });
    await Promise.all([first, send(toPartitions(0, 0), { signal: new AbortController().signal })]);
    assert.deepEqual(pool.transcript, [
      '1 to t-0, producer 1, sequence 0',
      '1 to t-0, producer 1, sequence 0',
      '2 to t-0, producer 1, sequence 1',
    ]);
  });

  it('fails after 1.5 s in a row without a majority', async () => {
    pool.leaderId = -1;
    hasMajority = () => Date.now() - startMs === 1_000;
    await assert.rejects(send(), { name: 'NO_MAJORITY' });
    assert.equal(Date.now() - startMs, 2_500);
  });

  it('leaves no timer and no listener behind', async () => {
    const { signal } = new AbortController();
    await send(toPartitions(0), { signal });
    assert.deepEqual(getEventListeners(signal, 'abort'), []);
    hasMajority = () => assert.fail('The timer is still running.');
    mock.timers.tick(1_000);
  });
});
