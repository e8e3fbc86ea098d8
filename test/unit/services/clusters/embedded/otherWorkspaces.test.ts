/** Tests the list and the deletion of other workspaces' clusters, in a copy of VS Code's storage layout. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import {
  deleteOtherCluster,
  listOtherClusters,
  recordFolders,
} from '../../../../../src/services/clusters/embedded/otherWorkspaces.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';

describe('the clusters of other workspaces', () => {
  const root = temporaryDirectory();
  const storageOf = (workspace: string) => join(root(), 'workspaceStorage', workspace, 'eddy');
  const globalDirectory = () => join(root(), 'globalStorage', 'eddy');
  const list = (workspace: string | undefined) =>
    listOtherClusters({
      workspaceDirectory: workspace && storageOf(workspace),
      globalDirectory: globalDirectory(),
    });

  function write(directory: string, name: string, text = ''): void {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }

  it('lists them with their sizes, largest first, and omits the own one', async () => {
    write(storageOf('own'), 'cluster/node-1/a.log', 'own');
    write(storageOf('small'), 'memory/saved', 'a');
    write(storageOf('small'), 'lint-cache/index', 'not a part of the cluster');
    write(storageOf('large'), 'cluster/node-1/orders-0/a.log', 'aa');
    write(storageOf('large'), 'cluster.copying/node-1/a.log', 'aa');
    write(storageOf('large'), 'snapshots/snapshot-a.bin', 'aa');
    write(storageOf('unused'), 'folders.json');
    write(join(root(), 'workspaceStorage'), '.DS_Store');
    write(globalDirectory(), 'cluster/node-1/a.log', 'aa');
    const describe = async (workspace: string | undefined) =>
      (await list(workspace)).map(({ directory, sizeBytes }) => [directory, sizeBytes]);
    const [large, small] = [
      [storageOf('large'), 6],
      [storageOf('small'), 1],
    ];
    // VS Code adds a suffix while an earlier window locks the storage.
    for (const own of ['own', 'own-1'])
      assert.deepEqual(await describe(own), [large, [globalDirectory(), 2], small]);
    assert.deepEqual(await describe(undefined), [large, [storageOf('own'), 3], small]);
  });

  it('takes the last use from the newest file of the cluster', async () => {
    for (const [name, day] of [
      ['cluster/.summary.json', 2],
      ['cluster/node-1/orders-0/a.log', 5],
      ['snapshots/a.bin', 3],
      ['folders.json', 9],
    ] as const) {
      write(storageOf('shop'), name);
      const date = new Date(Date.UTC(2026, 0, day));
      utimesSync(join(storageOf('shop'), name), date, date);
    }
    mkdirSync(join(storageOf('unused'), 'cluster'), { recursive: true });
    const times = (await list('own')).map(({ usedAtMs }) => usedAtMs);
    assert.deepEqual(times.toSorted(), [Date.UTC(2026, 0, 5), undefined]);
  });

  it('lists nothing before the first workspace', async () => {
    assert.deepEqual(await list(undefined), []);
  });

  it('records the folders before the workspace has any storage', async () => {
    await recordFolders(storageOf('new'), [root()]);
    write(storageOf('new'), 'cluster/a.log');
    assert.deepEqual((await list('own'))[0]?.folders, [root()]);
  });

  it("names them by their recorded folders, or else by VS Code's files", async () => {
    const moved = join(root(), 'moved shop');
    for (const [index, name] of ['e', 'd', 'c', 'b', 'a'].entries())
      write(storageOf(name), 'cluster/a.log', 'a'.repeat(index));
    await recordFolders(storageOf('a-1'), [root(), moved]);
    write(storageOf('a'), '../workspace.json', '{ "workspace": "file:///untitled" }');
    write(storageOf('b'), '../workspace.json', JSON.stringify({ folder: pathToFileURL(moved).href }));
    write(storageOf('c'), '../meta.json', '{ "name": "remote shop" }');
    write(storageOf('d'), '../workspace.json', '{ "folder": "vscode-vfs://github/shop" }');
    write(storageOf('e'), 'folders.json', '{ "fol');
    assert.deepEqual(
      (await list('own')).map(({ folders, isFolderMissing }) => [folders, isFolderMissing]),
      [
        [[root(), moved], false],
        [[moved], true],
        [['remote shop'], false],
        [['vscode-vfs://github/shop'], false],
        [[], false],
      ],
    );
  });

  it('deletes the data and the snapshots of only that workspace', async () => {
    for (const name of [
      'cluster/a.log',
      'cluster.deleted/a.log',
      'memory/saved',
      'snapshots/a.bin',
      'value.txt',
    ])
      write(storageOf('shop'), name, 'a');
    write(storageOf('billing'), 'cluster/a.log');
    const [shop] = await list('own');
    assert.ok(shop);
    await deleteOtherCluster(shop, englishLocalizer);
    assert.deepEqual(readdirSync(storageOf('shop')), ['value.txt']);
    assert.deepEqual(
      (await list('own')).map(({ directory }) => directory),
      [storageOf('billing')],
    );
  });

  it('deletes nothing of a cluster that has started after the listing', async () => {
    write(storageOf('shop'), 'cluster/a.log');
    write(storageOf('shop'), 'snapshots/a.bin');
    const [shop] = await list('own');
    assert.equal(shop?.isRunning, false);
    write(storageOf('shop'), 'cluster/.lock', `${process.ppid} - -`);
    await assert.rejects(deleteOtherCluster(shop, englishLocalizer), /Another window is running/);
    assert.equal((await list('own'))[0]?.isRunning, true);
    assert.ok(existsSync(join(storageOf('shop'), 'snapshots/a.bin')));
  });
});
