/**
 * Analyses the files of one scan repeatedly, until their results no longer change. The analysis of a file may
 * find new sinks, such as a function that takes a topic. The files that use those sinks must then be analysed
 * again. Every scan starts with an empty index and repeats the same steps, so the cache does not affect the
 * result.
 */
import { getHeapStatistics } from 'node:v8';
import { addTo } from '../../../base/collections/multimap.ts';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import { maxStepsPerFile } from '../../scan/code/workBudget.ts';
import { describeError, type SkippedFile } from '../files/walk.ts';
import type { BuildFiles } from '../modules/buildFiles.ts';
import { AnalysisCache } from './analysisCache.ts';
import { CrossFileIndex, type KeyedContext } from './crossFileIndex.ts';
import { analyseProgram, type FileAnalysis, toFileAnalysis } from './fileAnalysis.ts';
import { findNamesInFile, getSkipReason } from './findNamesInFile.ts';
import { FolderPrograms, isFullyParsed, toParsedFile } from './folderPrograms.ts';
import type { Grammars, Parser } from './grammars.ts';
import { withoutInvalidTestInputs } from './invalidTestInputs.ts';
import { ModuleBinders } from './moduleBinders.ts';
import { ParseAheadQueue } from './parseAheadQueue.ts';
import { hashContent, type ProgramFile, type SourceFile } from './sourceFile.ts';

export interface ScanLimits {
  readonly maxStepsPerFile: number;
  /**
   * The limit for a whole scan, including the cost of parsing. A scan of apache/kafka uses about a sixth of
   * the default.
   */
  readonly maxStepsPerScan: number;
}

export const defaultLimits: ScanLimits = { maxStepsPerFile, maxStepsPerScan: 100_000_000 };

/** Parsing this many characters takes about as long as one step of the analysis. */
const charactersPerStep = 4;
/**
 * The maximum number of analysis rounds. Each round can follow a topic name through at least one more wrapper
 * function in another file.
 */
const maxRounds = 12;
/** If heap usage exceeds this fraction of the V8 heap limit, the scan ends with partial results. */
const maxHeapFraction = 0.85;

export interface AnalysisOptions {
  readonly grammars: Grammars;
  /** A parser that runs in another thread. */
  readonly backgroundParser: Parser | undefined;
  readonly limits: ScanLimits;
  readonly build: BuildFiles;
  /** Called before each file that is not cached. It may throw to cancel the scan. */
  readonly beforeFile: (path: string) => Promise<void>;
}

export class FolderAnalysis {
  readonly programs: FolderPrograms;
  readonly index: CrossFileIndex;
  readonly binders: ModuleBinders;
  /** The latest result for each analysed file. */
  readonly results = new Map<SourceFile, FileAnalysis>();
  /** The keys of the settings that programs use as topics. */
  readonly topicProperties = new Set<string>();
  /** The files whose analysis failed or was skipped because the scan reached a limit. */
  readonly #problems = new Map<SourceFile, SkippedFile>();
  readonly #files: readonly SourceFile[];
  readonly #options: AnalysisOptions;
  readonly #cache: AnalysisCache;
  readonly #contextKeys = new Map<SourceFile, string>();
  /** The files that had no cached analysis when the scan started. Only these files are parsed in advance. */
  readonly #uncachedFiles: ReadonlySet<SourceFile>;
  #steps = 0;
  #parsedLength = 0;

  constructor(files: readonly SourceFile[], options: AnalysisOptions) {
    this.#files = files;
    this.#options = options;
    this.binders = new ModuleBinders(options.build);
    this.programs = new FolderPrograms(files, options.grammars, options.build);
    this.index = new CrossFileIndex(files);
    this.#cache = new AnalysisCache(this.programs);
    this.#uncachedFiles = new Set(files.filter(({ record }) => record.analyses.length === 0));
  }

  /** The number of steps that this scan has used so far. Cached results use none. */
  get steps(): number {
    return this.#steps + Math.ceil((this.#parsedLength + this.programs.parsedLength) / charactersPerStep);
  }

  /** Returns the reason why a file was skipped or only partly analysed. */
  getProblem(file: SourceFile): SkippedFile | undefined {
    const { skipReason, isIncomplete = false } = this.results.get(file) ?? {};
    const reason = skipReason ?? (isIncomplete ? 'incomplete' : undefined);
    return this.#problems.get(file) ?? (reason && { path: file.path, reason });
  }

  async run(): Promise<void> {
    try {
      await this.#analyseAll();
      this.#cache.prune(this.#files);
    } finally {
      this.#cache.discardUnreliable(this.#files);
    }
  }

  async #analyseAll(): Promise<void> {
    const programsByLayer = new Map<number, ProgramFile[]>();
    for (const file of this.#files) if (file.isProgram()) addTo(programsByLayer, getLayer(file), file);
    // This order usually puts callers after the files that they call, so few files are parsed twice.
    let orderedPrograms: readonly ProgramFile[] = [];
    for (const [, programs] of [...programsByLayer].sort(([a], [b]) => a - b)) {
      orderedPrograms = orderedPrograms.concat(programs);
      await this.#analyseToFixedPoint(orderedPrograms);
    }
    await this.#analyseToFixedPoint(orderedPrograms, () => {
      for (const [{ path }, analysis] of this.results) this.index.addExternalUses(path, analysis);
    });
    const nonPrograms = this.#files.filter(({ family }) => family === undefined);
    await this.#analyseTexts(nonPrograms.filter(({ recogniser }) => recogniser.readsProperties !== true));
    await this.#analyseTexts(nonPrograms.filter(({ recogniser }) => recogniser.readsProperties === true));
  }

  /** Analyses the programs whose context has changed, and repeats until no context changes. */
  async #analyseToFixedPoint(files: readonly ProgramFile[], beforeRound?: () => void): Promise<void> {
    for (let round = 0; ; round += 1) {
      beforeRound?.();
      const outdatedFiles = files.filter((file) => this.#isOutdated(file));
      if (outdatedFiles.length === 0) return;
      if (round === maxRounds) {
        for (const file of outdatedFiles) this.#problems.set(file, { path: file.path, reason: 'incomplete' });
        return;
      }
      const { grammars, backgroundParser } = this.#options;
      const filesToParse = outdatedFiles.filter(
        (file) => this.#uncachedFiles.has(file) && !this.programs.getRetained(file.path),
      );
      const trees = new ParseAheadQueue(
        filesToParse,
        (file) => this.#getContext(file),
        grammars,
        backgroundParser,
      );
      for (const file of outdatedFiles) {
        const context = this.#getContext(file);
        this.#contextKeys.set(file, context.key);
        await this.#analyse(file, context.key, () => this.#analyseProgram(file, context, trees));
      }
    }
  }

  #isOutdated(file: SourceFile): boolean {
    if (this.#problems.has(file)) return false;
    const unanalysedKey = file.record.mayNameTopics ? undefined : '';
    return this.#getContext(file).key !== (this.#contextKeys.get(file) ?? unanalysedKey);
  }

  #getContext(file: SourceFile): KeyedContext {
    const { path, record } = file;
    return this.index.getContext({ path, words: () => file.index.words, projectWide: record.projectWide });
  }

  async #analyseTexts(files: readonly SourceFile[]): Promise<void> {
    const topicProperties = new Set(this.topicProperties);
    const propertiesKey =
      topicProperties.size === 0 ? '' : hashContent([...topicProperties].sort().join('\n'));
    for (const file of files) {
      const contextKey = file.recogniser.readsProperties === true ? propertiesKey : '';
      if (contextKey === '' && !file.record.mayNameTopics) continue;
      const { path } = file;
      const hasOtherBinder = file.record.mayNameTopics && this.binders.hasOtherBinder(path);
      await this.#analyse(file, hasOtherBinder ? `${contextKey} other binder` : contextKey, async () => {
        const text = file.readText();
        this.#parsedLength += text.length;
        return toFileAnalysis(
          path,
          text,
          await findNamesInFile(this.#options.grammars, { path, text, topicProperties, hasOtherBinder }),
        );
      });
    }
  }

  async #analyse(file: SourceFile, contextKey: string, compute: () => Promise<FileAnalysis>): Promise<void> {
    const { path } = file;
    let analysis = this.#cache.get(file, contextKey);
    if (analysis === undefined) {
      if (this.#isOverBudget()) {
        this.#problems.set(file, { path, reason: 'incomplete' });
        return;
      }
      await this.#options.beforeFile(path);
      try {
        analysis = await compute();
      } catch (error) {
        this.#problems.set(file, { path, reason: 'failed', detail: describeError(error) });
        return;
      }
      this.#cache.set(file, contextKey, analysis);
    }
    this.results.set(file, analysis);
    this.index.add(path, analysis);
    for (const key of analysis.topicProperties) this.topicProperties.add(key);
  }

  async #analyseProgram(
    file: ProgramFile,
    context: KeyedContext,
    trees: ParseAheadQueue,
  ): Promise<FileAnalysis> {
    const { path, recogniser, language } = file;
    let parsed = this.programs.getRetained(path);
    if (parsed === undefined) {
      const { text, excerpt, parse } = trees.take(file, context);
      const skipReason = getSkipReason(recogniser, text);
      if (skipReason !== undefined) return toFileAnalysis(path, text, { names: [], skipReason });
      parsed = toParsedFile(path, await parse(), language, excerpt);
      this.#parsedLength += parsed.parsedLength;
      // Do not keep test files in memory. Other files rarely refer to them, and they would evict frequently
      // used programs from the cache.
      if (isFullyParsed(parsed) && getLayer(file) < testLayer) this.programs.retain(parsed);
    }
    const { grammars, limits } = this.#options;
    const options = { project: this.programs, grammars, maxSteps: limits.maxStepsPerFile };
    const result = await analyseProgram(parsed, language, context, options);
    this.#steps += result.steps;
    const { text } = parsed.program;
    return toFileAnalysis(path, text, withoutInvalidTestInputs(path, text, result));
  }

  #isOverBudget(): boolean {
    const { used_heap_size: usedBytes, heap_size_limit: limitBytes } = getHeapStatistics();
    return this.steps >= this.#options.limits.maxStepsPerScan || usedBytes > limitBytes * maxHeapFraction;
  }
}

const testLayer = 2;

/** Returns 0 for application code, 1 for test helpers, and 2 for tests. */
function getLayer({ path }: SourceFile): number {
  if (!isTestPath(path)) return 0;
  return isTestPath(path.slice(path.lastIndexOf('/') + 1)) ? testLayer : 1;
}
