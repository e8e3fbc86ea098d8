/** Tests the sample that is created from the types of listeners and publishers. */
import assert from 'node:assert/strict';
import { englishLocalizer, fillPlaceholders } from '../../../../../src/base/localizer.ts';
import { noChoices } from '../../../../../src/client/schemas/topicChoices.ts';
import { checkPayload } from '../../../../../src/formats/messages/shape/checkPayload.ts';
import type { ShapeText } from '../../../../../src/formats/messages/shape/compareShape.ts';
import type { PayloadSchema } from '../../../../../src/formats/messages/shape/declaredPayload.ts';
import { readSchema } from '../../../../../src/formats/schema/kinds.ts';
import { createTopicSample } from '../../../../../src/services/run/topicSample.ts';
import { integer, listener, object, sample, text } from './payloadFixtures.ts';

const toText = ({ template, values }: ShapeText): string => fillPlaceholders(template, ...values);
const requiredKey = { key: { isRequired: true, schema: text } };
const order = object('OrderCreated', { type: { enum: ['created'] }, eventId: text, orderId: text });
const patterns = String.raw`^[A-Z]{3}-\d{4}$ ^\+?[1-9]\d{7,14}$ ^(?:EUR|USD)$ ^[\w.]+@\w+\.(com|org)$ ^\p{Lu}[^a-z]{2,}$ ^\{\{a\}\}$`;
const constrained: readonly PayloadSchema[] = [
  ...patterns.split(' ').map((pattern) => ({ ...text, pattern })),
  ...['uuid', 'email', 'uri', 'date', 'date-time'].map((format) => ({ ...text, format })),
  { ...text, pattern: '^[a-z]+\\d*$', minLength: 9, maxLength: 9 },
  { ...text, maxLength: 2 },
  { ...text, minLength: 70 },
  { ...text, format: 'email', maxLength: 20 },
  { ...integer, minimum: 500, exclusiveMaximum: 503 },
  { ...integer, maximum: -3 },
  { ...integer, multipleOf: 7, minimum: 1, maximum: 20 },
  { type: 'number', exclusiveMinimum: 0, exclusiveMaximum: 1 },
  { type: 'array', items: integer, minItems: 3 },
  { anyOf: [{ type: 'null' }, text], maxLength: 3 },
  { type: 'object', additionalProperties: integer, 'x-key': { enum: ['A'] } },
];

describe('the value of a sample', () => {
  it('satisfies each constraint, for any field name and seed', () => {
    const names = ['id', 'email', 'name', 'createdAt', 'price', 'currency', 'zip', 'note'];
    for (const type of constrained) {
      const payload = listener(
        'A.java',
        object('A', Object.fromEntries(names.map((name) => [name, type])), names),
      );
      const schema = readSchema({ kind: 'JSON', text: JSON.stringify(payload.value), references: [] });
      for (let seed = 0; seed < 5; seed++) {
        const { value, message } = sample([payload], seed);
        assert.deepEqual(
          schema.encode(JSON.stringify(value)).problems,
          undefined,
          JSON.stringify([type, value]),
        );
        assert.deepEqual(checkPayload(message, [payload]), []);
      }
    }
  });

  it('writes times in their declared format', () => {
    const times = object('Times', {
      createdAt: { ...text, format: 'date-time' },
      packed: { ...text, format: 'local-date-time' },
      opens: { ...text, format: 'local-time' },
      dueDate: { ...text, format: 'date' },
      sent: { ...text, 'x-time-pattern': "EEE dd MMM yy 'at' hh:mm a Z", 'x-time': 'past' },
      timestamp: integer,
    });
    assert.deepEqual(Object.values(sample([listener('A.java', times)]).value), [
      '2026-03-04T15:06:07.000Z',
      '2026-03-04T15:06:07',
      '15:06:07',
      '2026-04-03',
      'Mon 02 Mar 26 at 03:06 PM +0000',
      1772636767000,
    ]);
  });

  it('omits a field of an unknown type, and names it', () => {
    const value = object('A', { total: { 'x-unknown': true }, status: { enum: ['UNKNOWN', 'NEW'] } });
    const gaps = [{ field: 'total', typeName: 'Money', reason: 'external' as const }];
    const created = sample([listener('A.java', value, { gaps })]);
    assert.deepEqual(created.value, { status: 'NEW' });
    assert.match(created.notes.map(toText).join(), /field total .* Money is not declared/);
  });

  it('names each incomplete field once, with its most specific reason', () => {
    const value = object('A', { total: { 'x-unknown': true }, details: {} }, ['total']);
    const gaps = [{ field: 'total', typeName: 'Money', reason: 'external' as const }];
    assert.deepEqual(sample([listener('A.java', value, { gaps })]).notes.map(toText), [
      'The field total is incomplete, because Money is not declared in the analyzed files.',
      'The field details is a placeholder, because its content was not found in the code.',
    ]);
  });
});

describe('the key and the headers of a sample', () => {
  it('uses the ID of the value as the key, with a new ID for each message', () => {
    const envelope = object('Envelope', {
      eventId: text,
      data: object('Order', { email: text, id: integer }),
    });
    const [first, second] = [1, 2].map((seed) => sample([listener('A.java', order, requiredKey)], seed));
    assert.equal(first?.key, first?.value.orderId);
    assert.equal(new Set([first?.key, second?.key, first?.value.eventId]).size, 3);
    assert.equal(Object.keys(first?.value)[0], 'type');
    const key = { isRequired: true, schema: integer, format: 'long' };
    const { message, value } = sample([listener('A.java', envelope, { key })]);
    assert.equal(Buffer.from(message.key ?? []).readBigInt64BE(), BigInt(value.data.id));
  });

  it('satisfies the requirements of all listeners', () => {
    const headers = ['tenant', 'trace'].map((name) => ({
      name,
      schema: text,
      isRequired: name === 'tenant',
    }));
    const payloads = [listener('A.java', order), listener('B.java', order, { ...requiredKey, headers })];
    const { fields, message } = sample(payloads);
    assert.deepEqual(fields.headers, [{ key: 'tenant', value: 'test-tenant' }]);
    assert.deepEqual(checkPayload(message, payloads), []);
    assert.equal(sample(payloads.slice(0, 1)).key, undefined);
  });

  it('selects a __TypeId__ that all listeners resolve, or reports the conflict', () => {
    const needing = (path: string, ...values: string[]) =>
      listener(path, order, { typeId: { values, isRequired: true, isIgnored: false } });
    const shared = sample([needing('A.java', 'a.Order', 'order'), needing('B.java', 'b.Order', 'order')]);
    assert.deepEqual([shared.fields.headers[0]?.value, shared.notes], ['order', []]);
    const { fields, notes } = sample(
      [needing('A.java', 'a.Order'), needing('B.java', 'b.Order')],
      1,
      'B.java',
    );
    assert.equal(fields.headers[0]?.value, 'b.Order');
    assert.deepEqual(notes.map(toText), ['A.java needs a different __TypeId__: a.Order.']);
  });
});

describe('the source of a sample', () => {
  const publisher = listener('src/Shop.java', order, { role: 'writes' });
  const narrow = listener('src/Audit.java', object('Entry', { actor: text }));

  it('is a listener, or a publisher if no listener declares fields', () => {
    assert.equal(toText(sample([publisher, narrow]).label), 'Suggested from Entry, which Audit.java reads');
    const { label } = sample([listener('Log.java', text), publisher]);
    assert.equal(toText(label), 'Suggested from OrderCreated, which Shop.java publishes');
  });

  it('is the preferred listener, or else the one with the most fields', () => {
    const payloads = [narrow, listener('Billing.java', order)];
    assert.equal(sample(payloads, 1, 'src/Audit.java').source, narrow);
    assert.deepEqual(sample(payloads).notes.map(toText), [
      'Audit.java reads Entry, which has other fields: actor.',
    ]);
  });

  it('names the whole path of another listener for terminals and agents', async () => {
    const found = { payloads: [narrow, listener('Billing.java', order)], useCount: 2, unreadCount: 0 };
    const schemas = { registry: undefined, choices: noChoices, folder: '.', l10n: englishLocalizer };
    const { notes } = await createTopicSample('orders', { found, schemas }, undefined, 'type');
    assert.deepEqual(notes, ['src/Audit.java reads Entry, which has other fields: actor.']);
  });

  it('is absent if nothing is known', () => {
    const { fields, source, label } = sample([listener('A.java', undefined)]);
    assert.deepEqual([fields.value, source], ['{}', undefined]);
    assert.match(toText(label), /Other in A.java is not declared in the analyzed files/);
    assert.match(toText(sample([]).label), /no listener or publisher/);
  });
});
