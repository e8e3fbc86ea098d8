/**
 * Tests restoring an in-memory cluster after its window closed. A snapshot's age comes from its file time.
 */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, renameSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryPath } from '../../../../../src/base/storedData/memoryFilePaths.ts';
import { writeSaveSummary } from '../../../../../src/base/storedData/saveSummary.ts';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import { resolveDataPaths } from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import { RunTracker } from '../../../../../src/services/clusters/embedded/runTracker.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';

const hourSeconds = 60 * 60;
const options: ServerOptions = {
  ports: [9092],
  autoCreateTopics: true,
  defaultPartitions: 3,
  defaultReplicationFactor: 1,
  memoryLimitMebibytes: 1024,
  topics: [],
};

describe('RunTracker', () => {
  const root = temporaryDirectory();
  const snapshotPath = (workspace: string): string =>
    join(root(), workspace, 'eddy.eddy-kafka', 'memory', 'saved');
  let workspaceState: Map<string, unknown>;

  beforeEach(() => {
    workspaceState = new Map();
  });

  function createTracker(): RunTracker {
    return new RunTracker(resolveDataPaths(dirname(dirname(snapshotPath('a')))), {
      get: <Value>(key: string) => workspaceState.get(key) as Value | undefined,
      update: async (key, value) => void workspaceState.set(key, value),
    });
  }

  function save(workspace: string, secondsAgo: number): void {
    const modifiedAt = Date.now() / 1000 - secondsAgo;
    mkdirSync(dirname(snapshotPath(workspace)), { recursive: true });
    writeFileSync(snapshotPath(workspace), 'x');
    utimesSync(snapshotPath(workspace), modifiedAt, modifiedAt);
  }

  it('resumes the cluster if the window reopens soon', async () => {
    await createTracker().markRunning(options);
    save('a', 5);
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'fresh', options });
  });

  it('resumes the cluster from a file that could not be renamed', async () => {
    await createTracker().markRunning(options);
    save('a', 5);
    renameSync(snapshotPath('a'), `${snapshotPath('a')}.tmp`);
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'fresh', options });
  });

  it('keeps an older snapshot without resuming the cluster', async () => {
    await createTracker().markRunning(options);
    save('a', hourSeconds);
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'none' });
    assert.ok(existsSync(snapshotPath('a')));
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'none' });
  });

  it('reports the cluster as lost only if its process died before saving it', async () => {
    mkdirSync(dirname(snapshotPath('a')), { recursive: true });
    await createTracker().markRunning(options);
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'none' });
    await createTracker().markRunning(options);
    writeFileSync(join(dirname(snapshotPath('a')), '.lock'), '999999999 - -');
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'lost' });
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'none' });
    await createTracker().markRunning(options);
    await createTracker().markEnded();
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'none' });
  });

  it('reports a crash during a save, if the previous save is from a stop', async () => {
    const directory = dirname(snapshotPath('a'));
    save('a', hourSeconds);
    writeSaveSummary(directory, { savedAtMs: Date.now() - hourSeconds * 1000, cause: 'stop' });
    await createTracker().markRunning(options);
    const startedAt = new Date(Date.now() - 60_000);
    writeFileSync(join(directory, '.lock'), '999999999 - -');
    utimesSync(join(directory, '.lock'), startedAt, startedAt);
    writeFileSync(temporaryPath(snapshotPath('a')), 'part');
    assert.deepEqual(await createTracker().findPrevious(), { kind: 'lost' });
  });
});
