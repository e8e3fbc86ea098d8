/**
 * Tests that the places of an ID stay equal, and that no other data changes. The oracle is a generated
 * application: given the IDs of a message, it must build the same message. It uses none of Eddy's ID code.
 */
// @slow

import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { englishLocalizer as l10n } from '../../../../../../src/base/localizer.ts';
import { loadTopicShape } from '../../../../../../src/client/formats/loadTopicShape.ts';
import { noChoices } from '../../../../../../src/client/schemas/topicChoices.ts';
import type { MessageText } from '../../../../../../src/formats/kafkaFile/variables/scope.ts';
import { fixMessages, loadMessageFixer } from '../../../../../../src/services/run/fixMessages.ts';
import { createTopicSample } from '../../../../../../src/services/run/topicSample.ts';
import { IdForm } from './idForm.ts';
import { type IdRow, product, scattered, uuid } from './idRow.ts';
import { createAdvisor } from './suggestCopies.ts';

const styles = {
  number: { create: (n: number) => scattered(n), format: /^\d+$/ },
  padded: { create: (n: number) => `ORD-0000${n}`, format: /^ORD-\d{5}$/ },
  dated: { create: (n: number) => `2026110300000${n}`, format: /^20261103\d{6}$/ },
  escaped: { create: (n: number) => `주문"/${n}`, format: /^주문"\/\d+$/ },
  uuid: { create: (n: number) => uuid('order', n), format: /^[\da-f-]{36}$/ },
};
const anyApplication = fc.record({
  topic: fc.constantFrom('orders', 'order-paid'),
  name: fc.constantFrom('orderId', 'orderNo', 'order_seq', 'orderCode'),
  style: fc.constantFrom('number', 'padded', 'dated', 'escaped', 'uuid'),
  keyPrefix: fc.constantFrom('', 'order:'),
  fields: fc.subarray(['aggregateId', 'subject', 'target', 'items', 'payload']),
  count: fc.integer({ min: 2, max: 5 }),
});
const anyStep = fc.record({
  action: fc.constantFrom('new', 'existing', 'same', 'edit', 'reload', 'none'),
  copies: fc.constantFrom(1, 6),
  ticks: fc.constantFrom(1, 2),
});
type Application = typeof anyApplication extends fc.Arbitrary<infer Value> ? Value : never;

/** Builds a message with the data of the recent message `n`. */
function build(
  { name, style, keyPrefix, fields, count }: Application,
  n: number,
  id: string,
  eventId: string,
) {
  const typed = style === 'number' ? Number(id) : id;
  // This value equals the ID only in the newest message.
  const chance = styles[style].create(count);
  const optional = {
    aggregateId: id,
    subject: keyPrefix + id,
    target: typed,
    items: Array.from({ length: 1 + (n % 2) }, (_, index) => ({ [name]: typed, ...product(n + index) })),
    payload: JSON.stringify({ note: `"${n}"\n`, [name]: typed, chance }),
  };
  const selected = Object.fromEntries(Object.entries(optional).filter(([field]) => fields.includes(field)));
  const value = { eventId, chance, [name]: typed, ...selected, ...product(n), memo: `memo ${n}` };
  return [keyPrefix + id, value, { 'order-id': id, 'event-id': eventId }] as const;
}

function listRecentIds({ count, style }: Application): readonly string[] {
  return Array.from({ length: count }, (_, index) => String(styles[style].create(index + 1)));
}

function toRow(application: Application): IdRow {
  const ids = listRecentIds(application);
  return { ...application, message: (n) => build(application, n, ids[n - 1] ?? '', uuid('event', n)) };
}

/** Returns the IDs. An existing order must have its own data, and a new one the data of the newest. */
function assertValid(application: Application, message: MessageText, edits = {}) {
  const value = JSON.parse(message.value ?? '');
  const id = String(value[application.name]);
  const n = listRecentIds(application).indexOf(id) + 1 || application.count;
  const [key, expected, headers] = build(application, n, id, value.eventId);
  assert.deepEqual(
    [message.key, value, Object.fromEntries(message.headers.map((header) => [header.key, header.value]))],
    [key, { ...expected, ...edits }, headers],
  );
  assert.match(id, styles[application.style].format);
  return { id, eventId: String(value.eventId) };
}

async function loadShape(application: Application) {
  const { cluster, decoder } = await createAdvisor(toRow(application));
  return (await loadTopicShape(cluster.connection.service, application.topic, decoder)) ?? assert.fail();
}

describe('the IDs of a generated application', () => {
  it('stay consistent in suggestions, sends, choices, edits, copies and schedules', async () => {
    const property = fc.property(
      anyApplication,
      fc.array(anyStep, { minLength: 1, maxLength: 5 }),
      async (application, steps) => {
        const form = await IdForm.fromTraffic(toRow(application));
        const recentIds = listRecentIds(application);
        const used = new Set([...recentIds, uuid('event', application.count)]);
        let mode = application.topic === 'orders' ? 'new' : 'existing';
        let edits = {};
        assertValid(application, form.draft);
        for (const { action, copies, ticks } of steps) {
          if (action === 'edit') {
            edits = { memo: 'typed' };
            form.edit({ value: form.draft.value.replace(/memo \d/, 'typed') });
          } else if (action === 'reload') form.restore(form.draft);
          else if (action !== 'none') {
            mode = action;
            await form.choose(application.name, action);
          }
          const shown = assertValid(application, form.draft, edits);
          const sent = form.send(copies, ticks).map((message) => assertValid(application, message, edits));
          assert.deepEqual(sent[0], shown);
          for (const { id, eventId } of sent) {
            assert.ok(!used.has(eventId) && (mode !== 'new' || !used.has(id)), `${id} ${eventId}`);
            used.add(id).add(eventId);
          }
          const expectedIds = mode === 'existing' && copies > 1 ? recentIds : [shown.id];
          if (mode !== 'new') assert.deepEqual(new Set(sent.map(({ id }) => id)), new Set(expectedIds));
          assert.equal(assertValid(application, form.draft, edits).id !== shown.id, mode === 'new');
        }
      },
    );
    await fc.assert(property, { numRuns: 60 });
  });

  it('stay consistent in a sample, whose notes name the new and the copied ones', async () => {
    const schemas = { registry: undefined, choices: noChoices, folder: '.', root: '.', l10n };
    const property = fc.property(anyApplication, async (application) => {
      const sources = { shape: await loadShape(application), schemas, found: undefined };
      const { line, notes } = await createTopicSample(application.topic, sources, undefined, 'type');
      const sample = JSON.parse(line);
      const headers = sample.headers.map(([key, value]: string[]) => ({ key, value }));
      const { id } = assertValid(application, {
        key: sample.key,
        value: JSON.stringify(sample.value),
        headers,
      });
      const isCopied = application.topic === 'order-paid';
      assert.equal(listRecentIds(application).includes(id), isCopied);
      assert.match(
        notes.find((note) => note.includes(application.name)) ?? '',
        isCopied ? /copied/ : /new values/,
      );
    });
    await fc.assert(property, { numRuns: 30 });
  });

  it('stay consistent when a fix adds the missing headers of a file', async () => {
    const toText = (bytes: Uint8Array | null | undefined) => Buffer.from(bytes ?? []).toString();
    const property = fc.property(anyApplication, async (application) => {
      const ids = [7, 8].map((n) => ({
        id: String(styles[application.style].create(n)),
        eventId: uuid('event', n),
      }));
      const messages = ids
        .map(({ id, eventId }) => build(application, application.count, id, eventId))
        .map(([key, value]) => ({ key: Buffer.from(key), value: Buffer.from(JSON.stringify(value)) }));
      const fixer = await loadMessageFixer(await loadShape(application), () => assert.fail('no schema'));
      const fixed = (await fixMessages(messages, fixer))?.map(({ key, value, headers = [] }) => ({
        key: toText(key),
        value: toText(value),
        headers: headers.map((header) => ({ key: header.key, value: toText(header.value) })),
      }));
      assert.deepEqual(
        fixed?.map((message) => assertValid(application, message)),
        ids,
      );
    });
    await fc.assert(property, { numRuns: 30 });
  });
});
