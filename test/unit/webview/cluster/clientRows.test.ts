/** Tests the filter and the totals of the table of clients. */
import assert from 'node:assert/strict';
import { filterClients, summarizePublishing } from '../../../../webview/cluster/clientRows.ts';
import { createClient, createWrites } from '../../cluster/diagnosis/fakeClients.ts';

describe('table of clients', () => {
  it("finds clients by topic, and hides Eddy's own clients by default", () => {
    const clients = [
      createClient('shop'),
      createClient('billing', { writes: [], reads: ['payments'] }),
      createClient('eddy', { family: 'eddy' }),
    ];
    const find = (filter: string, showsEddy: boolean) =>
      filterClients(clients, filter, showsEddy).map(({ clientId }) => clientId);
    assert.deepEqual(find('', false), ['shop', 'billing']);
    assert.deepEqual(find('PAY', false), ['billing']);
    assert.deepEqual(find('orders', true), ['shop', 'eddy']);
  });

  it('averages the batches of all topics, and lists each acks value', () => {
    const writes = [
      createWrites(),
      createWrites({ topic: 'audit', batchCount: 8, acks: 1, isIdempotent: false }),
    ];
    assert.deepEqual(summarizePublishing(createClient('shop', { writes })), {
      messagesPerSecond: 8,
      acks: '1, all',
      isIdempotent: false,
      messagesPerBatch: 4,
      bytesPerBatch: 200,
    });
    assert.equal(summarizePublishing(createClient('billing', { writes: [] })), undefined);
  });
});
