/** Tests how `npm start` chooses between desktop VS Code and the browser, with a stand-in for `code`. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { tryOpenDesktop } from '../../scripts/desktopCode.ts';
import type { DisplayLanguage } from '../../scripts/displayLanguage.ts';
import { offlineSettings, quietSettings } from '../../scripts/workbenchSettings.ts';
import { useFileSystemDoubles } from '../unit/fileSystemDoubles.ts';

const printVersion = (version: string): string => `[ "$5" != --version ] || echo ${version}`;
const failAt = (flag: string): string => `[ "$5" != ${flag} ] || exit 3`;

describe('desktop VS Code in npm start', () => {
  const { setPlatform } = useFileSystemDoubles();
  let profile: string;

  before(function () {
    // The stand-in is a shell script, and only Linux has variables for the display.
    if (process.platform !== 'linux') this.skip();
  });

  beforeEach(() => {
    profile = mkdtempSync(join(tmpdir(), 'eddy desktop-'));
  });

  afterEach(() => rmSync(profile, { recursive: true, force: true }));

  async function open(script: string, variables: NodeJS.ProcessEnv = {}, language: DisplayLanguage = 'en') {
    const log = join(profile, 'calls');
    writeFileSync(log, '');
    writeFileSync(join(profile, 'code'), `#!/bin/sh\necho "$*" >> "${log}"\n${script}\n`, { mode: 0o755 });
    const texts: string[] = [];
    const isOpen = await tryOpenDesktop({
      profile,
      workspace: 'shop',
      vsixFiles: ['eddy.vsix'],
      language,
      env: { PATH: profile, DISPLAY: ':0', ...variables },
      output: { write: (text) => texts.push(text) },
    });
    return { isOpen, output: texts.join(''), calls: readFileSync(log, 'utf8').split('\n').slice(0, -1) };
  }

  it("opens a temporary profile with the browser's settings and without the sign-in wizard", async () => {
    const { isOpen, calls } = await open(printVersion('1.101.0'));
    assert.equal(isOpen, true);
    const profileArgs = `--user-data-dir ${profile} --extensions-dir ${profile}/extensions`;
    assert.deepEqual(calls, [
      `${profileArgs} --version`,
      `${profileArgs} --install-extension eddy.vsix --force`,
      `${profileArgs} --skip-welcome --disable-workspace-trust --new-window --locale en shop`,
    ]);
    const settings = JSON.parse(readFileSync(join(profile, 'User', 'settings.json'), 'utf8'));
    assert.deepEqual(settings, { ...offlineSettings, ...quietSettings });
  });

  it('opens in Korean, with an empty language pack in the profile', async () => {
    const { calls } = await open(printVersion('1.101.0'), {}, 'ko');
    assert.match(calls.at(-1) ?? '', /--locale ko shop$/);
    const packs = JSON.parse(readFileSync(join(profile, 'languagepacks.json'), 'utf8'));
    assert.deepEqual(JSON.parse(readFileSync(packs.ko.translations.vscode, 'utf8')), { contents: {} });
  });

  it('opens in English if the language cannot be set', async () => {
    mkdirSync(join(profile, 'languagepacks.json'));
    const { isOpen, calls, output } = await open(printVersion('1.101.0'), {}, 'ko');
    assert.equal(isOpen, true);
    assert.match(calls.at(-1) ?? '', /--locale en shop$/);
    assert.match(output, /Using English/);
  });

  describe('on macOS', () => {
    beforeEach(() => {
      setPlatform('darwin');
      const command = join(profile, 'Applications/Visual Studio Code.app/Contents/Resources/app/bin/code');
      mkdirSync(dirname(command), { recursive: true });
      writeFileSync(command, `#!/bin/sh\necho "application $5" >> "${profile}/calls"\n`, { mode: 0o755 });
    });

    it('uses the command in the application if code is not on the PATH', async () => {
      const { isOpen, calls } = await open('', { PATH: import.meta.dirname, HOME: profile });
      assert.equal(isOpen, true);
      assert.deepEqual(calls, [
        'application --version',
        'application --install-extension',
        'application --skip-welcome',
      ]);
    });

    it('prefers the command on the PATH', async () => {
      const { calls } = await open('', { HOME: profile });
      assert.match(calls.at(-1) ?? '', /^--user-data-dir .* shop$/);
    });

    it('uses the browser if the application is missing too', async () => {
      const { isOpen, output } = await open('', { PATH: import.meta.dirname, HOME: import.meta.dirname });
      assert.equal(isOpen, false);
      assert.match(output, /the "code" command was not found/);
    });
  });

  it('accepts Wayland and an Insiders version', async () => {
    const { isOpen } = await open(printVersion('1.140.0-insider'), {
      DISPLAY: '',
      WAYLAND_DISPLAY: 'wayland-0',
    });
    assert.equal(isOpen, true);
  });

  for (const [situation, variables, reason] of [
    ['in WSL', { WSL_DISTRO_NAME: 'Ubuntu' }, /in WSL/],
    ['in a remote window', { VSCODE_IPC_HOOK_CLI: 'editor.sock' }, /in a remote window/],
    ['through SSH', { SSH_CONNECTION: '::1 50000 ::1 22' }, /through SSH/],
    ['without a display', { DISPLAY: '' }, /no display/],
    ['if code is not on the PATH', { PATH: import.meta.dirname }, /was not found/],
  ] as const) {
    it(`uses the browser ${situation}, and never runs code`, async () => {
      const { isOpen, output, calls } = await open(printVersion('1.139.1'), variables);
      assert.deepEqual({ isOpen, calls }, { isOpen: false, calls: [] });
      assert.match(output, reason);
    });
  }

  for (const [situation, script, reason, callCount] of [
    ['ignores the profile', `echo "Ignoring option 'user-data-dir'" >&2; echo 1.139.1`, /remote window/, 1],
    ['has lost its remote window', 'echo Command is only available in WSL', /remote window/, 1],
    ['is too old', printVersion('1.99.3'), /has version 1\.99\.3, and Eddy needs 1\.101\.0/, 1],
    ['does not run', 'echo missing library >&2; exit 127', /failed\.\nmissing library/, 1],
    ['rejects the extension', failAt('--install-extension'), /eddy\.vsix --force ended with exit code 3/, 2],
    ['cannot open a window', failAt('--skip-welcome'), /Command failed: code .* --new-window/, 3],
  ] as const) {
    it(`uses the browser if code ${situation}`, async () => {
      const { isOpen, output, calls } = await open(script);
      assert.deepEqual({ isOpen, callCount: calls.length }, { isOpen: false, callCount });
      assert.match(output, reason);
    });
  }
});
