import assert from 'node:assert/strict';
import type { Draft } from '../../../../src/dashboard/dashboardProtocol.ts';
import { CopyVariation, withKeyFromField } from '../../../../src/dashboard/publish/copyVariation.ts';
import { planProducerText } from '../../../../src/kafkaFile/producerText.ts';
import { summarizeShape, type TopicShape } from '../../../../src/messages/shape/topicShape.ts';
import { initialDraft } from '../../../../webview/publish/publishState.ts';

function vary(fields: Partial<Draft>, copies = new CopyVariation(), shape?: TopicShape) {
  const draft = { ...initialDraft, topic: 'orders', ...fields };
  const planned = planProducerText(draft);
  assert.ok('plan' in planned);
  const variation = copies.plan({ draft, plan: planned.plan, functions: undefined }, shape);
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

  it('counts each ID separately, so that a small ID stays within its type', () => {
    const copies = new CopyVariation();
    const shape = summarizeShape([], { ...initialDraft, value: '{"id":20,"eventId":1700000000005}' });
    const send = () => vary({ value: '{"id":7,"eventId":1700000000000}' }, copies, shape)?.value;
    assert.deepEqual(
      [send(), send()],
      ['{"id":21,"eventId":1700000000006}', '{"id":22,"eventId":1700000000007}'],
    );
  });

  it('does not repeat a short random ID', () => {
    const draft = { ...initialDraft, topic: 'parcels', key: 'parcel_9f3a1c' };
    const planned = planProducerText(draft);
    assert.ok('plan' in planned);
    const variation = new CopyVariation().plan(
      { draft, plan: planned.plan, functions: undefined },
      undefined,
    );
    const keys = Array.from({ length: 20_000 }, () => variation?.apply(draft).key);
    assert.equal(new Set(keys).size, keys.length);
  });

  it('retains a header that refers to something else, or equals the key by chance', () => {
    const headers = [
      { key: 'tenant-id', value: '3' },
      { key: 'version', value: '7' },
    ];
    assert.deepEqual(vary({ key: '7', headers })?.headers, headers);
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
