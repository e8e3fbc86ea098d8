/** Tests that the saved clusters and the workspace state of earlier versions are read completely. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { Memento, SecretStorage } from 'vscode';
import { writeSaveSummary } from '../../../../src/base/storedData/saveSummary.ts';
import { resolveDataPaths } from '../../../../src/services/clusters/embedded/dataPaths.ts';
import { RunTracker } from '../../../../src/services/clusters/embedded/runTracker.ts';
import { Activities } from '../../../../src/services/clusters/live/activities.ts';
import { StoppedActivities } from '../../../../src/services/clusters/live/stoppedActivities.ts';
import { RemoteClusters } from '../../../../src/services/savedClusters/remoteClusters.ts';
import { SavedFilters } from '../../../../src/views/dashboard/messages/savedFilters.ts';
import { parseSavedState } from '../../../../webview/messages/savedState.ts';
import { globalStates, secrets, workspaceState } from '../../../storedData/editorState.ts';
import { unpack } from '../../../storedData/packed.ts';
import { temporaryDirectory } from '../../cluster/server/storage/temporaryDirectory.ts';

describe('editor state of earlier versions', () => {
  const directory = temporaryDirectory();

  for (const [commit, globalState] of Object.entries(globalStates)) {
    it(`connects to a cluster that ${commit} saved, with its password and CA`, async () => {
      const storage = { globalState: createMemento(globalState), secrets: createSecretStorage() };
      const remotes = new RemoteClusters(storage, undefined);
      const [saved] = remotes.list;
      assert.ok(saved);
      const { name, bootstrapServers, readOnly, security } = await remotes.loadProfile(saved);
      assert.deepEqual([name, bootstrapServers, readOnly], ['staging', ['127.0.0.1:19330'], true]);
      assert.deepEqual(security?.sasl, { mechanism: 'SCRAM-SHA-256', username: 'me', password: 'secret-pw' });
      assert.match(String(security?.tls?.ca), /BEGIN CERTIFICATE/);
    });
  }

  it('finds the in-memory cluster that ran before the update', async () => {
    unpack('format-1-memory', join(directory(), 'memory'));
    writeSaveSummary(join(directory(), 'memory'), { savedAtMs: Date.now(), cause: 'close' });
    const tracker = new RunTracker(resolveDataPaths(directory()), createMemento(workspaceState));
    const options = workspaceState['eddy.cluster.inMemory'];
    assert.deepEqual(await tracker.findPrevious(), options);
  });

  it('lists the activities that the update stopped', () => {
    const { stopped } = new StoppedActivities(new Activities(), createMemento(workspaceState));
    assert.deepEqual(stopped, workspaceState['eddy.activities']);
  });

  it('restores the Messages view and its recent filters', () => {
    const { messages } = workspaceState['eddy.panel.page'];
    assert.deepEqual(parseSavedState(messages), { ...messages, otherFilters: [], isHistogramPinned: false });
    const filters = new SavedFilters(createMemento(workspaceState), messages.query.topic);
    assert.deepEqual(filters.all, [{ name: null, filter: messages.filter }]);
  });
});

function createMemento(values: object): Memento & { setKeysForSync(): void } {
  const stored = new Map(Object.entries(values));
  return {
    keys: () => [...stored.keys()],
    get: <Value>(key: string, fallback?: Value) => (stored.get(key) ?? fallback) as Value,
    update: async (key, value) => void stored.set(key, value),
    setKeysForSync: () => undefined,
  };
}

function createSecretStorage(): SecretStorage {
  const stored = new Map(Object.entries(secrets));
  return {
    get: async (key) => stored.get(key),
    store: async (key, value) => void stored.set(key, value),
    delete: async (key) => void stored.delete(key),
    onDidChange: () => ({ dispose: () => undefined }),
  };
}
