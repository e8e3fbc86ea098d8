/** Tests the order and the limits of the pending changes in a dialog. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { formatPendingChanges } from '../../../../../src/services/clusters/embedded/pendingChanges.ts';

function listChanges(count: number, text: string, canDeleteMessages = false) {
  return Array.from({ length: count }, () => ({ text, canDeleteMessages }));
}

describe('formatPendingChanges', () => {
  it('omits the empty lists', () => {
    const text = formatPendingChanges({ changes: listChanges(2, 'create'), notes: [] }, englishLocalizer);
    assert.equal(text, 'Changes:\n• create\n• create');
  });

  it('lists the deleting changes first and longest, and counts the rest', () => {
    const changes = [...listChanges(20, 'create'), ...listChanges(20, 'compact', true)];
    assert.deepEqual(formatPendingChanges({ changes, notes: ['shrink'] }, englishLocalizer).split('\n\n'), [
      `These changes can delete messages permanently:\n${'• compact\n'.repeat(12)}and 8 more`,
      `Other changes:\n${'• create\n'.repeat(5)}and 15 more`,
      'Cannot be applied:\n• shrink',
    ]);
  });
});
