/** The commands that install and uninstall `eddy` for shells outside the editor. */
import { existsSync, realpathSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import * as vscode from 'vscode';
import type { Handlers } from '../commands/register.ts';
import { showNotice, showStatus } from '../common/showNotice.ts';
import type { LauncherFolder } from './launcherFolder.ts';

const isWindows = process.platform === 'win32';
const programNames = isWindows ? ['eddy.exe', 'eddy.cmd', 'eddy.bat', 'eddy.ps1'] : ['eddy'];

/** @param folder the user's `~/.local/bin` */
export function installCommands(folder: LauncherFolder, environment = process.env) {
  return {
    async 'eddy.commandLine.install'() {
      const conflict = await folder.findConflict();
      if (conflict !== undefined)
        throw new Error(
          vscode.l10n.t(
            'The command was not installed, because {0} exists and this extension did not create it. Rename or delete that file, and try again.',
            conflict,
          ),
        );
      await folder.install();
      void reportInstallation(folder.path, environment);
    },
    async 'eddy.commandLine.uninstall'() {
      showStatus(
        (await folder.remove())
          ? vscode.l10n.t("Removed the 'eddy' command from {0}.", folder.path)
          : vscode.l10n.t("This extension has not installed an 'eddy' command in {0}.", folder.path),
      );
    },
  } satisfies Handlers;
}

async function reportInstallation(
  folder: string,
  { PATH = '', SHELL = '' }: NodeJS.ProcessEnv,
): Promise<void> {
  const entries = PATH.split(delimiter).filter((entry) => isAbsolute(entry));
  const index = entries.findIndex((entry) => isSameFolder(entry, folder));
  if (index < 0) return await reportMissingPathEntry(folder, SHELL);
  const other = entries
    .slice(0, index)
    .flatMap((entry) => programNames.map((name) => join(entry, name)))
    .find(existsSync);
  if (other === undefined) showStatus(vscode.l10n.t("Installed the 'eddy' command in {0}.", folder));
  else
    void showNotice(
      'warning',
      vscode.l10n.t(
        "Installed the 'eddy' command in {0}, but shells run {1}, which is earlier on your PATH. Remove that program, or change the order of your PATH.",
        folder,
        other,
      ),
    );
}

async function reportMissingPathEntry(folder: string, shell: string): Promise<void> {
  const { message, text } = describePathChange(folder, shell);
  const copy = vscode.l10n.t('Copy');
  const choice = await showNotice(
    'warning',
    `${vscode.l10n.t("Installed the 'eddy' command in {0}, but this folder is not on your PATH.", folder)} ${message}`,
    copy,
  );
  if (choice === copy) await vscode.env.clipboard.writeText(text);
}

/** Returns the instruction, and the text that the user has to paste. */
function describePathChange(folder: string, shell: string) {
  if (isWindows) {
    const message = vscode.l10n.t(
      'Search the Start menu for "Edit environment variables for your account", add the folder to Path, and open a new terminal.',
    );
    return { message, text: folder };
  }
  const text = 'export PATH="$PATH:$HOME/.local/bin"';
  const profiles = { zsh: '~/.zshrc', fish: '~/.config/fish/config.fish', bash: '~/.bashrc' };
  // Terminals on macOS start login shells, which do not read `.bashrc`.
  if (process.platform === 'darwin') profiles.bash = '~/.bash_profile';
  const profile = Object.entries(profiles).find(([name]) => shell.endsWith(name))?.[1] ?? '~/.profile';
  return {
    message: vscode.l10n.t('Add this line to {0}, and open a new terminal: {1}', profile, text),
    text,
  };
}

function isSameFolder(first: string, second: string): boolean {
  try {
    return realpathSync.native(first) === realpathSync.native(second);
  } catch {
    // The PATH often lists folders that do not exist.
    return false;
  }
}
