/** Tests which texts describe a delivery and a dead-letter link. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import {
  describeDeadLetterLink,
  describeDelivery,
  describeDeliveryState,
  describeInference,
} from '../../../../../src/cluster/diagnosis/history/describeDelivery.ts';
import type {
  GroupDelivery,
  RepeatReason,
} from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';

const l10n = { ...englishFormatter, time: (at: number) => `${at} s` };

function repeated(reason: RepeatReason, count = 2, isShared?: true): Partial<GroupDelivery> {
  return { count, repeat: { reason, at: 2, isShared } };
}

const cases: readonly (readonly [Partial<GroupDelivery>, RegExp])[] = [
  [{ state: 'waiting', count: 0 }, /^waiting: $/],
  [{ receivedAt: 1 }, /^received: Received at 1 s\.$/],
  [{ state: 'committed', committedAt: 3 }, /^committed: Committed past it at 3 s\.$/],
  [{ state: 'skipped', count: 0 }, /^skipped without being received/],
  [{ state: 'waiting', gap: 'notRecorded' }, /^not committed: .*reports only offsets/],
  [{ state: 'unknown', gap: 'beyondHistory' }, /^unknown: .*does not reach back/],
  [{ state: 'unknown', gap: 'ambiguousClient' }, /its own client\.id/],
  [repeated('seek'), /^received 2 times: Received again at 2 s, after a seek\. A single seek/],
  [repeated('seek', 3), /^received 3 times: .*after a seek\.$/],
  [repeated('seek', 3, true), /^received 3 times \(may not have failed\): .*another partition/],
  [repeated('sessionTimeout', 2, true), /^received 2 times: .*after a session timeout/],
  [repeated('backoff'), /^received: .*normal wait on a retry topic\.$/],
  [repeated('rebalance'), /^received: .*after a rebalance\. Consumers fetch ahead/],
  [{ ...repeated('rebalance'), isExceptional: true }, /^received 2 times: .*after a rebalance\.$/],
  [repeated('sessionTimeout'), /may have been handled only once\.$/],
  [{ ...repeated('sessionTimeout'), isExceptional: true }, /after a session timeout\.$/],
  [{ count: 2, repeat: { reason: 'restart', at: 2, failedBroker: 3 } }, /^received 2 times: .*broker 3\.$/],
  [{ count: 2, repeat: { reason: 'seek', at: 2, failedBroker: 3 } }, /broker 3\.$/],
  [{ ...repeated('seek', 3), state: 'committed' }, /^committed after 3 deliveries:/],
  [{ state: 'committed', wasPassedOver: true }, /^committed only with a later message: $/],
  [{ state: 'skipped' }, /^skipped by an offset reset/],
  [repeated('pollTimeout'), /exceeded max\.poll\.interval\.ms/],
  [repeated('restart'), /^received: .*after a consumer restart/],
  [repeated('offsetReset'), /after an offset reset/],
  [repeated('unknown'), /for an unknown reason/],
];

describe('describeDelivery', () => {
  for (const [changes, expected] of cases) {
    it(`describes ${JSON.stringify(changes)}`, () => {
      const delivery: GroupDelivery = {
        group: 'a',
        state: 'received',
        count: 1,
        isExceptional: false,
        ...changes,
      };
      assert.match(`${describeDeliveryState(delivery, l10n)}: ${describeDelivery(delivery, l10n)}`, expected);
    });
  }

  it('names the kind of a copy, and the evidence for an inferred link', () => {
    const links = [
      { kind: 'deadLetter', inferredFrom: undefined },
      { kind: 'retry', inferredFrom: 'value' },
      { kind: 'unknown', inferredFrom: 'position' },
      { kind: 'deadLetter', inferredFrom: 'time' },
    ] as const;
    assert.deepEqual(
      links.map((link) => describeDeadLetterLink(link, l10n) + describeInference(link, l10n)),
      [
        'Dead letter',
        'Retry copy (inferred from an identical value)',
        'Copy after a failure (topic inferred from its name)',
        'Dead letter (inferred from its time)',
      ],
    );
  });
});
