/** Tests that JsonLineScanner, which has its own parser, never disagrees with readJsonLine. */
import assert from 'node:assert/strict';
import fc from 'fast-check';
import { readJsonLine, writeJsonLine } from '../../../src/messages/jsonLine.ts';
import { JsonLineScanner } from '../../../src/messages/jsonLineScanner.ts';
import { anyMessage } from './randomMessages.ts';

/** Scans the lines as one block, compares each accepted line, and returns the accepted lines. */
function scanAndCompare(lines: readonly string[]): readonly string[] {
  const scanner = new JsonLineScanner(Buffer.from(lines.join('\n')));
  let end = -1;
  const messages = lines.map((line) => {
    const start = end + 1;
    end = start + Buffer.byteLength(line);
    return scanner.scan(start, end);
  });
  return lines.filter((line, index) => {
    const message = messages[index];
    if (message !== undefined) assert.deepEqual({ message }, readJsonLine(line), line);
    return message !== undefined;
  });
}

describe('JsonLineScanner', () => {
  it('accepts exported text messages, with or without the optional members', () => {
    const lines = [
      '{"partition":2,"offset":70,"timestamp":1790000000000,"key":"주문","value":"a","headers":[]}',
      '{"timestamp":0,"key":null,"value":null,"headers":[["a","1"],["a",null],["é\\"",""]]}',
      '{"key":"","value":"","headers":[["ab","2"],["a","3"],["é\\"","4"]]}',
      '{"value":"\\"\\\\\\/\\b\\f\\n\\r\\t"}',
    ];
    assert.deepEqual(scanAndCompare(lines), lines);
  });

  it('leaves other and invalid lines to readJsonLine', () => {
    const lines = [
      '',
      '{"key":"a"}',
      '{"value":"a"} x',
      '{"value":"a","value":"b"}',
      '{"value":"a","exactValue":"b"}',
      '{"value":"\\ud800"}',
      '{"value":"a\tb"}',
      '{"value":"a","headers":[[null,"b"]]}',
      '{"value":"a","headers":[["a","b"],]}',
      '{"partition":01,"value":"a"}',
      '{"partition":,"value":"a"}',
      '{"timestamp":9007199254740993,"value":"a"}',
      '{"value":"a',
      '"}',
      '{"value":"a\\',
    ];
    assert.deepEqual(scanAndCompare(lines), []);
  });

  it('matches readJsonLine for any messages, also with one character changed', () => {
    const replacement = fc.constantFrom('', ...'"\\,:[]{}0 n\t');
    const line = anyMessage.map((message) => writeJsonLine({ ...message, offset: message.offset % 1000 }));
    const changedLine = fc.tuple(line, fc.nat(), replacement).map(([text, position, character]) => {
      const characters = [...text];
      return characters.with(position % characters.length, character).join('');
    });
    fc.assert(
      fc.property(fc.array(fc.oneof(line, changedLine), { maxLength: 8 }), (lines) => {
        scanAndCompare(lines);
      }),
      { numRuns: 1_000 },
    );
  });
});
