/**
 * Finds the topic names of a folder. Each scan lists the files again, and analyses only those that a change
 * affects.
 */

import { setImmediate } from 'node:timers/promises';
import { TaskQueue } from '../../base/async/taskQueue.ts';
import { keptMessagesPath } from '../../base/files/projectPaths.ts';
import type {
  CodeLocation,
  DeclaredPayload,
  TopicPayloads,
} from '../../formats/messages/shape/declaredPayload.ts';
import { findSavedMessages } from '../../formats/messages/shape/findSavedMessages.ts';
import { createWordSet } from '../scan/code/wordSet.ts';
import type { TopicSite } from '../scan/payload/payloadType.ts';
import { findRecogniser } from '../scan/recognisers.ts';
import { checkTypeId } from './analysis/checkTypeId.ts';
import { analyseProgram, toFileAnalysis } from './analysis/fileAnalysis.ts';
import {
  type FileFindings,
  findNamesInFile,
  getSkipReason,
  mayNameTopics,
  type TextSkipReason,
} from './analysis/findNamesInFile.ts';
import { findUnhandledTypes, type UnhandledTypes } from './analysis/findUnhandledTypes.ts';
import { defaultLimits, FolderAnalysis, type ScanLimits } from './analysis/folderAnalysis.ts';
import { toParsedFile } from './analysis/folderPrograms.ts';
import type { FolderSettings } from './analysis/folderSettings.ts';
import type { Grammars, Parser } from './analysis/grammars.ts';
import { withoutInvalidTestInputs } from './analysis/invalidTestInputs.ts';
import type { LocatedName, LocatedUse } from './analysis/locatedName.ts';
import { type NameOrigins, readNameOrigins } from './analysis/nameOrigins.ts';
import { readPayloads, type ScannedFiles } from './analysis/payloadWorkspace.ts';
import type { ScanCache } from './analysis/scanCache.ts';
import {
  type FileRecord,
  findLabelledNames,
  getProjectWideFlags,
  type SourceFile,
} from './analysis/sourceFile.ts';
import { collectPayloads } from './analysis/topicPayloads.ts';
import { findTopicSerializers } from './analysis/topicSerializers.ts';
import { findEnclosingProject } from './files/findEnclosingProject.ts';
import { type Corrections, readCorrections } from './files/readCorrections.ts';
import type { SkippedFile } from './files/walk.ts';
import { type FileLinker, type LinkedFacts, type LinkedFolder, linkFolder } from './linker/linkFolder.ts';
import { type FileListing, listScannedFiles } from './listScannedFiles.ts';
import { listScanGapNotes, listUnanalyzedPaths } from './model/scanGap.ts';
import { type ServicesFile, servicesFilePath } from './model/servicesFile.ts';
import type { TypeIdQuery, TypeIdRejection } from './model/typeIdCheck.ts';
import { BuildFiles } from './modules/buildFiles.ts';
import { readKeptFile } from './readKeptFile.ts';
import type { ParsedSettings } from './settings/settingsFiles.ts';

/** A folder with fewer files is scanned quickly, so its results are not cached on disk. */
const minFilesToCache = 200;
/**
 * The minimum number of analysis steps for which a scan rewrites the disk cache, unless it had to read at
 * least `minFilesToCache` files. This many steps take about half a second.
 */
const minStepsToSave = 200_000;

export interface TextScanResult {
  readonly names: readonly LocatedName[];
  readonly uses: readonly LocatedUse[];
  /** The reason why the text was skipped or only partly analysed. */
  readonly skipReason: TextSkipReason | 'incomplete' | undefined;
}

export interface FolderScanResult extends LinkedFacts {
  /** The skipped and partly analysed files. The names from a partial analysis are in `files`. */
  readonly skipped: readonly SkippedFile[];
  /** The folders with a build file, as relative paths with forward slashes. */
  readonly projects: readonly string[];
  /** The absolute path of the nearest folder with a build file, at or above the scanned one. */
  readonly enclosingProject?: string | undefined;
  readonly origins: NameOrigins;
  readonly unhandled?: UnhandledTypes;
  readonly servicesFile?: ServicesFile;
  readonly correctionProblems?: Corrections['problems'];
  /** The number of files of a supported type. */
  readonly fileCount: number;
  /** The number of steps that the scan used. See `ScanLimits`. */
  readonly steps: number;
}

export interface ScanOptions {
  /** Limits the scan to these files, relative to the folder, even if an ignore file excludes them. */
  readonly paths?: readonly string[] | undefined;
  /** Files that are reported as incomplete without being read. */
  readonly excluded?: readonly string[];
  /** The user's encoding for the files that are not valid UTF-8. */
  readonly encoding?: string | undefined;
  readonly signal?: AbortSignal;
  readonly progress?: (progress: ScanProgress) => void;
}

export interface ScanProgress {
  /** The number of files that have been analysed at least once, or need no analysis. */
  readonly finished: number;
  /** The number of files to scan. It is undefined while the files are being listed. */
  readonly total?: number;
  /** The file whose analysis starts now. */
  readonly path?: string;
}

export interface FolderScanOptions {
  readonly cache?: ScanCache | undefined;
  /** A parser that runs in another thread. */
  readonly backgroundParser?: Parser | undefined;
  readonly limits?: ScanLimits;
}

type ScannedUses = ScannedFiles &
  Pick<FolderScanResult, 'uses' | 'skipped'> & { readonly settings: FolderSettings };

interface TextContext {
  readonly analysis: FolderAnalysis;
  readonly fileLinker: FileLinker;
}

export class FolderScan {
  readonly #folder: string;
  readonly #grammars: Grammars;
  readonly #options: FolderScanOptions;
  readonly #parsedSettings: ParsedSettings = new Map();
  #records: Map<string, FileRecord> | undefined;
  /** The last completed scan. The analysis of an unsaved text uses its information about the other files. */
  #lastScan: TextContext | undefined;
  #scannedFiles: ScannedUses | undefined;
  /** Scans share the file records, so they run one after the other. */
  readonly #scanQueue = new TaskQueue();
  /** The checks run in order, so that an old result never arrives after a newer one. */
  readonly #checkQueue = new TaskQueue();

  constructor(folder: string, grammars: Grammars, options: FolderScanOptions = {}) {
    this.#folder = folder;
    this.#grammars = grammars;
    this.#options = options;
  }

  /** Finds the names in a text that may not be saved yet. */
  async scanText(path: string, text: string): Promise<TextScanResult> {
    const { analysis: folderAnalysis, fileLinker } = this.#lastScan ?? (await this.#createEmptyContext());
    const recogniser = findRecogniser(path);
    const findings = withoutInvalidTestInputs(
      path,
      text,
      await this.#analyseText(path, text, folderAnalysis),
    );
    const analysis = toFileAnalysis(path, text, findings);
    const labelledNames = recogniser ? findLabelledNames(recogniser, text) : [];
    return {
      names: fileLinker.linkNames(path, analysis.names, labelledNames, text),
      uses: fileLinker.linkUses(path, analysis, text),
      skipReason: analysis.skipReason ?? (analysis.isIncomplete ? 'incomplete' : undefined),
    };
  }

  /** Rejects with the signal's reason if it is aborted. The next scan reuses the finished analyses. */
  async scan(options: ScanOptions = {}): Promise<FolderScanResult> {
    const result = await this.#enqueueScan(options);
    // The check runs in its own queue, so that a request for a sample does not wait for it.
    const scanned = this.#scannedFiles as ScannedUses;
    const unhandled = await this.#checkQueue.run(() =>
      findUnhandledTypes(scanned, this.#grammars, options.signal),
    );
    return { ...result, unhandled };
  }

  #enqueueScan(options: ScanOptions): Promise<FolderScanResult> {
    return this.#scanQueue.run(async () => {
      try {
        return await this.#scan(options);
      } catch (error) {
        // The next process continues a cancelled scan.
        if (options.signal?.aborted && this.#records) this.#options.cache?.save(this.#records);
        throw error;
      }
    });
  }

  /** Reads the message types at a use of a topic, from the saved files. It scans the folder if necessary. */
  async findPayloads(site: TopicSite): Promise<readonly DeclaredPayload[]> {
    return await readPayloads(site, await this.#getScannedFiles({}), this.#grammars);
  }

  /** Like `findPayloads`, for the uses of a topic that the last scan found. `preferred` is examined first. */
  async findTopicPayloads(
    topic: string,
    preferred?: CodeLocation,
    options: ScanOptions = {},
  ): Promise<TopicPayloads> {
    const scanned = await this.#getScannedFiles(options);
    const found = await collectPayloads(topic, scanned.uses, preferred, async (site) => {
      await setImmediate();
      options.signal?.throwIfAborted();
      return await readPayloads(site, scanned, this.#grammars);
    });
    const serializers = findTopicSerializers(topic, scanned.uses, found.payloads, scanned.settings);
    // A kept message applies before the next scan, and also if Git ignores its file.
    const keptFile = await readKeptFile(this.#folder);
    const others = scanned.files.filter(({ path }) => path !== keptMessagesPath);
    const { saved, searchNotes = [] } = findSavedMessages(topic, [keptFile, ...others]);
    const hasType = found.payloads.some(({ value }) => value !== undefined);
    const gapNotes = hasType ? [] : listScanGapNotes(listUnanalyzedPaths(scanned.skipped));
    return { ...found, serializers, saved, searchNotes: [...searchNotes, ...gapNotes] };
  }

  async checkTypeId(query: TypeIdQuery, options: ScanOptions = {}): Promise<TypeIdRejection | undefined> {
    return await checkTypeId(query, await this.#getScannedFiles(options), this.#grammars);
  }

  /** Waits for a running scan, because it may follow a change of the listener. */
  async #getScannedFiles(options: ScanOptions): Promise<ScannedUses> {
    await this.#scanQueue.settled();
    if (this.#scannedFiles === undefined) await this.#enqueueScan(options);
    return this.#scannedFiles as ScannedUses;
  }

  async #scan(options: ScanOptions): Promise<FolderScanResult> {
    const listing = await this.#listFiles(options);
    const { files, schemaFiles, paths, build, readCount } = listing;
    const projects = [...build.projects];
    const analysis = await this.#analyse(listing, options);
    const origins = readNameOrigins(this.#folder, listing, [...analysis.results.values()]);
    const { corrections, servicesFile } = await readCorrections(this.#folder);
    const linked = await this.#link(listing, analysis, origins.connectorRules, corrections);
    const { facts, modules, settings, fileLinker, profiles } = linked;
    // A scan of single files does not read the settings.
    const checkedServices = options.paths === undefined ? servicesFile.services : [];
    const problems = checkedServices.flatMap((service) => profiles.describeUnknownProfiles(service));
    // Linking adds to the records, so they are saved afterwards.
    if (paths.length >= minFilesToCache && (readCount >= minFilesToCache || analysis.steps >= minStepsToSave))
      this.#options.cache?.save(new Map(files.map(({ path, record }) => [path, record])));
    this.#lastScan = { analysis, fileLinker };
    const skipped = [...listing.skipped, ...files.flatMap((file) => analysis.getProblem(file) ?? [])];
    this.#scannedFiles = { files, schemaFiles, projects, modules, uses: facts.uses, settings, skipped };
    return {
      ...facts,
      projects,
      enclosingProject: await findEnclosingProject(this.#folder),
      origins,
      skipped,
      servicesFile: { ...servicesFile, problems: [...servicesFile.problems, ...problems] },
      correctionProblems: [
        ...corrections.problems,
        ...problems.map((message) => ({ path: servicesFilePath, message })),
      ],
      fileCount: paths.length,
      steps: analysis.steps,
    };
  }

  #link(
    { files, build }: Pick<FileListing, 'files' | 'build'>,
    analysis: FolderAnalysis,
    connectorRules: NameOrigins['connectorRules'],
    corrections: Corrections,
  ): Promise<LinkedFolder> {
    const shared = { root: this.#folder, grammars: this.#grammars, parsedSettings: this.#parsedSettings };
    return linkFolder({ ...shared, files, build, analysis, connectorRules, corrections });
  }

  /** Before the first scan has ended, a text is analysed as the only file of the folder. */
  async #createEmptyContext(): Promise<TextContext> {
    const build = new BuildFiles(this.#folder);
    const analysis = this.#createAnalysis([], build, async () => undefined);
    const { corrections } = await readCorrections(this.#folder);
    const { fileLinker } = await this.#link({ files: [], build }, analysis, [], corrections);
    return { analysis, fileLinker };
  }

  async #analyse(
    { files, paths, build }: FileListing,
    { signal, progress }: ScanOptions,
  ): Promise<FolderAnalysis> {
    const unfinishedPaths = new Set(
      files.flatMap(({ path, record }) => (record.mayNameTopics ? [path] : [])),
    );
    const analysis = this.#createAnalysis(files, build, async (path) => {
      await setImmediate();
      signal?.throwIfAborted();
      progress?.({ finished: paths.length - unfinishedPaths.size, total: paths.length, path });
      unfinishedPaths.delete(path);
    });
    await analysis.run();
    progress?.({ finished: paths.length, total: paths.length });
    return analysis;
  }

  async #listFiles(options: ScanOptions): Promise<FileListing> {
    options.signal?.throwIfAborted();
    this.#records ??= new Map(this.#options.cache?.load());
    const listing = await listScannedFiles(this.#folder, this.#records, options);
    this.#records = new Map(listing.files.map(({ path, record }) => [path, record]));
    return listing;
  }

  #createAnalysis(
    files: readonly SourceFile[],
    build: BuildFiles,
    beforeFile: (path: string) => Promise<void>,
  ): FolderAnalysis {
    const { backgroundParser, limits = defaultLimits } = this.#options;
    return new FolderAnalysis(files, {
      grammars: this.#grammars,
      backgroundParser,
      limits,
      build,
      beforeFile,
    });
  }

  async #analyseText(path: string, text: string, folderAnalysis: FolderAnalysis): Promise<FileFindings> {
    const { index, programs, topicProperties, binders } = folderAnalysis;
    const grammars = this.#grammars;
    const recogniser = findRecogniser(path);
    const language = recogniser?.language;
    if (recogniser === undefined || language === undefined)
      return findNamesInFile(grammars, {
        path,
        text,
        topicProperties,
        hasOtherBinder: binders.hasOtherBinder(path),
      });
    const context = index.getContext({
      path,
      words: () => createWordSet(text),
      projectWide: getProjectWideFlags(recogniser, text),
    });
    if (context.key === '' && !mayNameTopics(recogniser, text)) return { names: [] };
    const skipReason = getSkipReason(recogniser, text);
    if (skipReason !== undefined) return { names: [], skipReason };
    const excerpt = language.excerpt(text, context);
    const parsed = toParsedFile(
      path,
      await grammars.parse(language.grammar, excerpt?.text ?? text),
      language,
      excerpt,
    );
    // Do not reuse the symbols that the scan resolved, because their offsets may refer to the saved version
    // of this text.
    const project = {
      outlines: programs.outlines,
      read: (other: string) => programs.read(other),
      resolutions: new Map(),
    };
    const { maxStepsPerFile } = this.#options.limits ?? defaultLimits;
    return analyseProgram(parsed, language, context, { project, grammars, maxSteps: maxStepsPerFile });
  }
}
