/**
 * One file of a scan, with the facts that are known about it without parsing. Those facts are cached by the
 * file's content.
 */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { type DecodedText, decodeText, type TextEncoding } from '../base/decodeText.ts';
import type { Language } from '../scan/code/codeRecogniser.ts';
import { labelledLiterals } from '../scan/code/labelledLiterals.ts';
import { type Family, familyOf, type Outline, outlineOf } from '../scan/code/outline.ts';
import { type WordSet, wordSetOf } from '../scan/code/wordSet.ts';
import { isGenerated } from '../scan/generated.ts';
import type { Recogniser } from '../scan/recogniser.ts';
import type { CachedAnalysis } from './analysisCache.ts';
import { mayNameTopics } from './namesInFile.ts';
import { type LocatedName, locateNames } from './placedName.ts';
import { describeError, type SkippedFile } from './walk.ts';

const maxFileBytes = 2 * 1024 * 1024;
/** Some file systems store times this coarsely, so a file that is younger can change without a new time. */
const timeResolutionMs = 2_000;

/** Plain data, which the scan cache stores on disk. */
export interface FileRecord {
  /**
   * The size and times of the file. While they stay the same, the file is not read again. Empty if they prove
   * nothing.
   */
  stamp: string;
  hash: string;
  /** The text has the words without which it cannot name a topic on its own. */
  readonly mayNameTopics: boolean;
  /** See `Dialect.projectWide`. */
  readonly projectWide: { readonly needsBroker: boolean; readonly namesOtherBroker: boolean } | undefined;
  /** See `labelledLiterals`. */
  readonly labelledNames: readonly LocatedName[];
  /** Set if the encoding was guessed. */
  readonly encoding: TextEncoding | undefined;
  /** Built only when another file needs it. */
  index?: FileIndex;
  analyses: readonly CachedAnalysis[];
}

interface FileIndex {
  readonly outline: Outline | undefined;
  readonly words: WordSet;
}

export type ProgramFile = SourceFile & { readonly language: Language };

export class SourceFile {
  /** Relative to the scanned folder, with `/`. */
  readonly path: string;
  readonly recogniser: Recogniser;
  /** Undefined for a file that is not a program. */
  readonly language: Language | undefined;
  readonly family: Family | undefined;
  readonly record: FileRecord;
  readonly #absolutePath: string;

  private constructor(absolutePath: string, path: string, recogniser: Recogniser, record: FileRecord) {
    this.#absolutePath = absolutePath;
    this.path = path;
    this.recogniser = recogniser;
    this.language = recogniser.language;
    this.family = recogniser.language && familyOf(path);
    this.record = record;
  }

  /**
   * Reuses `previous` if the content is unchanged. Returns the reason if the file cannot be used.
   * @param indexedFamilies the languages whose index will probably be needed. Building it now saves a second
   * read.
   */
  static open(
    absolutePath: string,
    path: string,
    recogniser: Recogniser,
    previous: FileRecord | undefined,
    indexedFamilies: ReadonlySet<Family | undefined>,
  ): SourceFile | SkippedFile {
    let stamp: string;
    let bytes: Buffer;
    try {
      const { size, mtimeMs, ctimeMs } = statSync(absolutePath);
      if (size > maxFileBytes) return { path, reason: 'large' };
      stamp = Date.now() - mtimeMs < timeResolutionMs ? '' : `${size} ${mtimeMs} ${ctimeMs}`;
      if (stamp !== '' && previous?.stamp === stamp)
        return new SourceFile(absolutePath, path, recogniser, previous);
      bytes = readFileSync(absolutePath);
    } catch (error) {
      return { path, reason: 'unreadable', detail: describeError(error) };
    }
    const hash = hashContent(bytes);
    if (previous?.hash === hash)
      return new SourceFile(absolutePath, path, recogniser, { ...previous, stamp });
    const decoded = decodeText(bytes);
    if (decoded === undefined) return { path, reason: 'binary' };
    const file = new SourceFile(
      absolutePath,
      path,
      recogniser,
      createRecord(decoded, recogniser, stamp, hash),
    );
    if (file.family !== undefined && indexedFamilies.has(file.family))
      file.record.index = buildFileIndex(path, decoded.text);
    return file;
  }

  isProgram(): this is ProgramFile {
    return this.language !== undefined;
  }

  get index(): FileIndex {
    this.record.index ??= buildFileIndex(this.path, this.readText());
    return this.record.index;
  }

  /** Texts are not retained: those of a large repository would take more memory than everything else. */
  readText(): string {
    try {
      const bytes = readFileSync(this.#absolutePath);
      if (hashContent(bytes) !== this.record.hash) this.#markChanged();
      return decodeText(bytes)?.text ?? '';
    } catch {
      this.#markChanged();
      return '';
    }
  }

  /** The file was changed or deleted after it was listed. */
  get hasChanged(): boolean {
    return this.record.hash === '';
  }

  /** The next scan then replaces the record, even if the content has changed back. */
  #markChanged(): void {
    this.record.stamp = '';
    this.record.hash = '';
  }
}

export function hashContent(content: string | Uint8Array): string {
  return createHash('sha1').update(content).digest('base64url');
}

/** See `FileRecord.projectWide`. */
export function getProjectWideFlags({ language }: Recogniser, text: string): FileRecord['projectWide'] {
  const rule = language?.projectWide;
  return rule && { needsBroker: rule.gate.test(text), namesOtherBroker: rule.others.test(text) };
}

/** See `FileRecord.labelled`. */
export function findLabelledNames({ language, hasLabels }: Recogniser, text: string): readonly LocatedName[] {
  const literals = language === undefined && hasLabels !== true ? [] : labelledLiterals(text);
  return literals.length === 0 || isGenerated(text) ? [] : structuredClone(locateNames(text, literals));
}

function createRecord(
  { text, encoding, isGuessed }: DecodedText,
  recogniser: Recogniser,
  stamp: string,
  hash: string,
): FileRecord {
  return {
    stamp,
    hash,
    mayNameTopics: mayNameTopics(recogniser, text),
    projectWide: getProjectWideFlags(recogniser, text),
    labelledNames: findLabelledNames(recogniser, text),
    encoding: isGuessed ? encoding : undefined,
    analyses: [],
  };
}

function buildFileIndex(path: string, text: string): FileIndex {
  // A substring keeps its whole text in memory. The clone does not.
  return { outline: structuredClone(outlineOf(path, text)), words: wordSetOf(text) };
}
