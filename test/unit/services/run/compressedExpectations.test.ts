/** Tests `@expect-none` with a gzip value that was not unpacked. */
import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { parseFilter } from '../../../../src/mcp/tools/messageSupport.ts';
import { MatchCounter } from '../../../../src/services/run/expectations/matchCounter.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

function expectNone(condition: string): readonly unknown[] {
  const counter = new MatchCounter(parseFilter(condition), { count: 0, withinMs: 0 });
  counter.add(record(0, { key: 'a', value: gzipSync('{"error":null}') }));
  return [counter.isMet, counter.undeterminedCount, ...counter.describeWarnings(englishLocalizer)];
}

describe('an expectation of no match among gzip values', () => {
  for (const condition of ['value == null', '!(null != value)', 'key == "b"']) {
    it(`is met for ${condition}, which does not depend on the content`, () => {
      assert.deepEqual(expectNone(condition), [true, 0]);
    });
  }

  for (const condition of ['has(value.error)', 'value.error == null', 'value == null || value == "b"']) {
    it(`fails for ${condition}, and names the setting that unpacks them`, () => {
      const advice = 'To unpack the value, set its format to "gzip" in .eddy/schemas.json.';
      assert.deepEqual(expectNone(condition), [false, 1, advice]);
    });
  }
});
