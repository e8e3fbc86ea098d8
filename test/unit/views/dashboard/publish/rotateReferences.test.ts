import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { createTopicDecoder } from '../../../../../src/client/formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../../../../src/client/formats/loadTopicShape.ts';
import { noChoices } from '../../../../../src/client/schemas/topicChoices.ts';
import { planProducerText } from '../../../../../src/formats/kafkaFile/producerText.ts';
import type { TopicShape } from '../../../../../src/formats/messages/shape/topicShape.ts';
import {
  CopyVariation,
  listReferenceIds,
  listSuggestedIds,
} from '../../../../../src/views/dashboard/publish/copyVariation.ts';
import type { Draft, PlacedId } from '../../../../../src/views/dashboard/publish/publishRequests.ts';
import { listForeignIds, planRotation } from '../../../../../src/views/dashboard/publish/rotateReferences.ts';
import { toDraft } from '../../../../../src/views/dashboard/publish/suggestDraft.ts';
import { parseSuggestedIds } from '../../../../../webview/publish/suggestedIds.ts';
import { FakeCluster } from '../fakeCluster.ts';
import { record } from '../messages/recordFixtures.ts';

function planDraft(draft: Draft) {
  const planned = planProducerText(draft);
  assert.ok('plan' in planned);
  return { draft, plan: planned.plan, functions: undefined };
}

async function loadOrderShape(topic: string): Promise<TopicShape> {
  const cluster = new FakeCluster();
  cluster.topics.set(topic, [0]);
  await cluster.add(
    ['ann', 'bob', 'ann'].map((customerId, index) =>
      record(index, { topic, key: String(index + 1), value: { orderId: index + 1, customerId } }),
    ),
  );
  const decoder = createTopicDecoder(topic, {
    registry: undefined,
    teamChoices: noChoices,
    detects: true,
    l10n,
  });
  return (await loadTopicShape(cluster.connection.service, topic, decoder)) ?? assert.fail();
}

/** Returns `KEY ORDER CUSTOMER` of four copies, after the application has sent the orders 1 to 3. */
async function sendCopies(
  topic: string,
  choices: Record<string, Partial<PlacedId>> = {},
  typed: Partial<Draft> = {},
): Promise<readonly string[]> {
  const shape = await loadOrderShape(topic);
  const sample = toDraft(topic, shape.example);
  const ids = listSuggestedIds(planDraft(sample), shape).map((id) => ({ ...id, ...choices[id.name] }));
  const draft = { ...sample, copies: 4, suggestedIds: parseSuggestedIds(ids), ...typed };
  const state = { get: () => undefined, update: async () => undefined };
  const variation = new CopyVariation(state).plan(planDraft(draft), shape) ?? assert.fail();
  return Array.from({ length: draft.copies }, () => {
    const { key, value } = variation.apply(draft);
    return [key, ...Object.values(JSON.parse(value ?? ''))].join(' ');
  });
}

describe('references in copies', () => {
  it('takes the key and all references from each recent message in turn', async () => {
    assert.deepEqual(await sendCopies('order-paid'), ['3 3 ann', '2 2 bob', '1 1 ann', '3 3 ann']);
  });

  it('gives new orders to recent customers, also if the user chooses new values', async () => {
    const expected = ['20001 20001 ann', '20002 20002 bob', '20003 20003 ann', '20004 20004 bob'];
    assert.deepEqual(await sendCopies('orders'), expected);
    assert.deepEqual(
      await sendCopies('order-paid', { key: { isNew: true }, orderId: { isNew: true } }),
      expected,
    );
  });

  it('rotates references in headers, but no message IDs, type IDs or other data', () => {
    const headers = ['tenant-id', 'event-id', 'schema-id', 'region'].map((key) => ({ key, value: 'a' }));
    const sample = toDraft('orders', { key: '', value: '{}', headers });
    const suggestedIds = listForeignIds(sample).map((placed) => ({ ...placed, isCopied: true }));
    const recentIds = ['a', 'b'].map((id) => new Map(headers.map(({ key }) => [`headers ${key}`, id])));
    const shape = { recentIds } as unknown as TopicShape;
    const rotation = planRotation({ ...sample, suggestedIds }, sample, shape, []);
    const sendCopy = (): readonly unknown[] => rotation.apply(sample).headers.map(({ value }) => value);
    assert.deepEqual(sendCopy(), ['a', 'a', 'a', 'a']);
    assert.deepEqual(sendCopy(), ['b', 'a', 'a', 'a']);
  });

  it('uses only the orders of a kept customer', async () => {
    const sent = await sendCopies('order-paid', { customerId: { isKept: true } });
    assert.deepEqual(sent, ['3 3 ann', '1 1 ann', '3 3 ann', '1 1 ann']);
  });

  it('retains the customer of a kept or typed order', async () => {
    const kept = await sendCopies('orders', { key: { isKept: true }, orderId: { isKept: true } });
    assert.deepEqual([...new Set(kept)], ['4 4 ann']);
    const typed = await sendCopies('order-paid', {}, { key: '9', value: '{"orderId":9,"customerId":"ann"}' });
    assert.deepEqual([...new Set(typed)], ['9 9 ann']);
  });
});

describe('listReferenceIds', () => {
  it('offers new values for the order, but not for its customer or a tombstone', async () => {
    const shape = await loadOrderShape('order-paid');
    const sample = toDraft('order-paid', shape.example);
    const listNames = (draft: Draft): readonly string[] =>
      listReferenceIds(planDraft(draft), shape, []).map(({ name }) => name);
    assert.deepEqual(listNames(sample), ['key', 'orderId']);
    assert.deepEqual(listNames({ ...sample, tombstone: true }), []);
  });
});
