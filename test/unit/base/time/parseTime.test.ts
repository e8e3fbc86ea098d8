/** Runs one table of spellings through every place that takes a time, in three time zones. */
import assert from 'node:assert/strict';
import { UsageError } from '../../../../src/base/errors.ts';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { parseResetTarget } from '../../../../src/client/admin/groupOffsets.ts';
import { parseReadPosition } from '../../../../src/client/consume/readPosition.ts';
import { planPublishing } from '../../../../src/client/produce/planPublishing.ts';
import { readTimestamp } from '../../../../src/formats/kafkaFile/values.ts';
import { compileSelector } from '../../../../src/formats/messages/filter/expression.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { encodeInput } from '../../../../src/mcp/tools/publishInput.ts';
import { parseResetTime } from '../../../../src/views/dashboard/groups/promptForResetTarget.ts';
import { describeInvalidTime, parseDashboardTime } from '../../../../webview/messages/timeFormat.ts';
import { toDraftTimestamp } from '../../../../webview/publish/toDraftTimestamp.ts';
import { createTarget } from '../../client/produce/encoding/planTopic.ts';
import { readInput } from '../../client/produce/input/readInput.ts';
import { useTimeZone } from './useTimeZone.ts';

type Kind = 'zoned' | 'local' | 'date' | 'otherNotation' | 'relative' | 'ambiguous';
type Time = number | undefined;

/** In 2026, Los Angeles changes its clocks on March 8 and November 1. */
const zones = [
  { name: 'Asia/Seoul', winter: '+09:00', summer: '+09:00', today: '2026-03-09' },
  { name: 'America/Los_Angeles', winter: '-08:00', summer: '-07:00', today: '2026-03-08' },
  { name: 'UTC', winter: 'Z', summer: 'Z', today: '2026-03-08' },
];
const now = Date.parse('2026-03-08T20:00Z');

function listSpellings({ winter, summer, today }: (typeof zones)[number]): readonly [Kind, string, string][] {
  return [
    ['zoned', '2026-12-30T14:05:00.250Z', '2026-12-30T14:05:00.250Z'],
    ['zoned', '2026-12-30 14:05+0900', '2026-12-30T05:05Z'],
    ['zoned', '2025-12-31T23:59-12:00', '2026-01-01T11:59Z'],
    ['zoned', '2031-02-01T00:30:31.30+05:30', '2031-01-31T19:00:31.300Z'],
    ['zoned', '2026-12-30T14:05:00.123456789+00:00', '2026-12-30T14:05:00.123Z'],
    ['zoned', '2026-12-30 14:05 (UTC)', '2026-12-30T14:05Z'],
    ['zoned', '2026-12-30 14:05 GMT+0900 (Korean Standard Time)', '2026-12-30T05:05Z'],
    ['zoned', '1795356300000', '2026-11-22T14:05Z'],
    ['zoned', '2026-03-04T14:05+09:00[Asia/Seoul]', '2026-03-04T05:05Z'],
    ['zoned', '2026-03-04T14:05:00.5Z[UTC]', '2026-03-04T14:05:00.500Z'],
    ['zoned', '2026-03-04 14:05:00,123 KST', '2026-03-04T05:05:00.123Z'],
    ['zoned', '2026-03-04 KST', '2026-03-03T15:00Z'],
    ['zoned', '2026-03-04 14:05 (KST)', '2026-03-04T05:05Z'],
    ['zoned', '2026-03-04 14:05:00 +0800 CST', '2026-03-04T06:05Z'],
    ['zoned', '2026-03-04 14:05 GMT+8 (CST)', '2026-03-04T06:05Z'],
    ['zoned', '2026-03-04 14:05 UTC+01:00 (CET)', '2026-03-04T13:05Z'],
    ['zoned', '2026-03-04 14:05 +09:00 (Asia/Seoul)', '2026-03-04T05:05Z'],
    ['otherNotation', '[2026-03-04 14:05:00,123]', `2026-03-04T14:05:00.123${winter}`],
    ['otherNotation', '26. 3. 4. 오후 2:05', `2026-03-04T14:05${winter}`],
    ['otherNotation', '04 Mar 2026 14:05:00,123', `2026-03-04T14:05:00.123${winter}`],
    ['otherNotation', '2026. 3. 4. 14시 5분 7초', `2026-03-04T14:05:07${winter}`],
    ['otherNotation', '2026년 3월 4일 오후 2시 5분', `2026-03-04T14:05${winter}`],
    ['local', '2026-03-04 14:05:00,123', `2026-03-04T14:05:00.123${winter}`],
    ['otherNotation', '2026. 3. 4. 오후 2:05:00', `2026-03-04T14:05${winter}`],
    ['otherNotation', '2026. 3. 4. 오전 12:05', `2026-03-04T00:05${winter}`],
    ['otherNotation', '2026년 3월 4일 수요일 오후 12:05', `2026-03-04T12:05${winter}`],
    ['date', '2026-12-30', `2026-12-30T00:00${winter}`],
    ['date', '2024-02-29', `2024-02-29T00:00${winter}`],
    ['date', '2026-07', `2026-07-01T00:00${summer}`],
    ['local', '2026-12-30T14:05:00', `2026-12-30T14:05${winter}`],
    ['local', '2026-12-30 9:05', `2026-12-30T09:05${winter}`],
    ['local', '2026-12-30T24:00', `2026-12-31T00:00${winter}`],
    ['local', '2026-03-08 02:30', `2026-03-08T02:30${winter}`],
    ['local', '2026-03-08 03:00', `2026-03-08T03:00${summer}`],
    ['local', '2026-11-01 01:30', `2026-11-01T01:30${summer}`],
    ['otherNotation', '2026/12/30 14:05', `2026-12-30T14:05${winter}`],
    ['otherNotation', '30 Apr 2026', `2026-04-30T00:00${summer}`],
    ['otherNotation', 'September 3, 2026', `2026-09-03T00:00${summer}`],
    ['relative', '9:05', `${today}T09:05${summer}`],
    ['relative', '14:05Z', `${today}T14:05Z`],
    ['relative', '-10m', '2026-03-08T19:50Z'],
    ['relative', '1d', '2026-03-07T20:00Z'],
    ['ambiguous', '1/2/26', `2026-01-02T00:00${winter}`],
  ];
}

const impossibleDates = [
  '2025-04-31T08:00Z',
  '2025-02-29',
  '2024-02-30 10:30',
  '2025/6/31',
  'Sep 31, 2025',
  '2025-02-30T08:00:00Z',
];
const invalidTexts = [
  ...impossibleDates,
  '2025-13-30',
  '25:00',
  'order 2026',
  'marketing-2026',
  'may-orders-2026',
  '2026-03-04 14:05 IST',
  '2026-03-04 14:05 CST',
  'Wed Mar 04 14:05:00 CST 2026',
  'Date: 4 Mar 2026 20:05 GMT',
  'date=04-Mar-2026',
  '2026. 2. 30. 오후 2:05',
  '1000-2000',
  'T',
];

interface Place {
  readonly parse: (text: string) => Time | Promise<Time>;
  readonly rejects?: readonly Kind[];
  readonly hasUtcDates?: true;
}

const file = { rejects: ['otherNotation', 'relative', 'ambiguous'], hasUtcDates: true } as const;
const places: Readonly<Record<string, Place>> = {
  Messages: { parse: (text) => parseDashboardTime(text, now) },
  Publish: { parse: (text) => parsePragma(toDraftTimestamp(text, now)) },
  'Reset Offsets': { parse: (text) => parseResetTime(text, now, englishFormatter) },
  'read and wait_for': { parse: (text) => parseOption(parseReadPosition, text), rejects: ['ambiguous'] },
  'group reset': { parse: (text) => parseOption(parseResetTarget, text), rejects: ['ambiguous'] },
  'a filter': { parse: (text) => callTimestamp(`"${text}"`), rejects: ['relative', 'ambiguous'] },
  'a CSV file': { ...file, parse: async (text) => (await readCsv(text)).messages[0]?.timestamp },
  'a JSON file': { ...file, parse: parseJsonField },
  'a .kafka file': { ...file, parse: parsePragma, rejects: [...file.rejects, 'local'] },
};

for (const zone of zones) {
  describe(`times in ${zone.name}`, () => {
    useTimeZone(zone.name);

    for (const [name, { parse, rejects, hasUtcDates }] of Object.entries(places)) {
      it(`have their documented meaning in ${name}`, async () => {
        for (const [kind, text, meaning] of listSpellings(zone)) {
          const time = Date.parse(hasUtcDates && kind === 'date' ? `${text}T00:00Z` : meaning);
          assert.equal(await parse(text), rejects?.includes(kind) ? undefined : time, text);
        }
        for (const text of invalidTexts) assert.equal(await parse(text), undefined, text);
      });
    }

    it('cause one note if the dates of a file or a tool call are not local midnight', async () => {
      const dates = ['2026-12-29T00:00Z', '2026-12-30', '2026-12-31'];
      const { warnings } = await readCsv(...dates);
      const messages = dates.map((timestamp) => ({ timestamp, value: 'a' }));
      const target = await createTarget('days', undefined, { onWarning: (text) => warnings.push(text) });
      await encodeInput(messages, await planPublishing(target, {}), target);
      const note = 'The date 2026-12-30 means midnight UTC';
      assert.deepEqual(
        warnings.map((text) => text.split(',')[0]),
        zone.name === 'UTC' ? [] : [`Line 3: ${note}`, `messages[1]: ${note}`],
      );
    });
  });
}

describe('a pasted time', () => {
  it('can have KST before the year', () =>
    assert.equal(parseDashboardTime('Wed Mar 04 14:05:00 KST 2026', now), Date.parse('2026-03-04T05:05Z')));

  it('is rejected with the reason', () => {
    for (const parse of [parseReadPosition, parseResetTarget]) {
      assert.throws(() => parse('may-orders-2026', '--to', now), /"orders" is not part of a date/);
      assert.throws(() => parse('2026-03-04 14:05 IST', '--to', now), /IST is ambiguous/);
    }
  });
});

describe('a date without separators', () => {
  useTimeZone('Asia/Seoul');

  it('is unclear in a field without its century, but remains a number in options and files', () => {
    for (const text of ['270304093000', '27030409300', '19990304093000']) {
      assert.equal(parseDashboardTime(text, now), undefined);
      assert.equal(parseResetTime(text, now, englishFormatter), undefined);
      assert.match(describeInvalidTime(text), /not a clear time/);
      assert.equal(parsePragma(text), Number(text));
      assert.equal(parseReadPosition(text, '--to', now).kind, 'offset');
    }
  });

  it('is a local time in a field, and an offset in an option', () => {
    for (const name of ['Messages', 'Publish', 'Reset Offsets']) {
      const times = ['20261230', '202612301405', '20261230140530'].map((text) => places[name]?.parse(text));
      const expected = ['00:00', '14:05', '14:05:30'].map((clock) => Date.parse(`2026-12-30T${clock}+09:00`));
      assert.deepEqual(times, expected, name);
      assert.equal(places[name]?.parse('202613301405'), undefined, name);
    }
    assert.equal(parseReadPosition('202612301405', '--to', now).kind, 'offset');
  });
});

describe('an option that also takes an offset', () => {
  it('does not read a subtraction as a year and a month', () => {
    for (const text of ['1500-10', '5000-1', '2000-1']) {
      assert.equal(parseOption(parseReadPosition, text), undefined, text);
      assert.equal(parseOption(parseResetTarget, text), undefined, text);
    }
  });
});

describe('a duration beyond the range of dates', () => {
  it('means the earliest date, so that it can be displayed and sent', () => {
    const time = parseOption(parseReadPosition, '999999999999d') ?? Number.NaN;
    assert.equal(new Date(time).toISOString(), '-271821-04-20T00:00:00.000Z');
  });
});

describe('a message file', () => {
  it('is rejected at the line with an ambiguous zone', async () => {
    const { error } = await readCsv('2026-03-04 14:05 GMT', '2026-03-04 14:05 CST');
    assert.match(error, /3.*CST is not a valid date.*as an offset/);
  });

  it('is rejected if it has the minimum date of a database', async () => {
    assert.match((await readCsv('0001-01-01 00:00:00')).error, /is before 1970/);
  });
});

describe('the year 0001', () => {
  it('is never 2001', () => {
    assert.equal(parseOption(parseReadPosition, '0001-01-01 00:00Z'), -62_135_596_800_000);
    for (const text of ['0001/01/01 00:00 GMT', '1 Jan 0001 00:00 +1000'])
      assert.equal(parseOption(parseReadPosition, text), undefined, text);
    assert.equal(callTimestamp('"Jan 1 0001 00:00:00 GMT"'), undefined);
  });
});

describe('timestamp() in a filter', () => {
  it('also accepts the arguments of the CEL library', () => {
    assert.equal(callTimestamp('1795356300'), 1_795_356_300_000);
    assert.equal(callTimestamp('"11/22/2026 14:05:00 GMT"'), 1_795_356_300_000);
  });
});

function parseOption(parse: typeof parseReadPosition | typeof parseResetTarget, text: string): Time {
  try {
    const position = parse(text, '--to', now);
    assert.ok(position.kind === 'time', text);
    return 'time' in position ? position.time : position.timestamp;
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

function parsePragma(text: string): Time {
  const result = readTimestamp(text);
  return 'value' in result ? result.value : undefined;
}

function callTimestamp(argument: string): Time {
  const selector = compileSelector(`timestamp(${argument})`);
  if ('error' in selector) return undefined;
  return (selector.read({} as StoredRecord) as Date | null)?.getTime();
}

function readCsv(...timestamps: readonly string[]): ReturnType<typeof readInput> {
  const rows = timestamps.map((timestamp) => `"${timestamp}",k,a`);
  return readInput(['timestamp,key,value', ...rows].join('\n'), { format: 'csv' });
}

async function parseJsonField(text: string): Promise<Time> {
  const timestamp = /^\d+$/.test(text) ? Number(text) : text;
  const { messages } = await readInput(JSON.stringify({ timestamp, value: 'a' }), { format: 'json' });
  return messages[0]?.timestamp;
}
