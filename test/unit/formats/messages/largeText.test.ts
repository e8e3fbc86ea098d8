/** Tests that a text gives the same rows and items in pieces as in one string. */
import assert from 'node:assert/strict';
import * as fastCheck from 'fast-check';
import { CsvRowStream, parseCsvRows } from '../../../../src/formats/messages/csv/csvText.ts';
import { openJsonDocument } from '../../../../src/formats/messages/input/openJsonDocument.ts';
import type { JsonItem } from '../../../../src/formats/messages/json/jsonDocument.ts';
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
  return openJsonDocument(text.match(/\r\n|./gs) ?? []).next().value;
}

describe('a text in pieces', () => {
  const options = { seed: 1, numRuns: 500 };

  it('has the same CSV rows', async () => {
    const token = fastCheck.constantFrom('a', ',', '"', '""', ' ', '\n', '\r\n', 'x,y\n', 'x,"', '"\n');
    const property = fastCheck.property(fastCheck.array(token), (tokens) => {
      const pieces = ['a,b\n', ...tokens];
      const expected = [...parseCsvRows(pieces.join(''), ',')];
      assert.deepEqual([...parseCsvRows(pieces, ',')], expected);
      const stream = new CsvRowStream(',');
      const lines = [...pieces.join('').split(/(?<=\n)/), undefined];
      assert.deepEqual(
        lines.flatMap((line) => [...stream.parse(line)]),
        expected,
      );
    });
    await fastCheck.assert(property, options);
  });

  it('is read only as far as the requested CSV row', () => {
    function* readPieces(): Generator<string> {
      yield 'a,b\n1,"2"\n';
      assert.fail('The next piece was read.');
    }
    const [, row] = parseCsvRows({ [Symbol.iterator]: readPieces }, ',');
    assert.equal(row?.line, 2);
  });

  it('doubles its window for a long item, so that parsing takes linear time', () => {
    const window = new TextWindow(['abcd', ...'efghijklmnop']);
    window.extend(0);
    assert.equal(window.text, 'abcdefghi');
  });

  it('has the same JSON items', async () => {
    const property = fastCheck.property(
      fastCheck.array(fastCheck.jsonValue({ maxDepth: 2 }), { maxLength: 3 }),
      (values) => {
        const sequence = values.map((value) => JSON.stringify(value, null, 1)).join('\r\n');
        for (const text of [sequence, JSON.stringify(values, null, 1), JSON.stringify(values).slice(0, -1)])
          assert.deepEqual(
            collect(() => readItems(text)),
            collect(() => openJsonDocument(text).next().value),
          );
      },
    );
    await fastCheck.assert(property, options);
  });

  it('names the line of invalid JSON', () => {
    for (const text of ['[1,\n2\n3]', '[1,\n2,\n]', '[1,\n{"a":\nx}]', '{}\n{}\n}'])
      assert.throws(() => [...readItems(text)], { line: 3 }, text);
  });
});
