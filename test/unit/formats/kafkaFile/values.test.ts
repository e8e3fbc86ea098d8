/** Tests parsing property and pragma values, and the formats of keys and values. */

import assert from 'node:assert/strict';
import * as fastCheck from 'fast-check';
import { fillPlaceholders } from '../../../../src/base/localizer.ts';
import {
  type DataFormat,
  decodeWithFormat,
  encodeWithFormat,
  readFormat,
} from '../../../../src/formats/kafkaFile/formats.ts';
import type { KafkaFileProblem, ValueOrProblem } from '../../../../src/formats/kafkaFile/syntax.ts';
import {
  parseStartPosition,
  readAcks,
  readHeaders,
  readInterval,
  readPartition,
  readPartitions,
  readTimestamp,
} from '../../../../src/formats/kafkaFile/values.ts';

function formatProblem(problem: KafkaFileProblem): string {
  return fillPlaceholders(problem.template, ...problem.values);
}

/** Returns the value, or the message of the problem. */
function valueOrMessage<T>(result: ValueOrProblem<T>): T | string {
  return 'problem' in result ? formatProblem(result.problem) : result.value;
}

describe('readFrom', () => {
  const table: readonly (readonly [string, unknown])[] = [
    ['earliest', 'earliest'],
    ['latest', 'latest'],
    ['0', 0],
    ['42', 42],
    ['1abc', 1],
  ];
  for (const [text, expected] of table) {
    it(text, () => assert.equal(valueOrMessage(parseStartPosition(text)), expected));
  }
  for (const text of ['-1', 'abc', 'Earliest', '99999999999999999999']) {
    it(`rejects ${JSON.stringify(text)}`, () =>
      assert.match(String(valueOrMessage(parseStartPosition(text))), /" is not a valid start position\./));
  }
});

describe('readPartitions', () => {
  const table: readonly (readonly [string, readonly number[]])[] = [
    ['0', [0]],
    ['0,1', [0, 1]],
    ['0-2', [0, 1, 2]],
    ['0,2-3', [0, 2, 3]],
    [' 3 , 0 - 1 ', [0, 1, 3]],
    ['1,1,0-1', [0, 1]],
    ['2-0', []],
    ['-1', []],
    ['1-', []],
    ['1 2', [12]],
    [',', []],
  ];
  for (const [text, expected] of table) {
    it(JSON.stringify(text), () => assert.deepEqual(valueOrMessage(readPartitions(text)), expected));
  }

  it('reports an unexpected character and its position', () => {
    const result = readPartitions('0,x');
    assert.equal(valueOrMessage(result), 'Unexpected character "x" in partitions.');
    assert.ok('problem' in result && result.problem.start === 2 && result.problem.end === 3);
  });

  it('rejects a huge range without expanding it', () => {
    assert.match(
      String(valueOrMessage(readPartitions('0-999999999'))),
      /Partition 999999999 is out of range\./,
    );
  });
});

describe('readInterval', () => {
  it('parses milliseconds, seconds, minutes and hours', () => {
    assert.deepEqual(
      ['100ms', '3s', '5m', '1h'].map((text) => valueOrMessage(readInterval(text))),
      [100, 3000, 300_000, 3_600_000],
    );
  });
  for (const text of ['10x', '', 's', '3', '3 s', '0s', '-1s', '99999h', '99ms', '3 ms']) {
    it(`rejects ${JSON.stringify(text)}`, () =>
      assert.match(String(valueOrMessage(readInterval(text))), /" is not a valid interval\./));
  }
});

describe('readHeaders', () => {
  const pairs = (text: string) =>
    readHeaders(text).headers.map(({ key, value }) => `${key.text}:${value.text}`);

  it('parses comma-separated key=value pairs', () =>
    assert.deepEqual(pairs('a=1, b = 2 ,c='), ['a:1', 'b:2', 'c:']));
  it('drops items without "="', () => assert.deepEqual(pairs('a=1, b, c=3'), ['a:1', 'c:3']));
  it('separates at the first "=" only', () =>
    assert.deepEqual(pairs('e=x=y, a=b=c=, f==, g= = 1'), ['e:x=y', 'a:b=c=', 'f:=', 'g:= 1']));
  it('uses the last duplicate', () => assert.deepEqual(pairs('a=1,b=2,a=3'), ['a:3', 'b:2']));
  it('returns no headers for empty text', () => assert.deepEqual(pairs(''), []));

  it('does not split inside templates', () => {
    assert.deepEqual(pairs("a={{helpers.arrayElement(['x','y=z'])}}, b=1"), [
      "a:{{helpers.arrayElement(['x','y=z'])}}",
      'b:1',
    ]);
  });

  it('reports the ranges of dropped items', () => {
    const text = 'e=x=y, lost';
    const { dropped } = readHeaders(text);
    assert.deepEqual(
      dropped.map(({ start, end }) => text.slice(start, end)),
      ['lost'],
    );
  });
});

describe('pragma values', () => {
  it('requires a non-negative integer for @partition', () => {
    assert.equal(valueOrMessage(readPartition('2')), 2);
    for (const text of ['', '-1', '1.5', 'x', '1e9'])
      assert.match(String(valueOrMessage(readPartition(text))), /is not a valid partition\./);
  });

  it('accepts the producer acks values for @acks', () => {
    assert.deepEqual(
      ['all', '-1', '1', '0'].map((text) => valueOrMessage(readAcks(text))),
      ['all', 'all', '1', '0'],
    );
    for (const text of ['', 'ALL', '2', 'leader'])
      assert.match(String(valueOrMessage(readAcks(text))), /" is not a valid acks value\./);
  });

  it('accepts milliseconds or an ISO date with a time zone for @timestamp', () => {
    assert.equal(valueOrMessage(readTimestamp('1700000000000')), 1_700_000_000_000);
    assert.equal(valueOrMessage(readTimestamp('2026-11-02T10:00:00Z')), 1_793_613_600_000);
    assert.equal(valueOrMessage(readTimestamp('2026-11-02T10:00:00.5+09:00')), 1_793_581_200_500);
    for (const text of ['2026-11-02 10:00', '2026-11-02T10:00:00'])
      assert.match(String(valueOrMessage(readTimestamp(text))), /no time zone.*2026-11-02T10:00:00Z/);
    for (const text of ['', 'now', '2026-13-40T10:00:00Z', 'Mon']) {
      assert.match(String(valueOrMessage(readTimestamp(text))), /" is not a valid timestamp\./, text);
    }
  });
});

describe('formats', () => {
  const format = (text: string, forConsumer = false): DataFormat => {
    const result = readFormat(text, forConsumer);
    assert.ok('value' in result, text);
    return result.value;
  };
  const hex = (text: string, name: string): string => {
    const result = encodeWithFormat(text, format(name));
    return 'problem' in result ? formatProblem(result.problem) : Buffer.from(result.value).toString('hex');
  };

  const written: readonly (readonly [string, string, string])[] = [
    ['hé', 'string', '68c3a9'],
    ['hé', 'string(utf8)', '68c3a9'],
    ['hé', 'string(latin1)', '68e9'],
    ['hé', 'string( utf16le )', '6800e900'],
    ['aGk=', 'string(base64)', '6869'],
    ['6869', 'string(hex)', '6869'],
    ['68 69', 'string(hex)', '6869'],
    ['1.5', 'double', '3ff8000000000000'],
    ['1.5', 'float', '3fc00000'],
    ['-2', 'integer', 'fffffffe'],
    ['258', 'short', '0102'],
    ['9007199254740993', 'long', '0020000000000001'],
    ['-9223372036854775808', 'long', '8000000000000000'],
    ['12 apples', 'integer', '0000000c'],
  ];
  for (const [text, name, expected] of written) {
    it(`encodes ${JSON.stringify(text)} as ${name}`, () => assert.equal(hex(text, name), expected));
  }

  const invalidValues: readonly (readonly [string, string])[] = [
    ['abc', 'integer'],
    ['2147483648', 'integer'],
    ['32768', 'short'],
    ['9223372036854775808', 'long'],
    ['', 'long'],
    ['x', 'double'],
    ['6', 'string(hex)'],
    ['6g', 'string(hex)'],
    ['a*b', 'string(base64)'],
    ['한', 'string(latin1)'],
  ];
  for (const [text, name] of invalidValues) {
    it(`rejects ${JSON.stringify(text)} as ${name}`, () =>
      assert.match(hex(text, name), /" cannot be encoded as/));
  }

  it('rejects unknown formats and allows "none" only for consumers', () => {
    assert.deepEqual(format('none', true), { name: 'none' });
    assert.match(String(valueOrMessage(readFormat('none', false))), /Unknown format "none"/);
    assert.match(String(valueOrMessage(readFormat('text', true))), /Unknown format "text"\./);
  });

  it('reports the range of an unknown encoding', () => {
    const result = readFormat('string( utf7 )', false);
    assert.ok('problem' in result && result.problem.code === 'encoding');
    assert.equal('string( utf7 )'.slice(result.problem.start, result.problem.end), 'utf7');
  });

  it('reports a value of the wrong length', () => {
    const result = decodeWithFormat(Buffer.from('abc'), { name: 'long' });
    assert.equal(valueOrMessage(result), 'A long value must be 8 bytes long, but this one has 3.');
    assert.equal(valueOrMessage(decodeWithFormat(Buffer.from('abc'), { name: 'none' })), '');
  });

  it('round-trips numbers and strings', async () => {
    const roundTrip = (name: string, text: string): void => {
      const bytes = encodeWithFormat(text, format(name));
      assert.ok('value' in bytes, `${name} ${text}`);
      assert.equal(valueOrMessage(decodeWithFormat(bytes.value, format(name))), text);
    };
    await fastCheck.assert(
      fastCheck.property(
        fastCheck.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
        fastCheck.integer(),
        fastCheck.double({ noNaN: true }),
        (long, integer, double) => {
          roundTrip('long', String(long));
          roundTrip('integer', String(integer));
          roundTrip('double', String(Object.is(double, -0) ? 0 : double));
        },
      ),
    );
    await fastCheck.assert(
      fastCheck.property(fastCheck.string({ unit: 'grapheme' }), (text) => {
        roundTrip('string', text);
        roundTrip('string(utf16le)', text);
        roundTrip('string(hex)', Buffer.from(text).toString('hex'));
        roundTrip('string(base64)', Buffer.from(text).toString('base64'));
      }),
    );
  });
});
