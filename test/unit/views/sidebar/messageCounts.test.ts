/** Tests the message counts of topics. */
import assert from 'node:assert/strict';
import {
  addMessageCounts,
  explainGaps,
  messagesText,
  shortCountText,
  sumMessages,
} from '../../../../src/views/sidebar/messageCounts.ts';
import { l10n } from './support.ts';

const first = { topic: 't', partition: 0, low: 0, high: 7 };
const counts = [{ topic: 't', partition: 0, count: 4, isApproximate: false }];

describe('message counts', () => {
  it('shows the counted messages, and explains why there are more offsets', () => {
    const partitions = addMessageCounts([first], counts);
    assert.equal(messagesText(sumMessages(partitions), l10n), '4 messages');
    assert.match(explainGaps(partitions, l10n).join(), /transaction markers/);
  });

  it('shows an upper bound if a partition with offsets was not counted', () => {
    const total = (high: number) =>
      sumMessages(addMessageCounts([first, { ...first, partition: 1, high }], counts));
    assert.equal(messagesText(total(1_000), l10n), 'up to 1,004 messages');
    assert.equal(shortCountText(total(1_000)), '~1k');
    assert.equal(messagesText(total(0), l10n), '4 messages');
  });

  it('omits the deleted offsets from an upper bound', () => {
    const total = (low: number) => sumMessages(addMessageCounts([{ ...first, low }]));
    assert.equal(messagesText(total(4), l10n), 'up to 3 messages');
    assert.deepEqual(total(7), { count: 0, isApproximate: false });
  });

  it('rounds a short count down to at most four characters', () => {
    const texts = [0, 999, 1_299, 12_900, 999_999, 2_300_000].map((count) =>
      shortCountText({ count, isApproximate: false }),
    );
    assert.deepEqual(texts, ['0', '999', '1.2k', '12k', '999k', '2.3M']);
  });
});
