/** Tests the note on hidden groups in the results of `read` and `trace`. */
import assert from 'node:assert/strict';
import { listDeliveryNotes } from '../../../../src/mcp/tools/messageDeliveries.ts';

describe('listDeliveryNotes', () => {
  it('reports hidden groups only for the deliveries of a restricted user', async () => {
    const list = (completeness: string, record: object) => {
      const metadata = async () => ({ brokers: [], completeness });
      return listDeliveryNotes({ metadata } as never, [record as never]);
    };
    const history = { deliveries: [] };
    assert.match((await list('filtered', { history })).join(), /hides groups/);
    assert.deepEqual(await list('complete', { history }), []);
    assert.deepEqual(await list('filtered', {}), []);
  });

  it('reports an incomplete list instead of failing if the cluster stops responding', async () => {
    const service = { metadata: () => Promise.reject(new Error('No broker is reachable.')) };
    const notes = await listDeliveryNotes(service as never, [{ history: { deliveries: [] } } as never]);
    assert.match(notes.join(), /^Other groups may have received/);
  });
});
