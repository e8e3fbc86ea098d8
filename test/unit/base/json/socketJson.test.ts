/** Tests the encoding of the host's messages to a browser. */
import assert from 'node:assert/strict';
import { parseMessage, stringifyMessage } from '../../../../src/base/json/socketJson.ts';

describe('the JSON of the socket to a browser', () => {
  it('preserves every byte, and empty data', () => {
    const bytes = Uint8Array.from({ length: 256 * 1024 }, (_, index) => index % 256);
    const message = { key: { bytes: new Uint8Array() }, value: { bytes }, size: 3 };
    assert.deepEqual(parseMessage(stringifyMessage(message)), message);
  });

  it('preserves a text that looks like encoded bytes', () => {
    const message = { text: '{"$bytes":"AA=="}', bytes: Uint8Array.of(1) };
    assert.deepEqual(parseMessage(stringifyMessage(message)), message);
  });
});
