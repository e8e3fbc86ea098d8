/** Finds the schema files of the current folder, and reports changes of schema files. */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { walkFiles } from '../../analysis/workspace/files/walk.ts';
import type { Disposable } from '../../base/async/disposable.ts';
import { Emitter } from '../../base/async/emitter.ts';
import { Poller } from '../../base/async/poller.ts';
import { choicesPath } from '../../client/schemas/topicChoices.ts';

const maxVisitedFiles = 50_000;
const maxWalkMs = 2_000;
/** Folders are listed with blocking calls, so the walk yields to the event loop after this many files. */
const filesPerYield = 200;
const maxSchemaFiles = 500;
const schemaFilePattern = /\.(?:avsc|proto|schema\.json)$/;

/** Returns absolute paths, sorted. */
async function findSchemaFiles(folder: string): Promise<readonly string[]> {
  const files = await findFiles(folder, (path) => schemaFilePattern.test(path), maxSchemaFiles);
  return files.sort((left, right) => left.localeCompare(right));
}

/** Polls the modification times of `.eddy/schemas.json` and of the schema files, while it has listeners. */
export class SchemaFileWatcher {
  readonly #folder: string;
  readonly #changed = new Emitter<string>();
  readonly #poller = new Poller(
    () => this.#poll(),
    () => 2_000,
  );
  readonly #modifiedMsByFile = new Map<string, number | undefined>();
  #files: Promise<readonly string[]> | undefined;
  #listenerCount = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  watch(listener: (file: string) => void): Disposable {
    const subscription = this.#changed.event(listener);
    this.#listenerCount += 1;
    this.#poller.setActive(true);
    return {
      dispose: () => {
        subscription.dispose();
        this.#listenerCount -= 1;
        if (this.#listenerCount === 0) this.#poller.setActive(false);
      },
    };
  }

  /** Lists the schema files again, so that a new one is watched too. */
  list(): Promise<readonly string[]> {
    this.#files = findSchemaFiles(this.#folder);
    return this.#files;
  }

  dispose(): void {
    this.#poller.dispose();
  }

  async #poll(): Promise<boolean> {
    const choicesFile = join(this.#folder, choicesPath);
    await this.#check(choicesFile);
    // Until a file is selected in a picker or in the choices, no schema file is in use.
    if (this.#files === undefined && this.#modifiedMsByFile.get(choicesFile) !== undefined) void this.list();
    for (const file of (await this.#files) ?? []) await this.#check(file);
    return true;
  }

  async #check(file: string): Promise<void> {
    const modifiedMs = (await stat(file).catch(() => undefined))?.mtimeMs;
    const hasChanged = this.#modifiedMsByFile.has(file) && this.#modifiedMsByFile.get(file) !== modifiedMs;
    this.#modifiedMsByFile.set(file, modifiedMs);
    if (hasChanged) this.#changed.fire(file);
  }
}

/** Skips ignored files, as the linter does. In a huge folder, it returns the matches that it has reached. */
async function findFiles(folder: string, matches: (path: string) => boolean, maxFiles: number) {
  const files: string[] = [];
  const deadlineMs = performance.now() + maxWalkMs;
  let visitedCount = 0;
  for await (const path of walkFiles(folder, () => {})) {
    if (matches(path)) files.push(join(folder, path));
    visitedCount += 1;
    if (files.length === maxFiles || visitedCount === maxVisitedFiles || performance.now() > deadlineMs)
      break;
    if (visitedCount % filesPerYield === 0) await setImmediate();
  }
  return files;
}
