/** Tests parsing message files as JSON Lines, JSON and CSV. */
import assert from 'node:assert/strict';
import { parseMessageFile, splitJsonLines } from '../../../src/messages/messageFile.ts';

/** Formats each message as `line key=value` and each error as `line reason`. */
function read(...lines: readonly string[]): readonly string[] {
  return [...parseMessageFile(lines.join('\n'))].map((parsed) => {
    if ('parseError' in parsed) return `${parsed.line} ${parsed.parseError.template}`;
    const { key, value } = parsed.message;
    return `${parsed.line} ${key === undefined ? 'none' : Buffer.from(key)}=${value === null ? 'null' : Buffer.from(value)}`;
  });
}

describe('parseMessageFile', () => {
  it('parses exported JSON Lines', () => {
    assert.deepEqual(read('{"key":"a","value":"1"}', '', '{"value":null}\r', ''), ['1 a=1', '3 none=null']);
  });

  it('treats each line as a value if the lines are not messages', () => {
    const event = '{"sensor": 7, "value": 1.0}';
    assert.deepEqual(read(event, event), [`1 none=${event}`, `2 none=${event}`]);
  });

  it('parses a JSON array or a single multi-line object', () => {
    assert.deepEqual(read('[', '  {"key":"a","value":{"id": 9007199254740993}},', '  {"value":"2"}', ']'), [
      '2 a={"id": 9007199254740993}',
      '3 none=2',
    ]);
    assert.deepEqual(read('["a", 1, {"b": 2}]'), ['1 none=a', '1 none=1', '1 none={"b": 2}']);
    assert.deepEqual(read('{', '  "value": "1"', '}'), ['1 none=1']);
    assert.deepEqual(read('[]'), []);
  });

  it('parses CSV with commas or semicolons and columns in any order', () => {
    assert.deepEqual(read('Value,Key', '"a ""b""\nc",k', "'=1+1,", '"",""', ','), [
      '2 k=a "b"\nc',
      '4 none==1+1',
      '5 =',
      '6 none=null',
    ]);
    assert.deepEqual(read('key;value;headers', 'a;1,5;{"source":"web"}'), ['2 a=1,5']);
  });

  it('splits text only if it has several complete JSON lines', () => {
    assert.deepEqual(splitJsonLines('{"a":1}\r\n\r\n{"a":2}\r\n'), ['{"a":1}', '{"a":2}']);
    for (const text of ['{"a":1}\n', '{\n"a":1\n}', '{"a":1}\n{"a"', '1\n2', ''])
      assert.equal(splitJsonLines(text), undefined);
  });

  it('reports the line and the reason of an error', () => {
    const invalidFiles: readonly (readonly [readonly string[], RegExp])[] = [
      [['{"value":"1"}', '{"value":'], /^2 This is not valid JSON/],
      [['{"value":"1"}', '{"key":"1"}'], /^2 "value" is missing/],
      [['{"a":1}', 'b'], /^2 This is not valid JSON/],
      [['[', '{"value":"1"}', '{"value":"2"}]'], /^3 This is not valid JSON/],
      [['{', '  "value": 1', '  "key": 2', '}'], /^3 This is not valid JSON/],
      [['key,value', 'a'], /^2 The number of cells/],
      [['key,value', 'a,"b'], /^2 A quote is not closed/],
      [['key,value', 'a,"b"c'], /^2 A quote is not closed/],
      [['key,value,headers', 'a,b,c'], /^2 This is not valid JSON/],
      [['hello', 'world'], /^1 A CSV file needs/],
    ];
    for (const [lines, expectedMessage] of invalidFiles)
      assert.match(read(...lines).at(-1) ?? '', expectedMessage);
  });
});
