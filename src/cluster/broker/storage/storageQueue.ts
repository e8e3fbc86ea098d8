/**
 * The pending file operations of all brokers, as an ordered list of steps.
 *
 * Consecutive operations on user topics form one step, with one sequence of operations per directory. These
 * sequences can run concurrently, because the logs are independent and none of the writes has been
 * acknowledged.
 *
 * Every other operation is a separate step. The metadata log and the coordinator logs determine how the other
 * logs are interpreted, so writes to them must stay in global order.
 */
import { logStartCheckpointName } from './nodeDirectory.ts';
import { epochCheckpointName } from './partitionDirectory.ts';
import type { Storage, SyncScope } from './storage.ts';

export type FileOperation =
  | { readonly kind: 'append'; readonly path: string; readonly parts: Buffer[] }
  | { readonly kind: 'truncate'; readonly path: string; readonly size: number }
  | { readonly kind: 'replace'; readonly path: string; readonly bytes: Buffer }
  | { readonly kind: 'remove'; readonly path: string }
  | { readonly kind: 'rename'; readonly path: string; readonly to: string }
  | { readonly kind: 'requireFlush'; readonly path: string }
  | { readonly kind: 'sync'; readonly path: string; readonly scope: SyncScope };

/**
 * A list of operation sequences. The sequences can run concurrently, but the operations within each one must
 * run in order.
 */
export type StorageStep = readonly (readonly FileOperation[])[];

interface PendingStep {
  /** Undefined in a step with a single operation. */
  readonly sequencesByDirectory: Map<string, FileOperation[]> | undefined;
  readonly sequences: FileOperation[][];
}

export class StorageQueue {
  /** The number of operations that have been performed. The owner of the queue updates it. */
  writtenCount = 0;
  #steps: PendingStep[] = [];
  /** The steps that write a log start checkpoint and that only other checkpoints follow, by path. */
  readonly #logStartSteps = new Map<string, PendingStep>();
  #operationCount = 0;
  #pendingBytes = 0;
  /** The size of the last `take`, and the operation count at which it is written. */
  #taken = { sizeBytes: 0, operationCount: 0 };

  /** The total number of operations that were ever added. */
  get operationCount(): number {
    return this.#operationCount;
  }

  get isEmpty(): boolean {
    return this.#steps.length === 0;
  }

  /** The size of the operations that have not been taken yet. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /** The size of the operations that may not have been performed yet. */
  get unwrittenBytes(): number {
    const isWriting = this.writtenCount < this.#taken.operationCount;
    return this.#pendingBytes + (isWriting ? this.#taken.sizeBytes : 0);
  }

  /** Removes and returns all pending steps. */
  take(): readonly StorageStep[] {
    const steps = this.#steps.map(({ sequences }) => sequences);
    this.#steps = [];
    this.#logStartSteps.clear();
    this.#taken = { sizeBytes: this.#pendingBytes, operationCount: this.#operationCount };
    this.#pendingBytes = 0;
    return steps;
  }

  /** Returns the storage of one broker. Its paths are relative to `nodeDirectory`. */
  forDirectory(nodeDirectory: string): Storage {
    const resolve = (path: string): string => `${nodeDirectory}/${path}`;
    const add = (operation: FileOperation, name: string, bytes = 0): void => {
      const end = name.indexOf('/');
      // The names of internal topics and the metadata log start with two underscores.
      const isUserTopic = end > 0 && !name.startsWith('__');
      this.#add(operation, isUserTopic ? `${nodeDirectory}/${name.slice(0, end)}` : undefined);
      this.#operationCount += 1;
      this.#pendingBytes += bytes;
    };
    return {
      append: (path, bytes) =>
        add({ kind: 'append', path: resolve(path), parts: [bytes] }, path, bytes.length),
      truncate: (path, size) => add({ kind: 'truncate', path: resolve(path), size }, path),
      replace: (path, bytes) => add({ kind: 'replace', path: resolve(path), bytes }, path, bytes.length),
      remove: (path) => add({ kind: 'remove', path: resolve(path) }, path),
      rename: (from, to) => add({ kind: 'rename', path: resolve(from), to: resolve(to) }, from),
      requireFlush: (path) => add({ kind: 'requireFlush', path: resolve(path) }, path),
      sync: (scope = 'all') => add({ kind: 'sync', path: nodeDirectory, scope }, ''),
    };
  }

  /**
   * @param directory the directory of a user partition, or undefined if the operation must stay in global
   * order
   */
  #add(operation: FileOperation, directory: string | undefined): void {
    if (operation.path.endsWith(logStartCheckpointName)) {
      this.#addLogStartCheckpoint(operation);
      return;
    }
    if (this.#logStartSteps.size > 0 && !operation.path.endsWith(epochCheckpointName))
      this.#logStartSteps.clear();
    const last = this.#steps.at(-1);
    if (directory === undefined) {
      const previous = last?.sequencesByDirectory === undefined ? last?.sequences[0]?.at(-1) : undefined;
      if (!tryMergeAppend(previous, operation))
        this.#steps.push({ sequencesByDirectory: undefined, sequences: [[operation]] });
      return;
    }
    let step = last;
    if (step?.sequencesByDirectory === undefined) {
      step = { sequencesByDirectory: new Map(), sequences: [] };
      this.#steps.push(step);
    }
    const sequence = step.sequencesByDirectory?.get(directory);
    if (sequence === undefined) {
      const newSequence = [operation];
      step.sequences.push(newSequence);
      step.sequencesByDirectory?.set(directory, newSequence);
    } else if (!tryMergeAppend(sequence.at(-1), operation)) sequence.push(operation);
  }

  /**
   * DeleteRecords rewrites this file for each partition, and each write is flushed. The new contents replace
   * those of a pending write. They may precede the epoch checkpoints, which recovery cuts at the log start.
   */
  #addLogStartCheckpoint(operation: FileOperation): void {
    const previous = this.#logStartSteps.get(operation.path);
    if (previous !== undefined) {
      previous.sequences[0] = [operation];
      return;
    }
    const step = { sequencesByDirectory: undefined, sequences: [[operation]] };
    this.#steps.push(step);
    this.#logStartSteps.set(operation.path, step);
  }
}

/** Merges an append into the previous append to the same file. Returns true on success. */
function tryMergeAppend(previous: FileOperation | undefined, operation: FileOperation): boolean {
  if (previous?.kind !== 'append' || operation.kind !== 'append' || previous.path !== operation.path)
    return false;
  previous.parts.push(...operation.parts);
  return true;
}
