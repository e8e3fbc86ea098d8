/** Tests the formatting of tables and messages for terminals and pipes. */
import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { displayWidth, truncateToWidth } from '../../../src/base/text/textWidth.ts';
import { formatTable } from '../../../src/cli/common/table.ts';
import { createTextFormatter } from '../../../src/cli/read/messageText.ts';
import type { StoredRecord } from '../../../src/formats/messages/message.ts';

const screen = { columns: 60, isColoured: false };

function record(key: string | null, value: Uint8Array | string | null): StoredRecord {
  const bytes = typeof value === 'string' ? Buffer.from(value) : value;
  const time = new Date(2026, 10, 22, 14, 7, 21, 47).getTime();
  const fields = {
    partition: 1,
    offset: 7,
    timestamp: time,
    key: key === null ? null : Buffer.from(key),
    value: bytes,
  };
  return fields as unknown as StoredRecord;
}

describe('terminal output', () => {
  it('measures and truncates by display width, with two columns per Korean syllable', () => {
    assert.deepEqual(['ab', '주문', 'e\u0301', '🎉'].map(displayWidth), [2, 4, 1, 2]);
    assert.deepEqual(
      [truncateToWidth('주문 이벤트', 6), truncateToWidth('abc', 3), truncateToWidth('abcd', 3)],
      ['주문 …', 'abc', 'ab…'],
    );
  });

  it('treats decomposed Hangul, a flag and a joined emoji as one character each', () => {
    for (const character of ['한'.normalize('NFD'), '🇰🇷', '👨‍👩‍👧']) {
      assert.equal(displayWidth(character), 2, character);
      assert.equal(truncateToWidth(character.repeat(2), 4), character.repeat(2));
      assert.equal(truncateToWidth(character.repeat(3), 4), `${character}…`);
    }
  });

  it('fits a table to the width and right-aligns numbers', () => {
    const rows = [
      ['orders', 3, undefined],
      ['a-topic-with-a-long-name', 12, 'x'],
    ];
    assert.deepEqual(
      formatTable(['topic', 'partitions', 'member'], rows, { ...screen, columns: 40 }).split('\n'),
      [
        'topic                 partitions  member',
        'orders                         3  -',
        'a-topic-with-a-long…          12  x',
        '',
      ],
    );
    assert.equal(formatTable(['a', 'member'], [['x', undefined]], screen), 'a  member\nx  -\n');
  });

  it('truncates a message to one line', () => {
    const [line = ''] = createTextFormatter(screen)([record('k', '가나다'.repeat(40))]).split('\n');
    assert.match(line, /^2026-11-22 14:07:21\.047 {2}1:7 {2}k {2}가나다가.*…$/);
    assert.ok(displayWidth(line) <= 60 && displayWidth(line) >= 58, line);
  });

  it('adapts to the current terminal width', () => {
    const resized = { ...screen, columns: 200 };
    const format = createTextFormatter(resized);
    for (const columns of [200, 60, 59, 40, 20, 5]) {
      resized.columns = columns;
      const [line = ''] = format([record('key', '가나다'.repeat(100))]).split('\n');
      assert.ok(displayWidth(line) <= columns && displayWidth(line) >= columns - 2, `${columns}: ${line}`);
    }
    resized.columns = 40;
    assert.equal(format([record('key', 'value')]), '2026-11-22  1:7  key  value\n');
  });

  it('prints a dash for a missing timestamp', () => {
    const withoutTimestamp = { ...record('k', 'v'), timestamp: -1 };
    assert.match(createTextFormatter(screen)([withoutTimestamp]), /^- {24}1:7 {2}k {2}v\n$/);
    assert.match(
      createTextFormatter({ ...screen, columns: 40 })([withoutTimestamp]),
      /^- {9}1:7 {2}k {2}v\n$/,
    );
  });

  it('prints the same visible text with and without colours', () => {
    const messages = [record('k', 'a'.repeat(100)), record(null, null)];
    const coloured = createTextFormatter({ ...screen, isColoured: true })(messages);
    assert.notEqual(coloured, createTextFormatter(screen)(messages));
    assert.equal(stripVTControlCharacters(coloured), createTextFormatter(screen)(messages));
  });

  it('escapes control characters in a message', () => {
    const text = createTextFormatter(undefined)([record('a\tb', '\x1b]0;title\x07\n\u202edrawkcab')]);
    assert.equal(
      text.split('\t').slice(3).join(' '),
      'a\\tb 0x 1b 5d 30 3b 74 69 74 6c 65 07 0a e2 80 ae 64 72 61 77 6b 63 61 62\n',
    );
    assert.match(createTextFormatter(undefined)([record('', '\x1b[2J\u202e')]), /\t\\u001b\[2J\\u202e\n$/);
  });
});

describe('piped output', () => {
  it('prints complete, tab-separated fields without a header', () => {
    const value = 'a'.repeat(500);
    assert.deepEqual(
      createTextFormatter(undefined)([record(null, value)])
        .split('\t')
        .slice(1),
      ['1', '7', 'null', `${value}\n`],
    );
    assert.equal(formatTable(['topic', 'partitions'], [['orders', 3]], undefined), 'orders\t3\n');
  });
});
