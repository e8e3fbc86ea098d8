import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { createTopicDecoder } from '../../../../../src/client/formats/createTopicDecoder.ts';
import { noChoices } from '../../../../../src/client/schemas/topicChoices.ts';
import { planProducerText } from '../../../../../src/formats/kafkaFile/producerText.ts';
import type { ConfiguredSerializers } from '../../../../../src/formats/messages/shape/declaredPayload.ts';
import type { DashboardUpdate, Draft } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { DraftAdvisor, type PlannedDraft } from '../../../../../src/views/dashboard/publish/draftAdvisor.ts';
import { FormTestMessages } from '../../../../../src/views/dashboard/publish/formTestMessages.ts';
import { initialDraft } from '../../../../../webview/publish/publishState.ts';
import { countingFunctions } from '../../../formats/kafkaFile/countingFunctions.ts';
import { noPayloads, parcelPayloads } from '../../../formats/messages/shape/parcelPayload.ts';
import { listener, object } from '../../../formats/messages/shape/payloadFixtures.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { record } from '../messages/recordFixtures.ts';
import { formSchemas } from './formSchemas.ts';
import { noTestMessages } from './noTestMessages.ts';

const typeHeader = { key: '__TypeId__', value: 'shop.Order' };
const serializers = {
  keyFormat: 'long',
  valueFormat: undefined,
  headers: [typeHeader],
  file: 'application.yml',
};

function setup(configured?: ConfiguredSerializers, found = noPayloads) {
  const opened: unknown[] = [];
  const cluster = new FakeCluster();
  for (const topic of ['orders', 'payments', 'logs']) cluster.topics.set(topic, [0]);
  const posted: DashboardUpdate[] = [];
  const frame = {
    connection: cluster.connection as typeof cluster.connection | undefined,
    now: () => 0,
    post: (update: DashboardUpdate) => void posted.push(update),
  };
  const options = { registry: undefined, teamChoices: noChoices, detects: true, l10n };
  const dependencies: ConstructorParameters<typeof DraftAdvisor>[1] = {
    formSchemas: formSchemas(),
    createDecoder: async (topic) => ({ decoder: createTopicDecoder(topic, options) }),
    loadTemplates: async () => countingFunctions(),
    findPayloads: async () => ({ ...found, serializers: configured }),
    openCode: async (location) => void opened.push(location),
    flowCode: { onDidChange: () => ({ dispose: () => undefined }) },
    isExampleTopic: () => false,
    workspaceState: { get: () => undefined, update: async () => undefined },
  };
  const advisor = new DraftAdvisor(frame, dependencies);
  const suggest = async (topic: string) => {
    await advisor.suggest(topic);
    return posted.findLast((update) => update.type === 'suggestion')?.suggestion;
  };
  const check = async (draft: Draft) => {
    await advisor.check(1, draft);
    return posted.findLast((update) => update.type === 'draftWarnings')?.warnings ?? [];
  };
  const addPayments = () =>
    cluster.add(
      [1, 2, 3].map((id) =>
        record(id - 1, {
          topic: 'payments',
          key: Uint8Array.of(0, 0, 0, 0, 0, 0, 0, id),
          value: { id, price: 200 },
          headers: { [typeHeader.key]: typeHeader.value },
        }),
      ),
    );
  return { cluster, frame, posted, opened, dependencies, advisor, suggest, check, addPayments };
}

function planDraft(draft: Draft): PlannedDraft {
  const planned = planProducerText(draft);
  assert.ok('plan' in planned);
  return { draft, plan: planned.plan, functions: undefined };
}

describe('DraftAdvisor', () => {
  it('suggests a message that was saved during an earlier read of the blocks', async () => {
    const { advisor, dependencies, posted, suggest } = setup();
    const subscribe = mock.method(dependencies.flowCode, 'onDidChange');
    advisor.watchSaved(true);
    await suggest('orders');
    dependencies.findPayloads = () => new Promise(() => {});
    subscribe.mock.calls[0]?.arguments[0]();
    const text = { ...initialDraft, topic: 'orders', value: 'mine' };
    const saved = [{ label: 'kept-orders', kind: 'kept', site: { path: 'a.kafka', line: 0 }, text }] as const;
    dependencies.findPayloads = async () => ({ ...noPayloads, saved });
    await advisor.refreshSaved();
    assert.equal(posted.findLast((update) => update.type === 'suggestion')?.suggestion.fields.value, 'mine');
  });

  it('selects a message that is kept while another suggestion loads', async () => {
    const { advisor, frame, dependencies, posted, suggest } = setup();
    await suggest('logs');
    dependencies.findPayloads = () => new Promise(() => {});
    void advisor.suggest('logs');
    const text = { ...initialDraft, topic: 'logs', value: 'mine' };
    const saved = [{ label: 'kept-logs', kind: 'kept', site: { path: 'a.kafka', line: 0 }, text }] as const;
    dependencies.findPayloads = async () => ({ ...noPayloads, saved });
    const testMessages = { ...noTestMessages, keep: async () => 'kept-logs' };
    const form = new FormTestMessages(frame, { ...dependencies, testMessages }, advisor);
    await form.handle({ type: 'keepDraft', draft: text });
    assert.deepEqual(posted.at(-1), { type: 'testMessageSaved', name: 'kept-logs', draft: text });
  });

  it('suggests a message like the recent ones, which causes no warning', async () => {
    const { suggest, check, addPayments } = setup(serializers);
    await addPayments();
    const suggestion = await suggest('payments');
    const draft = { ...initialDraft, topic: 'payments', ...suggestion?.fields };
    assert.equal(suggestion?.source, 'Suggested from the last 3 messages');
    assert.match(suggestion?.ids?.map(({ name }) => name).join(', ') ?? '', /key, id/);
    assert.deepEqual([draft.key, draft.keyFormat, draft.headers], ['20001', 'long', [typeHeader]]);
    assert.deepEqual(JSON.parse(draft.value), { id: 20001, price: 200 });
    assert.deepEqual(await check(draft), []);
  });

  it('keeps New IDs within the maximum that the code declares', async () => {
    const payloads = [listener('Till.java', object('Payment', { id: { type: 'integer', maximum: 127 } }))];
    const { advisor, posted, suggest, addPayments } = setup(undefined, { ...noPayloads, payloads });
    await addPayments();
    await suggest('payments');
    const suggestedIds = [
      { field: 'value', name: 'id', id: '2', group: 0, mode: 'new', isUsed: true },
    ] as const;
    const draft = { ...initialDraft, topic: 'payments', value: '{"id":2}', suggestedIds };
    await advisor.renewIds(draft, undefined);
    assert.partialDeepStrictEqual(posted.at(-1), { changes: [{ nextId: '21' }] });
  });

  it("notes an unknown type header in the sample, and warns about it in the user's message", async () => {
    const typeId = { values: [], isRequired: true, isIgnored: false };
    const payloads = [listener('Desk.java', object('Loan', { kind: { enum: ['new'] } }), { typeId })];
    const { suggest, check } = setup(undefined, { ...noPayloads, payloads });
    const suggestion = await suggest('logs');
    const draft = { ...initialDraft, topic: 'logs', ...suggestion?.fields };
    assert.match(suggestion?.notes.join() ?? '', /__TypeId__/);
    assert.deepEqual(await check(draft), []);
    const [warning] = await check({ ...draft, value: '{"kind":"new"}' });
    assert.match(warning?.message ?? '', /__TypeId__ is missing/);
  });

  it('suggests plain text for a topic with plain text', async () => {
    const { cluster, suggest } = setup();
    await cluster.add([record(0, { topic: 'logs', key: null, value: 'started' })]);
    const { key, value, valueFormat } = (await suggest('logs'))?.fields ?? {};
    assert.deepEqual([key, value, valueFormat], ['', 'started', '']);
  });

  it('offers fixes that change only their field and remove all warnings', async () => {
    const { suggest, check, addPayments } = setup();
    await addPayments();
    await suggest('payments');
    const draft = { ...initialDraft, topic: 'payments', key: '13', value: '{"id":13,"price":"5"}' };
    const changes = (await check(draft)).map(({ fix }) => fix?.change);
    assert.deepEqual(changes, [
      { keyFormat: 'long' },
      { value: '{"id":13,"price":5}' },
      { headers: [typeHeader] },
    ]);
    assert.deepEqual(await check(Object.assign({}, draft, ...changes)), []);
  });

  it('does not compare a draft with the sample of another topic or cluster', async () => {
    const { frame, suggest, check, addPayments } = setup();
    await addPayments();
    await suggest('payments');
    assert.deepEqual(await check({ ...initialDraft, topic: 'logs' }), []);
    frame.connection = new FakeCluster().connection;
    assert.deepEqual(await check({ ...initialDraft, topic: 'payments' }), []);
  });

  it("prefers an empty topic's schemas to the listener's type and the serializers", async () => {
    const suggestion = await setup(serializers, parcelPayloads).suggest('orders');
    assert.equal(suggestion?.source, 'Suggested from orders-value');
    assert.deepEqual([suggestion.fields.keyFormat, suggestion.fields.valueFormat], ['avro', 'avro']);
    assert.match(suggestion.fields.value ?? '', /"id"/);
  });

  it('does not name the serializers as the source of an unknown value', async () => {
    assert.deepEqual(await setup(serializers).suggest('logs'), {
      types: [],
      typeName: undefined,
      source: 'The fields are unknown, because no listener or publisher was found',
      canOpen: false,
      copyNotes: [],
      ids: [],
      notes: ['Formats and headers are from application.yml.'],
      fields: { key: '', keyFormat: 'long', value: '{}', valueFormat: '', headers: [typeHeader] },
    });
  });

  it('reports unknown fields only until the form has published some', async () => {
    const { advisor, suggest } = setup();
    advisor.recordPublished(planDraft({ ...initialDraft, topic: 'logs', value: 'plain text' }));
    assert.match((await suggest('logs'))?.source ?? '', /fields are unknown/);
    advisor.recordPublished(planDraft({ ...initialDraft, topic: 'logs', value: '{"level":1}' }));
    assert.equal((await suggest('logs'))?.source, 'The editor suggests the fields of your last message');
  });

  it('retains the published fields of a topic after a tombstone, and after a publish to another topic', () => {
    const { advisor } = setup();
    advisor.recordPublished(planDraft({ ...initialDraft, topic: 'logs', value: '{"level":1}' }));
    advisor.recordPublished(planDraft({ ...initialDraft, topic: 'logs', tombstone: true }));
    advisor.recordPublished(planDraft({ ...initialDraft, topic: 'payments' }));
    assert.deepEqual(advisor.getKnownValues('logs').samples, ['{"level":1}']);
  });

  it('suggests every value that the form can edit', async () => {
    const { cluster, suggest } = setup();
    await cluster.add([record(0, { topic: 'logs', key: null, value: 'x'.repeat(200_000) })]);
    assert.equal((await suggest('logs'))?.fields.value?.length, 200_000);
  });

  it("suggests and opens the listener's type without a cluster", async () => {
    const { frame, advisor, opened, suggest } = setup(undefined, parcelPayloads);
    frame.connection = undefined;
    const suggestion = await suggest('logs');
    assert.equal(suggestion?.source, 'Suggested from Parcel, which ParcelListener.java reads');
    assert.match(suggestion.notes.join(), /address.*Address/);
    await advisor.openSource();
    assert.deepEqual(opened, [{ path: 'src/Parcel.java', line: 2 }]);
  });

  it("prefers the application's messages to the listener's type, and never uses Eddy's", async () => {
    const { cluster, suggest, addPayments } = setup(undefined, parcelPayloads);
    await addPayments();
    await cluster.add(
      Array.from({ length: 60 }, (_, index) => record(3 + index, { topic: 'payments', value: 'bad' })),
    );
    cluster.ownRanges = [
      { partition: 0, start: 1, end: 2 },
      { partition: 0, start: 3, end: 63 },
    ];
    assert.equal((await suggest('payments'))?.source, 'Suggested from the last 2 messages');
    cluster.ownRanges = [{ partition: 0, start: 0, end: 63 }];
    assert.match((await suggest('payments'))?.source ?? '', /^Suggested from Parcel/);
  });

  it('reports each mistake once, and accepts a field that the application sends', async () => {
    const { suggest, check, addPayments } = setup(undefined, parcelPayloads);
    await addPayments();
    await suggest('payments');
    const value = '{"id":1,"price":"x","colour":1}';
    const warnings = await check({ ...initialDraft, topic: 'payments', value, headers: [typeHeader] });
    assert.deepEqual(
      warnings.map(({ message }) => message),
      [
        'The message has no key, but ParcelListener.java requires one.',
        'The field price has the type string, but Parcel declares the type integer.',
        'Parcel has no field colour.',
      ],
    );
  });

  it('accepts a notation that the application sends', async () => {
    const payloads = [listener('Stock.java', object('Item', { id: { type: 'string', format: 'uuid' } }))];
    const { cluster, suggest, check } = setup(undefined, { ...noPayloads, payloads });
    cluster.add([record(0, { topic: 'logs', value: { id: 'item-1' } })]);
    const suggestion = await suggest('logs');
    assert.deepEqual(await check({ ...initialDraft, topic: 'logs', ...suggestion?.fields }), []);
  });

  it('never warns about its own sample, even if the code and the traffic disagree', async () => {
    for (const value of [{ id: 1, price: 'free' }, { price: [] }, 'text']) {
      const { cluster, suggest, check } = setup(undefined, parcelPayloads);
      await cluster.add([0, 1].map((offset) => record(offset, { topic: 'logs', key: null, value })));
      const suggestion = await suggest('logs');
      assert.deepEqual(await check({ ...initialDraft, topic: 'logs', ...suggestion?.fields }), []);
      assert.match(suggestion?.copyNotes?.join() ?? '', /In the suggestion: The message has no key/);
    }
  });

  it('takes a missing key only from the message itself', async () => {
    const { suggest, check, addPayments } = setup(undefined, parcelPayloads);
    await addPayments();
    await suggest('payments');
    const findFix = async (value: string) =>
      (await check({ ...initialDraft, topic: 'payments', value }))[0]?.fix;
    assert.equal((await findFix('{"id":9001}'))?.change.key, '9001');
    assert.equal(await findFix('{}'), null);
  });

  for (const [id, note] of [
    ['parcel_9f3a1c7e', /^id$/],
    ['ORD-2025-0007', /^id$/],
    ['01ARZ3NDEKTSV4RRFFQ69G5FAV', /^id$/],
    ['blue fox', /were copied.*: id/],
  ] as const) {
    it(`renews the ID ${id}, or notes that it was copied`, async () => {
      const { cluster, suggest } = setup();
      await cluster.add([record(0, { topic: 'logs', key: null, value: { id } })]);
      const { ids = [], copyNotes = [] } = (await suggest('logs')) ?? assert.fail();
      assert.match([...ids.map(({ name }) => name), ...copyNotes].join(), note);
    });
  }

  it('suggests no counter value twice, and ignores typed and resent IDs', async () => {
    const { cluster, advisor, suggest } = setup();
    const message = { key: 'order-93-1', value: { orderId: 'order-93-1', eventId: 500 } };
    await cluster.add([record(0, { topic: 'orders', ...message, headers: { messageId: '7' } })]);
    const loadDraft = async (): Promise<Draft> => {
      const { fields, ids = [] } = (await suggest('orders')) ?? assert.fail();
      return { ...initialDraft, topic: 'orders', ...fields, suggestedIds: [...ids] };
    };
    const first = await loadDraft();
    advisor.recordPublished(planDraft(first));
    advisor.recordPublished(planDraft(await loadDraft()));
    advisor.recordPublished(planDraft(first));
    advisor.recordPublished(planDraft({ ...first, value: '{"eventId":2147483647}' }));
    const { key, value, headers } = await loadDraft();
    assert.deepEqual(
      [key, JSON.parse(value), headers[0]?.value],
      ['order-93-20003', { orderId: 'order-93-20003', eventId: 20003 }, '20003'],
    );
  });

  for (const [topic, type, orderId] of [
    ['shop.order.created.v1', undefined, 20001],
    ['enriched-orders', undefined, 501],
    ['order-added', undefined, 501],
    ['order-posted', undefined, 20001],
    ['shared.order-feed', undefined, 501],
    ['shop.order.cancelled.v1', undefined, 501],
    ['marketplace.order-paid', undefined, 501],
    ['validated-orders', 'OrderCreated', 20001],
  ] as const) {
    it(`suggests order ${orderId} after order 501 in ${topic}`, async () => {
      const { cluster, suggest } = setup();
      cluster.topics.set(topic, [0]);
      await cluster.add([record(0, { topic, key: '501', value: { type, orderId: 501 } })]);
      const { key, value = '' } = (await suggest(topic))?.fields ?? {};
      assert.deepEqual([key, JSON.parse(value).orderId], [String(orderId), orderId]);
    });
  }

  for (const [topic, orderId] of [
    ['orders', 9001],
    ['order-paid', 4711],
  ] as const) {
    it(`suggests a key that ends with the order's ID in ${topic}`, async () => {
      const { cluster, suggest } = setup();
      cluster.topics.set(topic, [0]);
      await cluster.add([record(0, { topic, key: 'order-4711', value: { orderId: 4711 } })]);
      const { key, value = '' } = (await suggest(topic))?.fields ?? {};
      assert.deepEqual([key, JSON.parse(value).orderId], [`order-${orderId}`, orderId]);
    });
  }

  it('names the copied references if it renews no ID', async () => {
    const { cluster, suggest } = setup();
    const value = { items: [{ productId: 1 }], storeId: 's-1', order_id: 1, paid: 5 };
    await cluster.add([record(0, { topic: 'logs', key: null, value })]);
    const suggestion = await suggest('logs');
    assert.match(suggestion?.copyNotes?.join() ?? '', /were copied.*: storeId, order_id\.$/);
    assert.deepEqual(JSON.parse(suggestion?.fields.value ?? ''), value);
  });

  it('suggests again, once, when the first messages arrive', async () => {
    const { advisor, posted, suggest, addPayments } = setup();
    await suggest('payments');
    await advisor.followTopic();
    await addPayments();
    await advisor.followTopic();
    await advisor.followTopic();
    assert.equal(posted.length, 2);
    assert.match(JSON.stringify(posted[1]), /price/);
  });

  it('responds only to the latest request', async () => {
    const { advisor, posted } = setup();
    await Promise.all([advisor.suggest('orders'), advisor.suggest('logs')]);
    assert.deepEqual(
      posted.map((update) => 'topic' in update && update.topic),
      ['logs'],
    );
  });
});
