import assert from 'node:assert/strict';
import { parseExactJson } from '../../../../../src/formats/messages/json/json.ts';

describe('parseExactJson', () => {
  it('parses large integers as bigint at any depth', () => {
    assert.deepEqual(parseExactJson('{"a": [9007199254740993, -12345678901234567890], "b": 5}'), {
      a: [9007199254740993n, -12345678901234567890n],
      b: 5,
    });
    assert.equal(parseExactJson(' 9007199254740993 '), 9007199254740993n);
    assert.deepEqual(parseExactJson('[9007199254740991, 12345678901234567.5, 12345678901234567e3]'), [
      9007199254740991,
      Number('12345678901234567.5'),
      Number('12345678901234567e3'),
    ]);
  });

  it('leaves digits inside strings unchanged', () => {
    const text =
      '{"note": "ids: 12345678901234567890, 1", "id": 12345678901234567890, "a": "\\"1234567890123456789"}';
    assert.deepEqual(parseExactJson(text), {
      note: 'ids: 12345678901234567890, 1',
      id: 12345678901234567890n,
      a: '"1234567890123456789',
    });
  });

  it('rejects invalid JSON', () => {
    for (const text of ['', '{"a": 12345678901234567890', 'a: 12345678901234567890, b', '{"constructor"']) {
      assert.throws(() => parseExactJson(text), SyntaxError, text);
    }
  });
});
