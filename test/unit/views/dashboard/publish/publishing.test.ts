import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import type { ProduceOptions } from '../../../../../src/client/clusterService.ts';
import { KafkaError, localError } from '../../../../../src/client/errors.ts';
import type { SentRecord } from '../../../../../src/client/model.ts';
import { SendError } from '../../../../../src/client/produce/send/sendError.ts';
import { SentOffsets } from '../../../../../src/client/produce/send/sentOffsets.ts';
import { planProducerText } from '../../../../../src/formats/kafkaFile/producerText.ts';
import type { RecordToSend } from '../../../../../src/formats/messages/message.ts';
import type { Draft } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import {
  mergePublishResults,
  publish,
  renderCopies,
} from '../../../../../src/views/dashboard/publish/publishing.ts';
import { partialService } from '../../../client/partialService.ts';
import { countingFunctions } from '../../../formats/kafkaFile/countingFunctions.ts';

const draft: Draft = {
  topic: 'a.b',
  key: '',
  value: 'hi',
  tombstone: false,
  headers: [
    { key: 'source', value: 'web' },
    { key: '', value: '' },
  ],
  partition: null,
  copies: 1,
  keyFormat: '',
  valueFormat: '',
  timestamp: '',
  acks: '',
  every: '',
  stopAfter: null,
};

/** A fake broker with three partitions that fails the batch at the given index. */
class FakeBroker {
  readonly profile = { id: 'test', name: 'test', bootstrapServers: [] };
  readonly batches: (readonly RecordToSend[])[] = [];
  readonly acks: ProduceOptions['acks'][] = [];
  retryErrors: readonly KafkaError[] = [];
  readonly #failAt: number;

  constructor(failAt = Number.POSITIVE_INFINITY) {
    this.#failAt = failAt;
  }

  async produce(
    records: readonly RecordToSend[],
    { acks, onRetry }: ProduceOptions = {},
  ): Promise<readonly SentRecord[]> {
    this.acks.push(acks);
    for (const reason of this.retryErrors) onRetry?.(reason);
    if (this.batches.length === this.#failAt) {
      throw new KafkaError({
        code: 19,
        name: 'NOT_ENOUGH_REPLICAS',
        retriable: true,
        message: 'ISR 1, min 2',
      });
    }
    const first = this.batches.flat().length;
    this.batches.push(records);
    return records.map(({ topic, partition }, index) => ({
      topic,
      partition: partition ?? 0,
      offset: acks === '0' ? -1 : first + index,
      inSync: partition === 2 ? 1 : 3,
      replicas: 3,
    }));
  }
}

const createOptions = (change: Partial<Draft>) => {
  const fullDraft = { ...draft, ...change };
  const planned = planProducerText(fullDraft, countingFunctions());
  assert.ok('plan' in planned);
  let clock = 1_000;
  const now = (): number => {
    clock += 5;
    return clock;
  };
  let seeds = 0;
  const seed = (): number => ++seeds;
  const { signal } = new AbortController();
  return {
    draft: fullDraft,
    plan: planned.plan,
    functions: countingFunctions(),
    partitions: 3,
    limits: Promise.resolve(undefined),
    l10n: englishLocalizer,
    signal,
    now,
    seed,
    problemText: ({ code }: { readonly code: string }) => code,
  };
};

async function send(
  broker: FakeBroker,
  change: Partial<Draft>,
  onProgress = (_sent: number): void => undefined,
) {
  const outcome = await publish(partialService(broker), { id: 'x', ...createOptions(change), onProgress });
  assert.ok('send' in outcome, JSON.stringify(outcome));
  return outcome.send;
}

function records(change: Partial<Draft>, from: number, count: number): readonly RecordToSend[] {
  return [...renderCopies(createOptions(change))].slice(from, from + count);
}

describe('renderCopies', () => {
  it('encodes text as UTF-8 and omits blank headers', () => {
    const [record] = records({ key: 'é', value: '값' }, 0, 1);
    assert.deepEqual(record?.key, Buffer.from('é'));
    assert.deepEqual(record?.value, Buffer.from('값'));
    assert.deepEqual(record?.headers, [{ key: 'source', value: Buffer.from('web') }]);
  });

  it('omits an empty key and uses a null value for a tombstone', () => {
    const [record] = records({ tombstone: true }, 0, 1);
    assert.equal(record?.key, undefined);
    assert.equal(record?.value, null);
  });

  it('leaves a single keyless record to the partitioner, and distributes copies round-robin', () => {
    assert.deepEqual(
      records({}, 0, 1).map((record) => record.partition),
      [undefined],
    );
    const partitions = records({ copies: 10 }, 4, 4).map((record) => record.partition);
    assert.deepEqual(partitions, [1, 2, 0, 1]);
  });

  it('leaves keyed copies to the partitioner unless a partition is selected', () => {
    assert.deepEqual(
      records({ copies: 10, key: 'k' }, 1, 1).map((record) => record.partition),
      [undefined],
    );
    assert.equal(records({ copies: 10, partition: 2 }, 0, 1)[0]?.partition, 2);
  });
});

describe('templates', () => {
  it('renders templates for each copy and applies the formats', () => {
    const change = { key: '{{number.int}}', value: '258', valueFormat: 'short', timestamp: '7', copies: 2 };
    const [first, second] = records(change, 0, 2);
    assert.ok(first?.key && second?.key);
    assert.notDeepEqual(first.key, second.key);
    assert.deepEqual(first?.value, Buffer.from([1, 2]));
    assert.equal(first?.timestamp, 7);
  });

  it('reports the key that was sent instead of its template', async () => {
    const broker = new FakeBroker();
    const { key } = await send(broker, { key: '{{number.int(256)}}', keyFormat: 'short' });
    assert.deepEqual(broker.batches[0]?.[0]?.key, Buffer.from([1, 2]));
    assert.equal(key, '258');
  });

  it('stops at a copy that fails to encode and reports what was sent', async () => {
    const sent = await send(new FakeBroker(), {
      value: '{{number.int(32000)}}',
      valueFormat: 'short',
      copies: 1000,
    });
    assert.equal(sent.error?.message, 'value-encoding');
    assert.deepEqual(
      sent.partitions.map(({ count }) => count),
      [167, 167, 166],
    );
  });

  it('sends nothing if the first copy fails to encode', async () => {
    const broker = new FakeBroker();
    const options = {
      ...createOptions({ value: 'x', valueFormat: 'long' }),
      id: 'x',
      onProgress: () => undefined,
    };
    const outcome = await publish(partialService(broker), options);
    assert.ok('problem' in outcome);
    assert.equal(outcome.problem, 'value-encoding');
    assert.deepEqual(broker.batches, []);
  });
});

describe('mergePublishResults', () => {
  it('combines offset ranges and counts', async () => {
    const broker = new FakeBroker();
    const [firstResult, secondResult] = [
      await send(broker, { partition: 1 }),
      await send(broker, { partition: 1 }),
    ];
    const total = mergePublishResults(firstResult, secondResult);
    assert.deepEqual(total.partitions, [{ partition: 1, first: 0, last: 1, count: 2 }]);
    assert.equal(total.copies, 2);
    assert.equal(total.at, firstResult.at);
  });
});

describe('publish', () => {
  it('sends many copies in batches and reports progress', async () => {
    const broker = new FakeBroker();
    const progress: number[] = [];
    const outcome = await send(broker, { copies: 1_200 }, (sent) => progress.push(sent));
    assert.deepEqual(
      broker.batches.map((batch) => batch.length),
      [500, 500, 200],
    );
    assert.deepEqual(progress, [500, 1_000]);
    assert.equal(
      outcome.partitions.reduce((sum, range) => sum + range.count, 0),
      1_200,
    );
    assert.equal(outcome.error, null);
    assert.ok(outcome.durationMs > 0);
  });

  it('sends large values in small batches', async () => {
    const broker = new FakeBroker();
    await send(broker, { copies: 4, value: 'x'.repeat(300_000) });
    assert.deepEqual(
      broker.batches.map((batch) => batch.length),
      [2, 2],
    );
  });

  it('can be cancelled while the limits of the topic are requested', async () => {
    const controller = new AbortController();
    const publishing = publish(partialService(new FakeBroker()), {
      ...createOptions({}),
      id: 'x',
      limits: new Promise(() => {}),
      signal: controller.signal,
      onProgress: () => {},
    });
    controller.abort();
    const outcome = await publishing;
    assert.ok('send' in outcome);
    assert.deepEqual([outcome.send.error?.name, outcome.send.partitions], ['CANCELLED', []]);
  });

  it('uses partitions that were added after the limits were read', async () => {
    const broker = new FakeBroker();
    const limits = { maxMessageBytes: 1_000, requiresKey: false, partitionCount: 1, mustBeCreated: false };
    const options = { ...createOptions({ copies: 3 }), id: 'x', onProgress: () => {} };
    await publish(partialService(broker), { ...options, limits: Promise.resolve(limits) });
    assert.equal(broker.batches.flat().length, 3);
  });

  it('stops at the first failure and reports the earlier batches', async () => {
    const outcome = await send(new FakeBroker(1), { copies: 1_200 });
    assert.deepEqual(outcome.error, {
      name: 'NOT_ENOUGH_REPLICAS',
      message: 'ISR 1, min 2',
      retriable: true,
    });
    assert.equal(
      outcome.partitions.reduce((sum, range) => sum + range.count, 0),
      500,
    );
  });

  it('counts the acknowledged records of a batch that partly failed', async () => {
    const broker = new FakeBroker();
    const arrived = { topic: 't', partition: 1, offset: 7, inSync: 3, replicas: 3 };
    const reason = localError('NETWORK', 'refused');
    broker.produce = () => Promise.reject(new SendError(reason, undefined, [arrived], new Set([1])));
    const { partitions, error } = await send(broker, { copies: 3 });
    assert.deepEqual(partitions, [{ partition: 1, first: 7, last: 7, count: 1 }]);
    assert.deepEqual([error?.name, error?.possiblyStored], ['NETWORK', 1]);
  });

  it("uses and reports the draft's acks setting", async () => {
    const broker = new FakeBroker();
    assert.equal((await send(broker, {})).acks, 'all');
    const [firstResult, none] = [await send(broker, { acks: '1' }), await send(broker, { acks: '0' })];
    assert.deepEqual([firstResult.acks, none.acks], ['1', '0']);
    assert.deepEqual(none.partitions, [{ partition: 0, first: -1, last: -1, count: 1 }]);
    assert.deepEqual(broker.acks, ['all', '1', '0']);
  });

  it('reports the replicas of the partition with the smallest ISR', async () => {
    assert.deepEqual((await send(new FakeBroker(), { copies: 3 })).replicas, { inSync: 1, all: 3 });
    assert.deepEqual((await send(new FakeBroker(), { partition: 1 })).replicas, { inSync: 3, all: 3 });
    assert.equal((await send(new FakeBroker(0), {})).replicas, null);
  });

  it('counts retries and lists each reason once', async () => {
    const broker = new FakeBroker();
    const moved = new KafkaError({ code: 6, name: 'NOT_LEADER_OR_FOLLOWER', retriable: true, message: '' });
    broker.retryErrors = [moved, moved];
    const once = await send(broker, {});
    assert.deepEqual(once.retries, { count: 2, reasons: ['NOT_LEADER_OR_FOLLOWER'] });
    assert.deepEqual(mergePublishResults(once, once).retries, {
      count: 4,
      reasons: ['NOT_LEADER_OR_FOLLOWER'],
    });
  });

  it('includes the draft for editing unless it is large', async () => {
    assert.deepEqual((await send(new FakeBroker(), {})).draft, draft);
    assert.equal((await send(new FakeBroker(), { value: 'x'.repeat(20_000) })).draft, null);
  });
});

describe('SentOffsets', () => {
  it('returns the first offset, last offset and count per partition', () => {
    const sent = [
      { partition: 2, offset: 9 },
      { partition: 0, offset: 4 },
      { partition: 2, offset: 7 },
    ].map((position) => ({ topic: 't', ...position, inSync: 3, replicas: 3 }));
    assert.deepEqual(new SentOffsets(sent).ranges, [
      { partition: 0, first: 4, last: 4, count: 1 },
      { partition: 2, first: 7, last: 9, count: 2 },
    ]);
  });
});
