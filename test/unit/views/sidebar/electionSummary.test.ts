/** Tests the message that summarizes a preferred leader election. */
import assert from 'node:assert/strict';
import { localError } from '../../../../src/client/errors.ts';
import { electionSummary } from '../../../../src/views/sidebar/electionSummary.ts';
import { l10n } from './support.ts';

describe('electionSummary', () => {
  const moved = [0, 1].map((partition) => ({ topic: 'orders', partition }));
  const error = { ...localError('CLOSED', 'x'), name: 'PREFERRED_LEADER_NOT_AVAILABLE' } as never;
  const failed = (count: number) =>
    Array.from({ length: count }, (_, partition) => ({ topic: 'bills', partition, error }));

  it('reports that no election was needed', () => {
    assert.deepEqual(electionSummary({ items: [], failures: [] }, l10n), {
      text: 'Every partition already has its preferred leader.',
      isWarning: false,
    });
  });

  it('reports how many partitions changed their leader', () => {
    assert.deepEqual(electionSummary({ items: moved, failures: [] }, l10n), {
      text: 'Partitions moved back to their preferred leader: 2.',
      isWarning: false,
    });
  });

  it('lists the first few partitions whose preferred leader is unavailable', () => {
    const { text, isWarning } = electionSummary({ items: moved, failures: failed(5) }, l10n);
    assert.equal(isWarning, true);
    assert.equal(
      text,
      'Partitions moved back to their preferred leader: 2. ' +
        'The preferred leader is down or not in sync: bills-0, bills-1, bills-2 and 2 more. Start its broker, or try again when it is in sync.',
    );
  });

  it('shows the original message of other errors', () => {
    const rejected = { topic: 'orders', partition: 0, error: localError('READ_ONLY', 'No.') };
    assert.equal(electionSummary({ items: [], failures: [rejected] }, l10n).text, 'orders-0: READ_ONLY: No.');
  });
});
