/** Tests that local time follows the zone that the caller passes, whatever the zone of the process. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { createFormattingLocalizer } from '../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { parseTime } from '../../../../src/base/time/parseTime.ts';
import { toDateTimeText } from '../../../../src/base/time/timeText.ts';
import { findTimeZone, type Zone } from '../../../../src/base/time/timeZone.ts';
import { compileSelector } from '../../../../src/formats/messages/filter/expression.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { useTimeZone } from './useTimeZone.ts';

const now = Date.parse('2026-11-22T20:00Z');
const read = (text: string, zone: Zone): string =>
  new Date(parseTime(text, { zone, now }) ?? Number.NaN).toISOString().slice(0, 16);

function confirm(zone: Zone): string {
  const zones = { getLocalZone: () => zone, getShownZone: () => zone };
  return createFormattingLocalizer(englishLocalizer, 'en', zones).zonedDateTime(now);
}

describe('the time zone of a page', () => {
  describe('with the process in UTC', () => {
    useTimeZone('UTC');
    const seoul = findTimeZone('Asia/Seoul');

    it('applies to each notation without a zone', () => {
      for (const text of ['2026-11-23 14:05', '14:05', '23 Nov 2026 14:05', '2026/11/23 14:05'])
        assert.equal(read(text, seoul), '2026-11-23T05:05', text);
      assert.equal(read('2026-11-23 14:05Z', seoul), '2026-11-23T14:05');
    });

    it('is named in a confirmation', () => {
      assert.equal(confirm(seoul), '2026-11-23 05:00:00 Asia/Seoul');
    });

    it('is replaced by the zone of the process if it is unknown or missing', () => {
      for (const name of ['Etc/Unknown', ''])
        assert.equal(confirm(findTimeZone(name)), '2026-11-22 20:00:00 UTC');
    });

    it('applies to timestamp() in an expression, also inside a loop', () => {
      for (const text of [
        'timestamp("2026-11-23 05:00")',
        'timestamp("11/23/2026 05:00:00 AM")',
        '["2026-11-23 05:00"].map(text, timestamp(text))[0]',
      ]) {
        const selectors = [seoul, findTimeZone('Europe/Berlin')].map((zone) => compileSelector(text, zone));
        const times = selectors.map((selector) => 'read' in selector && selector.read({} as StoredRecord));
        assert.deepEqual(times, [new Date(now), new Date('2026-11-23T04:00Z')], text);
      }
    });
  });

  for (const name of ['America/New_York', 'Australia/Lord_Howe', 'Asia/Kathmandu'])
    describe(name, () => {
      useTimeZone(name);

      it('gives the same results as a process in that zone, also around clock changes', async () => {
        const pageZone = findTimeZone(name);
        const changes = ['2026-03-08', '2026-04-05', '2026-10-04', '2026-11-01'].map(Date.parse);
        const quarters = fc.integer({ min: -60, max: 60 });
        const property = fc.property(fc.constantFrom(...changes), quarters, (day, quarter) => {
          const at = day + quarter * 900_000;
          const convert = (zone: Zone): readonly string[] => [
            read(toDateTimeText(at, 'utc'), zone),
            toDateTimeText(at, zone),
          ];
          assert.deepEqual(convert(pageZone), convert('process'));
        });
        await fc.assert(property, { seed: 1, numRuns: 1_000 });
      });
    });
});
