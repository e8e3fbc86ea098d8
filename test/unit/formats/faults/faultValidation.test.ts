/** Tests that faults from untrusted JSON are rejected with a RangeError. */
import assert from 'node:assert/strict';
import { validateFault } from '../../../../src/formats/faults/faultValidation.ts';

describe('validateFault', () => {
  for (const [fields, message] of [
    [{ api: { toString: 1 } }, /not supported for object/],
    [{ effect: null }, /The effect of a fault must be/],
    [{ effect: { kind: 'explode' } }, /The effect of a fault must be/],
    [{ effect: { kind: 'error', error: ['NOT_COORDINATOR'] } }, /Unknown Kafka error: object/],
    [{ effect: { kind: 'disconnect', delayMs: 1 } }, /Unknown field in a fault: delayMs/],
    [{ topics: ['orders'] }, /Unknown field in a fault: topics/],
    [{ topic: ['orders'] }, /topic must have 1 to 255/],
    [{ clientId: 'a'.repeat(256) }, /client ID must have 1 to 255/],
    [{ percent: '30' }, /percentage/],
    [{ percent: 0 }, /percentage/],
  ] as const) {
    it(`rejects ${JSON.stringify(fields).slice(0, 70)}`, () => {
      const fault = { api: 'Produce', effect: { kind: 'disconnect' }, ...fields };
      assert.throws(() => validateFault(fault as never), { name: 'RangeError', message });
    });
  }
});
