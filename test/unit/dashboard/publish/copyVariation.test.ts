import assert from 'node:assert/strict';
import type { Draft } from '../../../../src/dashboard/dashboardProtocol.ts';
import { CopyVariation, withKeyFromField } from '../../../../src/dashboard/publish/copyVariation.ts';
import { planProducerText } from '../../../../src/kafkaFile/producerText.ts';
import { initialDraft } from '../../../../webview/publish/publishState.ts';

function vary(fields: Partial<Draft>, copies = new CopyVariation()) {
  const draft = { ...initialDraft, topic: 'orders', ...fields };
  const planned = planProducerText(draft);
  assert.ok('plan' in planned);
  const variation = copies.plan({ draft, plan: planned.plan, functions: undefined }, undefined);
  return variation && { names: variation.names, ...variation.apply(draft) };
}

describe('CopyVariation', () => {
  it('renews an ID in the key, the value and a header, and retains references', () => {
    assert.deepEqual(
      vary({ key: '7', value: '{"customerId":7,"orderId":7}', headers: [{ key: 'order-id', value: '7' }] }),
      {
        names: ['key', 'orderId', 'order-id'],
        key: '8',
        value: '{"customerId":7,"orderId":8}',
        headers: [{ key: 'order-id', value: '8' }],
      },
    );
  });

  it('continues a counter in the next send', () => {
    const copies = new CopyVariation();
    assert.deepEqual(
      ['anna', 'anna', 'o-9', 'o-9'].map((key) => vary({ key }, copies)?.key),
      ['anna-1', 'anna-2', 'o-10', 'o-11'],
    );
  });

  it('does not change tombstones, bytes or templates', () => {
    assert.equal(vary({ key: 'o-1', tombstone: true }), undefined);
    assert.deepEqual(
      vary({ key: '99', keyFormat: 'string(hex)', value: '{"id":{{$timestamp}} }' })?.names,
      [],
    );
  });

  it('takes a followed key from the rendered value', () => {
    const text = { key: 'a', value: '{"id":"b"}', headers: [] };
    assert.equal(withKeyFromField(text, { path: 'id', isQuoted: false }).key, 'b');
  });
});
