/** Tests which sentences of the Groups view a finding replaces. */
import assert from 'node:assert/strict';
import type { FindingRow } from '../../../../src/dashboard/dashboardProtocol.ts';
import { replacesDiagnosis } from '../../../../webview/groups/describeDiagnosis.ts';

function finding(rule: string): FindingRow {
  const texts = { label: '', message: '', fix: '' };
  return { id: rule, rule, severity: 'error', subject: { role: 'consumer' }, actions: [], ...texts };
}

describe('replacesDiagnosis', () => {
  it('replaces a weaker sentence, and retains one with other information', () => {
    const stalled = { kind: 'stalled', partition: 0, consumer: 'a', waiting: 1 } as const;
    assert.equal(replacesDiagnosis([], stalled), false);
    assert.equal(replacesDiagnosis([finding('stuck-consumer')], stalled), true);
    assert.equal(replacesDiagnosis([finding('stuck-consumer')], { kind: 'rebalancing' }), false);
  });

  it('replaces the wait for a transaction only with a finding about that transaction', () => {
    const waiting = {
      kind: 'waitingForTransaction',
      partition: 0,
      transactionalId: 't',
      seconds: 30,
    } as const;
    assert.equal(replacesDiagnosis([finding('stuck-consumer')], waiting), false);
    assert.equal(replacesDiagnosis([finding('open-transaction')], waiting), true);
  });
});
