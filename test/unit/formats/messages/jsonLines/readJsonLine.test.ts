/** Compares the byte reader of JSON lines with a reference that uses `JSON.parse`. */
import assert from 'node:assert/strict';
import { isUtf8 } from 'node:buffer';
import * as fc from 'fast-check';
import { fillPlaceholders } from '../../../../../src/base/localizer.ts';
import { openJsonDocument } from '../../../../../src/formats/messages/input/openJsonDocument.ts';
import { isJson } from '../../../../../src/formats/messages/json/jsonDocument.ts';
import { isJsonBytes } from '../../../../../src/formats/messages/json/jsonScanner.ts';
import {
  readJsonLine,
  readJsonText,
  readTextFields,
} from '../../../../../src/formats/messages/jsonLines/readJsonLine.ts';
import { isShortRun, scaleRuns } from '../../../../shortRun.ts';
import { readInput } from '../../../client/produce/input/readInput.ts';
import { rawJsonMembers, readReferenceLine, topLevelRanges } from '../reference/readReferenceLine.ts';
import { anyJson, anyLine } from './randomJsonLines.ts';

function assertSameResult(line: Buffer, suffix: string): string {
  const text = line.toString();
  const expected = readReferenceLine(text);
  const actual = readJsonLine(Buffer.from(`{"${text}${suffix}`), 2, 2 + line.length);
  assert.equal(isJsonBytes(line), isJson(text));
  if ('parseError' in expected) {
    const syntax = isJson(text) ? {} : { isSyntaxError: true };
    assert.deepEqual(actual, { parseError: { ...expected.parseError, ...syntax } });
    return expected.parseError.template;
  }
  assert.ok('message' in actual, JSON.stringify(actual));
  const { members, unknownFields, ...rest } = actual;
  // `JSON.parse` moves numeric names to the front.
  assert.deepEqual(
    { ...rest, unknownFields: unknownFields.toSorted() },
    { ...expected, unknownFields: expected.unknownFields.toSorted() },
  );
  for (const [name, json] of rawJsonMembers(text)) assert.equal(members.get(name), json);
  return 'valid';
}

/** Returns the messages up to the first invalid line, and the error. */
function readReferenceLines(lines: readonly Buffer[]) {
  const messages: unknown[] = [];
  for (const [index, bytes] of lines.entries()) {
    const line = index + 1;
    if (!isUtf8(bytes)) return { messages, error: `${line} This is not valid UTF-8.` };
    if (!/\S/.test(bytes.toString())) continue;
    const parsed = readReferenceLine(bytes.toString());
    if ('parseError' in parsed) {
      const { template, values } = parsed.parseError;
      return { messages, error: `${line} ${fillPlaceholders(template, ...values)}` };
    }
    messages.push({ line, ...parsed.message });
  }
  return { messages, error: '' };
}

describe('readJsonLine', () => {
  it('returns the same message or error as the reference, whatever follows the line', async () => {
    const outcomes = new Set<string>();
    const suffix = fc.constantFrom('', '\n{}', '}', '"}', '1', ']}', ':1}');
    const property = fc.property(anyLine.filter(isUtf8), suffix, (line, after) => {
      outcomes.add(assertSameResult(line, after));
    });
    await fc.assert(property, { numRuns: scaleRuns(4_000) });
    // Only the full number of cases reaches the rare errors.
    if (isShortRun) return;
    assert.equal(outcomes.size, 13, `The lines must cause each error: ${[...outcomes].join(' ')}`);
  });

  it('reports the same line as the reference in a stream, wherever a chunk ends', async () => {
    const blank = fc.constantFrom('', ' ', '\u3000').map((text) => Buffer.from(text));
    const lines = fc.array(fc.oneof(anyLine, blank), { maxLength: 4 });
    const ending = fc.constantFrom('\n', '\r\n');
    const property = fc.property(lines, ending, fc.nat(), async (others, lineEnding, cut) => {
      const all = [Buffer.from('{"value":1}'), ...others];
      const input = Buffer.concat(all.flatMap((line) => [line, Buffer.from(lineEnding)]));
      const first = input.indexOf('\n') + 1;
      const second = first + (cut % input.length);
      const chunks = [input.subarray(0, first), input.subarray(first, second), input.subarray(second)];
      const { messages, error } = await readInput(chunks, {
        encoders: undefined,
        format: 'json',
        encoding: 'utf8',
      });
      const withoutOffsets = messages.map(({ offset: _offset, ...message }) => message);
      assert.deepEqual({ messages: withoutOffsets, error }, readReferenceLines(all));
    });
    await fc.assert(property, { numRuns: scaleRuns(400) });
  });

  it('splits an array into the same items as the reference', async () => {
    const property = fc.property(fc.array(anyJson.filter(isJson), { maxLength: 4 }), (items) => {
      const text = `[${items.join(',\n')}]`;
      const ranges = [...topLevelRanges(text)];
      assert.deepEqual(
        [...openJsonDocument(text).next().value],
        ranges.map(({ start, end }, index) => ({ line: index + 1, json: text.slice(start, end) })),
      );
    });
    await fc.assert(property, { numRuns: scaleRuns(200) });
  });

  it('reads the cells of a CSV row like the JSON line with the same fields', async () => {
    const text = fc.constantFrom(null, '', 'a', '"주문"', '{"a":1}', '\ud800');
    const number = fc.constantFrom(undefined, undefined, null, 0, 7, 'x', '2026-11-02');
    const headers = fc.constantFrom(null, { a: 'b' }, [['a', null]], [1]);
    const row = fc.record({
      partition: number,
      offset: number,
      timestamp: number,
      key: text,
      value: text,
      headers,
    });
    const property = fc.property(row, (fields) => {
      const json = JSON.stringify(fields);
      const actual = readTextFields(fields);
      if ('parseError' in actual) return assert.deepEqual(actual, readReferenceLine(json));
      const { members, ...rest } = actual;
      assert.deepEqual(rest, readReferenceLine(json));
      for (const name of ['offset', 'key', 'value', 'exactValue']) {
        const expected = rawJsonMembers(json);
        assert.deepEqual([members.has(name), members.get(name)], [expected.has(name), expected.get(name)]);
      }
    });
    await fc.assert(property, { numRuns: scaleRuns(300) });
  });

  it('does not confuse a name with a cached name whose characters equal its bytes', () => {
    for (const letter of 'ABCDEFGHIJKLMNOPQRSTUVWXYZ') {
      const escaped = `\\u00${letter.charCodeAt(0).toString(16)}\\u0061\\\\n`;
      assertSameResult(Buffer.from(`{"value":1,"${escaped}":1,"${letter}a\\n":1}`), '');
    }
  });

  it('rejects a lone surrogate that is not escaped, as in a UTF-16 file', () => {
    assert.deepEqual(readJsonText('{"value":"\ud800"}'), readReferenceLine('{"value":"\ud800"}'));
  });

  it('does not keep a large line in memory for a small value', () => {
    const line = Buffer.from(`{"value":{"a":1},"size":"${'x'.repeat(100_000)}"}`);
    const parsed = readJsonLine(line);
    assert.ok('message' in parsed);
    assert.notEqual(parsed.message.value?.buffer, line.buffer);
  });
});
