/** Writes, updates and removes the launchers in one folder. It never changes another program's file. */

import { lstat } from 'node:fs/promises';
import { join } from 'node:path';
import { errorCode } from '../../base/errors.ts';
import { replaceFile } from '../../base/files/replaceFile.ts';
import { mkdir, readFile, rm } from '../../base/files/retryingFs.ts';
import { createLauncherScripts, type LauncherTarget, parseEditorId } from './launcherScript.ts';

interface LauncherFile {
  readonly path: string;
  readonly text: string;
  /** Undefined if the file does not exist. Empty for a link, a folder or a large file. */
  readonly currentText: string | undefined;
}

const maxLauncherBytes = 64 * 1024;

export class LauncherFolder {
  readonly path: string;
  readonly #target: LauncherTarget;

  constructor(path: string, target: LauncherTarget) {
    this.path = path;
    this.#target = target;
  }

  /** The launcher that other programs start. */
  get commandPath(): string {
    return join(this.path, process.platform === 'win32' ? 'eddy.cmd' : 'eddy');
  }

  /** Returns the path of a file that has the name of a launcher, but is not one. */
  async findConflict(): Promise<string | undefined> {
    return (await this.#readFiles()).find((file) => file.currentText !== undefined && !isLauncher(file))
      ?.path;
  }

  /** Creates the launchers, and replaces those of any editor. */
  async install(): Promise<void> {
    await mkdir(this.path, { recursive: true });
    for (const file of await this.#readFiles())
      if (file.currentText === undefined || isLauncher(file)) await writeLauncher(file);
  }

  /** Updates the existing launchers that this editor has installed. */
  async update(): Promise<void> {
    for (const file of await this.#readFiles())
      if (parseEditorId(file.currentText ?? '') === this.#target.editorId) await writeLauncher(file);
  }

  /** Returns false if the folder has no launcher. */
  async remove(): Promise<boolean> {
    const launchers = (await this.#readFiles()).filter(isLauncher);
    for (const { path } of launchers) await rm(path, { force: true });
    return launchers.length > 0;
  }

  #readFiles(): Promise<readonly LauncherFile[]> {
    return Promise.all(
      createLauncherScripts(this.path, this.#target).map(async ({ name, text }) => {
        const path = join(this.path, name);
        return { path, text, currentText: await readCurrentText(path) };
      }),
    );
  }
}

function isLauncher({ currentText = '' }: LauncherFile): boolean {
  return parseEditorId(currentText) !== undefined;
}

async function readCurrentText(path: string): Promise<string | undefined> {
  try {
    const stats = await lstat(path);
    return stats.isFile() && stats.size <= maxLauncherBytes ? await readFile(path, 'utf8') : '';
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

/** The write is atomic, because a shell or another window can use the file at the same time. */
async function writeLauncher({ path, text, currentText }: LauncherFile): Promise<void> {
  if (text === currentText) return;
  await replaceFile(path, text, { mode: 0o755 });
}
