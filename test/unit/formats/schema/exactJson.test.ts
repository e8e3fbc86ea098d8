/** Tests the JSON parser and printer that preserve source ranges and number precision. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  getMember,
  type JsonNode,
  parseJson,
  parseJsonWithComments,
  printJson,
  toJsonNode,
  toPlainValue,
} from '../../../../src/formats/schema/exactJson.ts';
import { scaleRuns } from '../../../shortRun.ts';

function read(text: string): JsonNode {
  const { node, problem } = parseJson(text);
  assert.equal(problem, undefined, problem?.message);
  assert.ok(node);
  return node;
}

function parseProblem(text: string): string {
  const { problem } = parseJson(text);
  assert.ok(problem, text);
  return `${problem.start}-${problem.end} ${problem.message}`;
}

describe('exact JSON', () => {
  it('keeps every digit', () => {
    for (const text of ['9223372036854775807', '-0.0', '1.10', '0.1234567890123456789', '1e400', '[1E+2]']) {
      assert.equal(printJson(read(text)), text);
    }
    assert.deepEqual(toPlainValue(read('[9007199254740991, 9007199254740993, -0, 1e2]')), [
      9007199254740991,
      9007199254740993n,
      -0,
      100,
    ]);
  });

  it('records the range of each value', () => {
    const text = ' {"a": [1, "two"], "b" : null}';
    const node = read(text);
    const sourceText = (part: JsonNode | undefined): string => text.slice(part?.start, part?.end);
    const list = getMember(node, 'a');
    assert.equal(sourceText(list), '[1, "two"]');
    assert.deepEqual(list?.type === 'array' && list.items.map(sourceText), ['1', '"two"']);
    assert.equal(sourceText(getMember(node, 'b')), 'null');
  });

  it('keeps the key order and treats __proto__ as an ordinary key', () => {
    const text = '{"10":1,"2":2,"__proto__":{"polluted":true}}';
    assert.equal(printJson(read(text)), text);
    const value = toPlainValue(read(text));
    assert.ok(Object.hasOwn(Object(value), '__proto__'));
    assert.equal(Object.getPrototypeOf(value), Object.prototype);
    assert.equal(getMember(read('{}'), '__proto__'), undefined);
  });

  it('indents like JSON.stringify', () => {
    const value = { a: [1, { b: [] }], c: {}, d: 'é\n' };
    assert.equal(printJson(toJsonNode(value), 'lines'), JSON.stringify(value, null, 2));
    assert.equal(printJson(toJsonNode([Number.NaN, 2n ** 80n])), '["NaN",1208925819614629174706176]');
  });

  it('accepts and rejects the same texts as JSON.parse', async () => {
    await fc.assert(
      fc.property(fc.json(), (text) => {
        assert.deepEqual(JSON.parse(printJson(read(text))), JSON.parse(text));
      }),
      { seed: 18, numRuns: scaleRuns(300) },
    );
    const piece = fc.constantFrom(...'{}[]:,"\\ 01-+.eEtrufalsn\n'.split(''), 'null', '"a"', '\\u00e9');
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 8 }), (pieces) => {
        const text = pieces.join('');
        let expected: unknown;
        try {
          expected = JSON.parse(text);
        } catch {
          assert.match(parseProblem(text), /^\d+-\d+ Invalid JSON: /);
          return;
        }
        assert.deepEqual(JSON.parse(printJson(read(text))), expected);
      }),
      { seed: 18, numRuns: scaleRuns(5000) },
    );
  });

  it('reports what it expected and where', () => {
    assert.equal(parseProblem('{"a": 1 "b"}'), '8-9 Invalid JSON: expected a comma or }.');
    assert.equal(parseProblem('{"a": tru}').slice(0, 4), '6-9 ');
    assert.equal(parseProblem('{a: 1}'), '1-2 Invalid JSON: expected a name in double quotes.');
    assert.equal(parseProblem('[1, 2'), '4-5 Invalid JSON: expected a comma or ].');
    assert.equal(parseProblem('["ab\n"]'), '1-4 Invalid JSON: expected a double quote that ends the text.');
    assert.equal(parseProblem('').slice(0, 4), '0-0 ');
  });

  it('accepts comments and trailing commas only on request', () => {
    const text = '// a\r{ /* b\n */ "u": "http://x/*y*/", "l": [1/**/, 2, /* c */ ], } // d';
    const { node } = parseJsonWithComments(text);
    assert.equal(node && printJson(node), '{"u":"http://x/*y*/","l":[1,2]}');
    for (const strict of ['[1,]', '{"a":1,}', '[1] // a']) assert.ok(parseJson(strict).problem, strict);
    for (const invalid of ['[,]', '[1,,]', '{,}', '[1] / 2'])
      assert.ok(parseJsonWithComments(invalid).problem, invalid);
    assert.deepEqual(parseJsonWithComments('[1] /* a').problem, {
      start: 4,
      end: 6,
      message: 'Invalid JSON: expected */ at the end of this comment.',
    });
  });

  it('limits the nesting depth and the number of digits', () => {
    assert.match(parseProblem('['.repeat(100_000)), /at most 100 levels/);
    assert.match(parseProblem('9'.repeat(100_000)), /at most 1000 digits/);
  });
});
