/** Tests the warnings for a message that does not fit the types of its listeners. */
import assert from 'node:assert/strict';
import { fillPlaceholders } from '../../../../../src/base/localizer.ts';
import { emptyText } from '../../../../../src/formats/kafkaFile/producerText.ts';
import { checkPayload } from '../../../../../src/formats/messages/shape/checkPayload.ts';
import { findMessageType, listCodeTypes } from '../../../../../src/formats/messages/shape/codeTypes.ts';
import type { DeclaredPayload } from '../../../../../src/formats/messages/shape/declaredPayload.ts';
import { assertSamplesHaveNoWarnings, integer, listener, object, text } from './payloadFixtures.ts';

const fields = {
  id: { ...text, 'x-aliases': ['order_id'] },
  status: { enum: ['NEW', 'PAID'] },
  at: { ...text, format: 'date-time' },
  items: { type: 'array', items: object('Item', { quantity: integer }) },
};
const billing = listener('src/Billing.java', object('Order', fields, ['id']));

function check(value: string, ...payloads: readonly DeclaredPayload[]): readonly string[] {
  const warnings = checkPayload({ value: Buffer.from(value) }, payloads);
  return warnings.map(({ template, values }) => fillPlaceholders(template, ...values));
}

describe('checkPayload', () => {
  it('names the class in each warning', () => {
    assert.deepEqual(check('{"id":null,"status":"new","items":[{"quantity":1.5,"size":1}]}', billing), [
      'The field status is "new", but Order allows only NEW, PAID.',
      'The field items[].quantity has the type number, but Item declares the type integer.',
      'Item has no field items[].size.',
      'The field id has no value, but Order requires one.',
    ]);
    assert.deepEqual(check('{"id"', billing), [
      'The value is not valid JSON, so it cannot be read as Order.',
    ]);
  });

  it('accepts an alias, a null in an optional field, a time as a number, and a tombstone', () => {
    assert.deepEqual(check('{"order_id":"a","status":null,"at":1790000000}', billing), []);
    assert.deepEqual(checkPayload({ value: null }, [billing]), []);
  });

  describe('with formats', () => {
    const uuid = '5f0c1c0e-8a4b-4c1d-9e2f-3a6b7c8d9e0f';
    const withFormat = (format: string) =>
      listener('Stock.java', object('Item', { code: { ...text, format } }));

    it('reports a text that is no UUID or no time', () => {
      assert.deepEqual(check('{"code":"abc"}', withFormat('uuid')), [
        'The field code is "abc", but Item needs a value such as 00000000-0000-4000-8000-000000000000.',
      ]);
      assert.equal(check(`{"code":"${uuid}0"}`, withFormat('uuid')).length, 1);
      assert.match(check('{"code":"soon"}', withFormat('date')).join(), /2025-01-31/);
    });

    it('accepts the other notations of deserializers', () => {
      const notations = {
        uuid: [
          '',
          uuid.toUpperCase(),
          uuid.replaceAll('-', ''),
          `{${uuid}}`,
          `urn:uuid:${uuid}`,
          '1-1-1-1-1',
          'XwwcDopLTB2eLzprfI2eDw==',
        ],
        'date-time': ['', '1790000000', '2025-01-31 12:00', 'Jan 31, 2025', '2025-01-31T12:00Z[UTC]'],
        uri: ['../items'],
      };
      for (const [format, codes] of Object.entries(notations))
        for (const code of codes) assert.deepEqual(check(JSON.stringify({ code }), withFormat(format)), []);
    });

    it("does not require a publisher's format", () => {
      assert.deepEqual(check('{"code":"abc"}', { ...withFormat('uuid'), role: 'writes' }), []);
    });

    it('still recognizes the type of the message', () => {
      const message = { value: Buffer.from('{"code":"abc"}') };
      assert.equal(findMessageType(message, listCodeTypes([withFormat('uuid')]))?.name, 'Item');
    });

    it('accepts the sample if the listeners declare different formats', () => {
      for (const title of ['Item', 'Entry'])
        for (const code of [text, { ...text, format: 'date' }]) {
          const payloads = [listener('Audit.java', object(title, { code, actor: text })), withFormat('uuid')];
          assertSamplesHaveNoWarnings('stock', { payloads, useCount: 2, unreadCount: 0 });
        }
    });
  });

  it('reports a missing key and missing headers, and its fixes invent no value', () => {
    const payload = listener('src/Billing.java', text, {
      key: { isRequired: true, schema: text },
      headers: [{ name: 'tenant', isRequired: true, schema: text }],
      typeId: { values: ['shop.Order'], isRequired: true, isIgnored: false },
    });
    const warnings = checkPayload({ value: Buffer.from('a') }, [payload]);
    const { key, headers } = warnings.reduce((draft, { fix }) => fix?.apply(draft) ?? draft, emptyText);
    assert.deepEqual([key, ...headers.map(({ value }) => value)], ['', 'shop.Order']);
  });

  it('fixes a misspelt field and a quoted number', () => {
    const value = '{"id":"a","staus":"NEW","items":[{"quantity":"2"}]}';
    const warnings = checkPayload({ value: Buffer.from(value) }, [billing]);
    const fixed = warnings.reduce((draft, { fix }) => fix?.apply(draft) ?? draft, { ...emptyText, value });
    assert.equal(fixed.value, '{"id":"a","status":"NEW","items":[{"quantity":2}]}');
  });

  it('reports a field only if no listener has it', () => {
    const audit = listener('Audit.java', object('Entry', { actor: text }));
    assert.deepEqual(check('{"id":"a","actor":"b"}', billing, audit), []);
    assert.deepEqual(check('{"id":"a","items":[{"size":1}]}', billing, audit), [
      'Item has no field items[].size.',
    ]);
  });

  it('needs only one type of a listener to fit, and falls back to the publishers', () => {
    const refund = listener('src/Billing.java', object('Refund', { reason: text }, ['reason']));
    assert.deepEqual(check('{"reason":"late"}', billing, refund), []);
    assert.deepEqual(check('{"reason":"a","b":1}', { ...refund, role: 'writes' }), [
      'Refund has no field b.',
    ]);
  });
});
