/** Tests the built extension without a workbench: the notices in the VSIX, and what activation loads. */
// @slow

import assert from 'node:assert/strict';
import { globSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { packageExtension } from '../../scripts/package.ts';
import { activateBundle } from './activateBundle.ts';
import { assertCompleteNotices, sharedEntryPoints } from './notices.ts';

describe('the built extension', () => {
  let folder = '';
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-extension-'));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it('loads no other bundle during activation', () => {
    assert.deepEqual(activateBundle(folder).bundles, ['extension.cjs']);
  });

  it('caches its compiled code after an activation, and activates with it', () => {
    const home = join(folder, 'home');
    const environment = { HOME: home, XDG_CACHE_HOME: home, LOCALAPPDATA: home };
    const listCache = () => globSync(join(home, '**/code/extension-*')).map((file) => statSync(file).mtimeMs);
    activateBundle(folder, environment);
    const written = listCache();
    assert.equal(written.length, 1);
    activateBundle(folder, environment);
    assert.deepEqual(listCache(), written);
  });

  it('has a notice in the VSIX for every bundled package, grammar and font', async function () {
    this.timeout(600_000);
    const vsix = readFileSync(await packageExtension(folder));
    const notices = readZipEntry(vsix, 'extension/dist/THIRD_PARTY_NOTICES.txt');
    const editorEntryPoints = [
      'src/extension.ts',
      'webview/main.ts',
      'webview/learn/main.ts',
      'webview/flow/picture/layoutWorker.ts',
    ];
    await assertCompleteNotices(notices, [...sharedEntryPoints, ...editorEntryPoints]);
    assert.match(notices, /codicon\.ttf.*Creative Commons Attribution 4\.0/s);
  });
});

/** An entry's local header ends with the length of the extra field, the name, and the extra field. */
function readZipEntry(zip: Buffer, name: string): string {
  const nameOffset = zip.indexOf(name);
  assert.notEqual(nameOffset, -1, `${name} is missing`);
  return inflateRawSync(zip.subarray(nameOffset + name.length + zip.readUInt16LE(nameOffset - 2))).toString();
}
