import assert from 'node:assert/strict';
import type { Draft } from '../../../../../src/views/dashboard/dashboardProtocol.ts';
import { SentIds } from '../../../../../src/views/dashboard/publish/sentIds.ts';
import { initialDraft } from '../../../../../webview/publish/publishState.ts';

function createOrder(id: string, eventId: number): Draft {
  return {
    ...initialDraft,
    topic: 'orders',
    key: id,
    value: `{"eventId":${eventId},"orderId":${id}}`,
    headers: [
      { key: 'order-id', value: id },
      { key: 'version', value: '7' },
    ],
    suggestedIds: [
      { field: 'key', name: 'key', id },
      { field: 'value', name: 'orderId', id },
      { field: 'headers', name: 'order-id', id },
    ],
  };
}

describe('SentIds', () => {
  const shown = createOrder('7', 7);

  function keepAfter(sent: Draft): Draft {
    const sentIds = new SentIds();
    sentIds.record(sent.topic, sent);
    return sentIds.copyInto(shown, shown.suggestedIds ?? []);
  }

  it('copies only the kept IDs from the last message', () => {
    assert.deepEqual(keepAfter(createOrder('9', 20)), createOrder('9', 7));
  });

  it('copies nothing from another topic, or if one of the IDs is missing or has another type', () => {
    for (const change of [{ topic: 'refunds' }, { value: '{}' }, { value: '{"orderId":"a"}' }, { key: '' }])
      assert.equal(keepAfter({ ...createOrder('9', 20), ...change }), shown);
  });
});
