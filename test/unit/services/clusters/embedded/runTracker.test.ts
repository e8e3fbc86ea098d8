/** Tests whether the cluster of the previous window starts again. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeSaveSummary } from '../../../../../src/base/storedData/saveSummary.ts';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import { resolveDataPaths } from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import { RunTracker } from '../../../../../src/services/clusters/embedded/runTracker.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';

const options: ServerOptions = {
  ports: [9092],
  autoCreateTopics: true,
  defaultPartitions: 3,
  defaultReplicationFactor: 1,
  memoryLimitMebibytes: 1024,
  topics: [],
  storage: { directory: 'cluster', flush: 'os' },
};

describe('RunTracker', () => {
  const root = temporaryDirectory();
  let tracker: RunTracker;
  let directory: string;

  beforeEach(async () => {
    const paths = resolveDataPaths(join(root(), 'workspace', 'eddy'));
    const workspaceState = new Map<string, unknown>();
    tracker = new RunTracker(paths, {
      get: <Value>(key: string) => workspaceState.get(key) as Value | undefined,
      update: async (key, value) => void workspaceState.set(key, value),
    });
    directory = paths.dataDirectory;
    mkdirSync(directory, { recursive: true });
    await tracker.markRunning(options);
  });

  it('resumes the cluster if the window reopens soon', async () => {
    writeSaveSummary(directory, { savedAtMs: Date.now(), cause: 'close' });
    assert.deepEqual(await tracker.findPrevious(), options);
  });

  it('forgets the cluster of a window that has closed long ago', async () => {
    writeSaveSummary(directory, { savedAtMs: Date.now() - 3_600_000, cause: 'close' });
    assert.equal(await tracker.findPrevious(), undefined);
    writeSaveSummary(directory, { savedAtMs: Date.now(), cause: 'close' });
    assert.equal(await tracker.findPrevious(), undefined);
  });

  it('does not resume a cluster that the user has stopped', async () => {
    writeSaveSummary(directory, { savedAtMs: Date.now(), cause: 'stop' });
    assert.equal(await tracker.findPrevious(), undefined);
  });

  it('resumes the cluster after a crash', async () => {
    writeFileSync(join(directory, '.lock'), '999999999 - -');
    assert.deepEqual(await tracker.findPrevious(), options);
  });

  it('resumes the cluster that the previous extension host is still stopping', async () => {
    writeSaveSummary(directory, { savedAtMs: 0, cause: 'close' });
    writeFileSync(join(directory, '.lock'), `${process.ppid} - -`);
    assert.deepEqual(await tracker.findPrevious(), options);
  });
});
