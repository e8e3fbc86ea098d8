/** Tests the file that makes the forwarders' health check fail while a cluster starts. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { startupMarkerName, withStartupMarker } from '../../../../src/services/project/startupMarker.ts';
import { useTemporaryProjects } from './compose/temporaryProject.ts';

describe('withStartupMarker', () => {
  const createProject = useTemporaryProjects();
  function setUp(files: Readonly<Record<string, string>> = {}) {
    const root = createProject({ '.eddy/cluster.json': '{}', ...files });
    const file = { path: join(root, '.eddy/cluster.json'), root, content: {} };
    const startup = { file, options: { containers: { listeners: [] } }, log: assert.fail };
    return { startup, isMarked: async () => existsSync(join(root, '.eddy', startupMarkerName)) };
  }

  it('keeps the marker until the startup ends', async () => {
    const { startup, isMarked } = setUp();
    assert.deepEqual([await withStartupMarker(startup, isMarked), await isMarked()], [true, false]);
  });

  it('removes the marker of a killed process, even if the startup fails', async () => {
    const { startup, isMarked } = setUp({ [`.eddy/${startupMarkerName}`]: '' });
    await assert.rejects(
      withStartupMarker(startup, () => Promise.reject(new Error('port in use'))),
      /port in use/,
    );
    assert.equal(await isMarked(), false);
  });

  it('writes no marker for a cluster without containers', async () => {
    const { startup, isMarked } = setUp();
    assert.equal(await withStartupMarker({ ...startup, options: {} }, isMarked), false);
  });
});
