import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { formatTimestamp } from '../../../../webview/format/format.ts';
import { isUtc } from '../../../../webview/format/timeZone.ts';
import {
  brushBetween,
  brushToRange,
  moveEdge,
  rangeToBrush,
  roundUpAxisMax,
} from '../../../../webview/messages/brush.ts';
import { findFieldPath } from '../../../../webview/messages/findFieldPath.ts';
import { countHexLines, fitBytesPerLine, formatHexLine } from '../../../../webview/messages/hexLines.ts';
import { locateTokens } from '../../../../webview/messages/locateTokens.ts';
import { createOffsetRestorer, movePayloadFirst } from '../../../../webview/messages/movePayloadFirst.ts';
import { renderRowTime } from '../../../../webview/messages/renderRowTime.ts';
import { parseSavedState } from '../../../../webview/messages/savedState.ts';
import {
  formatBucketWidth,
  formatShortDate,
  formatTimeOfDay,
  parseDashboardTime,
} from '../../../../webview/messages/timeFormat.ts';
import { prettyLines, rawLines } from '../../../../webview/messages/valueLines.ts';
import { wrapLines } from '../../../../webview/messages/wrapLines.ts';

const toTexts = (
  lines: Iterable<{ readonly tokens: readonly { readonly text: string }[] }>,
): readonly string[] => [...lines].map(({ tokens }) => tokens.map(({ text }) => text).join(''));

describe('value rendering', () => {
  it('prints JSON with one item per line, and short containers on one line', () => {
    const text =
      '{"id":"a","customer":{"name":"김","grade":1},"items":[{"sku":"x","deep":{"a":[1]}}],"e":[],"t":true}';
    assert.deepEqual(toTexts(prettyLines(text)), [
      '{',
      '  "id": "a",',
      '  "customer": { "name": "김", "grade": 1 },',
      '  "items": [',
      '    {',
      '      "sku": "x",',
      '      "deep": {',
      '        "a": [1]',
      '      }',
      '    }',
      '  ],',
      '  "e": [],',
      '  "t": true',
      '}',
    ]);
  });

  it('distinguishes keys, strings, numbers and keywords', () => {
    const tokens = [...prettyLines('{"a":"b","c":-1.5e3,"d":null}')].flatMap((line) => line.tokens);
    const kinds = tokens.filter(({ kind }) => kind !== 'plain').map(({ kind, text }) => `${kind} ${text}`);
    assert.deepEqual(kinds, ['key "a"', 'string "b"', 'key "c"', 'number -1.5e3', 'key "d"', 'word null']);
  });

  it('preserves the JSON value and every digit', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        const text = JSON.stringify(value);
        assert.deepEqual(JSON.parse(toTexts(prettyLines(text)).join('\n')), JSON.parse(text));
      }),
    );
    assert.deepEqual(toTexts(prettyLines('[12345678901234567890.10, [1]]'))[1], '  12345678901234567890.10,');
  });

  it('does not throw for truncated or invalid JSON', async () => {
    await fc.assert(fc.property(fc.string(), (text) => void [...prettyLines(text)]));
    await fc.assert(
      fc.property(
        fc.jsonValue(),
        fc.nat(200),
        (value, end) => void [...prettyLines(JSON.stringify(value).slice(0, end))],
      ),
    );
  });

  it('counts wide characters twice, and splits neither an emoji nor a number', () => {
    assert.deepEqual(toTexts(wrapLines(rawLines('주문a😀bc'), 6)), ['주문a', '😀bc']);
    assert.deepEqual(toTexts(wrapLines(prettyLines('{"a":123456}'), 10)), ['{', '  "a": ', '123456', '}']);
  });

  it('wraps long lines and numbers only the original lines', () => {
    const lines = [...wrapLines(rawLines(`a\r\n${'x'.repeat(2_500)}\n`), 1_000)];
    assert.deepEqual(
      lines.map(({ number }) => number),
      [1, 2, undefined, undefined, 3],
    );
    assert.equal(toTexts(lines).join('').length, 2_501);
  });

  it('finds the field path of a key', () => {
    const text = '{"a": 1, "b": {"c": [5, {"x": "a", "d\\n": [[], {"e": 2}]}, {"f,": 3}]}, "a": {"g": 4}}';
    const keys = [...prettyLines(text)].flatMap(({ tokens }) => tokens.filter(({ kind }) => kind === 'key'));
    assert.deepEqual(
      keys.map(({ at }) => findFieldPath(text, at ?? -1).join(' ')),
      ['a', 'b', 'b c', 'b c 1 x', 'b c 1 d\n', 'b c 1 d\n 1 e', 'b c 2 f,', 'a', 'a g'],
    );
  });

  it('shows as many bytes per hex line as fit', () => {
    assert.deepEqual([67, 66, 35, 34].map(fitBytesPerLine), [16, 8, 8, 4]);
    const bytes = new Uint8Array(18).fill(0x41).fill(0, 17);
    assert.equal(countHexLines(bytes, 16), 2);
    assert.deepEqual(formatHexLine(bytes, 1, 16), { offset: '000010', hex: '41 00', text: 'A.' });
  });
});

describe('histogram brush', () => {
  const histogram = {
    topic: 'a',
    from: 1_000,
    stepMs: 100,
    counts: new Array<number>(10).fill(1),
    live: true,
    outliers: 0,
  };

  it('covers every bucket that its time range touches', () => {
    assert.deepEqual(rangeToBrush(histogram, { from: 1_250, until: 1_400 }), { from: 2, until: 5 });
    assert.deepEqual(rangeToBrush(histogram, { from: 0, until: 9_999 }), { from: 0, until: 10 });
    assert.equal(rangeToBrush(histogram, { from: 3_000, until: 4_000 }), undefined);
    assert.deepEqual(brushToRange(histogram, { from: 2, until: 5 }), { from: 1_200, until: 1_500 });
  });

  it('spans two positions in either order and covers at least one bucket', () => {
    assert.deepEqual(brushBetween(10, 0.55, 0.21), { from: 2, until: 6 });
    assert.deepEqual(brushBetween(10, 1, 1), { from: 9, until: 10 });
    assert.deepEqual(brushBetween(10, -3, -2), { from: 0, until: 1 });
  });

  it('clamps a moved edge to the other edge and the chart', () => {
    const brush = { from: 2, until: 5 };
    assert.deepEqual(moveEdge(brush, 'from', 5, 10), { from: 4, until: 5 });
    assert.deepEqual(moveEdge(brush, 'from', -5, 10), { from: 0, until: 5 });
    assert.deepEqual(moveEdge(brush, 'until', 9, 10), { from: 2, until: 10 });
    assert.deepEqual(moveEdge(brush, 'until', -9, 10), { from: 2, until: 3 });
  });

  it('rounds the axis maximum up', () => {
    assert.deepEqual([0, 3, 7, 120, 501, 6_100].map(roundUpAxisMax), [1, 3, 8, 150, 600, 8_000]);
  });
});

describe('time parsing and formatting', () => {
  const now = new Date(2026, 10, 22, 14, 7, 31).getTime();

  it('parses a time of day, a date, a relative time and epoch milliseconds', () => {
    assert.equal(parseDashboardTime('14:05', now), new Date(2026, 10, 22, 14, 5).getTime());
    assert.equal(
      parseDashboardTime('2026-11-21 9:30:15.5', now),
      new Date(2026, 10, 21, 9, 30, 15, 500).getTime(),
    );
    assert.equal(parseDashboardTime('2026-11-21', now), new Date(2026, 10, 21).getTime());
    assert.equal(parseDashboardTime('2026-11-22T05:00:00Z', now), Date.UTC(2026, 10, 22, 5));
    assert.equal(parseDashboardTime('11/22/26', now), new Date(2026, 10, 22).getTime());
    assert.equal(parseDashboardTime('10m', now), now - 600_000);
    assert.equal(parseDashboardTime('1795411644000', now), 1_795_411_644_000);
    for (const text of ['11/22/26 05:00 GMT', '2026-11-22 14:00+0900', 'Sun, 22 Nov 2026 05:00:00 GMT'])
      assert.equal(parseDashboardTime(text, now), Date.UTC(2026, 10, 22, 5), text);
    for (const text of ['', 'soon', 'order 2026', '25:00', '14:60', '2026-02-30', '7']) {
      assert.equal(parseDashboardTime(text, now), undefined, text);
    }
  });

  it('parses and formats in UTC when that is selected', () => {
    isUtc.value = true;
    try {
      assert.equal(parseDashboardTime('2026-11-21 9:30', now), Date.UTC(2026, 10, 21, 9, 30));
      for (const text of [
        '2026/11/21 9:30',
        'Nov 21, 2026 9:30 AM',
        '2026-11-21T09:30:00.000123',
        '2026-11-21T09:30:00Z',
        '2026-11-21 04:30:00.000 -0500',
        '21 Nov 2026 04:30 EST',
        '21 Nov 2026 18:30 GMT+0900',
      ])
        assert.equal(parseDashboardTime(text, now), Date.UTC(2026, 10, 21, 9, 30), text);
      assert.equal(parseDashboardTime('14:05', Date.UTC(2026, 10, 22, 23)), Date.UTC(2026, 10, 22, 14, 5));
      assert.equal(formatTimeOfDay(Date.UTC(2026, 10, 22, 14, 7, 21, 47)), '14:07:21.047');
      assert.equal(formatTimestamp(Date.UTC(2026, 10, 22, 14, 7, 21, 47)), '2026-11-22 14:07:21.047');
      assert.equal(formatShortDate(Date.UTC(2026, 10, 22, 23, 59), now), '11-22 23:59');
    } finally {
      isUtc.value = false;
    }
    assert.equal(formatShortDate(new Date(1970, 0, 20).getTime(), now), '1970-01-20');
  });

  it('shows a placeholder for a message without a timestamp', () => {
    assert.deepEqual(renderRowTime(-1, true).values, ['none']);
  });

  it('formats times and durations compactly', () => {
    assert.equal(formatTimeOfDay(now + 47), '14:07:31.047');
    assert.deepEqual([5_000, 120_000, 10_800_000, 604_800_000].map(formatBucketWidth), [
      '5 s',
      '2 min',
      '3 h',
      '7 d',
    ]);
  });
});

describe('saved state of the Messages view', () => {
  it('restores valid state unchanged', () => {
    const saved = {
      query: {
        topic: 'a',
        from: { kind: 'time', at: 5, until: null },
        partitions: [0, 2],
        uncommitted: true,
      },
      filter: { text: 'x', mode: 'regex', matchCase: true },
      otherFilters: [{ topic: 'b', filter: { text: 'y', mode: 'text', matchCase: false } }],
      isHistogramPinned: true,
      formats: { a: 'hex' },
      order: 'offset',
      widths: { key: 200 },
    };
    assert.deepEqual(parseSavedState(JSON.parse(JSON.stringify(saved))), saved);
    assert.equal(parseSavedState({ otherFilters: Array(60).fill({}) }).otherFilters.length, 50);
  });

  it('replaces invalid fields with defaults', async () => {
    await fc.assert(fc.property(fc.anything(), (value) => void parseSavedState(value)));
    const { query, formats, widths } = parseSavedState({
      query: { topic: 1, from: { kind: 'offset', offset: -1 }, partitions: ['a'] },
      formats: { a: 'xml' },
      widths: { key: -1, other: 50 },
    });
    assert.deepEqual(query, { topic: '', from: { kind: 'tail' }, partitions: null, uncommitted: false });
    assert.deepEqual([formats, widths], [{}, {}]);
  });
});

describe('the offsets of displayed tokens', () => {
  it('refer to the stored value after reordering, formatting and wrapping', () => {
    const value = `{"schema":{"type":"struct"},"payload":{ "to" : {"a":[ ],"b":"1","c":{ } ,"d":[],"e":[[ 1 ] , { }]\n}\n, "note":"${'far away '.repeat(9)}"}}`;
    const moved = movePayloadFirst(value);
    const lines = wrapLines(locateTokens(prettyLines(moved), moved, createOffsetRestorer(value, moved)), 24);
    for (const { text, start } of [...lines].flatMap(({ tokens }) => tokens)) {
      if (start === undefined) assert.equal(text.trim(), '');
      else assert.equal(value.slice(start, start + text.length), text);
    }
  });
});
