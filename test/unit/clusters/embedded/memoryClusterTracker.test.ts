/** What a window finds of the cluster in memory that ran when it closed: times are those of files. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  MemoryClusterTracker,
  removeExpiredMemoryFiles,
} from '../../../../src/clusters/embedded/memoryClusterTracker.ts';
import type { ServerOptions } from '../../../../src/server/control.ts';
import { temporaryDirectory } from '../../server/temporaryDirectory.ts';

const hour = 60 * 60;
const options: ServerOptions = {
  ports: [9092],
  autoCreateTopics: true,
  defaultPartitions: 3,
  defaultReplicationFactor: 1,
  memoryLimitMebibytes: 1024,
  topics: [],
};

describe('a cluster in memory whose window closed', () => {
  const root = temporaryDirectory();
  const fileOf = (workspace: string): string => join(root(), workspace, 'eddy.eddy-kafka', 'memory', 'saved');
  let remembered: Map<string, unknown>;

  beforeEach(() => {
    remembered = new Map();
  });

  function cluster(): MemoryClusterTracker {
    return new MemoryClusterTracker(fileOf('a'), {
      get: <Value>(key: string) => remembered.get(key) as Value | undefined,
      update: async (key, value) => void remembered.set(key, value),
    });
  }

  function save(workspace: string, secondsAgo: number): void {
    const at = Date.now() / 1000 - secondsAgo;
    mkdirSync(dirname(fileOf(workspace)), { recursive: true });
    writeFileSync(fileOf(workspace), 'x');
    utimesSync(fileOf(workspace), at, at);
  }

  it('goes on as it was when the window is back soon', async () => {
    await cluster().markRunning(options);
    save('a', 5);
    assert.deepEqual(await cluster().findPrevious(), { kind: 'fresh', options });
  });

  it('waits for its start when the window is back later, and is not missed twice', async () => {
    await cluster().markRunning(options);
    save('a', hour);
    assert.deepEqual(await cluster().findPrevious(), { kind: 'none' });
    assert.ok(existsSync(fileOf('a')));
    assert.deepEqual(await cluster().findPrevious(), { kind: 'none' });
  });

  it('is lost when its process died before it was written, and not when it was stopped', async () => {
    mkdirSync(dirname(fileOf('a')), { recursive: true });
    await cluster().markRunning(options);
    assert.deepEqual(await cluster().findPrevious(), { kind: 'none' });
    await cluster().markRunning(options);
    writeFileSync(join(dirname(fileOf('a')), '.lock'), '999999999 - -');
    assert.deepEqual(await cluster().findPrevious(), { kind: 'lost' });
    assert.deepEqual(await cluster().findPrevious(), { kind: 'none' });
    await cluster().markRunning(options);
    await cluster().markEnded();
    assert.deepEqual(await cluster().findPrevious(), { kind: 'none' });
  });

  it('is forgotten after a week, in all workspaces', async () => {
    save('a', 6 * 24 * hour);
    save('b', 8 * 24 * hour);
    await removeExpiredMemoryFiles(fileOf('a'));
    assert.deepEqual([existsSync(fileOf('a')), existsSync(fileOf('b'))], [true, false]);
  });
});
