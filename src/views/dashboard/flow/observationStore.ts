/** Stores the observations of all projects in one file, which the editor's windows and `eddy ui` share. */
import { dirname, join } from 'node:path';
import * as z from 'zod/mini';
import { TaskQueue } from '../../../base/async/taskQueue.ts';
import { errorMessage } from '../../../base/errors.ts';
import { makeDirectory } from '../../../base/files/makeDirectory.ts';
import { readSmallFile } from '../../../base/files/readSmallFile.ts';
import { replaceFile } from '../../../base/files/replaceFile.ts';
import { stat } from '../../../base/files/retryingFs.ts';
import { omitExpired } from '../../../services/flow/memory/mergeObservations.ts';
import type { Observation } from '../../../services/flow/memory/observation.ts';

/** Each format has its own file, so that different versions of Eddy do not overwrite each other's data. */
const fileName = 'observations.v1.json';
const maxFileBytes = 16_000_000;

export class ObservationStore {
  readonly #path: string;
  readonly #warn: (message: string) => void;
  #observations: readonly Observation[] = [];
  /** Identifies the version of the file that was read last. Undefined if there was no file. */
  #fileStamp: string | undefined;
  readonly #queue = new TaskQueue();

  constructor(folder: string, warn: (message: string) => void) {
    this.#path = join(folder, fileName);
    this.#warn = warn;
  }

  /** The same array until the contents change. */
  get observations(): readonly Observation[] {
    return this.#observations;
  }

  /** Reads the file if it has changed. Never rejects. */
  async reload(): Promise<void> {
    await this.#queue.run(() => this.#read());
  }

  /**
   * Applies a change to the file's latest contents, so that the changes of other windows remain.
   * @throws if the file cannot be written. The change then applies only to this process.
   */
  update(change: (stored: readonly Observation[]) => readonly Observation[]): Promise<void> {
    return this.#queue.run(async () => {
      await this.#read();
      if (this.#set(change(this.#observations))) await this.#write();
    });
  }

  /** Returns true if the contents have changed. */
  #set(observations: readonly Observation[]): boolean {
    if (JSON.stringify(observations) === JSON.stringify(this.#observations)) return false;
    this.#observations = observations;
    return true;
  }

  async #read(): Promise<void> {
    const stats = await stat(this.#path).catch(() => undefined);
    const stamp = stats && `${stats.ino} ${stats.mtimeMs} ${stats.size}`;
    if (stamp === this.#fileStamp) return;
    this.#fileStamp = stamp;
    const text = stats === undefined ? '[]' : await readSmallFile(this.#path, maxFileBytes);
    try {
      this.#set(omitExpired(parseObservations(text), Date.now()));
    } catch {
      this.#warn(`${this.#path} is damaged or unreadable. Eddy replaces it when it observes new traffic`);
    }
  }

  async #write(): Promise<void> {
    try {
      await makeDirectory(dirname(this.#path));
      await replaceFile(this.#path, JSON.stringify(this.#observations), { mode: 0o600 });
    } catch (error) {
      throw new Error(`${this.#path} cannot be written: ${errorMessage(error)}`, { cause: error });
    }
  }
}

function parseObservations(text: string): readonly Observation[] {
  const program = z.object({
    kind: z.enum(['script', 'class', 'binary']),
    path: z.string(),
    name: z.optional(z.string()),
    folder: z.string(),
  });
  const observation = z.object({
    folder: z.string(),
    program: z.optional(program),
    kind: z.enum(['group', 'client']),
    id: z.string(),
    topic: z.string(),
    match: z.enum(['process', 'assigned', 'declaredId']),
    wasInCode: z.boolean(),
    seenAt: z.int(),
  });
  return z.array(observation).parse(JSON.parse(text));
}
