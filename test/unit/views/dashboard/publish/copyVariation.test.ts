import assert from 'node:assert/strict';
import { planProducerText } from '../../../../../src/formats/kafkaFile/producerText.ts';
import { summarizeShape, type TopicShape } from '../../../../../src/formats/messages/shape/topicShape.ts';
import type { Draft } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import {
  CopyVariation,
  listOwnIds,
  listSuggestedIds,
  withKeyFromField,
} from '../../../../../src/views/dashboard/publish/copyVariation.ts';
import { replaceIds } from '../../../../../src/views/dashboard/publish/replaceIds.ts';
import { initialDraft } from '../../../../../webview/publish/publishState.ts';
import { parseSuggestedIds } from '../../../../../webview/publish/suggestedIds.ts';

function createCopies(stored = new Map<string, unknown>()): CopyVariation {
  return new CopyVariation({
    get: (key) => stored.get(key),
    update: async (key, value) => void stored.set(key, JSON.parse(JSON.stringify(value))),
  });
}

function toOriginal(fields: Partial<Draft>) {
  const draft = { ...initialDraft, topic: 'orders', copies: 2, ...fields };
  const planned = planProducerText(draft);
  assert.ok('plan' in planned);
  return { draft, plan: planned.plan, functions: undefined };
}

function suggest(fields: Partial<Draft>, shape?: TopicShape): Partial<Draft> {
  return { suggestedIds: listSuggestedIds(toOriginal(fields), shape), ...fields };
}

/** Without `suggestedIds`, the whole message counts as suggested. A single message is renewed in the form. */
function vary(fields: Partial<Draft>, copies = createCopies(), shape?: TopicShape) {
  const original = toOriginal(suggest(fields, shape));
  const variation = copies.plan(original, shape);
  if (variation === undefined) return undefined;
  const { draft } = original;
  const { key, value, headers } =
    draft.copies > 1
      ? variation.apply(draft)
      : replaceIds(draft, copies.listChanges(original, shape, 'used'));
  return { names: variation.ids.map(({ name }) => name), key, value, headers };
}

describe('CopyVariation', () => {
  it("raises the IDs of an application's message only as far as its schema allows", () => {
    const original = toOriginal(suggest({ key: '7', value: '{"orderId":7}' }));
    const encode = (json: string) =>
      JSON.parse(json).orderId <= 5000 ? { bytes: Buffer.from(json) } : { problems: [] };
    const limited = { ...original, plan: { ...original.plan, encoders: { value: { encode } } } };
    const shape = summarizeShape([], original.draft);
    const renewed = replaceIds(original.draft, createCopies().listChanges(limited, shape, 'all'));
    const copy = createCopies().plan(limited, shape)?.apply(original.draft);
    for (const text of [renewed, copy])
      assert.partialDeepStrictEqual(text, { key: '2001', value: '{"orderId":2001}' });
  });

  it('retains a typed key, field or header, and varies the remaining suggested IDs', () => {
    const value = '{"orderId":7,"sagaId":"s-1"}';
    const sample = suggest({ key: '7', value, headers: [{ key: 'event-id', value: 'e-1' }] });
    const type = (change: Partial<Draft>) => vary({ ...sample, ...change })?.names;
    assert.deepEqual(type({ key: 'user-7' }), ['orderId', 'sagaId', 'event-id']);
    assert.deepEqual(type({ key: '9', value: value.replace('7', '9') }), ['event-id']);
    assert.deepEqual(type({ headers: [{ key: 'event-id', value: 'e-5' }] }), ['key', 'orderId', 'sagaId']);
  });

  it('replaces the IDs of a restored draft only if they were sent', async () => {
    const stored = new Map<string, unknown>();
    const headers = [{ key: 'messageId', value: '3f2b8c1e-5a4d-4e6f-8a7b-9c0d1e2f3a4b' }];
    const original = toOriginal(suggest({ copies: 1, key: 'anna', value: '{"orderId":7}', headers }));
    const sentIds: unknown[] = [];
    for (const orderId of [7, 8, 9]) {
      const copies = createCopies(stored);
      const sent = replaceIds(original.draft, copies.listChanges(original, undefined, 'used'));
      assert.deepEqual(copies.listChanges(toOriginal(sent), undefined, 'used'), []);
      copies.advanceCounters(toOriginal(sent), undefined);
      assert.deepEqual([sent.key, sent.value], ['anna', JSON.stringify({ orderId })]);
      sentIds.push(sent.headers[0]?.value);
      await copies.counters.save();
    }
    assert.equal(sentIds[0], headers[0]?.value);
    assert.equal(new Set(sentIds).size, 3);
  });

  it('renews an ID in all places if it was published in only one of them', () => {
    const copies = createCopies();
    const message = { copies: 1, value: '{"orderId":7}' };
    copies.advanceCounters(toOriginal(suggest(message)), undefined);
    const sent = vary({ ...message, key: '7' }, copies);
    assert.deepEqual([sent?.key, sent?.value], ['8', '{"orderId":8}']);
  });

  it("gives a copied real message an ID far above the application's counter", () => {
    const example = { ...initialDraft, key: '8', value: '{"orderId":8}' };
    const shape = { ...summarizeShape([], example), renewedIds: ['key', 'orderId'] };
    const message = { copies: 1, key: '3', value: '{"orderId":3}' };
    const copy = toOriginal({ ...message, suggestedIds: listOwnIds(toOriginal(message), shape) });
    const next = replaceIds(copy.draft, createCopies().listChanges(copy, shape, 'all'));
    assert.deepEqual([next.key, next.value], ['20001', '{"orderId":20001}']);
  });

  it('renews an ID whose text or path has JSON escapes', () => {
    const copies = createCopies();
    const value = String.raw`{"\uc8fc\ubb38":{"orderId":"shop\/7"}}`;
    const sample = suggest({ copies: 1, key: 'shop/7', value });
    copies.advanceCounters(toOriginal(sample), undefined);
    const next = vary(sample, copies);
    assert.deepEqual([next?.key, JSON.parse(next?.value ?? '')], ['shop/8', { 주문: { orderId: 'shop/8' } }]);
  });

  it('keeps the key equal to its field after a send of invalid JSON', () => {
    const copies = createCopies();
    const broken = { ...suggest({ copies: 1, key: '7', value: '{"orderId":7}' }), value: '{"orderId":7,' };
    copies.advanceCounters(toOriginal(broken), undefined);
    const next = vary(broken, copies);
    assert.deepEqual([next?.key, next?.value], ['8', '{"orderId":8,']);
  });

  it('renews the IDs of a draft from version 0.7, unless they are kept', () => {
    const id = '3f2b8c1e-5a4d-4e6f-8a7b-9c0d1e2f3a4b';
    const send = (isKept?: boolean) => {
      const suggestedIds = parseSuggestedIds([{ field: 'key', name: 'key', id, isKept }]);
      return vary({ copies: 1, key: id, suggestedIds }) ?? assert.fail();
    };
    assert.notEqual(send().key, id);
    assert.equal(send(true).key, id);
  });

  describe('with IDs that the suggestion copied from a recent message', () => {
    const example = { ...initialDraft, key: 'o-7', value: '{"eventId":3,"orderId":"o-7","sagaId":"s-1"}' };
    const createShape = (...renewedIds: string[]) => ({ ...summarizeShape([], example), renewedIds });
    const message = { key: example.key, value: example.value, copies: 1 };

    it('repeats a reference in every single message, and does not name it as new', () => {
      const copies = createCopies();
      const saved = JSON.stringify(suggest(message, createShape('eventId')).suggestedIds);
      const draft = { ...message, suggestedIds: parseSuggestedIds(JSON.parse(saved)) };
      for (const eventId of [3, 4]) {
        const value = JSON.stringify({ eventId, orderId: 'o-7', sagaId: 's-1' });
        assert.deepEqual(vary(draft, copies), { names: ['eventId'], key: 'o-7', value, headers: [] });
        copies.advanceCounters(toOriginal(draft), undefined);
      }
    });

    it('does not count a reference as an own ID of another message', () => {
      const other = toOriginal({ key: 'o-2', value: '{"eventId":1,"orderId":"o-2"}' });
      assert.deepEqual(
        listOwnIds(other, createShape('eventId')).map(({ name }) => name),
        ['eventId'],
      );
    });

    it('renews an event ID that equals a reference by chance', () => {
      const text = { key: '7', value: '{"eventId":7,"orderId":7}' };
      const shape = { ...summarizeShape([], { ...example, ...text }), renewedIds: ['eventId'] };
      const draft = suggest({ ...text, copies: 1 }, shape);
      const copies = createCopies();
      copies.advanceCounters(toOriginal(draft), shape);
      const sent = vary(draft, copies, shape);
      assert.deepEqual([sent?.key, sent?.value], ['7', '{"eventId":8,"orderId":7}']);
    });

    it('renews a nested process ID together with its entity', () => {
      const text = { key: '', value: '{"orderId":"o-7","meta":{"sagaId":"s-1"}}' };
      const shape = { ...summarizeShape([], { ...example, ...text }), renewedIds: ['orderId'] };
      const sent = vary({ ...text, copies: 1 }, createCopies(), shape);
      assert.equal(sent?.value, '{"orderId":"o-7","meta":{"sagaId":"s-20001"}}');
    });

    it('starts a new process with the first message of a new entity', () => {
      const sent = vary(message, createCopies(), createShape('key', 'eventId', 'orderId'));
      assert.equal(sent?.value, '{"eventId":3,"orderId":"o-7","sagaId":"s-20001"}');
    });
  });

  it('writes the next IDs into text that was edited during the send', () => {
    const sent = toOriginal(suggest({ key: '7', value: '{"id":7}' }));
    const changes = createCopies().listChanges(sent, undefined, 'all');
    const edit = (value: string) => {
      const next = replaceIds({ ...sent.draft, value }, changes);
      return [next.key, next.value];
    };
    for (const text of [
      '"a":{"id":7},',
      '"a":[7,{"id":7}],',
      '"a":{{$timestamp}},',
      '"a":"open {\r\n',
      '"a":7 ',
    ])
      assert.deepEqual(edit(`{${text}"id" : 7}`), ['8', `{${text}"id" : 8}`]);
    assert.deepEqual(edit('{"id":77}'), ['7', '{"id":77}']);
  });

  it('repeats a kept ID, and renews another ID with the same value', () => {
    const sample = suggest({ value: '{"orderId":7,"eventId":7}' });
    const suggestedIds = sample.suggestedIds?.map((id) => ({ ...id, isKept: id.name === 'orderId' }));
    assert.equal(vary({ ...sample, suggestedIds })?.value, '{"orderId":7,"eventId":8}');
  });

  it('retains a suggested field that a typed key repeats', () => {
    assert.deepEqual(vary({ ...suggest({ value: '{"orderId":7}' }), key: '7' })?.names, []);
  });

  it('varies nothing in a draft of an earlier version', () => {
    assert.deepEqual(vary({ key: '7', value: '{"id":7}', suggestedIds: undefined })?.names, []);
  });

  it('renews an ID in the key, the value and a header, and retains references', () => {
    assert.deepEqual(
      vary({ key: '7', value: '{"customerId":7,"orderId":7}', headers: [{ key: 'order-id', value: '7' }] }),
      {
        names: ['key', 'orderId', 'order-id'],
        key: '8',
        value: '{"customerId":7,"orderId":8}',
        headers: [{ key: 'order-id', value: '8' }],
      },
    );
  });

  it('renews and names the IDs of a process if its entity is new', () => {
    const value = '{"sagaId":"s-4","orderId":1,"customerId":1}';
    assert.deepEqual(
      vary({ topic: 'stock', key: '1', value, headers: [{ key: 'X-Workflow-Id', value: 'w-1' }] }),
      {
        names: ['key', 'sagaId', 'orderId', 'X-Workflow-Id'],
        key: '2',
        value: '{"sagaId":"s-5","orderId":2,"customerId":1}',
        headers: [{ key: 'X-Workflow-Id', value: 'w-2' }],
      },
    );
    assert.deepEqual(vary({ value })?.names, ['sagaId', 'orderId']);
  });

  it('retains the saga of a reply whose entity stays', () => {
    const value = '{"eventId":3,"sagaId":"s-4","orderId":1}';
    assert.deepEqual(vary({ topic: 'replies', value })?.names, ['eventId']);
    assert.deepEqual(vary({ topic: 'replies', key: '3', value })?.names, ['key', 'eventId']);
  });

  it('starts the copies with the shown ID, unless it was sent', () => {
    const copies = createCopies();
    const original = toOriginal(suggest({ key: 'o-20003' }));
    const send = () => {
      const variation = copies.plan(original, undefined, 'shown');
      return [1, 2].map(() => variation?.apply(original.draft).key);
    };
    assert.deepEqual([...send(), ...send()], ['o-20003', 'o-20004', 'o-20005', 'o-20006']);
  });

  it('renews a field that a JSON string repeats', () => {
    const print = (orderId: number) =>
      JSON.stringify({ orderId, payload: JSON.stringify({ orderId, amount: 7 }) });
    const original = toOriginal(suggest({ value: print(7) }));
    const changes = createCopies().listChanges(original, undefined, 'all');
    assert.equal(replaceIds(original.draft, changes).value, print(8));
    assert.equal(vary(original.draft)?.value, print(8));
  });

  it('continues a counter in the next send', () => {
    const copies = createCopies();
    assert.deepEqual(
      ['anna', 'anna', 'o-9', 'o-9'].map((key) => vary({ key }, copies)?.key),
      ['anna-1', 'anna-2', 'o-10', 'o-11'],
    );
  });

  it('continues a counter in another dashboard', async () => {
    const stored = new Map<string, unknown>();
    const [first, second] = [createCopies(stored), createCopies(stored)];
    const keys: unknown[] = [];
    for (const copies of [first, second, first]) {
      keys.push(vary({ key: 'o-9' }, copies)?.key);
      await copies.counters.save();
    }
    assert.deepEqual(keys, ['o-10', 'o-11', 'o-12']);
  });

  it('retains a key that repeats a field other than an ID', () => {
    for (const key of ['US', 'us-east-1'])
      assert.deepEqual(vary({ key, value: `{"id":1,"region":"${key}"}` }), {
        names: ['id'],
        key,
        value: `{"id":2,"region":"${key}"}`,
        headers: initialDraft.headers,
      });
  });

  it('varies a key together with a field that is named like an ID', () => {
    for (const name of ['customerId', 'orderNumber', 'order_no', 'key'])
      assert.deepEqual(vary({ key: 'a-1', value: `{"note":"a-1","${name}":"a-1"}` })?.names, ['key', name]);
  });

  it('counts each ID separately, so that a small ID stays within its type', () => {
    const copies = createCopies();
    const shape = summarizeShape([], { ...initialDraft, value: '{"id":20,"eventId":1700000000005}' });
    const send = () => vary({ value: '{"id":7,"eventId":1700000000000}' }, copies, shape)?.value;
    assert.deepEqual(
      [send(), send()],
      ['{"id":20001,"eventId":9000000000001}', '{"id":20002,"eventId":9000000000002}'],
    );
  });

  it('does not repeat a short random ID', () => {
    const original = toOriginal(suggest({ topic: 'parcels', key: 'parcel_9f3a1c' }));
    const variation = createCopies().plan(original, undefined);
    const keys = Array.from({ length: 20_000 }, () => variation?.apply(original.draft).key);
    assert.equal(new Set(keys).size, keys.length);
  });

  it('retains a header that refers to something else, or equals the key by chance', () => {
    const headers = [
      { key: 'tenant-id', value: '3' },
      { key: 'version', value: '7' },
    ];
    assert.deepEqual(vary({ key: '7', headers })?.headers, headers);
  });

  it('does not change tombstones, bytes or templates', () => {
    assert.equal(vary({ key: 'o-1', tombstone: true }), undefined);
    assert.deepEqual(
      vary({ key: '99', keyFormat: 'string(hex)', value: '{"id":{{$timestamp}} }' })?.names,
      [],
    );
  });

  it('takes a followed key from the rendered value', () => {
    const text = { key: 'a', value: '{"id":"b"}', headers: [] };
    assert.equal(withKeyFromField(text, { path: 'id', isQuoted: false }).key, 'b');
  });
});
