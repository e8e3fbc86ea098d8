/** `npm run test:desktop`: downloads the latest desktop VS Code, and runs `smoke.ts` in a temporary profile. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  downloadAndUnzipVSCode,
  resolveCliPathFromVSCodeExecutablePath,
  runTests,
} from '@vscode/test-electron';
import { packagedVsix } from '../../scripts/package.ts';
import { runQuietly } from '../../scripts/runQuietly.ts';
import { shellCommand } from '../../scripts/shellCommand.ts';
import { prepareSmokeTest } from './prepareSmokeTest.ts';

const cachePath = join(import.meta.dirname, '..', '..', '.cache', 'desktop');
mkdirSync(cachePath, { recursive: true });
const vscodeExecutablePath = await downloadAndUnzipVSCode({ cachePath });

// The profile contains a socket, and macOS limits the path of a socket to 103 bytes.
const root = mkdtempSync(join(tmpdir(), 'eddy-'));
const userData = join(root, 'user-data');
console.log(`If the test fails, VS Code's logs remain in ${join(userData, 'logs')}`);
const { workspace, testPaths, environment, settings } = await prepareSmokeTest(root);
mkdirSync(join(userData, 'User'), { recursive: true });
writeFileSync(join(userData, 'User', 'settings.json'), JSON.stringify(settings));

const profile = ['--user-data-dir', userData, '--extensions-dir', join(root, 'extensions')];
const cli = resolveCliPathFromVSCodeExecutablePath(vscodeExecutablePath);
await runQuietly(...shellCommand(cli, [...profile, '--install-extension', packagedVsix], {}));
await runTests({
  vscodeExecutablePath,
  ...testPaths,
  extensionTestsEnv: environment,
  launchArgs: [workspace, ...profile],
});
rmSync(root, { recursive: true, force: true, maxRetries: 10 });
