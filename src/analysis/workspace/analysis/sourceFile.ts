/**
 * One file of a scan, with the information that is available without parsing it. That information is cached
 * by content hash.
 */

import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { type DecodedText, decodeText, decodeTextOrEmpty } from '../../../base/text/decodeText.ts';
import type { TextEncoding } from '../../../base/text/textEncoding.ts';
import { findLabelledLiterals } from '../../scan/code/labelledLiterals.ts';
import type { Language } from '../../scan/code/language.ts';
import {
  createOutline,
  getLanguageFamily,
  type LanguageFamily,
  type Outline,
} from '../../scan/code/resolve/outline.ts';
import { createWordSet, type WordSet } from '../../scan/code/wordSet.ts';
import { isGenerated } from '../../scan/generated.ts';
import type { Recogniser } from '../../scan/recogniser.ts';
import { describeError, type SkippedFile } from '../files/walk.ts';
import type { JvmMember } from '../modules/jvmMembers.ts';
import type { PropertySource } from '../settings/springSources.ts';
import type { CachedAnalysis } from './analysisCache.ts';
import { findConnectStorageValues } from './connectStorage.ts';
import type { ConfiguredId } from './findConfiguredIds.ts';
import { mayNameTopics } from './findNamesInFile.ts';
import { type LocatedName, locateNames } from './locatedName.ts';

export const maxFileBytes = 2 * 1024 * 1024;
/**
 * The coarsest timestamp resolution of common file systems. A file that was modified less than this long ago
 * can change again without getting a new timestamp.
 */
const timeResolutionMs = 2_000;

/** The cached information about a file. It must be plain data, because the scan cache stores it on disk. */
export interface FileRecord {
  /**
   * The size and timestamps of the file. The file is not read again while they are unchanged. Empty if the
   * timestamps cannot be trusted, for example because the file was modified very recently.
   */
  stamp: string;
  hash: string;
  /** True if the text passes the recogniser's keyword prefilter. */
  readonly mayNameTopics: boolean;
  /**
   * Flags for frameworks in which one file selects the messaging system for the whole application (see
   * `LanguageRules.projectWide`). `needsBroker` means that this file depends on that selection.
   * `namesOtherBroker` means that this file mentions a system other than Kafka.
   */
  readonly projectWide: { readonly needsBroker: boolean; readonly namesOtherBroker: boolean } | undefined;
  /** The string literals that are labelled as topics. */
  readonly labelledNames: readonly LocatedName[];
  readonly connectStorageValues: readonly string[];
  /** The fallback encoding, if the file is not valid Unicode. */
  readonly encoding: TextEncoding | undefined;
  /**
   * The declarations and words of the file. They are only computed when the cross-file analysis needs them.
   */
  index?: FileIndex;
  /** Only computed for the files that decide where the code of a library runs. */
  members?: readonly JvmMember[];
  /** Computed only for the configuration of a service that publishes or reads. */
  configuredIds?: readonly ConfiguredId[];
  analyses: readonly CachedAnalysis[];
  /** True if the text passes the prefilter for `propertySources`. */
  readonly hasPropertySource?: boolean;
  propertySources?: readonly PropertySource[];
}

interface FileIndex {
  readonly outline: Outline | undefined;
  readonly words: WordSet;
}

export type ProgramFile = SourceFile & { readonly language: Language };

export class SourceFile {
  /** The path relative to the scanned folder, with forward slashes. */
  readonly path: string;
  readonly recogniser: Recogniser;
  /** Undefined for a file that is not a program. */
  readonly language: Language | undefined;
  readonly family: LanguageFamily | undefined;
  readonly record: FileRecord;
  readonly #absolutePath: string;

  private constructor(absolutePath: string, path: string, recogniser: Recogniser, record: FileRecord) {
    this.#absolutePath = absolutePath;
    this.path = path;
    this.recogniser = recogniser;
    this.language = recogniser.language;
    this.family = recogniser.language && getLanguageFamily(path);
    this.record = record;
  }

  /**
   * Opens a file, and reuses the `cached` record if the content is unchanged. If the file cannot be used,
   * returns the reason.
   * @param fallback the encoding of the file if it is not valid UTF-8
   * @param indexedFamilies the language families for which `FileRecord.index` will probably be needed.
   * Building the index now avoids reading the file a second time.
   */
  static open(
    absolutePath: string,
    path: string,
    recogniser: Recogniser,
    cached: FileRecord | undefined,
    fallback: TextEncoding,
    indexedFamilies: ReadonlySet<LanguageFamily | undefined>,
  ): SourceFile | SkippedFile {
    const previous = (cached?.encoding ?? fallback) === fallback ? cached : undefined;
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
    const decoded = decodeText(bytes, fallback);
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

  /**
   * Reads the text from disk. Texts are not cached, because in a large repository they would use more memory
   * than everything else.
   */
  readText(): string {
    try {
      const bytes = readFileSync(this.#absolutePath);
      if (hashContent(bytes) !== this.record.hash) this.#markChanged();
      return decodeTextOrEmpty(bytes, this.record.encoding);
    } catch {
      this.#markChanged();
      return '';
    }
  }

  /** True if the file was changed or deleted after it was listed. */
  get hasChanged(): boolean {
    return this.record.hash === '';
  }

  /** Invalidates the record, so that the next scan replaces it even if the content has changed back. */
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
  return rule && { needsBroker: rule.prefilter.test(text), namesOtherBroker: rule.otherBrokers.test(text) };
}

/** See `FileRecord.labelledNames`. */
export function findLabelledNames({ language, hasLabels }: Recogniser, text: string): readonly LocatedName[] {
  const literals = language === undefined && hasLabels !== true ? [] : findLabelledLiterals(text);
  return literals.length === 0 || isGenerated(text) ? [] : structuredClone(locateNames(text, literals));
}

function createRecord(
  { text, encoding, isFallback }: DecodedText,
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
    connectStorageValues: findConnectStorageValues(text),
    encoding: isFallback ? encoding : undefined,
    analyses: [],
    hasPropertySource: recogniser.language !== undefined && /@PropertySources?\(/.test(text),
  };
}

function buildFileIndex(path: string, text: string): FileIndex {
  // A substring keeps its whole text in memory. The clone does not.
  return { outline: structuredClone(createOutline(path, text)), words: createWordSet(text) };
}
