/**
 * Checks that a scan with the disk cache has the same result as one without it, and reanalyses only the files
 * that a change affects.
 */
// @slow

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ScanCache } from '../../../../../src/analysis/workspace/analysis/scanCache.ts';
import { FolderScan, type ScanProgress } from '../../../../../src/analysis/workspace/folderScan.ts';
import { producerSource, TestFolder } from '../testFolder.ts';
import { installedGrammars } from './installedGrammars.ts';

const project = {
  // A smaller folder is not cached.
  ...Object.fromEntries(Array.from({ length: 200 }, (_, id) => [`other/${id}.ts`, 'export {};\n'])),
  'alone.ts': producerSource('alone'),
  'bus.ts': `${producerSource()}export function publish(topic) { producer.send({ topic, messages: [] }); }\n`,
  'names.ts': "export const PAID = 'paid';\n",
  'till.ts': "import { publish } from './bus';\nimport { PAID } from './names';\npublish(PAID);\n",
};
const allAnalysed = ['alone.ts', 'bus.ts', 'till.ts', 'names.ts'];

describe('ScanCache', () => {
  const folder = new TestFolder();
  const cacheFolder = new TestFolder();
  const cacheFile = () => join(cacheFolder.root, readdirSync(cacheFolder.root)[0] ?? '');
  beforeEach(async () => {
    folder.create();
    cacheFolder.create();
    folder.write(project);
    assert.deepEqual(await analysedFiles(), allAnalysed);
  });
  afterEach(() => {
    folder.remove();
    cacheFolder.remove();
  });

  /** Scans as a new process would, and checks the result against a scan without the cache. */
  async function analysedFiles(build = 'build 1', directory = cacheFolder.root): Promise<readonly string[]> {
    const analysed: string[] = [];
    const cache = new ScanCache(directory, folder.root, build);
    const cached = await new FolderScan(folder.root, installedGrammars, { cache }).scan({
      progress: ({ path }) => path && analysed.push(path),
    });
    const fresh = await new FolderScan(folder.root, installedGrammars).scan();
    assert.deepEqual({ ...cached, steps: 0 }, { ...fresh, steps: 0 });
    return analysed;
  }

  it('avoids all analysis in a second scan, even if modification times have changed', async () => {
    assert.deepEqual(await analysedFiles(), []);
    for (const path of Object.keys(project)) utimesSync(join(folder.root, path), 1_000, 1_000);
    assert.deepEqual(await analysedFiles(), []);
  });

  it('reanalyses a changed constant and the file that uses it', async () => {
    folder.write({ 'names.ts': "export const PAID = 'lost';\n" });
    assert.deepEqual(await analysedFiles(), ['till.ts', 'names.ts']);
  });

  it('drops the names that were found through a deleted wrapper', async () => {
    rmSync(join(folder.root, 'bus.ts'));
    assert.deepEqual(await analysedFiles(), []);
  });

  it('reanalyses a file when a new file declares a name that it uses', async () => {
    folder.write({ 'names.ts': "export * from './more';\n" });
    await analysedFiles();
    folder.write({ 'more.ts': "export const PAID = 'settled';\n" });
    assert.deepEqual(await analysedFiles(), ['till.ts', 'more.ts']);
  });

  it('does not keep a result for content that the file had only during a scan', async () => {
    const scan = new FolderScan(folder.root, installedGrammars);
    const progress = ({ path }: ScanProgress) =>
      path === 'alone.ts' && folder.write({ 'alone.ts': producerSource('other') });
    await scan.scan({ progress });
    folder.write({ 'alone.ts': project['alone.ts'] });
    assert.equal((await scan.scan()).files[0]?.names[0]?.name, 'alone');
  });

  it('lets the next process continue a cancelled scan', async () => {
    rmSync(cacheFile());
    const controller = new AbortController();
    const cache = new ScanCache(cacheFolder.root, folder.root, 'build 1');
    const scan = new FolderScan(folder.root, installedGrammars, { cache }).scan({
      signal: controller.signal,
      progress: ({ path }) => path === 'bus.ts' && controller.abort(),
    });
    await assert.rejects(scan, { name: 'AbortError' });
    assert.deepEqual(await analysedFiles(), ['till.ts', 'names.ts']);
  });

  it('is ignored by another build', async () => {
    assert.deepEqual(await analysedFiles('build 2'), allAnalysed);
  });

  it('is ignored and replaced if it is damaged', async () => {
    const intact = readFileSync(cacheFile());
    const changed = Buffer.from(intact.toString('latin1').replace('paid', 'pain'), 'latin1');
    for (const damaged of [Buffer.alloc(0), intact.subarray(0, intact.length / 2), changed]) {
      writeFileSync(cacheFile(), damaged);
      assert.deepEqual(await analysedFiles(), allAnalysed);
    }
    assert.deepEqual(await analysedFiles(), []);
  });

  it('does not fail the scan if its directory cannot be written', async () => {
    assert.deepEqual(await analysedFiles('build 1', join(cacheFile(), 'below-a-file')), allAnalysed);
  });

  it('keeps the files of at most 20 folders', () => {
    for (let id = 0; id < 25; id += 1)
      new ScanCache(cacheFolder.root, `/project${id}`, 'build 1').save(new Map());
    assert.equal(readdirSync(cacheFolder.root).length, 20);
  });
});
