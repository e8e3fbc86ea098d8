/** Tests the built extension without a workbench: the notices in the VSIX, and what activation loads. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { packageExtension } from '../../scripts/package.ts';
import { assertCompleteNotices, sharedEntryPoints } from './notices.ts';

const root = join(import.meta.dirname, '..', '..');

/** Activates the bundle with a fake of VS Code, and prints the names of the loaded bundles. */
const activation = `
const fake = require.resolve('./test/unit/ui/fakeVscode.ts');
const { stub, withStubs } = require(fake);
require('node:module').registerHooks({ resolve: (name, from, next) => next(name === 'vscode' ? fake : name, from) });
const state = withStubs({ get: (_key, fallback) => fallback });
const storageUri = { fsPath: process.argv[1] };
const context = { subscriptions: [], storageUri, globalStorageUri: storageUri, secrets: stub };
const extension = require('./dist/extension.cjs');
extension.activate(withStubs({ ...context, workspaceState: state, globalState: state }));
extension.deactivate().then(() => {
  const bundles = Object.keys(require.cache).filter((file) => file.endsWith('.cjs'));
  process.stdout.write(bundles.map((file) => path.basename(file)).join(), () => process.exit());
});
`;

describe('the built extension', () => {
  let folder = '';
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-extension-'));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it('loads no other bundle during activation', () => {
    const args = ['--input-type=commonjs', '--eval', activation, folder];
    assert.equal(execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }), 'extension.cjs');
  });

  it('has a notice in the VSIX for every bundled package, grammar and font', async function () {
    this.timeout(600_000);
    const vsix = readFileSync(await packageExtension(folder));
    const notices = readZipEntry(vsix, 'extension/dist/THIRD_PARTY_NOTICES.txt');
    const editorEntryPoints = ['src/extension.ts', 'webview/main.ts', 'webview/learn/main.ts'];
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
