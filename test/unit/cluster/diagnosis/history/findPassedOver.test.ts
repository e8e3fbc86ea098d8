/** Tests how a missing acknowledgement differs from a slow handler, in a client that fetches ahead. */
import assert from 'node:assert/strict';
import { DeliveryLog } from '../../../../../src/cluster/diagnosis/history/deliveryLog.ts';
import { findPassedOver } from '../../../../../src/cluster/diagnosis/history/findPassedOver.ts';
import type { OffsetSpan } from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';

describe('an overdue message of a client that fetches during its handler', () => {
  it('is passed over if the commit follows a later message', () => {
    assert.deepEqual(commitAfterReceipts([0, 20]), { start: 0, end: 1 });
  });

  it('is not passed over if all later messages arrived before it became overdue', () => {
    const log = new DeliveryLog({ spanCount: 0 }, 0);
    log.addDelivery(0, 1, 0);
    log.addDelivery(1, 2, 14_000);
    assert.equal(
      findPassedOver(log, { offset: 0, at: 15_000 }, { offset: 2, at: 15_500 }, 'librdkafka'),
      undefined,
    );
  });

  it('is not passed over if it was received again after it became overdue', () => {
    assert.deepEqual(commitAfterReceipts([0, 20], 14_999), { start: 0, end: 1 });
    assert.equal(commitAfterReceipts([0, 20], 15_000), undefined);
  });

  it('is passed over alone under steady traffic, because the next messages can have waited for its handler', () => {
    assert.deepEqual(commitAfterReceipts([0, 4, 8, 12, 16, 20]), { start: 0, end: 1 });
  });
});

function commitAfterReceipts(seconds: readonly number[], repeatedAt?: number): OffsetSpan | undefined {
  const log = new DeliveryLog({ spanCount: 0 }, 0);
  for (const [offset, second] of seconds.entries()) log.addDelivery(offset, offset + 1, 1_000 * second);
  if (repeatedAt !== undefined)
    log.addRepeat({ start: 0, end: 1 }, { reason: 'restart', kind: 'attempt' }, repeatedAt);
  return findPassedOver(log, { offset: 0, at: 15_000 }, { offset: seconds.length, at: 20_500 }, 'librdkafka');
}
