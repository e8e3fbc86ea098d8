/** Opens desktop VS Code with a temporary profile, so that the user's own editor is not affected. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../package.json' with { type: 'json' };
import { errorMessage } from '../src/base/errors.ts';
import { type DisplayLanguage, prepareLanguage } from './displayLanguage.ts';
import { findCodeCommand } from './findCodeCommand.ts';
import { runQuietly } from './runQuietly.ts';
import { runStep, type StepOutput } from './runStep.ts';
import { shellCommand } from './shellCommand.ts';
import { offlineSettings, quietSettings } from './workbenchSettings.ts';

const minVersion = manifest.engines.vscode.replace('^', '');
const commandTimeoutMs = 60_000;
/**
 * The `code` of a remote window (VS Code's `server.cli.ts`) ignores both profile options, and would install
 * the extensions into the user's own editor. It prints one of these messages, but exits with code 0.
 */
const remoteCommandPattern = /Ignoring option '?(user-data|extensions)-dir|only available in WSL/;

interface DesktopOptions {
  /** The folder for the temporary profile. */
  readonly profile: string;
  readonly workspace: string;
  readonly vsixFiles: readonly string[];
  readonly language: DisplayLanguage;
  readonly env: NodeJS.ProcessEnv;
  readonly output: StepOutput;
}

/** Returns false, and prints the reason, if the caller must use the browser instead. */
export async function tryOpenDesktop(options: DesktopOptions): Promise<boolean> {
  try {
    checkEnvironment(options.env);
    const code = findCodeCommand(options.env);
    if (code === undefined) throw new Error('the "code" command was not found.');
    checkCommand(code, options);
    await runStep('Installing the extension', () => createProfile(code, options), options.output);
    await runStep('Starting VS Code', async () => openWindow(code, options), options.output);
    return true;
  } catch (error) {
    options.output.write(`Using the browser instead of desktop VS Code: ${errorMessage(error).trim()}\n`);
    return false;
  }
}

/** Does not run `code`, which in WSL would first download a server into the user's home folder. */
function checkEnvironment(env: NodeJS.ProcessEnv): void {
  if (env.WSL_DISTRO_NAME) throw new Error('in WSL, "code" cannot use a temporary profile.');
  if (env.VSCODE_IPC_HOOK_CLI) throw new Error('in a remote window, "code" cannot use a temporary profile.');
  if (env.SSH_CONNECTION) throw new Error('this terminal is connected through SSH.');
  if (process.platform === 'linux' && !env.DISPLAY && !env.WAYLAND_DISPLAY)
    throw new Error('this terminal has no display.');
}

function checkCommand(code: string, { profile, env }: DesktopOptions): void {
  const args = [...getProfileArguments(profile), '--version'];
  const { error, status, stdout, stderr } = spawnSync(
    ...shellCommand(code, args, { env, encoding: 'utf8', timeout: commandTimeoutMs }),
  );
  if (status !== 0) throw new Error(`"code --version" failed.\n${error?.message ?? stdout + stderr}`);
  if (remoteCommandPattern.test(stdout + stderr))
    throw new Error('"code" belongs to a remote window, and cannot use a temporary profile.');
  // If the output has no version, the installation decides: VS Code rejects an incompatible extension.
  const version = /^\d+\.\d+\.\d+/m.exec(stdout)?.[0];
  if (version !== undefined && version.localeCompare(minVersion, 'en', { numeric: true }) < 0)
    throw new Error(`"code" has version ${version}, and Eddy needs ${minVersion} or later.`);
}

async function createProfile(code: string, { profile, vsixFiles, env }: DesktopOptions): Promise<void> {
  const settings = { ...offlineSettings, ...quietSettings };
  mkdirSync(join(profile, 'User'), { recursive: true });
  writeFileSync(join(profile, 'User', 'settings.json'), JSON.stringify(settings));
  for (const vsix of vsixFiles) {
    const args = [...getProfileArguments(profile), '--install-extension', vsix, '--force'];
    await runQuietly(...shellCommand(code, args, { env, timeout: commandTimeoutMs }));
  }
}

function openWindow(code: string, { profile, workspace, language, env, output }: DesktopOptions): void {
  // Without `--skip-welcome`, a sign-in wizard covers the first window of a new profile.
  const flags = ['--skip-welcome', '--disable-workspace-trust', '--new-window'];
  // The desktop's `argv.json` is outside the profile, so only this option may set the language.
  flags.push('--locale', prepareLanguage(profile, language, output));
  const args = [...getProfileArguments(profile), ...flags, workspace];
  // The window can inherit the output streams and keep them open, so they must not be pipes.
  execFileSync(...shellCommand(code, args, { env, stdio: 'inherit' }));
}

function getProfileArguments(profile: string): string[] {
  return ['--user-data-dir', profile, '--extensions-dir', join(profile, 'extensions')];
}
