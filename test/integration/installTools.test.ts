/** Tests the last step of `npm ci`. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');

describe('the installation of the development tools', () => {
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-tools-'));
    mkdirSync(join(folder, 'scripts/tools'), { recursive: true });
    writeFileSync(join(folder, 'scripts/tools/package.json'), '{ "optionalDependencies": {} }');
    writeFileSync(join(folder, 'npm.cjs'), `if (process.argv.includes('rebuild')) process.exit(1);`);
  });

  after(() => rmSync(folder, { recursive: true, force: true }));

  function installWithoutPinnedNode(ownVersion: string) {
    const setVersion = `Object.defineProperty(process.versions, 'node', { value: '${ownVersion}' })`;
    const args = ['--import', `data:text/javascript,${setVersion}`, join(root, 'scripts/tools/install.mjs')];
    const env = { npm_config_user_agent: 'npm/12.0.0', npm_execpath: 'npm.cjs' };
    return spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' });
  }

  for (const version of ['24.2.0', '26.0.0']) {
    it(`falls back to the user's Node ${version} if the download of the pinned Node fails`, () => {
      const { status, stderr } = installWithoutPinnedNode(version);
      assert.equal(status, 0, stderr);
      assert.ok(stderr.includes(`use your Node.js ${version}`), stderr);
    });
  }

  for (const version of ['22.22.0', '24.1.0']) {
    it(`reports that the user's Node ${version} is too old for the fallback`, () => {
      const { status, stderr } = installWithoutPinnedNode(version);
      assert.equal(status, 1);
      assert.match(stderr, /Node\.js 24\.2 or later/);
    });
  }

  it('locks every tool in the root node_modules, where the scripts look for it', () => {
    const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
    const nested = Object.keys(packages).filter((path) => path.startsWith('scripts/tools/node_modules/'));
    assert.deepEqual(nested, []);
  });
});
