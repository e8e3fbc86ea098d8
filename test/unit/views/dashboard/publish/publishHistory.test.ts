/** Tests that each cluster has its own publish history. */
import assert from 'node:assert/strict';
import { PublishHistory } from '../../../../../src/views/dashboard/publish/publishHistory.ts';

describe('PublishHistory', () => {
  it('lists and clears the sends and files of one cluster', () => {
    const local = { id: 'attached', name: 'Attached cluster', bootstrapServers: [] };
    const remote = { id: 'staging', name: 'staging', bootstrapServers: [], isRemote: true };
    const history = new PublishHistory();
    history.add(remote, { id: 'remote file' } as never);
    history.add(remote, { id: 'remote form' } as never);
    history.add(local, { id: 'local file' } as never);
    assert.deepEqual(history.list('staging'), [{ id: 'remote form' }, { id: 'remote file' }]);
    history.clear('staging');
    assert.deepEqual(history.list('staging'), []);
    assert.deepEqual(history.list('embedded'), [{ id: 'local file' }]);
  });
});
