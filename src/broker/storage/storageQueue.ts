/**
 * What is still to be done to the files of all nodes, in one order of steps. Between two other operations,
 * those inside the directories of users' topics are gathered by directory: nobody outside has heard of any of
 * them yet, and none of these logs depends on another. Everything else is a step of its own: the metadata log
 * and the logs of coordinators say what the others mean.
 */
import type { Storage } from './storage.ts';

export type FileOperation =
  | { readonly kind: 'append'; readonly path: string; readonly parts: Buffer[] }
  | { readonly kind: 'truncate'; readonly path: string; readonly size: number }
  | { readonly kind: 'replace'; readonly path: string; readonly bytes: Buffer }
  | { readonly kind: 'remove'; readonly path: string }
  | { readonly kind: 'rename'; readonly path: string; readonly to: string }
  | { readonly kind: 'sync'; readonly path: string };

/** Lanes may be done at once or in any order, what is in each in its order. */
export type StorageStep = readonly (readonly FileOperation[])[];

interface OpenStep {
  /** By directory; undefined in a step that is one operation alone. */
  readonly byDirectory: Map<string, FileOperation[]> | undefined;
  readonly lanes: FileOperation[][];
}

export class StorageQueue {
  #steps: OpenStep[] = [];
  #position = 0;
  #pendingBytes = 0;

  /** How many operations there have been, taken or not. */
  get position(): number {
    return this.#position;
  }

  get isEmpty(): boolean {
    return this.#steps.length === 0;
  }

  /** Bytes of the operations that nobody has taken yet. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /** All there is to do; it is the taker's from now on. */
  take(): readonly StorageStep[] {
    const steps = this.#steps.map(({ lanes }) => lanes);
    this.#steps = [];
    this.#pendingBytes = 0;
    return steps;
  }

  /** What one node writes to: the files under its directory. */
  forDirectory(nodeDirectory: string): Storage {
    const resolve = (path: string): string => `${nodeDirectory}/${path}`;
    const add = (operation: FileOperation, name: string, bytes = 0): void => {
      const end = name.indexOf('/');
      // Internal topics begin with two underscores, and so does the metadata log.
      const isUserTopic = end > 0 && !name.startsWith('__');
      this.#add(operation, isUserTopic ? `${nodeDirectory}/${name.slice(0, end)}` : undefined);
      this.#position += 1;
      this.#pendingBytes += bytes;
    };
    return {
      append: (path, bytes) =>
        add({ kind: 'append', path: resolve(path), parts: [bytes] }, path, bytes.length),
      truncate: (path, size) => add({ kind: 'truncate', path: resolve(path), size }, path),
      replace: (path, bytes) => add({ kind: 'replace', path: resolve(path), bytes }, path, bytes.length),
      remove: (path) => add({ kind: 'remove', path: resolve(path) }, path),
      rename: (from, to) => add({ kind: 'rename', path: resolve(from), to: resolve(to) }, from),
      sync: () => add({ kind: 'sync', path: nodeDirectory }, ''),
    };
  }

  /** @param directory of a user's partition, undefined for what keeps its place among everything */
  #add(operation: FileOperation, directory: string | undefined): void {
    const last = this.#steps.at(-1);
    if (directory === undefined) {
      const previous = last?.byDirectory === undefined ? last?.lanes[0]?.at(-1) : undefined;
      if (!tryMergeAppend(previous, operation))
        this.#steps.push({ byDirectory: undefined, lanes: [[operation]] });
      return;
    }
    let step = last;
    if (step?.byDirectory === undefined) {
      step = { byDirectory: new Map(), lanes: [] };
      this.#steps.push(step);
    }
    const lane = step.byDirectory?.get(directory);
    if (lane === undefined) {
      const newLane = [operation];
      step.lanes.push(newLane);
      step.byDirectory?.set(directory, newLane);
    } else if (!tryMergeAppend(lane.at(-1), operation)) lane.push(operation);
  }
}

/** Whether an append was added to the one before it. */
function tryMergeAppend(previous: FileOperation | undefined, operation: FileOperation): boolean {
  if (previous?.kind !== 'append' || operation.kind !== 'append' || previous.path !== operation.path)
    return false;
  previous.parts.push(...operation.parts);
  return true;
}
