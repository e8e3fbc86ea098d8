/** Tests that local time follows the zone of the page, whatever the zone of the process. */
import assert from 'node:assert/strict';
import fc from 'fast-check';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { findTimeZone, setPageTimeZone } from '../../../../src/base/time/pageTimeZone.ts';
import { parseTime } from '../../../../src/base/time/parseTime.ts';
import { toDateTimeText } from '../../../../src/base/time/timeText.ts';
import { createTimestampFunction } from '../../../../src/formats/messages/filter/timestampFunction.ts';
import { useTimeZone } from './useTimeZone.ts';

const now = Date.parse('2026-11-22T20:00Z');
const read = (text: string): string =>
  new Date(parseTime(text, { zone: 'local', now }) ?? Number.NaN).toISOString().slice(0, 16);

describe('the time zone of the page', () => {
  afterEach(() => setPageTimeZone(undefined));

  describe('with the process in UTC', () => {
    useTimeZone('UTC');
    beforeEach(() => setPageTimeZone(findTimeZone('Asia/Seoul')));

    it('applies to each notation without a zone', () => {
      for (const text of ['2026-11-23 14:05', '14:05', '23 Nov 2026 14:05', '2026/11/23 14:05'])
        assert.equal(read(text), '2026-11-23T05:05', text);
      assert.equal(read('2026-11-23 14:05Z'), '2026-11-23T14:05');
    });

    it('is named in a confirmation', () => {
      assert.equal(englishFormatter.zonedDateTime(now), '2026-11-23 05:00:00 Asia/Seoul');
    });

    it('is replaced by the zone of the process if it is unknown', () => {
      setPageTimeZone(findTimeZone('Etc/Unknown'));
      assert.equal(englishFormatter.zonedDateTime(now), '2026-11-22 20:00:00 UTC');
    });

    it('stays with a filter when another page connects', () => {
      const timestamp = createTimestampFunction((text) => new Date(String(text)));
      setPageTimeZone(findTimeZone('Europe/Berlin'));
      for (const text of ['2026-11-23 05:00', '11/23/2026 05:00:00 AM'])
        assert.deepEqual(timestamp(text), new Date(now), text);
    });
  });

  for (const name of ['America/New_York', 'Australia/Lord_Howe', 'Asia/Kathmandu'])
    describe(name, () => {
      useTimeZone(name);

      it('gives the same results as a process in that zone, also around clock changes', () => {
        const zone = findTimeZone(name);
        const changes = ['2026-03-08', '2026-04-05', '2026-10-04', '2026-11-01'].map(Date.parse);
        const quarters = fc.integer({ min: -60, max: 60 });
        const property = fc.property(fc.constantFrom(...changes), quarters, (day, quarter) => {
          const at = day + quarter * 900_000;
          const convert = (): readonly string[] => [
            read(toDateTimeText(at, true)),
            toDateTimeText(at, false),
          ];
          setPageTimeZone(undefined);
          const expected = convert();
          setPageTimeZone(zone);
          assert.deepEqual(convert(), expected);
        });
        fc.assert(property, { seed: 1, numRuns: 1_000 });
      });
    });
});
