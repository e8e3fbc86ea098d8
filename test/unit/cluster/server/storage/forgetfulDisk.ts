/**
 * Models a disk that forgets whatever was not flushed. It observes a real directory, and computes the files
 * that a power failure would leave. Contents and names are flushed separately, as in POSIX. One disk can
 * observe several processes in turn, and a restart flushes nothing.
 */
import {
  closeSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { FileSystemDoubles } from '../../../fileSystemDoubles.ts';

/** File contents by relative path. */
export type DiskImage = ReadonlyMap<string, Buffer>;

/** The unflushed changes to directories that survive. Unflushed contents never do. */
export const survivingNames = ['all', 'removals', 'replacements', 'none'] as const;
type SurvivingNames = (typeof survivingNames)[number];

interface Inode {
  /** An open descriptor prevents the reuse of the inode's number. */
  readonly descriptor: number;
  readonly isDirectory: boolean;
  flushedBytes: Buffer;
  flushedEntries: ReadonlyMap<string, Inode>;
  entries: ReadonlyMap<string, Inode>;
}

export class ForgetfulDisk {
  readonly #root: string;
  readonly #inodes = new Map<bigint, Inode>();
  readonly #images: DiskImage[] = [];
  /** The number of flushed files and directories. */
  flushCount = 0;
  #isObserving = true;
  #isRecording = false;

  /** The files that already exist count as unflushed. */
  constructor(root: string, fileSystem: FileSystemDoubles) {
    this.#root = root;
    fileSystem.intercept('open', (call, args) => {
      const opened = call(...args);
      if (!(opened instanceof Promise) || !this.#isObserving) return opened;
      return opened.then((handle) => this.#observe(handle, String(args[0])));
    });
    for (const name of ['rename', 'rm']) {
      fileSystem.intercept(name, (call, args) => {
        const result = call(...args);
        return result instanceof Promise ? result.then(() => this.#record()) : result;
      });
    }
  }

  /** Flushes everything, as the operating system does after some seconds. */
  writeBack(): this {
    for (const name of ['.', ...readdirSync(this.#root, { recursive: true, encoding: 'utf8' })])
      this.#flush(join(this.#root, name));
    return this;
  }

  /** Starts to collect the results that `stop` returns. */
  startRecording(): this {
    this.#isRecording = true;
    return this;
  }

  /** Returns the files that a power failure would leave now. */
  cutPower(surviving: SurvivingNames): DiskImage {
    return new Map(listFiles(this.#scan(this.#root), '', surviving));
  }

  /** Returns all results of a power failure after any flush, rename or removal since `startRecording`. */
  stop(): readonly DiskImage[] {
    this.#isObserving = false;
    this.#isRecording = false;
    for (const { descriptor } of this.#inodes.values()) closeSync(descriptor);
    return this.#images;
  }

  #observe(handle: FileHandle, path: string): FileHandle {
    const flush = (): Promise<void> => {
      this.flushCount += 1;
      this.#flush(path);
      this.#record();
      return Promise.resolve();
    };
    return Object.assign(handle, { sync: flush, datasync: flush });
  }

  #record(): void {
    if (!this.#isRecording) return;
    for (const surviving of survivingNames) {
      const image = this.cutPower(surviving);
      if (!this.#images.some((other) => isDeepStrictEqual(other, image))) this.#images.push(image);
    }
  }

  #flush(path: string): void {
    const inode = this.#scan(path);
    if (inode.isDirectory) inode.flushedEntries = inode.entries;
    else inode.flushedBytes = readFileSync(path);
  }

  #scan(path: string): Inode {
    const stats = statSync(path, { bigint: true });
    const inode = this.#inodes.get(stats.ino) ?? {
      descriptor: openSync(path, 'r'),
      isDirectory: stats.isDirectory(),
      flushedBytes: Buffer.alloc(0),
      flushedEntries: new Map(),
      entries: new Map(),
    };
    this.#inodes.set(stats.ino, inode);
    if (inode.isDirectory)
      inode.entries = new Map(readdirSync(path).map((name) => [name, this.#scan(join(path, name))]));
    return inode;
  }
}

/** Replaces the contents of `root`. */
export function writeImage(root: string, image: DiskImage): void {
  rmSync(root, { recursive: true });
  for (const [path, bytes] of image) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), bytes);
  }
}

function* listFiles(
  directory: Inode,
  prefix: string,
  surviving: SurvivingNames,
): Generator<[string, Buffer]> {
  const current = new Set(directory.entries.values());
  for (const [name, inode] of surviving === 'all' ? directory.entries : directory.flushedEntries) {
    const isRemoved = !directory.entries.has(name) && !current.has(inode);
    // A directory may have moved to another parent, and a rename is atomic.
    if (surviving === 'removals' && isRemoved && !inode.isDirectory) continue;
    if (inode.isDirectory) yield* listFiles(inode, `${prefix}${name}/`, surviving);
    else if (surviving === 'replacements')
      yield [prefix + name, (directory.entries.get(name) ?? inode).flushedBytes];
    else yield [prefix + name, inode.flushedBytes];
  }
}
