/** Tests the installation and the cache folder of the browser workbench. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installShrinkwrap, removeInterruptedDownloads } from '../../scripts/codeServer.ts';

describe('the cache of the browser workbench', () => {
  let cache: string;

  before(() => {
    cache = mkdtempSync(join(tmpdir(), 'eddy-cache-'));
  });

  after(() => rmSync(cache, { recursive: true, force: true }));

  it('loses an interrupted download, but no installation and no running download', () => {
    const { pid: endedPid } = spawnSync(process.execPath, ['--version']);
    const retained = [`code-server-4.103.${endedPid}`, `code-server-4.139.1.${process.pid}`];
    for (const name of [...retained, `code-server-4.139.1.${endedPid}`])
      mkdirSync(join(cache, name, 'node_modules'), { recursive: true });
    removeInterruptedDownloads(cache);
    assert.deepEqual(readdirSync(cache).sort(), retained);
  });
});

describe('the installation of the browser workbench', () => {
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-shrinkwrap-'));
  });

  after(() => rmSync(folder, { recursive: true, force: true }));

  it('installs the version in npm-shrinkwrap.json', async () => {
    const writeJson = (path: string, value: object) =>
      writeFileSync(join(folder, path), JSON.stringify(value));
    mkdirSync(join(folder, 'package'));
    writeJson('package/package.json', { name: 'locked', version: '1.2.3' });
    execFileSync('tar', ['-czf', 'locked.tgz', 'package'], { cwd: folder });
    // Only the lockfile contains the location of the package.
    writeFileSync(join(folder, '.npmrc'), 'offline=true');
    const manifest = { engines: { node: '22' }, dependencies: { locked: '^1.0.0' } };
    writeJson('package.json', manifest);
    writeJson('npm-shrinkwrap.json', {
      lockfileVersion: 3,
      packages: { '': manifest, 'node_modules/locked': { version: '1.2.3', resolved: 'file:locked.tgz' } },
    });
    await installShrinkwrap(folder);
    assert.match(readFileSync(join(folder, 'node_modules/locked/package.json'), 'utf8'), /1\.2\.3/);
  });
});
