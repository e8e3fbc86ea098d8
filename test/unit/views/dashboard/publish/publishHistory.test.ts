/** Tests that each cluster has its own publish history. */
import assert from 'node:assert/strict';
import { PublishedFiles } from '../../../../../src/views/dashboard/publish/publishedFiles.ts';
import { PublishHistory } from '../../../../../src/views/dashboard/publish/publishHistory.ts';

describe('PublishHistory', () => {
  it('lists and clears the sends and files of one cluster', () => {
    const local = { id: 'attached', name: 'Attached cluster', bootstrapServers: [] };
    const remote = { id: 'staging', name: 'staging', bootstrapServers: [], isRemote: true };
    const files = new PublishedFiles();
    files.add(remote, { id: 'remote file' } as never);
    const history = new PublishHistory(files, () => {});
    history.add(remote, { id: 'remote form' } as never);
    files.add(local, { id: 'local file' } as never);
    assert.deepEqual(history.list('staging'), [{ id: 'remote form' }, { id: 'remote file' }]);
    history.clear('staging');
    assert.deepEqual(history.list('staging'), []);
    assert.deepEqual(history.list('embedded'), [{ id: 'local file' }]);
  });
});
