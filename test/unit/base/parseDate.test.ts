/** Tests that no input turns an impossible date into a day of the next month. */
import assert from 'node:assert/strict';
import { parseDate } from '../../../src/base/parseDate.ts';
import { readTimestamp } from '../../../src/formats/kafkaFile/values.ts';
import { readJsonText } from '../../../src/formats/messages/readJsonLine.ts';
import { parseTime } from '../../../webview/messages/timeFormat.ts';

describe('impossible dates', () => {
  const impossible = '2025-04-31T08:00:00Z';

  it('are rejected in every notation', () => {
    for (const text of [
      impossible,
      '2025-02-29',
      '2024-02-30 10:30',
      '2025/6/31',
      'Sep 31, 2025',
      '2025-13-30',
    ])
      assert.equal(parseDate(text), Number.NaN, text);
  });

  it('do not include the last day of a month, or a time with the same digits', () => {
    for (const text of [
      '2024-02-29',
      '2025-12-31T23:59-12:00',
      '2031-02-01T00:30:31.30+05:30',
      '30 Apr 2025',
    ])
      assert.equal(new Date(parseDate(text)).toISOString(), new Date(text).toISOString());
  });

  it('are rejected in a message file', () => {
    const result = readJsonText(`{"value":"a","timestamp":"${impossible}"}`);
    assert.deepEqual('parseError' in result && result.parseError.values, [impossible]);
  });

  it('are rejected in a .kafka file', () => {
    assert.ok('problem' in readTimestamp(impossible));
  });

  it('are rejected in Messages', () => {
    assert.equal(parseTime(impossible, 0), undefined);
  });
});
