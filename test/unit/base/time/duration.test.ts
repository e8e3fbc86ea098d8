/** Every place that accepts a duration uses the same syntax, with its own limits. */
import assert from 'node:assert/strict';
import { parseReadPosition } from '../../../../src/client/consume/readPosition.ts';
import { parseClockAdvance } from '../../../../src/cluster/server/requests/duration.ts';
import { readDuration, readStep } from '../../../../src/formats/kafkaFile/steps.ts';
import { readInterval } from '../../../../src/formats/kafkaFile/values.ts';
import { parseDashboardTime } from '../../../../webview/messages/timeFormat.ts';

const now = 1_800_000_000_000;
const durations = {
  '500ms': 500,
  '1.5s': 1_500,
  '1.1s': 1_100,
  '10m': 600_000,
  '1.5h': 5_400_000,
  '1d': 86_400_000,
};

describe('durations', () => {
  for (const [text, ms] of Object.entries(durations)) {
    it(`${text} has the same meaning everywhere`, () => {
      assert.deepEqual(readInterval(text), { value: ms });
      assert.deepEqual(readDuration(text), { value: ms });
      assert.deepEqual(readStep(`wait ${text}`), { value: { verb: 'wait', ms } });
      assert.equal(parseClockAdvance(text), ms);
    });

    it(`${text} ago is the same time in the dashboard and in read --from`, () => {
      for (const typed of [text, `-${text}`, text.replace(/[a-z]/, ' $&')]) {
        assert.equal(parseDashboardTime(typed, now), now - ms, typed);
        assert.deepEqual(parseReadPosition(typed, '--from', now), { kind: 'time', time: now - ms }, typed);
      }
    });
  }

  it('rejects malformed durations everywhere', () => {
    for (const text of ['', 's', '.5s', '1.s', '1e3s', '10M', '1h30m', '+1s', '--1s', '1 0s', '5m s']) {
      assert.ok('problem' in readInterval(text) && 'problem' in readDuration(text), text);
      assert.throws(() => parseClockAdvance(text), RangeError, text);
      assert.throws(() => parseReadPosition(text, '--from', now), /expected an offset/, text);
      assert.equal(parseDashboardTime(text, now), undefined, text);
    }
  });

  it('keeps the meaning that a bare number has in each place', () => {
    assert.deepEqual([250, '250', 1.5].map(parseClockAdvance), [250, 250, 2]);
    assert.deepEqual(parseReadPosition('250', '--from', now), { kind: 'offset', offset: 250 });
    assert.deepEqual(parseReadPosition('-250', '--from', now), { kind: 'newest', count: 250 });
    assert.ok('problem' in readInterval('250') && 'problem' in readDuration('250'));
  });

  it('keeps the limits of each place', () => {
    assert.deepEqual(readDuration('0s'), { value: 0 });
    assert.ok('problem' in readDuration('25h') && 'problem' in readDuration('2d'));
    assert.ok('problem' in readInterval('0.05s') && 'problem' in readInterval('25d'));
    for (const text of ['0s', '-1s', '3654d']) assert.throws(() => parseClockAdvance(text), RangeError, text);
  });
});
