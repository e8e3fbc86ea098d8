/** Tests which Compose file `eddy init` selects, and which files it writes. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { initFolder } from '../../../../src/cli/init/initCommand.ts';
import { checkOverride } from '../../../../src/services/project/compose/checkOverride.ts';
import { writeProjectFiles } from '../../../../src/services/project/compose/initProject.ts';
import { loadClusterFile } from '../../../../src/services/project/loadClusterFile.ts';
import { parseClusterFile } from '../../../../src/services/project/parseClusterFile.ts';
import { requireFeature } from '../../../requireFeature.ts';
import { oneBroker, useTemporaryProjects } from '../../services/project/compose/temporaryProject.ts';

describe('eddy init', () => {
  const createProject = useTemporaryProjects();
  const readContent = (root: string) =>
    parseClusterFile(readFileSync(join(root, '.eddy/cluster.json'), 'utf8')).content;

  it('writes only a small cluster file if no Compose file has Kafka', async () => {
    const root = createProject({
      'compose.yaml': 'services:\n  db: { image: postgres }',
      'node_modules/a/compose.yaml': oneBroker,
    });
    assert.match(
      await initFolder(root, []),
      /^Found no Compose file with Kafka\.\nWrote \.eddy\/cluster\.json\./,
    );
    assert.equal(readContent(root)?.brokers, 1);
    assert.equal(existsSync(join(root, '.eddy/compose.override.yaml')), false);
  });

  it('imports the nearest Compose file, and lists the others and the command', async () => {
    const root = createProject({
      'docker-compose.yml': `${oneBroker}  app: { image: shop }`,
      'ci/compose.yaml': oneBroker,
    });
    assert.match(
      await initFolder(root, []),
      /--from:\n {2}ci\/compose\.yaml\n.*-f docker-compose\.yml -f \.eddy\/compose\.override\.yaml up\n$/s,
    );
    assert.deepEqual(readContent(root)?.containers, { host: 'kafka', port: 9092 });
    assert.match(readFileSync(join(root, '.eddy/compose.override.yaml'), 'utf8'), /socat/);
  });

  it('reports a Compose file with Kafka that it cannot read', async () => {
    await assert.rejects(
      initFolder(createProject({ 'compose.yaml': `${oneBroker}  a: [` }), []),
      /invalid YAML/,
    );
  });

  it('replaces a file only with --force', async () => {
    const root = createProject({ 'a.yaml': oneBroker, '.eddy/cluster.json': '{ "brokers": 5 }' });
    await assert.rejects(initFolder(root, ['--from', 'a.yaml']), /already exists\. Use --force/);
    assert.equal(readContent(root)?.brokers, 5);
    await initFolder(root, ['--from', 'a.yaml', '--force']);
    assert.equal(readContent(root)?.brokers, 1);
  });

  for (const change of [{ brokers: 3 }, { port: 9192 }, { containers: { host: 'broker', port: 29092 } }]) {
    it(`repairs the override after the change ${JSON.stringify(change)}, and keeps the cluster file`, async () => {
      const root = createProject({ 'compose.yaml': oneBroker });
      const path = join(root, '.eddy/cluster.json');
      const check = async () => await checkOverride(await loadClusterFile(path));
      await initFolder(root, []);
      assert.equal(await check(), undefined);
      const edited = { ...readContent(root), ...change };
      writeFileSync(path, JSON.stringify(edited));
      assert.match((await check()) ?? '', /does not match.*eddy init --override-only/);
      await initFolder(root, ['--override-only']);
      assert.deepEqual([await check(), readContent(root)], [undefined, edited]);
    });
  }

  it('rejects --override-only without a Compose file or without containers', async () => {
    await assert.rejects(initFolder(createProject({}), ['--override-only']), /no Compose file/);
    const root = createProject({ 'compose.yaml': oneBroker, '.eddy/cluster.json': '{}' });
    await assert.rejects(initFolder(root, ['--override-only']), /has no "containers"/);
  });

  it('writes into new subfolders', () => {
    const root = createProject({ 'compose.yaml': oneBroker });
    writeProjectFiles(root, new Map([['.eddy/a/b/c.proto', 'text']]));
    assert.equal(readFileSync(join(root, '.eddy/a/b/c.proto'), 'utf8'), 'text');
  });

  it('does not write into a linked subfolder', function () {
    requireFeature(this, 'folderLinks');
    const root = createProject({ '../other/file': '', '.eddy/cluster.json': '{}' });
    symlinkSync(join(root, '../other'), join(root, '.eddy/link'), 'junction');
    assert.throws(
      () => writeProjectFiles(root, new Map([['.eddy/link/b/c.proto', '']])),
      /link is a symbolic link/,
    );
  });

  it('does not write through a symbolic link', async function () {
    requireFeature(this, 'folderLinks');
    const root = createProject({ '../other/cluster.json': '{}' });
    symlinkSync(join(root, '../other'), join(root, '.eddy'), 'junction');
    await assert.rejects(initFolder(root, ['--force']), /\.eddy is a symbolic link/);
  });
});
