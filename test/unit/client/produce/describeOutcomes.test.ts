import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { localError } from '../../../../src/client/errors.ts';
import { describeOutcomeLines, describeOutcomes } from '../../../../src/client/produce/describeOutcomes.ts';
import { SendError } from '../../../../src/client/produce/send/sendError.ts';

/** @param outcomes one character per message from line 11: `a` is acknowledged, `?` in doubt and `-` unsent */
function toFailure(outcomes: string) {
  const indexes = [...[...outcomes].keys()];
  const result = { topic: 't', partition: 0, offset: 0, inSync: 1, replicas: 1 };
  const acknowledged = indexes.map((index) => (outcomes[index] === 'a' ? result : undefined));
  const inDoubt = new Set(indexes.filter((index) => outcomes[index] === '?'));
  const error = new SendError(localError('NETWORK', 'Lost.'), undefined, acknowledged, inDoubt);
  return { error, lines: indexes.map((index) => index + 11) };
}

describe('the report of a failed send', () => {
  it('counts each outcome', () => {
    assert.equal(
      describeOutcomes(toFailure('a??-'), 11, 20, englishLocalizer),
      'Acknowledged: 11. Possibly stored: 2. Not sent: 7.',
    );
    assert.match(describeOutcomes(toFailure('?'), 0, undefined, englishLocalizer), /Not sent: all others/);
  });

  it('names the lines', () => {
    const locate = (outcomes: string) => describeOutcomeLines(toFailure(outcomes), englishLocalizer);
    assert.deepEqual(locate('a??-?a--'), [
      'Lines that may be stored: 12-13, 15. Sending them again can create duplicates.',
      'Lines that were not sent: 14.',
      'Nothing after line 16 was sent.',
    ]);
    assert.deepEqual(locate('--'), ['The first unsent message is in line 11.']);
    assert.equal(locate('-a'.repeat(11))[0], 'Lines that were not sent: some of 11-31.');
    assert.deepEqual(locate(''), []);
  });
});
