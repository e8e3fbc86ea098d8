/**
 * Tests that all windows of a workspace find its stored cluster, whichever storage folder VS Code assigns to
 * them.
 */
import assert from 'node:assert/strict';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import {
  listCandidateDirectories,
  resolveDataPaths,
} from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';

describe('workspace data directories', () => {
  const root = temporaryDirectory();
  const storage = (workspace: string): string => join(root(), workspace, 'eddy.eddy-kafka');
  const cluster = (workspace: string): string => join(storage(workspace), 'cluster');

  // The second ID has the format of a browser workbench.
  for (const workspace of ['0c1d2e3f4a5b6c7d8e9f0a1b2c3d4e5f', '-1f2e3d4c', '-7']) {
    it(`uses one directory for all windows of workspace ${workspace}`, async () => {
      await mkdir(cluster('another'), { recursive: true });
      for (const storageName of [workspace, `${workspace}-1`, `${workspace}-9`]) {
        assert.equal(resolveDataPaths(storage(storageName)).dataDirectory, cluster(workspace));
      }
      await mkdir(cluster(workspace), { recursive: true });
      assert.equal(resolveDataPaths(storage(`${workspace}-1`)).dataDirectory, cluster(workspace));
    });
  }

  it('finds data that an older version stored in a numbered folder', async () => {
    await mkdir(cluster('abc-2'), { recursive: true });
    for (const storageName of ['abc', 'abc-1', 'abc-2']) {
      assert.equal(resolveDataPaths(storage(storageName)).dataDirectory, cluster('abc-2'));
    }
    assert.ok(listCandidateDirectories(cluster('abc-2')).includes(cluster('abc')));
  });
});
