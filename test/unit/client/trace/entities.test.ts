/** A table of model-labelled examples for traces of a short number, which several entities share. */
import assert from 'node:assert/strict';
import type { RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { measureElapsedMs } from '../../../../src/client/trace/measureElapsedMs.ts';
import { TraceSelector } from '../../../../src/client/trace/traceSelector.ts';
import type { TraceRequest, TraceStep } from '../../../../src/client/trace/traceValue.ts';
import { ValueMatcher } from '../../../../src/client/trace/valueMatcher.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

type Message = NonNullable<Parameters<typeof record>[1]>;
type Outcome = 'step' | 'marked' | 'omitted';

function trace(request: TraceRequest, messages: readonly Message[]): readonly TraceStep[] {
  const selector = new TraceSelector(request, new Map());
  const matches = messages
    .map((message, offset) => record(offset, { key: null, value: {}, ...message }))
    .filter((candidate) => new ValueMatcher(request).match(candidate) !== undefined);
  const related = matches.map((match) => selector.toMatch(match));
  for (const { record, relation } of related) selector.relations.add(record.topic, relation);
  return selector.relations.toSteps(related);
}

const byKey = (originTopic: string, value = '13'): TraceRequest => ({
  value,
  origin: { kind: 'key' },
  originTopic,
});
const byField = (name: string): TraceRequest => ({
  value: '13',
  origin: { kind: 'field', path: ['value', name] },
  originTopic: 'payments',
});
const byId = (originTopic: string): TraceRequest => ({ ...byField('id'), originTopic });
const byCorrelation: TraceRequest = { ...byKey('orders'), origin: { kind: 'header', name: 'correlationId' } };

/** These apply to a trace of order 13, whether it starts at a key or at a field. */
const orderExamples: readonly (readonly [Outcome, Message])[] = [
  ['marked', { topic: 'orders.dlq', key: '13', value: { id: 13 } }],
  ['marked', { topic: 'order-shipped', key: '13', value: { id: 'e7', orderNumber: 'A-99' } }],
  ['step', { topic: 'payments', key: '77', value: { id: 77, orderId: 13 } }],
  ['step', { topic: 'payments', key: '13', value: { id: 13, order: { id: 13 } } }],
  ['step', { topic: 'refunds', key: '13', value: { previous: { orderId: 9 }, orderId: 13 } }],
  ['step', { topic: 'shipments', value: { orderIds: [12, 13] } }],
  ['step', { topic: 'shipments', value: { order_ids: ['13'] } }],
  ['step', { topic: 'mails', key: '13', headers: { 'X-Order-Id': '13' } }],
  ['step', { topic: 'invoices', key: '4', value: { id: 4, order: 13 } }],
  ['marked', { topic: 'invoices', value: { orderNumber: 13 } }],
  ['marked', { topic: 'invoices', value: { orderId: 3, orderNumber: 13 } }],
  ['marked', { topic: 'payments', value: { transactionId: 13 } }],
  ['omitted', { topic: 'statistics', value: { orders: 13 } }],
  ['step', { topic: 'mails', headers: { correlationId: '13' } }],
  ['marked', { topic: 'customers', key: '13', value: { id: 13, name: 'Ann' } }],
  ['marked', { topic: 'shop.customers', key: 'ann', value: { id: 13 } }],
  ['marked', { topic: 'shipments', key: '13', value: { carrier: 'DHL' } }],
  ['marked', { topic: 'shipments', key: '13', value: { orderId: null } }],
  ['marked', { topic: 'shipments', key: '13', value: { orderId: 0 } }],
  ['omitted', { topic: 'payments', key: '13', value: { id: 13, orderId: 99 } }],
  ['omitted', { topic: 'payments', key: '13', value: { paymentId: 13, order_id: '99' } }],
  ['omitted', { topic: 'outbox', key: '13', value: { payload: '{"orderId":99}' } }],
  ['omitted', { topic: 'shipments', key: '13', value: { orderIds: [12, 14] } }],
  ['omitted', { topic: 'mails', key: '13', headers: { 'order-id': '99' } }],
  ['omitted', { topic: 'order-items', key: '13', value: { id: 13, orderId: 99 } }],
  ['omitted', { topic: 'carts', value: { customerIds: [13], bids: [13] } }],
];

const examples: readonly (readonly [TraceRequest, Outcome, Message])[] = [
  ...[byKey('shop.orders'), byField('orderId')].flatMap((request) =>
    orderExamples.map((example) => [request, ...example] as const),
  ),
  [byKey('order-created'), 'step', { topic: 'order-created', key: '13' }],
  [byKey('order-created'), 'marked', { topic: 'order-paid', key: '13' }],
  [byKey('orders'), 'marked', { topic: 'orders', key: '7', value: { id: 13 } }],
  [byKey('purchase-orders'), 'step', { topic: 'payments', value: { purchaseOrderId: 13 } }],
  [byId('orders'), 'step', { topic: 'orders', key: '7', value: { id: 13 } }],
  [byId('orders'), 'marked', { topic: 'orders', value: { id: 6, orderNumber: 13 } }],
  [byId('orders'), 'marked', { topic: 'orders', value: { id: 6, data: { id: 13 } } }],
  [byField('orderNumber'), 'step', { topic: 'mails', value: { order_number: 13 } }],
  [byField('orderNumber'), 'marked', { topic: 'mails', value: { orderId: 13 } }],
  [byId('orders'), 'marked', { topic: 'orders', key: '13', value: { id: 6, customerId: 13 } }],
  [byId('orders'), 'marked', { topic: 'orders', key: '{"id":13}', value: { id: 6 } }],
  [
    byId('order-service.orders'),
    'marked',
    { topic: 'order-service.customers', key: '13', value: { id: 13 } },
  ],
  [byId('order-service.orders'), 'step', { topic: 'order-service.payments', value: { orderId: 13 } }],
  [byId('order-service.payments'), 'marked', { topic: 'order-service.mails', value: { orderId: 13 } }],
  [byId('order-service.payments'), 'step', { topic: 'order-service.mails', value: { paymentId: 13 } }],
  [byKey('orders', 'ORD-20931'), 'step', { topic: 'customers', value: { note: 'ORD-20931' } }],
  [byField('price'), 'step', { topic: 'offers', value: { price: 13 } }],
  [byKey('order-created'), 'marked', { topic: 'customer-created', key: '13' }],
  [byKey('shop.order.event.created.v1'), 'omitted', { topic: 'payments', key: '13', value: { orderId: 9 } }],
  [byKey('order-events'), 'marked', { topic: 'customer-events', key: '13' }],
  [byKey('db.public.orders'), 'marked', { topic: 'db.public.customers', key: '{"id":13}' }],
  [byKey('orders', 'ann'), 'step', { topic: 'payments', key: 'ann' }],
  [byCorrelation, 'step', { topic: 'payments', headers: { correlationId: '13' }, value: { orderId: 99 } }],
  [{ value: '13' }, 'step', { topic: 'payments', key: '13', value: { orderId: 99 } }],
  [byField('price'), 'omitted', { topic: 'orders', key: '13' }],
];

describe('a trace of a number that several entities share', () => {
  for (const [request, expected, message] of examples)
    it(`${expected}: ${JSON.stringify(message)} from ${request.origin?.kind} of ${request.originTopic}`, () => {
      const [step] = trace(request, [message]);
      if (expected === 'omitted') assert.equal(step, undefined);
      else assert.equal(step?.isPossiblyUnrelated, expected === 'marked');
    });

  it("omits nothing if the origin's key does not identify the entity of its topic", () => {
    const ofCustomer = { key: '13', value: { orderId: 99, customerId: 13 } };
    const steps = trace(
      byKey('orders'),
      ['orders', 'payments'].map((topic) => ({ topic, ...ofCustomer })),
    );
    assert.deepEqual(
      steps.map(({ isPossiblyUnrelated }) => isPossiblyUnrelated),
      [false, true],
    );
  });

  it("omits nothing if the origin's key differs from its own id", () => {
    const steps = trace(byKey('orders'), [
      { topic: 'orders', key: '13', value: { id: 99, customerId: 13 } },
      { topic: 'payments', key: '13', value: { orderId: 99 } },
    ]);
    assert.deepEqual(
      steps.map(({ isPossiblyUnrelated }) => isPossiblyUnrelated),
      [false, true],
    );
  });

  for (const origin of ['orders', 'customer-service.orders'])
    it(`marks the messages of order 13 if the key of ${origin} is customer 13`, () => {
      const steps = trace(byKey(origin), [
        { topic: 'payments', value: { orderId: 13 } },
        { topic: origin, key: '13', value: { id: 99, customerId: 13 } },
        { topic: origin, key: '2', value: { id: 13, customerId: 2 } },
      ]);
      assert.deepEqual(
        steps.map(({ isPossiblyUnrelated }) => isPossiblyUnrelated),
        [true, false, true],
      );
    });

  for (const value of [{ id: 13 }, { id: 'e7', orderId: 13 }, { id: 'e7', data: { id: 13 } }, { amount: 5 }])
    it(`omits the payment of another order if the origin is ${JSON.stringify(value)}`, () => {
      const steps = trace(byKey('orders'), [
        { topic: 'orders', key: '13', value },
        { topic: 'payments', key: '13', value: { orderId: 99 } },
      ]);
      assert.equal(steps.length, 1);
    });

  describe('with many messages that share the key', () => {
    const repeat = (message: Message): readonly Message[] => Array.from({ length: 150 }, () => message);

    async function select(request: TraceRequest, messages: readonly Message[]) {
      const decoder = { decode: async (records: readonly StoredRecord[]) => records } as RecordDecoder;
      const selector = new TraceSelector(
        request,
        new Map(messages.map(({ topic = '' }) => [topic, decoder])),
      );
      const records = messages.map((message, offset) => record(offset, { value: {}, ...message }));
      const matches = await selector.select(records, new AbortController().signal);
      const count = (topic: string): number => matches.filter((match) => match.topic === topic).length;
      return { count, gaps: selector.gaps };
    }

    it('leaves room for the certain steps, and reports the possible ones that it omits', async () => {
      const { count, gaps } = await select(byField('orderId'), [
        ...repeat({ topic: 'clicks', key: '13' }),
        ...repeat({ topic: 'payments', key: '13', value: { orderId: 99 } }),
        ...repeat({ topic: 'orders', value: { orderId: 13 } }),
        { topic: 'shipments', key: '13' },
      ]);
      assert.deepEqual(['clicks', 'payments', 'orders', 'shipments'].map(count), [100, 100, 150, 1]);
      assert.deepEqual(gaps, [{ topic: 'clicks', reason: 'tooManyUnrelated', messages: 50 }]);
    });

    it('lists the matches of `id` before those of the key', () => {
      const byOwnId = { topic: 'clicks', value: { id: 13 } };
      const steps = trace(byId('orders'), [...repeat({ topic: 'clicks', key: '13' }), byOwnId, byOwnId]);
      const count = (part: string): number => steps.filter(({ matchedIn }) => matchedIn === part).length;
      assert.deepEqual([count('value.id'), count('key')], [2, 98]);
    });

    it('keeps all messages of an origin that contradicts its name, and reports the others', async () => {
      const ofCustomer = { key: '13', value: { orderId: 99 } };
      const { count, gaps } = await select(byKey('orders'), [
        ...repeat({ topic: 'payments', ...ofCustomer }),
        ...repeat({ topic: 'orders', ...ofCustomer }),
      ]);
      assert.deepEqual(['payments', 'orders'].map(count), [100, 150]);
      assert.deepEqual(gaps, [{ topic: 'payments', reason: 'tooManyUnrelated', messages: 50 }]);
    });
  });

  it('measures the delays without the marked steps', () => {
    const topics = ['customers', 'orders', 'customers', 'orders'];
    const steps = trace(
      byKey('orders'),
      topics.map((topic, index) => ({ topic, key: '13', timestamp: index * 10 })),
    );
    assert.deepEqual(
      steps.map((_, index) => measureElapsedMs(steps, index)),
      [undefined, undefined, undefined, 20],
    );
  });
});

describe('a trace of a key that equals a field of its message', () => {
  const messages: readonly Message[] = [
    { topic: 'orders', value: { orderId: 13 } },
    { topic: 'orders', value: { orderId: 14, quantity: 13 } },
    { topic: 'customers', key: '13', value: { name: 'Ann' } },
  ];
  const listSteps = (...names: readonly string[]) =>
    trace({ ...byKey('payments'), equalFields: names.map((name) => ['value', name]) }, messages).map(
      ({ record, isPossiblyUnrelated }) => `${record.offset}${isPossiblyUnrelated ? '?' : ''}`,
    );

  it('also lists the matches of an ID field, but not those of another field', () => {
    assert.deepEqual(listSteps('orderId', 'order_id', 'quantity'), ['0', '2?']);
    assert.deepEqual(listSteps('quantity'), ['2?']);
  });

  it('marks these matches if several IDs have the value', () => {
    assert.deepEqual(listSteps('orderId', 'paymentId'), ['0?', '2?']);
  });
});
