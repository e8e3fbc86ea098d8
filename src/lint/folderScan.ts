/**
 * The topic names of a folder's files. Reads what has changed since it last looked, and what other files say something else of:
 * a constant is a name where another file sends to it, and so is the value of a property that code has for a topic.
 */
import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isManifest } from '../naming/services.ts';
import { withoutCalled } from '../naming/source/code/wrappers.ts';
import { recogniserOf } from '../naming/source/recognisers.ts';
import { decodeText, type TextEncoding } from '../text/decodeText.ts';
import { FolderPrograms, stampOf } from './folderPrograms.ts';
import type { Parser } from './grammars.ts';
import { Hearsay, type Sayings } from './hearsay.ts';
import { type NameOrigins, readNameOrigins } from './nameOrigins.ts';
import { type FoundInFile, namesInFile, type PassedBy } from './namesInFile.ts';
import type { PlacedName, PlacedUse } from './placedName.ts';
import { type Placed, placedIn, Settings } from './settingUses.ts';
import { filesBelow, messageOf, type Skipped } from './walk.ts';

const largestFile = 2 * 1024 * 1024;
/**
 * Files looked at before others have their turn: who cancels, or asks for the names in a text. Files are read by calls that
 * block: a scan has its thread to itself, and for small files these are many times as fast as those that do not.
 */
const atAStretch = 16;

export interface FileNames {
  /** Relative to the folder, with `/`. */
  readonly path: string;
  readonly names: readonly PlacedName[];
  /** Where nothing in the file says it: an editor may take it for UTF-8, and then spoils its letters. */
  readonly encoding?: TextEncoding;
}

export interface TextNames {
  readonly names: readonly PlacedName[];
  readonly uses: readonly PlacedUse[];
  /** Why the text was not looked at. */
  readonly passedBy: PassedBy | undefined;
}

export interface FolderNames {
  /** Files that hold names, in the order of their paths' folders. */
  readonly files: readonly FileNames[];
  readonly skipped: readonly Skipped[];
  /** What files do with topics, whose names may be written elsewhere. */
  readonly uses: readonly PlacedUse[];
  /** Folders with a build file, relative with `/`: each is a service. */
  readonly projects: readonly string[];
  readonly origins: NameOrigins;
  /** How many files were there to be looked at. */
  readonly looked: number;
}

export interface ScanOptions {
  /** Only these, relative to the folder, whatever its ignore files say. */
  readonly paths?: readonly string[];
  readonly signal?: AbortSignal;
  /** Told now and then how many files have been looked at. */
  readonly progress?: (looked: number) => void;
}

/** What a file held when it was last looked at; `stamp` changes with the file. */
interface Known extends Sayings, Placed {
  readonly stamp: string;
  readonly encoding?: TextEncoding;
  readonly topicProperties: readonly string[];
}

/** Constants of constants and functions around functions are followed over so many files. */
const mostRounds = 4;

export class FolderScan {
  readonly #folder: string;
  readonly #parser: Parser;
  readonly #programs: FolderPrograms;
  readonly #hearsay: Hearsay;
  #known = new Map<string, Known>();
  #stamps: ReadonlyMap<string, string> = new Map();
  #topicProperties: ReadonlySet<string> = new Set();
  #projects: readonly string[] = [];
  #lastScan: Promise<unknown> | undefined;

  constructor(folder: string, parser: Parser) {
    this.#folder = folder;
    this.#parser = parser;
    this.#programs = new FolderPrograms(folder, parser);
    this.#hearsay = new Hearsay(this.#programs);
  }

  /** The names in a text that may not be saved yet. */
  async namesIn(path: string, text: string): Promise<TextNames> {
    const found = await this.#find(path, text);
    const { names, uses } = placedIn(path, text, found, this.#topicProperties);
    const settings = this.#settings();
    return { names: settings.compared(path, names), uses: settings.named(uses), passedBy: found.passedBy };
  }

  /** Looks through the folder. Throws the signal's reason when that is aborted; what it has seen by then is kept. */
  scan(options: ScanOptions = {}): Promise<FolderNames> {
    // One after the other: each forgets files that it is about to look at again.
    const names = Promise.allSettled([this.#lastScan]).then(() => this.#scan(options));
    this.#lastScan = names;
    return names;
  }

  async #scan(options: ScanOptions): Promise<FolderNames> {
    const { signal } = options;
    const skipped: Skipped[] = [];
    const before = this.#known;
    const paths: string[] = [];
    const projects = new Set<string>();
    for await (const path of options.paths ?? filesBelow(this.#folder, (one) => skipped.push(one))) {
      signal?.throwIfAborted();
      if (recogniserOf(path) !== undefined) paths.push(path);
      if (isManifest(path)) projects.add(posix.dirname(path));
    }
    this.#known = new Map(paths.flatMap((path) => [[path, before.get(path)] as const]).filter(isKnown));
    for (const path of this.#programs.begin(paths, this.#changedAmong(paths))) this.#known.delete(path);
    await this.#lookAt(paths, skipped, options);
    for (let round = 0; round < mostRounds; round += 1) {
      const again = await this.#saidOtherwise(paths);
      if (again.length === 0) break;
      for (const path of again) this.#known.delete(path);
      await this.#lookAt(again, [], signal === undefined ? {} : { signal });
    }
    this.#projects = [...projects];
    const settings = this.#settings();
    const files = paths.flatMap((path): readonly FileNames[] => {
      const { names = [], encoding } = this.#known.get(path) ?? {};
      if (names.length === 0) return [];
      return [{ path, names: settings.compared(path, names), ...(encoding && { encoding }) }];
    });
    return {
      files,
      uses: settings.named(withoutCalled(paths.flatMap((path) => this.#known.get(path)?.uses ?? []))),
      projects: this.#projects,
      origins: readNameOrigins(this.#folder, { projects: this.#projects, paths }),
      skipped,
      looked: paths.length,
    };
  }

  #settings(): Settings {
    return new Settings(
      [...this.#known.values()].flatMap(({ settings }) => settings),
      this.#projects,
    );
  }

  /** Files that are new, gone, or not as they were at the last scan. */
  #changedAmong(paths: readonly string[]): readonly string[] {
    const before = this.#stamps;
    this.#stamps = new Map(paths.map((path) => [path, stampOf(join(this.#folder, path))]));
    const changed = paths.filter((path) => before.get(path) !== this.#stamps.get(path));
    return [...changed, ...[...before.keys()].filter((path) => !this.#stamps.has(path))];
  }

  /** Files about which others say something else than when they were looked at. */
  async #saidOtherwise(paths: readonly string[]): Promise<readonly string[]> {
    const again = await this.#hearsay.listen(this.#known);
    const keys = new Set([...this.#known.values()].flatMap(({ topicProperties }) => topicProperties));
    const isSame =
      keys.size === this.#topicProperties.size && [...keys].every((key) => this.#topicProperties.has(key));
    this.#topicProperties = keys;
    const texts = isSame ? [] : paths.filter((path) => recogniserOf(path)?.grammar === undefined);
    return paths.filter((path) => again.has(path)).concat(texts);
  }

  async #lookAt(
    paths: readonly string[],
    skipped: Skipped[],
    { signal, progress }: ScanOptions,
  ): Promise<void> {
    // Several files are under way, so that a parser in another thread has work; they are noted in their order.
    const noted: Promise<void>[] = [];
    for (const [index, path] of paths.entries()) {
      if (index % atAStretch === 0) {
        if (index > 0) progress?.(index);
        await setImmediate();
        if (signal?.aborted) break;
      }
      const looking = this.#look(path).catch((error: unknown): Skipped => {
        return { path, reason: 'failed', detail: messageOf(error) };
      });
      noted.push(
        Promise.all([looking, noted.at(-1)]).then(([look]) => {
          if ('reason' in look) skipped.push(look);
          else this.#known.set(path, look);
        }),
      );
      if (noted.length > atAStretch) await noted.shift();
    }
    await noted.at(-1);
    signal?.throwIfAborted();
    progress?.(paths.length);
  }

  /** Looks at a file unless it is as it was; tells why not, where it may not be looked at. */
  async #look(path: string): Promise<Known | Skipped> {
    const file = join(this.#folder, path);
    const stamp = this.#stamps.get(path) ?? '';
    const known = this.#known.get(path);
    if (known?.stamp === stamp) return known;
    let bytes: Buffer;
    try {
      if (statSync(file).size > largestFile) return { path, reason: 'large' };
      bytes = readFileSync(file);
    } catch (error) {
      return { path, reason: 'unreadable', detail: messageOf(error) };
    }
    const decoded = decodeText(bytes);
    if (decoded === undefined) return { path, reason: 'binary' };
    const { text, encoding, isGuessed } = decoded;
    const said = await this.#find(path, text);
    const { topicProperties = [], elsewhere = [], wrappers = [], shared = [], passedBy } = said;
    if (passedBy !== undefined) return { path, reason: passedBy };
    const placed = placedIn(path, text, said, this.#topicProperties);
    const sayings = { elsewhere, wrappers, shared, ...(isGuessed ? { encoding } : {}) };
    return { stamp, topicProperties, ...placed, ...sayings };
  }

  #find(path: string, text: string): Promise<FoundInFile> {
    const source = { path, text, topicProperties: this.#topicProperties };
    return namesInFile(this.#parser, source, {
      programs: this.#programs,
      said: this.#hearsay.of(path, text),
    });
  }
}

function isKnown(entry: readonly [string, Known | undefined]): entry is readonly [string, Known] {
  return entry[1] !== undefined;
}
