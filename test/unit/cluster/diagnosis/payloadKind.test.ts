import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import {
  classifyPayload,
  describePayload,
  describePayloads,
  fitsKind,
} from '../../../../src/cluster/diagnosis/payloadKind.ts';

const withKey = (key: Uint8Array | null) => ({ key, value: null, headers: [] });
const hex = (digits: string) => Buffer.from(digits, 'hex');

describe('payload kinds', () => {
  for (const [key, one, several] of [
    [null, 'no key', 'no key'],
    [Buffer.from('13'), 'a 2-byte text key', 'text keys'],
    [Buffer.from('order-13'), 'an 8-byte text key', 'text keys'],
    [Buffer.from('{"id":13}'), 'a JSON key', 'JSON keys'],
    [hex('000000000000000d'), 'an 8-byte key', '8-byte keys'],
    [hex('0000018bcfe56800'), 'an 8-byte key', '8-byte keys'],
    [hex('0000000d'), 'a 4-byte key', '4-byte keys'],
    [hex('00000000011a'), 'a key with a schema ID', 'keys with a schema ID'],
    [hex('080d'), 'a binary key', 'binary keys'],
  ] as const) {
    it(`describes ${key?.toString('hex')} as ${one}`, () => {
      const payload = classifyPayload(withKey(key), 'key');
      assert.equal(describePayload(payload, englishLocalizer), one);
      assert.equal(describePayloads(payload, englishLocalizer), several);
      const value = classifyPayload({ key: null, value: key, headers: [] }, 'value');
      const expected = value.kind === 'text' ? 'a text value' : one.replace('key', 'value');
      assert.equal(describePayload(value, englishLocalizer), expected);
      assert.equal(describePayloads(value, englishLocalizer), several.replace('key', 'value'));
      assert.ok(fitsKind(withKey(key), 'key', payload.kind));
    });
  }

  it('finds a schema ID in a header', () => {
    const headers = [{ key: '__value_schema_id', value: hex('0000000001') }];
    assert.equal(classifyPayload({ key: null, value: Buffer.from('{}'), headers }, 'value').kind, 'framed');
    assert.equal(classifyPayload({ key: null, value: null, headers }, 'value').kind, 'null');
  });

  it('accepts both kinds for a frame of 8 bytes', () => {
    const message = withKey(hex('0000000001046162'));
    assert.deepEqual(
      (['framed', 'long', 'text'] as const).map((kind) => fitsKind(message, 'key', kind)),
      [true, true, false],
    );
  });
});
