/** Tests which IDs of the form change after a send, in copies, and after a choice. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { escapeTemplate } from '../../../../../../src/formats/kafkaFile/literal.ts';
import type { MessageText } from '../../../../../../src/formats/kafkaFile/variables/scope.ts';
import type { Draft } from '../../../../../../src/views/dashboard/publish/publishRequests.ts';
import { replaceIds } from '../../../../../../src/views/dashboard/publish/replaceIds.ts';
import { record } from '../../messages/recordFixtures.ts';
import { IdForm, planOrder } from './idForm.ts';
import { cycle, type IdRow, product, time, uuid } from './idRow.ts';

const { fromSample, fromTraffic } = IdForm;
const toHeaders = (values: Record<string, string>) =>
  Object.entries(values).map(([key, value]) => ({ key, value }));
const listKeys = (sent: readonly MessageText[]) => sent.map(({ key }) => key);
const listNewNames = async (fields: Partial<Draft>) => (await fromSample(fields)).listNewNames();
const open = (topic: string, message: IdRow['message'], count = 3) => fromTraffic({ topic, count, message });
const openOrders = (topic: string, stored?: Map<string, unknown>) =>
  fromTraffic(
    { topic, count: 3, message: (n) => [`${n}`, { orderId: n, customerId: cycle(n, 'ann', 'bob') }] },
    stored,
  );

/** Joins the values of the key, the fields and the headers. */
function print({ key, value, headers }: MessageText): string {
  const fields = Object.values(JSON.parse(value || '{}')).flatMap((field) =>
    field instanceof Object ? Object.values(field) : field,
  );
  return [key, ...fields, ...headers.map((header) => header.value)].join(' ').trim();
}

describe('DraftIds with a sample', () => {
  const embed = (orderId: number) =>
    JSON.stringify({ orderId, payload: JSON.stringify({ orderId, amount: 7 }) });
  const cases: readonly (readonly [string, Partial<Draft>, string])[] = [
    [
      'renews the key, a field and a header, but no reference',
      { key: '7', value: '{"customerId":7,"orderId":7}', headers: toHeaders({ 'order-id': '7' }) },
      '8 7 8 8',
    ],
    [
      'renews the process of a new entity',
      {
        topic: 'stock',
        key: '1',
        value: '{"sagaId":"s-4","orderId":1,"customerId":1}',
        headers: toHeaders({ 'X-Workflow-Id': 'w-1' }),
      },
      '2 s-5 2 1 w-2',
    ],
    ['renews a process without a key', { value: '{"sagaId":"s-4","orderId":1,"customerId":1}' }, 's-5 2 1'],
    [
      'retains the saga of a reply',
      { topic: 'replies', value: '{"eventId":3,"sagaId":"s-4","orderId":1}' },
      '4 s-4 1',
    ],
    [
      'retains the saga if the key is the event ID',
      { topic: 'replies', key: '3', value: '{"eventId":3,"sagaId":"s-4","orderId":1}' },
      '4 4 s-4 1',
    ],
    [
      'reads JSON escapes',
      { key: 'shop/7', value: String.raw`{"\uc8fc\ubb38":{"orderId":"shop\/7"}}` },
      'shop/8 shop/8',
    ],
    ['renews JSON in a string', { value: embed(7) }, '8 {"orderId":8,"amount":7}'],
    ['retains a country as the key', { key: 'US', value: '{"id":1,"region":"US"}' }, 'US 2 US'],
    [
      'retains a region as the key',
      { key: 'us-east-1', value: '{"id":1,"region":"us-east-1"}' },
      'us-east-1 2 us-east-1',
    ],
    [
      'retains unrelated headers',
      { key: '7', value: '{}', headers: toHeaders({ 'tenant-id': '3', version: '7' }) },
      '8 3 7',
    ],
  ];
  for (const [title, fields, expected] of cases)
    it(`${title}, in a copy and after a send`, async () => {
      assert.equal((await fromSample(fields)).send(2).map(print)[1], expected);
      const form = await fromSample(fields);
      form.send();
      assert.equal(print(form.draft), expected);
    });

  for (const name of ['customerId', 'orderNumber', 'order_no', 'key'])
    it(`renews a key together with the field ${name}`, async () => {
      assert.deepEqual(await listNewNames({ key: 'a-1', value: `{"${name}":"a-1"}` }), ['key', name]);
    });

  it('does not change tombstones, bytes or templates', async () => {
    assert.deepEqual((await fromSample({ key: 'o-1' })).edit({ tombstone: true }).listNewNames(), []);
    assert.deepEqual(
      await listNewNames({ key: '99', keyFormat: 'string(hex)', value: '{"id":{{$timestamp}} }' }),
      [],
    );
  });

  it('starts the copies with the shown ID unless it was sent, also in another dashboard', async () => {
    const stored = new Map<string, unknown>();
    const first = await fromSample({ key: 'o-9' }, stored);
    const second = await fromSample({ key: 'o-9' }, stored);
    assert.deepEqual(listKeys([first, second, first].flatMap((form) => form.send(2))), [
      'o-9',
      'o-10',
      'o-11',
      'o-12',
      'o-13',
      'o-14',
    ]);
  });

  it('renews an ID in all places if it was published in only one of them', async () => {
    const stored = new Map<string, unknown>();
    (await fromSample({ value: '{"orderId":7}' }, stored)).send();
    assert.equal(print((await fromSample({ key: '7', value: '{"orderId":7}' }, stored)).draft), '8 8');
  });

  it('does not repeat a short random ID', async () => {
    assert.equal(new Set(listKeys((await fromSample({ key: 'parcel_9f3a1c' })).send(20_000))).size, 20_000);
  });

  it('takes a followed key from the rendered value', async () => {
    const { host, draft } = await fromSample({ key: '{{$timestamp}}' });
    const request = { type: 'publish', id: '1', draft, keyField: { path: 'id', isQuoted: false } } as const;
    const adjust = host.advisor.ids.createAdjuster(planOrder(draft), request, false);
    assert.equal(adjust({ key: 'a', value: '{"id":"b"}', headers: [] }).key, 'b');
  });
});

describe('DraftIds with edits', () => {
  it('retains a typed key, field or header, and renews the other IDs', async () => {
    const value = '{"orderId":7,"sagaId":"s-1"}';
    const form = await fromSample({ key: '7', value, headers: toHeaders({ 'event-id': 'e-1' }) });
    const { draft } = form;
    const type = (change: Partial<Draft>) => form.edit({ ...draft, ...change }).listNewNames();
    assert.deepEqual(type({ key: 'user-7' }), ['orderId', 'sagaId', 'event-id']);
    assert.deepEqual(type({ headers: toHeaders({ 'event-id': 'e-5' }) }), ['key', 'orderId', 'sagaId']);
    assert.deepEqual(type({ key: '9', value: value.replace('7', '9') }), ['sagaId', 'event-id']);
  });

  it('retains a suggested field that a typed key repeats', async () => {
    assert.deepEqual((await fromSample({ value: '{"orderId":7}' })).edit({ key: '7' }).listNewNames(), []);
  });

  it('keeps the key equal to its field after a send of invalid JSON', async () => {
    const form = await fromSample({ key: '7', value: '{"orderId":7}' });
    form.edit({ value: '{"orderId":7,' }).send();
    assert.partialDeepStrictEqual(form.draft, { key: '8', value: '{"orderId":8,' });
  });

  it('writes the next IDs into text that was edited during the send', async () => {
    const form = await fromSample({ key: '7', value: '{"id":7}' });
    const { draft } = form;
    form.send();
    const { idChanges } = form.host.advisor.ids.check(planOrder(draft));
    const edit = (value: string) => replaceIds({ ...draft, value }, idChanges);
    for (const text of [
      '"a":{"id":7},',
      '"a":[7,{"id":7}],',
      '"a":{{$timestamp}},',
      '"a":"open {\r\n',
      '"a":7 ',
    ])
      assert.partialDeepStrictEqual(edit(`{${text}"id" : 7}`), { key: '8', value: `{${text}"id" : 8}` });
    assert.equal(print(edit('{"id":77}')), '7 77');
  });
});

describe('DraftIds with recent messages', () => {
  const cases: readonly (readonly [string, IdRow['message'], string, string])[] = [
    ['web-orders', (n) => [`${n}`, { orderNo: n }], '20001 20001', '20002 20002'],
    [
      'app-orders',
      (n) => [null, { orderId: `O-${n}` }, { orderId: `O-${n}` }],
      'O-20001 O-20001',
      'O-20002 O-20002',
    ],
    [
      'outbox-orders',
      (n) => [null, { aggregateId: `${n}`, payload: { orderId: n } }],
      '20001 20001',
      '20002 20002',
    ],
    ['member-joined', (n) => [`${n}`, { memberId: n }], '20001 20001', '20002 20002'],
    ['padded-orders', (n) => [`ORD00${n}`, { orderId: n }], 'ORD201 201', 'ORD202 202'],
    ['review-posted', (n) => [null, { reviewId: n }], '20001', '20002'],
    ['coupon-issued', (n) => [null, { couponId: n }], '20001', '20002'],
    ['short-orders', (n) => [null, { orderId: `ORD-00${n}` }], 'ORD-201', 'ORD-202'],
    ['daily-orders', (n) => [null, { orderId: `2026110300000${n}` }], '20261103020001', '20261103020002'],
    [
      'timed-orders',
      (n) => [null, { id: n, eventId: 1.7e12 + n }],
      '20001 1700000020004',
      '20002 1700000020005',
    ],
    [
      'saga-orders',
      (n) => [null, { orderId: `o-${n}`, meta: { sagaId: `s-${n}` } }],
      'o-20001 s-20001',
      'o-20002 s-20002',
    ],
    [
      'order-paid',
      (n) => [`${n}`, { eventId: n, orderId: n, sagaId: `s-${n}` }],
      '3 20001 3 s-3',
      '3 20002 3 s-3',
    ],
  ];
  for (const [topic, message, ...expected] of cases)
    it(`sends ${expected.join(' and then ')} to ${topic}`, async () => {
      const form = await open(topic, message);
      assert.deepEqual([...form.send(), ...form.restore(form.draft).send()].map(print), expected);
    });

  it('retains the copied message after a send, although a newer one has arrived', async () => {
    const form = await openOrders('orders');
    const value = { orderId: 4, customerId: 'eve' };
    await form.host.cluster.add([
      record(3, { topic: 'orders', key: '4', value, timestamp: Date.parse(time(4)) }),
    ]);
    form.send();
    await form.suggest({ retainsSource: true });
    assert.equal(print(form.draft), '20002 20002 ann');
    await form.suggest();
    assert.equal(print(form.draft), '20002 20002 eve');
  });

  it('raises only the own IDs of a copied message, within the limit of its schema', async () => {
    const { ids } = (await openOrders('orders')).host.advisor;
    const planned = planOrder({ key: '2', value: '{"orderId":2,"customerId":"bob"}' });
    const suggestedIds = ids.check(planned).foundIds.map((placed) => ({ ...placed, isUsed: true }));
    const draft = { ...planned.draft, suggestedIds };
    assert.equal(print(replaceIds(draft, ids.check({ ...planned, draft }).idChanges)), '20001 20001 bob');
    const encode = (json: string) =>
      JSON.parse(json).orderId <= 5000 ? { bytes: Buffer.from(json) } : { problems: [] };
    const limited = {
      ...planned,
      draft: { ...draft, copies: 2 },
      plan: { ...planned.plan, encoders: { value: { encode } } },
    };
    assert.equal(print(replaceIds(draft, ids.check(limited).idChanges)), '2001 2001 bob');
    assert.equal(
      print(ids.createAdjuster(limited, { type: 'publish', id: '1', draft }, false)(draft)),
      '2001 2001 bob',
    );
  });

  it('takes the key, the fields and the headers from each recent message in turn', async () => {
    const form = await open('order-paid', (n) => [
      `${n}`,
      { orderId: n, ...product(n) },
      { 'tenant-id': cycle(n, 'a', 'b') },
    ]);
    assert.deepEqual(form.send(4).map(print), [
      '3 3 103 cup 8000 a',
      '2 2 102 kettle 45000 b',
      '1 1 101 tea 3000 a',
      '3 3 103 cup 8000 a',
    ]);
  });

  it('copies no message that became a dead letter', async () => {
    const form = await openOrders('order-paid');
    const { cluster } = form.host;
    const topic = 'order-paid.DLT';
    cluster.topics.set(topic, [0]);
    await cluster.add([record(0, { topic, value: Buffer.from('{"orderId":2,"customerId":"bob"}') })]);
    await form.suggest();
    assert.deepEqual(listKeys(form.send(4)), ['3', '1', '3', '1']);
  });

  it('replaces the whole of an ID that has escapes', async () => {
    const toValue = (n: number) => String.raw`{"orderId":"\uc8fc\ubb38-${n}","size":2}`;
    const form = await open('orders', (n) => [null, { payload: toValue(n) }]);
    assert.deepEqual(
      form.send(2).map(({ value }) => JSON.parse(JSON.parse(value ?? '').payload)),
      ['주문-20001', '주문-20002'].map((orderId) => ({ orderId, size: 2 })),
    );
  });

  it('gives all new orders the shown product', async () => {
    const form = await open('orders', (n) => [null, { orderId: n, ...product(n) }]);
    assert.deepEqual(form.send(2).map(print), ['20001 103 cup 8000', '20002 103 cup 8000']);
  });

  it('retains the customer of a typed order', async () => {
    const form = (await openOrders('order-paid')).edit({
      key: '9',
      value: '{"orderId":9,"customerId":"ann"}',
    });
    assert.deepEqual(form.send(2).map(print), ['9 9 ann', '9 9 ann']);
  });
});

describe('DraftIds with a choice', () => {
  it('stores it for the topic, also for an ID that is not the key', async () => {
    const stored = new Map<string, unknown>();
    const form = await openOrders('orders', stored);
    await form.choose('orderId', 'existing');
    await form.choose('customerId', 'new');
    assert.equal(print(form.draft), '3 3 ann-20001');
    assert.equal(print((await openOrders('orders', stored)).draft), '3 3 ann-20001');
    assert.equal(print((await openOrders('web-orders', stored)).draft), '20001 20001 ann');
  });

  it('stores it only for the type of the message', async () => {
    const stored = new Map<string, unknown>();
    const openType = (eventType: string) =>
      fromTraffic({ topic: 'orders', message: (n) => [`${n}`, { eventType, orderId: n }] }, stored);
    await (await openType('OrderPaid')).choose('orderId', 'new');
    assert.deepEqual((await openType('OrderPaid')).listNewNames(), ['key', 'orderId']);
    assert.deepEqual((await openType('OrderShipped')).listNewNames(), []);
  });

  it('retains the customer of a kept order, and does not store the choice', async () => {
    const form = await openOrders('orders');
    await form.choose('orderId', 'same');
    assert.deepEqual(form.send(2).map(print), ['20001 20001 ann', '20001 20001 ann']);
    await form.suggest();
    assert.equal(print(form.draft), '20002 20002 ann');
  });

  it('uses only the orders of a kept customer', async () => {
    const form = await openOrders('order-paid');
    await form.choose('customerId', 'same');
    assert.deepEqual(form.send(3).map(print), ['3 3 ann', '1 1 ann', '3 3 ann']);
  });

  it('adds a counter to a key without digits', async () => {
    const form = await fromSample({ key: 'anna' });
    await form.choose('key', 'new');
    assert.deepEqual(listKeys([...form.send(2), ...form.send(2)]), ['anna', 'anna-1', 'anna-2', 'anna-3']);
  });

  const order = {
    key: '7',
    value: '{"eventId":7,"orderId":7}',
    headers: toHeaders({ 'order-id': '7', version: '7' }),
  };

  it('repeats the last sent value of a kept ID, and renews another ID with the same value', async () => {
    const form = await fromSample(order);
    form.send(3);
    await form.choose('orderId', 'same');
    assert.deepEqual(form.send(2).map(print), ['9 10 9 9 7', '9 11 9 9 7']);
  });

  it('keeps the shown value if the last message has another topic, no such ID, or another type', async () => {
    for (const sent of [{ topic: 'refunds', key: '9' }, { value: '{}' }, { value: '{"orderId":"a"}' }]) {
      const form = await fromSample(order);
      new IdForm(form.host, planOrder(sent).draft).send();
      await form.choose('orderId', 'same');
      assert.equal(print(form.draft), '7 7 7 7 7');
    }
  });
});

describe('DraftIds with a restored draft', () => {
  const id = uuid('message', 1);

  it('replaces the IDs only if they were sent', async () => {
    const stored = new Map<string, unknown>();
    const { draft } = await fromSample({
      key: 'anna',
      value: '{"orderId":7}',
      headers: toHeaders({ messageId: id }),
    });
    const sentIds: unknown[] = [];
    for (const orderId of [7, 8, 9]) {
      const form = (await fromSample({}, stored)).restore(draft);
      const [sent] = form.restore(form.draft).send();
      assert.partialDeepStrictEqual(sent, { key: 'anna', value: JSON.stringify({ orderId }) });
      sentIds.push(sent?.headers[0]?.value);
    }
    assert.deepEqual([sentIds[0], new Set(sentIds).size], [id, 3]);
  });

  it('renews the IDs of version 0.7 unless they are kept, and none of an earlier version', async () => {
    const form = await fromSample({});
    const restore = (isKept?: boolean) =>
      form.restore({ key: id, suggestedIds: [{ field: 'key', name: 'key', id, isKept }] }).draft.key;
    assert.notEqual(restore(), id);
    assert.equal(restore(true), id);
    assert.deepEqual(listKeys(form.restore({ key: id }).send(2)), [id, id]);
  });

  // The dashboard of that release saved these drafts.
  const drafts = JSON.parse(readFileSync(new URL('drafts-0.9.0.json', import.meta.url), 'utf8'));
  for (const [name, orderId] of [
    ['untouched', 'order-20002'],
    ['edited', 'order-20002'],
    ['keptId', 'order-20001'],
    ['newValuesForReference', 'order-20002'],
  ] as const)
    it(`opens and continues the draft "${name}" of version 0.9.0`, async () => {
      const { key, value, headers } = drafts[name];
      const form = (await fromSample({})).restore(drafts[name]);
      assert.deepEqual(form.send(), [{ key, value, headers }]);
      const eventId = form.draft.headers[0]?.value;
      assert.notEqual(eventId, headers[0].value);
      assert.deepEqual(
        [form.draft.key, JSON.parse(form.draft.value)],
        [orderId, { ...JSON.parse(value), orderId, eventId }],
      );
    });
});

describe('DraftIds with ambiguous traffic', () => {
  const toSagaStep: IdRow['message'] = (n) => [`${n}`, { sagaId: uuid('s', n), orderId: n }];
  const cases: readonly (readonly [string, IdRow['message'], readonly string[]])[] = [
    ['orders', (n) => [`user-${n}`, { orderId: n, userId: `user-${n}` }], ['orderId']],
    ['orders', (n) => [null, { orderId: n, eventNo: 3, processId: 9, versionNo: 1.5 }], ['orderId']],
    ['account-transfers', (n) => [null, { id: n, accountNo: 700 * n }], ['id']],
    ['orders', (n) => [null, { id: n, orderNo: 700 * n }], ['id', 'orderNo']],
    ['order-events', (n) => [`${n}`, { id: uuid('e', n), orderId: n }], ['key', 'id', 'orderId']],
    ['refund-requested', (n) => [null, { refundId: n }], ['refundId']],
    ['stock-commands', toSagaStep, ['sagaId']],
    ['cancel-order', (n) => [`${n}`, { commandId: uuid('c', n), orderId: n }], ['commandId']],
    // An orchestrator that deduplicates by saga would skip a reply with an existing one.
    ['stock-response', toSagaStep, ['sagaId']],
    ['file-uploaded-to-storage', (n) => [null, { fileId: n }], ['fileId']],
    ['order-added-to-batch', (n) => [null, { orderId: n, batchId: 700 * n }], []],
    ['cart-to-order', (n) => [null, { orderId: n }], ['orderId']],
  ];
  for (const [topic, message, expected] of cases)
    it(`renews [${expected}] in ${JSON.stringify(message(1))} of ${topic}`, async () => {
      assert.deepEqual((await open(topic, message)).listNewNames().toSorted(), expected.toSorted());
    });

  it('stops all places of an ID that is typed into one field', async () => {
    const form = await open('orders', (n) => [`order-${n}`, { orderId: n }, { orderId: `${n}` }]);
    assert.deepEqual(form.edit({ value: '{"orderId":555}' }).listNewNames(), []);
  });

  it('restores the padding of an existing ID', async () => {
    const form = await open('orders', (n) => [`ORD00${n}`, { orderId: n }]);
    await form.choose('orderId', 'existing');
    assert.equal(print(form.draft), 'ORD003 3');
  });

  it('gives a spread copy a new ID in place of null, and the whole header of its message', async () => {
    const form = await open('order-paid', (n) => [
      `${n}`,
      { orderId: n, eventId: n === 2 ? null : `e${n}` },
      { roles: `["a${n}","b${n}"]`, shop: `s${n}` },
    ]);
    assert.equal(form.send(2).map(print)[1], '2 2 e20002 ["a2","b2"] s2');
  });

  it('does not spread to a message without the header of a reference', async () => {
    const form = await open('order-paid', (n) => [
      `${n}`,
      { orderId: n },
      { [n === 2 ? 'note' : 'orderId']: `${n}` },
    ]);
    assert.deepEqual(form.send(2).map(print), ['3 3 3', '1 1 1']);
  });

  it('retains a template that gives an array in every copy', async () => {
    const form = await open('order-paid', (n) => [`${n}`, { orderId: n, tags: null }]);
    const planned = planOrder({ ...form.draft, copies: 2 });
    const draft = { ...planned.draft, value: '{"orderId":3,"tags":{{tags}} }' };
    const request = { type: 'publish', id: '1', draft } as const;
    const adjust = form.host.advisor.ids.createAdjuster({ ...planned, draft }, request, false);
    const shown = { key: '3', value: '{"orderId":3,"tags":["gift"]}', headers: [] };
    assert.deepEqual([adjust(shown), adjust(shown)].map(print), ['3 3 gift', '3 3 gift']);
  });

  it('does not take escaped braces for an edit', async () => {
    const form = await open('order-paid', (n) => [
      `${n}`,
      { orderId: n, text: escapeTemplate(`{{name}}-${n}`) },
    ]);
    assert.equal(form.send(2).map(print)[1], '2 2 {{name}}-2');
  });

  it('spreads a reference in a header that also has a new ID', async () => {
    const form = await open('order-paid', (n) => [
      `${n}`,
      { orderId: n },
      { context: `{"eventId":"e${n}","orderId":${n}}` },
    ]);
    assert.equal(form.send(2).map(print)[1], '2 2 {"eventId":"e20002","orderId":2}');
  });

  for (const value of ['{"orderId":3,"items":[{"sku":9}]}', '{"orderId":3,"items":[{"sku":30}],"tags":[]}'])
    it(`does not spread the edit ${value}`, async () => {
      const form = await open('order-paid', (n) => [`${n}`, { orderId: n, items: [{ sku: 10 * n }] }]);
      assert.deepEqual(listKeys(form.send(2)), ['3', '2']);
      assert.deepEqual(form.edit({ value }).send(2)[1], { key: '3', value, headers: [] });
    });
});
