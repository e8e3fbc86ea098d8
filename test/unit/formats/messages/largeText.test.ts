/** Tests that a text gives the same rows and items in pieces as in one string. */
import assert from 'node:assert/strict';
import fastCheck from 'fast-check';
import { decodePieces } from '../../../../src/base/decodeText.ts';
import { findCsvTable } from '../../../../src/formats/messages/csv/csvText.ts';
import { openLargeJsonDocument } from '../../../../src/formats/messages/input/largeJsonDocument.ts';
import { type JsonItem, splitJsonDocument } from '../../../../src/formats/messages/json/jsonDocument.ts';
import { LineError } from '../../../../src/formats/messages/lineError.ts';
import { TextWindow } from '../../../../src/formats/messages/textWindow.ts';

function collect(read: () => Iterable<unknown> | undefined): readonly unknown[] {
  const items: unknown[] = [];
  try {
    for (const item of read() ?? []) items.push(item);
  } catch (error) {
    assert.ok(error instanceof LineError);
    items.push('invalid');
  }
  return items;
}

function readItems(text: string): Iterable<JsonItem> {
  return openLargeJsonDocument(text.match(/\r\n|./gs) ?? []).next().value;
}

describe('a text in pieces', () => {
  const options = { seed: 1, numRuns: 500 };

  it('has the same CSV rows', () => {
    const token = fastCheck.constantFrom('a', ',', '"', '""', ' ', '\n', '\r\n', 'x,y\n', 'x,"', '"\n');
    const property = fastCheck.property(fastCheck.array(token), (tokens) => {
      const pieces = ['a,b\n', ...tokens];
      assert.deepEqual(
        collect(() => findCsvTable(pieces)?.rows()),
        collect(() => findCsvTable(pieces.join(''))?.rows()),
      );
    });
    fastCheck.assert(property, options);
  });

  it('is read only as far as the requested CSV row', () => {
    function* readPieces(): Generator<string> {
      yield 'a,b\n1,"2"\n';
      assert.fail('The next piece was read.');
    }
    assert.equal(
      findCsvTable({ [Symbol.iterator]: readPieces })
        ?.rows()
        .next().value?.line,
      2,
    );
  });

  it('doubles its window for a long item, so that parsing takes linear time', () => {
    const window = new TextWindow(['abcd', ...'efghijklmnop']);
    window.extend(0);
    assert.equal(window.text, 'abcdefghi');
  });

  it('does not split a surrogate pair', () => {
    const text = `a${'😀'.repeat(600_000)}`;
    const pieces = [...decodePieces([Buffer.from(text, 'utf16le').swap16()], 'utf16be')];
    assert.ok(pieces.length > 1);
    assert.ok(Buffer.concat(pieces.map((piece) => Buffer.from(piece))).equals(Buffer.from(text)));
  });

  it('has the same JSON items', () => {
    const property = fastCheck.property(
      fastCheck.array(fastCheck.jsonValue({ maxDepth: 2 }), { maxLength: 3 }),
      (values) => {
        const sequence = values.map((value) => JSON.stringify(value, null, 1)).join('\r\n');
        for (const text of [sequence, JSON.stringify(values, null, 1), JSON.stringify(values).slice(0, -1)])
          assert.deepEqual(
            collect(() => readItems(text)),
            collect(() => splitJsonDocument(text)),
          );
      },
    );
    fastCheck.assert(property, options);
  });

  it('names the line of invalid JSON', () => {
    for (const text of ['[1,\n2\n3]', '[1,\n2,\n]', '[1,\n{"a":\nx}]', '{}\n{}\n}'])
      assert.throws(() => [...readItems(text)], { line: 3 }, text);
  });
});
