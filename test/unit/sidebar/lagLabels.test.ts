/** Tests the labels for lag and for estimated message counts. */
import assert from 'node:assert/strict';
import { computeLag, countRemoved, totalLag } from '../../../src/client/groups/lag.ts';
import type { GroupPartition } from '../../../src/client/model.ts';
import { messagesText } from '../../../src/sidebar/labels.ts';
import { lagText, lagTooltipLines } from '../../../src/sidebar/lagLabels.ts';
import { l10n } from './support.ts';

function partition(start: number, end: number, committed: number | undefined): GroupPartition {
  const progress = { start, end, committed };
  const counted = { lag: computeLag(progress), removed: countRemoved(progress) };
  return { topic: 't', partition: 0, memberId: undefined, ...progress, ...counted };
}

describe('lag labels', () => {
  const short = (...partitions: readonly GroupPartition[]) => lagText(totalLag(partitions), l10n);

  it('formats a short label for a row', () => {
    assert.equal(short(partition(0, 100, 40)), 'lag 60');
    assert.equal(short(partition(50, 100, 0)), 'lag 50, 50 removed unread');
    assert.equal(short(partition(0, 10, 500)), 'offset beyond the end');
    assert.equal(short(partition(0, 10, 500), partition(0, 10, 7)), 'lag 3, offset beyond the end');
    assert.equal(short(partition(0, 10, undefined)), 'lag unknown');
  });

  it('shows how many partitions the lag covers while some have no leader', () => {
    const leaderless = { ...partition(0, 0, 7), end: undefined, lag: undefined };
    assert.equal(short(partition(0, 100, 40), leaderless), 'lag 60 in 1 of 2 partitions');
    assert.equal(short(leaderless), 'lag unknown');
  });

  it('explains removed messages and invalid offsets in the tooltip', () => {
    assert.deepEqual(lagTooltipLines([partition(0, 100, 40)], l10n), []);
    assert.deepEqual(lagTooltipLines([partition(50, 100, 0), partition(0, 10, 500)], l10n), [
      'Messages removed before they were read: 50.',
      'Partition 0: committed offset 500 is beyond the end, 10.',
      'auto.offset.reset determines where its consumers continue.',
    ]);
  });
});

describe('message count label', () => {
  it('shows an upper bound unless the count is zero, because offsets can have gaps', () => {
    assert.deepEqual(
      [0, 1, 1_001].map((distance) => messagesText(distance, l10n)),
      ['0 messages', 'up to 1 message', 'up to 1,001 messages'],
    );
  });
});
