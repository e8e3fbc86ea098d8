/**
 * `npm start`: builds and packages the extension, and opens it on a sample workspace, whose cluster and
 * services run. It uses desktop VS Code if that can open a temporary profile, and otherwise the browser.
 * With `--used`, it opens the used scene of the tests. `--locale` overrides the system's language.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rm } from '../src/base/files/retryingFs.ts';
import { createUsedWorkspace } from '../test/browser/usedScene/createUsedWorkspace.ts';
import { codeServerCache, hasCodeServer, installCodeServer, installExtension, isFree } from './codeServer.ts';
import { tryOpenDesktop } from './desktopCode.ts';
import { chooseLanguage } from './displayLanguage.ts';
import { packagedVsix } from './package.ts';
import { getFolderUrl, startPrivateWorkbench } from './privateWorkbench.ts';
import { createWorkspace, packageLauncher } from './runningSample/prepare.ts';
import { runQuietly } from './runQuietly.ts';
import { runStep } from './runStep.ts';
import { quietSettings } from './workbenchSettings.ts';

const log = (line: string): void => void process.stdout.write(`${line}\n`);

const systemLocale = new Intl.DateTimeFormat().resolvedOptions().locale;
const language = chooseLanguage(process.argv.slice(2), systemLocale, process.stdout);
const root = mkdtempSync(join(tmpdir(), 'eddy-'));
const workspace = join(root, 'shop');

try {
  await runStep('Building Eddy', () => runScript('build.ts', '--production'));
  const extensions = await runStep('Packaging the extension', async () => {
    await runScript('package.ts');
    return [packagedVsix, await packageLauncher(root)];
  });
  const createSample = process.argv.includes('--used') ? createUsedWorkspace : createWorkspace;
  const port = await runStep('Creating the sample', () => createSample(workspace));
  await openSample(extensions);
  log(
    `The cluster and the sample's services run while the window is open. Kafka's address is 127.0.0.1:${port}.`,
  );
} catch (error) {
  process.stderr.write(`\n${error instanceof Error ? error.message : error}\n`);
  await rm(root, { recursive: true, force: true });
  process.exitCode = 1;
}

function runScript(name: string, ...args: string[]): Promise<void> {
  const cwd = join(import.meta.dirname, '..');
  return runQuietly(process.execPath, [join('scripts', name), ...args], { cwd });
}

async function openSample(vsixFiles: readonly string[]): Promise<void> {
  const options = {
    profile: join(root, 'desktop'),
    workspace,
    vsixFiles,
    language,
    env: process.env,
    output: process.stdout,
  };
  const isOpen = !process.argv.includes('--browser') && (await tryOpenDesktop(options));
  // `code` exits before its window appears, so it cannot report a later failure.
  // PowerShell removes an unquoted `--` from the arguments of npm.
  if (isOpen) log('\nVS Code is opening the sample. If no window appears, run: npm start "--" --browser');
  else await openInBrowser(vsixFiles);
}

async function openInBrowser(extensions: readonly string[]): Promise<void> {
  if (!hasCodeServer()) {
    log(`The first start stores VS Code for the browser (about 600 MB) in ${codeServerCache}.`);
    await runStep('Downloading VS Code', (showProgress) =>
      installCodeServer((sizeBytes) => showProgress(`${Math.round(sizeBytes / 1e6)} MB`)),
    );
  }
  await runStep('Installing the extension', () => installExtension(root, ...extensions));
  const port = Number(process.env.PORT ?? 0);
  if (port !== 0 && !(await isFree(port)))
    throw new Error(`Port ${port} is in use. Set PORT to a free port, or remove the variable.`);
  const host = await runStep('Starting VS Code', () =>
    startPrivateWorkbench(port, { root, language, settings: quietSettings, trustWorkspace: true }),
  );
  const shutDown = async (): Promise<void> => {
    await host.stop();
    await rm(root, { recursive: true, force: true });
    process.exit(0);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, shutDown);
  log(`\nOpen this page in your browser. Press Ctrl+C here to stop.\n\n  ${getFolderUrl(host, workspace)}\n`);
}
