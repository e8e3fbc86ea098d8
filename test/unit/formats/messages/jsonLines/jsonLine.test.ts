/** Tests the JSON line format that exports, imports and the command line share. */
import assert from 'node:assert/strict';
import { fillPlaceholders } from '../../../../../src/base/localizer.ts';
import { writeJsonLine } from '../../../../../src/formats/messages/jsonLines/jsonLine.ts';
import { readJsonText } from '../../../../../src/formats/messages/jsonLines/readJsonLine.ts';

const text = (bytes: Uint8Array | null | undefined) => bytes && Buffer.from(bytes).toString();

function read(line: string) {
  const parsed = readJsonText(line);
  assert.ok('message' in parsed, JSON.stringify(parsed));
  return parsed.message;
}

describe('writeJsonLine and readJsonLine', () => {
  it('writes text as strings, binary data as base64 and a missing timestamp as null', () => {
    const line = writeJsonLine({
      partition: 2,
      offset: 7,
      timestamp: -1,
      key: Buffer.from('주문'),
      value: Buffer.from([0, 255, 128, 65]),
      headers: [
        { key: 'a', value: Buffer.from('1') },
        { key: 'a', value: null },
      ],
    });
    const value = '{"base64":"AP+AQQ=="}';
    assert.equal(
      line,
      `{"partition":2,"offset":7,"timestamp":null,"key":"주문","value":${value},"headers":[["a","1"],["a",null]]}`,
    );
  });

  it('requires only a value', () => {
    assert.deepEqual(read('{"value": null}'), {
      partition: undefined,
      timestamp: undefined,
      key: undefined,
      value: null,
      headers: [],
    });
  });

  it('keeps the source text of a JSON key or value', () => {
    const message = read(
      '{"key": 9007199254740993, "x": "\\\\\\"", "value": { "id" : 1.0, "of": ["]\\""] } }',
    );
    assert.equal(text(message.key), '9007199254740993');
    assert.equal(text(message.value), '{ "id" : 1.0, "of": ["]\\""] }');
  });

  it('accepts an ISO timestamp and headers as objects', () => {
    const message = read(
      '{"timestamp":"2026-11-02T10:00:00Z","value":"","headers":[{"key":"a","value":"1"}]}',
    );
    assert.equal(message.timestamp, Date.UTC(2026, 10, 2, 10));
    assert.deepEqual(
      message.headers?.map(({ key, value }) => [key, text(value)]),
      [['a', '1']],
    );
  });

  it('reports why a line is invalid', () => {
    const invalidLines: readonly (readonly [string, RegExp])[] = [
      ['{"value":', /not valid JSON/],
      ['[1]', /not an object/],
      ['{"key":"a"}', /"value" is missing/],
      ['{"value":"a","partition":-1}', /partition/],
      ['{"value":"a","timestamp":"yesterday"}', /timestamp/],
      ['{"value":"a","headers":"a=1"}', /headers/],
      ['{"value":"a","headers":7}', /headers/],
      ['{"value":"a","headers":[["a"]]}', /headers/],
      ['{"value":{"base64":"AA="}}', /base64/],
      ['{"value":"\\ud800"}', /surrogate/],
    ];
    for (const [line, expectedMessage] of invalidLines) {
      const parsed = readJsonText(line);
      assert.ok('parseError' in parsed, line);
      assert.match(
        fillPlaceholders(parsed.parseError.template, ...parsed.parseError.values),
        expectedMessage,
      );
    }
  });
});
