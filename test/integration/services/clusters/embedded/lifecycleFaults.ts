/** The faults for tests of the lifecycle: a port in use, a full disk, a closed window and a killed process. */
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { errorCode } from '../../../../../src/base/errors.ts';
import { createFileError, type FileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import type { TestWindow } from './testWindow.ts';

interface CapturedFile {
  readonly path: string;
  readonly bytes: Buffer;
  readonly modifiedMs: number;
}

export class LifecycleFaults {
  readonly #window: TestWindow;
  #freeBytes: number | undefined;
  #onChange: (() => void) | undefined;

  constructor(window: TestWindow, fileSystem: FileSystemDoubles) {
    this.#window = window;
    for (const name of ['write', 'writeFile', 'rename', 'rm']) {
      fileSystem.intercept(name, (call, args) => {
        this.#onChange?.();
        const [, data] = args;
        if (this.#freeBytes !== undefined && data instanceof Buffer && data.length > this.#freeBytes)
          throw createFileError('ENOSPC');
        return call(...args);
      });
    }
    fileSystem.intercept('statfs', (call, args) =>
      this.#freeBytes === undefined ? call(...args) : { bsize: 1, bavail: this.#freeBytes },
    );
  }

  /** Rejects every write of more than `freeBytes` during the action. */
  async withFullDisk<Result>(freeBytes: number, action: () => Promise<Result>): Promise<Result> {
    this.#freeBytes = freeBytes;
    try {
      return await action();
    } finally {
      this.#freeBytes = undefined;
    }
  }

  async withPortInUse<Result>(action: () => Promise<Result>): Promise<Result> {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    this.#window.settings.port = (server.address() as AddressInfo).port;
    try {
      return await action();
    } finally {
      this.#window.settings.port = 0;
      server.close();
    }
  }

  /** Closes the window when the action has made `changeCount` changes to files, or else after the action. */
  async closeDuring(changeCount: number, action: () => Promise<unknown>): Promise<void> {
    let remainingCount = changeCount;
    let closed: Promise<unknown> | undefined;
    this.#onChange = () => {
      if (remainingCount-- === 0) closed = this.#window.run('close');
    };
    await action().finally(() => {
      this.#onChange = undefined;
    });
    await closed;
    // A reload has opened a second window.
    await this.#window.run('close');
  }

  /**
   * Runs the action, closes the window, and puts the files back as they were before one of the action's changes.
   * @param progress 0 selects the state before the action, and 1 the state before its last change
   */
  async killDuring(progress: number, action: () => Promise<unknown>): Promise<void> {
    const storage = dirname(this.#window.paths.dataDirectory);
    const capture = () => ({ files: captureFiles(storage), state: new Map(this.#window.workspaceState) });
    const images = [capture()];
    this.#onChange = () => images.push(capture());
    await action().finally(() => {
      this.#onChange = undefined;
    });
    await this.#window.run('close');
    const { files, state } = images[Math.round(progress * (images.length - 1))] ?? capture();
    rmSync(storage, { recursive: true, force: true });
    for (const { path, bytes, modifiedMs } of files) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, bytes);
      utimesSync(path, modifiedMs / 1000, modifiedMs / 1000);
    }
    this.#window.workspaceState = state;
  }
}

function captureFiles(path: string): readonly CapturedFile[] {
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) return readdirSync(path).flatMap((name) => captureFiles(join(path, name)));
    return [{ path, bytes: readFileSync(path), modifiedMs: stats.mtimeMs }];
  } catch (error) {
    // The brokers also rename and delete files in the background.
    if (errorCode(error) === 'ENOENT') return [];
    throw error;
  }
}
