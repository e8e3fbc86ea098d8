/** Tests the `msgpack` and `uuid` formats. */
import assert from 'node:assert/strict';
import { encode } from '@msgpack/msgpack';
import * as fc from 'fast-check';
import { decodeWithFormat, encodeWithFormat } from '../../../../src/formats/kafkaFile/formats.ts';
import { isMessagePack } from '../../../../src/formats/kafkaFile/messagePack.ts';

function encodeHex(text: string, name: 'msgpack' | 'uuid'): string {
  const result = encodeWithFormat(text, { name });
  return 'value' in result ? Buffer.from(result.value).toString('hex') : result.problem.values.join(' ');
}

function decodeHex(hex: string, name: 'msgpack' | 'uuid'): string {
  const result = decodeWithFormat(Buffer.from(hex, 'hex'), { name });
  return 'value' in result ? result.value : result.problem.values.join(' ');
}

describe('the msgpack format', () => {
  it('converts JSON in both directions', () => {
    for (const [json, hex] of [
      ['{"a":[1,-1,1.5,true,null]}', '81a1619501ffcb3ff8000000000000c3c0'],
      ['{"constructor":1,"prototype":2}', '82ab636f6e7374727563746f7201a970726f746f7479706502'],
      ['1700000000000', 'cf0000018bcfe56800'],
      ['-9223372036854775808', 'd38000000000000000'],
      ['{"base64":"/w=="}', 'c401ff'],
    ] as const) {
      assert.deepEqual([encodeHex(json, 'msgpack'), decodeHex(hex, 'msgpack')], [hex, json]);
    }
  });

  it('shows timestamps and other extensions', () => {
    assert.equal(decodeHex('d6ff6553f100', 'msgpack'), '"2023-11-14T22:13:20.000Z"');
    assert.equal(decodeHex('d40501', 'msgpack'), '{"extension":5,"data":{"base64":"AQ=="}}');
  });

  it('rejects an integer that it would have to truncate', () => {
    assert.match(encodeHex('18446744073709551616', 'msgpack'), /more than 64 bits/);
  });

  it('rejects arrays that declare more items than they have, and deep nesting', () => {
    assert.match(decodeHex('dcffff'.repeat(300_000), 'msgpack'), /not exactly one value/);
    assert.match(decodeHex(`${'91'.repeat(100_000)}01`, 'msgpack'), /nested more than 100 levels/);
  });

  it('accepts every value of the library, but not a part of one', async () => {
    const values = fc.array(
      fc.oneof(fc.jsonValue(), fc.uint8Array({ maxLength: 300 }), fc.date({ noInvalidDate: true })),
    );
    await fc.assert(
      fc.property(
        values,
        (value) => isMessagePack(encode(value)) && !isMessagePack(encode(value).subarray(0, -1)),
      ),
    );
  });
});

describe('the uuid format', () => {
  it('converts 16 bytes in both directions, and rejects other text', () => {
    const [uuid, hex] = ['f47ac10b-58cc-4372-a567-0e02b2c3d479', 'f47ac10b58cc4372a5670e02b2c3d479'];
    assert.deepEqual([encodeHex(uuid.toUpperCase(), 'uuid'), decodeHex(hex, 'uuid')], [hex, uuid]);
    assert.equal(encodeHex('f47ac10b', 'uuid'), 'f47ac10b uuid');
  });
});
