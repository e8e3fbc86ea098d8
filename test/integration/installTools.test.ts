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

  it('installs Node 24 and the remaining tools if the pinned Node does not start', function () {
    if (process.platform === 'win32') this.skip();
    const cwd = join(folder, 'without-libatomic');
    mkdirSync(join(cwd, 'scripts/tools'), { recursive: true });
    writeFileSync(join(cwd, 'scripts/tools/package.json'), '{ "optionalDependencies": { "tool": "1" } }');
    // Like npm, it unpacks Node without its program, and skips the tool unless that Node runs it.
    const npm = `const fs = require('node:fs');
      const write = (path, text) => {
        fs.mkdirSync(require('node:path').dirname(path), { recursive: true });
        fs.writeFileSync(path, text, { mode: 0o755 });
      };
      const program = 'node_modules/node/bin/node';
      if (process.argv.includes('install')) {
        fs.rmSync(program, { force: true });
        write('node_modules/node/version', process.argv.at(-1));
        if (process.env.IS_INSTALLED_NODE) write('node_modules/tool/package.json', '{}');
      } else if (fs.readFileSync('node_modules/node/version', 'utf8').startsWith('node@24.'))
        write(program, '#!/bin/sh\\nIS_INSTALLED_NODE=1 exec "' + process.execPath + '" "$@"');
      else write(program, '#!/bin/sh\\nexit 127');`;
    writeFileSync(join(cwd, 'npm.cjs'), npm);
    const env = { npm_config_user_agent: 'npm/10.0.0', npm_execpath: 'npm.cjs' };
    const script = join(root, 'scripts/tools/install.mjs');
    const { status, stderr } = spawnSync(process.execPath, [script], { cwd, env, encoding: 'utf8' });
    assert.equal(status, 0, stderr);
    assert.equal(spawnSync(join(cwd, 'node_modules/node/bin/node'), ['--version']).status, 0);
  });

  it('locks every tool in the root node_modules, where the scripts look for it', () => {
    const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
    const nested = Object.keys(packages).filter((path) => path.startsWith('scripts/tools/node_modules/'));
    assert.deepEqual(nested, []);
  });
});
