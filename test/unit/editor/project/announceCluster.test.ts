/** Tests that the editor announces its cluster even if the first attempts fail. */
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { temporaryDirectory } from '../../cluster/server/storage/temporaryDirectory.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { stub, withStubs, workspace } from '../fakeVscode.ts';

const { announceCluster } = await import('../../../../src/editor/project/announceCluster.ts');

describe('announceCluster', () => {
  const clock = useFakeClock();
  const directory = temporaryDirectory();
  const originalEnvironment = process.env;

  function start(failureCount: number) {
    const warn = mock.fn();
    const metadata = mock.fn(async (): Promise<object> => {
      if (metadata.mock.callCount() < failureCount) throw new Error('timed out');
      return { clusterId: 'a' };
    });
    const service = { metadata, profile: { bootstrapServers: [] } };
    const local = withStubs({ connection: { service }, projectFile: undefined });
    return { warn, metadata, announcer: announceCluster(local as never, { warn } as never, 'window') };
  }

  beforeEach(() => {
    process.env = { ...originalEnvironment, EDDY_STATE_DIR: directory() };
    Object.assign(workspace, { workspaceFolders: [{ uri: { scheme: 'file', fsPath: directory() } }] });
    Object.assign(workspace, { isTrusted: stub });
  });

  afterEach(() => {
    process.env = originalEnvironment;
    Object.assign(workspace, { workspaceFolders: undefined });
  });

  it('retries until the cluster responds, and logs only the first failure', async () => {
    const { warn, announcer } = start(2);
    const editors = join(directory(), 'editors');
    await clock.advanceUntil(() => existsSync(editors) && readdirSync(editors).length === 1);
    announcer.dispose();
    assert.equal(warn.mock.callCount(), 1);
  });

  it('stops retrying when it is disposed', async () => {
    const { warn, metadata, announcer } = start(1);
    await clock.advanceUntil(() => warn.mock.callCount() === 1);
    announcer.dispose();
    await clock.advance(3_000);
    assert.equal(metadata.mock.callCount(), 1);
  });
});
