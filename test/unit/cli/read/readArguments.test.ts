/** Tests the parsing of the arguments of `eddy read`. */
import assert from 'node:assert/strict';
import { UsageError } from '../../../../src/base/errors.ts';
import { parseReadArguments } from '../../../../src/cli/read/readArguments.ts';

const now = new Date(2026, 10, 22, 14, 7).getTime();
const parse = (...args: readonly string[]) => parseReadArguments(['orders', ...args], now);
const localTime = (...parts: [number, number, number, number?, number?]): object => ({
  kind: 'time',
  time: new Date(parts[0], parts[1] - 1, parts[2], parts[3] ?? 0, parts[4] ?? 0).getTime(),
});

describe('parseReadArguments', () => {
  it('requires only a topic', () => {
    const { topics, from, to, partitions, tests, max, follow, format } = parse();
    assert.deepEqual(
      [topics, from.kind, to.kind, partitions, tests, max, follow, format],
      [['orders'], 'earliest', 'latest', undefined, [], Number.POSITIVE_INFINITY, false, 'text'],
    );
  });

  it('joins repeated partitions, and rejects a second key', () => {
    assert.deepEqual(parse('--partition', '4', '--partition', '0-1').partitions, new Set([4, 0, 1]));
    assert.throws(() => parse('--key', 'a', '--key', 'b'), /takes one key/);
  });

  it('requires each repeated condition, and names an invalid one', () => {
    const { where } = parse('--where', 'offset < 1 || offset > 8 // ends', '--where', 'size > 0');
    assert.equal(where, '(offset < 1 || offset > 8 // ends\n) && (size > 0)');
    assert.throws(
      () => parse('--where', 'true) || (true', '--where', 'false'),
      /--where true\) \|\| \(true:/,
    );
  });

  it('parses --from as an offset, a time or a number of newest messages', () => {
    const positions: readonly (readonly [string, object])[] = [
      ['latest', { kind: 'latest' }],
      ['7', { kind: 'offset', offset: 7 }],
      ['-100', { kind: 'newest', count: 100 }],
      ['-10m', { kind: 'time', time: now - 600_000 }],
      ['-2d', { kind: 'time', time: now - 172_800_000 }],
      ['1790000000000', { kind: 'time', time: 1_790_000_000_000 }],
      ['2026-11-02', localTime(2026, 11, 2)],
      ['2026-11-02 09:30', localTime(2026, 11, 2, 9, 30)],
      ['2026-11-02T09:30', localTime(2026, 11, 2, 9, 30)],
      ['09:30', localTime(2026, 11, 22, 9, 30)],
      ['2026-11-02T09:30:15.5Z', { kind: 'time', time: Date.UTC(2026, 10, 2, 9, 30, 15, 500) }],
      ['2026-11-02T09:30+09:00', { kind: 'time', time: Date.UTC(2026, 10, 2, 0, 30) }],
    ];
    for (const [text, position] of positions) {
      assert.deepEqual(parse('--from', text).from, position, text);
      assert.deepEqual(parse(`--from=${text}`).from, position, text);
    }
  });

  it('parses single partitions and partition ranges', () => {
    assert.deepEqual([...(parse('--partition', '0,2-4').partitions ?? [])], [0, 2, 3, 4]);
  });

  it('rejects invalid arguments with a reason', () => {
    const invalidArguments: readonly (readonly [readonly string[], RegExp])[] = [
      [['--follow', '--latest-per-key'], /cannot be combined/],
      [['--from', 'yesterday'], /--from yesterday: expected/],
      [['--from', '2026-13-40'], /expected/],
      [['--from', '2026-02-30'], /expected/],
      [['--to', '-5'], /--to -5/],
      [['--follow', '--to', '5'], /--follow/],
      [['--partition', '3-1'], /--partition/],
      [['--max', '0'], /--max/],
      [['--format', 'xml'], /text or json or csv/],
      [['--where', 'value.'], /--where/],
      [['--where', '1 + 1'], /true or false/],
      [['--nope'], /--nope/],
    ];
    for (const [args, expectedMessage] of invalidArguments) {
      const isExpectedError = (error: unknown): boolean =>
        error instanceof UsageError && expectedMessage.test(error.message);
      assert.throws(() => parse(...args), isExpectedError, args.join(' '));
    }
    assert.throws(() => parseReadArguments([], now), /requires a topic/);
  });
});
