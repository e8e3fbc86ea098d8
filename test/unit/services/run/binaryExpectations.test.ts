/** Tests expectations on a topic that has values in an unknown binary format. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { parseFilter } from '../../../../src/mcp/tools/messageSupport.ts';
import { MatchCounter } from '../../../../src/services/run/expectations/matchCounter.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

const binary = Buffer.from([0x08, 0x96, 0x01, 0x10, 0x02]);
const json = Buffer.from('{"state":"open"}');
const note =
  'Binary values that may match after decoding: 2. Add "value-format:" with the format of the data.';

function countMatches(condition: string, count: number | undefined, values = [binary, json, binary]) {
  const counter = new MatchCounter(parseFilter(condition), { count, withinMs: 0 });
  for (const [offset, value] of values.entries()) counter.add(record(offset, { key: 'a', value }));
  return counter;
}

function summarize(counter: MatchCounter): readonly unknown[] {
  return [counter.isMet, ...counter.describeWarnings(englishLocalizer)];
}

describe('an expectation among binary values', () => {
  it('fails if no match is expected, but they may match', () => {
    const withoutControlBytes = Buffer.from('81a57374617465a46c6f7374', 'hex');
    for (const value of [binary, withoutControlBytes]) {
      for (const condition of [
        'key == "a" && has(value.state) && value.state == "lost"',
        'value.contains("150")',
      ]) {
        const counter = countMatches(condition, 0, [value]);
        assert.equal(counter.isMet, false, condition);
        assert.match(counter.report('t', englishLocalizer), /^The count is unknown because value is binary/);
      }
    }
  });

  it('reads the fields of JSON in another encoding', () => {
    assert.ok(countMatches('value.state == "lost"', 0, [Buffer.from('{"state":"prêt"}', 'latin1')]).isMet);
  });

  it('fails if no match is expected, but a binary key is compared with a number', () => {
    const counter = new MatchCounter(parseFilter('key == 3'), { count: 0, withinMs: 0 });
    counter.add(record(0, { key: Buffer.from('0000000000000003', 'hex'), value: json }));
    assert.match(counter.report('t', englishLocalizer), /^The count is unknown because key is binary/);
  });

  it('passes with a warning if the other messages meet its count', () => {
    assert.deepEqual(summarize(countMatches('has(value.state)', 1)), [true, note]);
  });

  it('has no warning if their content cannot change the result', () => {
    assert.deepEqual(summarize(countMatches('key == "b" && has(value.state) && value.state == "lost"', 0)), [
      true,
    ]);
    assert.deepEqual(summarize(countMatches('value == null', 0)), [true]);
    assert.deepEqual(summarize(countMatches('has(value.state)', undefined)), [true]);
  });

  it('has only one warning if no value has fields', () => {
    const warnings = countMatches('has(value.state) && value.state == "lost"', 0, [binary]).describeWarnings(
      englishLocalizer,
    );
    assert.match(warnings.join('\n'), /^Cannot filter by value.*$/);
  });
});
