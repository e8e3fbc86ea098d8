/** Tests the trace of the Messages view. */
import assert from 'node:assert/strict';
import { measureElapsedMs } from '../../../../../src/client/trace/measureElapsedMs.ts';
import { findFields } from '../../../../../src/views/dashboard/messages/trace/traceFields.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { MessagesPage } from './messagesPage.ts';
import { record } from './recordFixtures.ts';

describe('MessageTrace', () => {
  const clock = useFakeClock();
  const position = { topic: 'orders', partition: 0, offset: 0 };
  let page: MessagesPage;

  beforeEach(async () => {
    page = new MessagesPage(clock);
    await page.createTopics('orders', 'payment-orders', 'stock-orders');
    await page.cluster.add([
      record(0, { timestamp: 100, key: '13', value: { source: null, id: 13 } }),
      record(0, { topic: 'payment-orders', timestamp: 120, key: '13', value: 'paid' }),
      record(0, { topic: 'stock-orders', timestamp: 124, key: null, value: { orderId: 13 } }),
      record(1, { timestamp: 124, key: '13', value: { orderId: 13 } }),
      record(2, { timestamp: 130, key: '14', value: { customerId: 13 } }),
    ]);
    await page.read('orders');
    await page.send({ type: 'selectRecord', position, all: false });
  });

  afterEach(() => page.session.close());

  const trace = () => page.last('trace').trace;

  it('lists the steps with their delays, matches and publishers', async () => {
    page.control = { findPublishers: async (positions) => positions.map(({ topic }) => `${topic}-app`) };
    await page.send({ type: 'startTrace', position, names: ['key'] });
    assert.deepEqual(
      trace()?.steps.map((step) => [step.publisher, step.elapsedMs, step.matchedIn]),
      [
        ['orders-app', null, 'key'],
        ['payment-orders-app', null, 'key'],
        ['stock-orders-app', 24, 'value.orderId'],
        ['orders-app', 0, 'key'],
      ],
    );
    assert.deepEqual([trace()?.isRunning, trace()?.scanned, trace()?.isIncomplete], [false, 5, false]);
  });

  it("finds the order of a payment whose key equals the payment's orderId", async () => {
    await page.createTopics('payments');
    await page.cluster.add([
      record(0, { topic: 'payments', timestamp: 140, key: '13', value: { orderId: 13 } }),
    ]);
    await page.read('payments');
    await page.send({ type: 'startTrace', position: { ...position, topic: 'payments' }, names: ['key'] });
    const step = trace()?.steps.find(({ record }) => record.topic === 'stock-orders');
    assert.deepEqual([step?.matchedIn, step?.isPossiblyUnrelated], ['value.orderId', false]);
  });

  it('prompts for the field if the request names none', async () => {
    await page.send({ type: 'startTrace', position, names: null });
    assert.deepEqual([trace()?.field, trace()?.value], ['value.id', '13']);
  });

  it('reports a field that has nothing to trace', async () => {
    await page.send({ type: 'startTrace', position, names: ['value', 'source'] });
    assert.deepEqual(page.last('recordsResult').result, { kind: 'untraceable' });
  });

  it('selects, copies and exports steps, and restores the selection when it closes', async () => {
    await page.send({ type: 'startTrace', position, names: ['key'] });
    const step = { ...position, topic: 'payment-orders' };
    await page.send({ type: 'selectRecord', position: step, all: false });
    await page.send({ type: 'copyRecord', position: step, part: 'value' });
    await page.send({ type: 'exportRecords' });
    assert.deepEqual([page.last('recordDetail').detail?.topic, page.copied], ['payment-orders', ['paid']]);
    assert.equal(page.exported.match(/^\{"topic":/gm)?.length, 4);
    await page.send({ type: 'closeTrace' });
    assert.deepEqual([trace(), page.last('records').records.selected?.index], [null, 2]);
  });

  it('reports what a cancelled trace did not search, and continues it', async () => {
    page.cluster.batchSize = 1;
    const running = page.session.receive({ type: 'startTrace', position, names: ['key'] });
    while (page.cluster.readings.size < 2) await Promise.resolve();
    await page.send({ type: 'cancelTrace' });
    await running;
    assert.equal(trace()?.isIncomplete, true);
    assert.ok(trace()?.gaps.includes('cancelled stock-orders'));
    assert.equal(trace()?.canContinue, true);
    await page.send({ type: 'continueTrace' });
    assert.deepEqual([trace()?.steps.length, trace()?.scanned, trace()?.canContinue], [4, 5, false]);
  });

  it('shows a failure, and can be run again', async () => {
    page.cluster.isDown = true;
    await page.send({ type: 'startTrace', position, names: ['key'] });
    assert.deepEqual([trace()?.isRunning, trace()?.error], [false, 'nobody answers']);
    page.cluster.isDown = false;
    await page.send({ type: 'restartTrace' });
    assert.deepEqual([trace()?.error, trace()?.steps.length], [null, 4]);
  });

  it('closes when another topic is read', async () => {
    await page.send({ type: 'startTrace', position, names: ['key'] });
    await page.read('stock-orders');
    assert.deepEqual([trace(), page.last('recordDetail').detail], [null, null]);
  });
});

describe('measureElapsedMs', () => {
  const measure = (...timestamps: readonly number[]): readonly (number | undefined)[] => {
    const steps = timestamps.map((timestamp) => ({ record: record(0, { timestamp }), matchedIn: 'key' }));
    return steps.map((_, index) => measureElapsedMs(steps, index));
  };

  it('measures a fast step from the slow one before it', () => {
    assert.deepEqual(measure(0, 234, 344), [undefined, 234, 110]);
  });

  it('has no delay after a step without a timestamp', () => {
    assert.deepEqual(measure(-1, 5), [undefined, undefined]);
  });
});

describe('findFields', () => {
  it('lists the key, the headers and the leaves, with all digits and without unusable values', () => {
    const message = record(0, {
      key: Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 13),
      headers: { 'x-id': '"a1"', empty: '' },
      value: `{"id":9007199254740993,"items":[{"sku":"A"}],"none":null,"long":"${'x'.repeat(1_001)}"}`,
    });
    assert.deepEqual(
      findFields(message, {}, null, 'trace').map(({ label, value }) => `${label} ${value}`),
      ['key 13', 'headers["x-id"] a1', 'value.id 9007199254740993', 'value.items[0].sku A'],
    );
  });
});
