import assert from 'node:assert/strict';
import { listPlaces } from '../../../../../src/formats/messages/ids/places.ts';
import { raiseCounter } from '../../../../../src/formats/messages/ids/raiseCounter.ts';
import type { PayloadSchema } from '../../../../../src/formats/messages/shape/declaredPayload.ts';
import { raiseId } from '../../../../../src/formats/messages/shape/raiseId.ts';
import { planOrder } from '../../../views/dashboard/publish/ids/idForm.ts';
import { listener, object } from '../shape/payloadFixtures.ts';

describe('raiseCounter', () => {
  for (const [id, expected] of [
    ['5', '20001'],
    ['20005', '200001'],
    ['ORD-0007', 'ORD-2001'],
    ['ORD-4711', 'ORD-9001'],
    ['ORD-8999', 'ORD-9500'],
    ['ORD-9500', 'ORD-9750'],
    ['ORD-9999', 'ORD-9999'],
    ['202611220001', '202611222001'],
    ['900000000', '2000000001'],
    ['2147483000', '2147483324'],
    ['af2b8c1e-5a4d-4e6f-8a7b-000000000001', 'af2b8c1e-5a4d-4e6f-8a7b-000000000001'],
  ] as const)
    it(`returns ${expected} for ${id}`, () => assert.equal(raiseCounter(id, []), expected));

  it("does not raise a counter again after many copies, or after a colleague's message", () => {
    assert.equal(raiseCounter('30002', ['30001']), '30002');
    assert.equal(raiseCounter('200002', ['20001']), '200002');
    assert.equal(raiseCounter('ORD-2002', ['ORD-2001']), 'ORD-2002');
  });

  it('ignores a raised counter with another prefix', () => {
    assert.equal(raiseCounter('order-6', ['refund-20001']), 'order-20001');
  });

  it('raises a counter that version 0.8 stored, or that the application has passed', () => {
    assert.equal(raiseCounter('6', ['5']), '20001');
    assert.equal(raiseCounter('45000', ['20001']), '200001');
  });
});

describe('raiseId', () => {
  function raise(schema: PayloadSchema, maxEncodable = Infinity): string {
    const planned = planOrder({ key: '10', value: '{"id":10}' });
    const encode = (json: string) =>
      Number(json) <= maxEncodable ? { bytes: Buffer.from(json) } : { problems: [] };
    const plan = { ...planned.plan, encoders: { key: { encode } } };
    const payloads = [listener('Shop.java', object('Order', { id: schema }))];
    return raiseId('11', listPlaces(planned.draft), { ...planned, plan }, [], payloads);
  }

  it('stays within the limits in the code', () => {
    assert.equal(raise({ anyOf: [{ maximum: 5000 }, { type: 'null' }] }), '2001');
    assert.equal(raise({ maxLength: 3 }), '201');
    assert.equal(raise({ pattern: '\\d{2}' }), '56');
    assert.equal(raise({ pattern: '\\d+' }), '20001');
  });

  it('stays within the limits of the encoder', () => {
    assert.equal(raise({}, 500), '201');
    assert.equal(raise({}, 12), '11');
  });

  it('leaves half of a narrow range for further test messages', () => {
    assert.equal(raise({ maximum: 127 }), '70');
    assert.equal(raise({ maximum: 255 }), '134');
    assert.equal(raise({ maximum: 20 }), '11');
  });
});
