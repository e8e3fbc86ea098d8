/** One search of the Messages view. It collects matches newest first, and can stop and continue. */

import { TaskQueue } from '../../../../base/async/taskQueue.ts';
import { errorMessage } from '../../../../base/errors.ts';
import type { TopicPartition } from '../../../../base/kafka/topicPartition.ts';
import type { BoundedRange } from '../../../../client/consume/readRanges.ts';
import type { ScanFailure } from '../../../../client/search/scanRequest.ts';
import { countOffsets } from '../../../../client/search/scanState.ts';
import type { StoredRecord } from '../../../../formats/messages/message.ts';
import { memoryCost, type RecordList } from '../../../../formats/messages/recordList.ts';
import type { MessagesState } from '../messagesProtocol.ts';
import type { MatchSource } from '../runExport.ts';
import { UnevaluatedTally } from '../unevaluatedTally.ts';
import { FilterScan, type FilterScanOptions, type FoundRecord } from './filterScan.ts';
import { estimateSearchBytes, findFirstPartitions, planSearch, type SearchPlan } from './planSearch.ts';
import type { SearchPhase, SearchState } from './searchProtocol.ts';

interface TopicSearchOptions extends FilterScanOptions {
  /** Receives the matches. */
  readonly list: RecordList;
  /** If true, a large search waits for confirmation. */
  readonly isRemote: boolean;
  readonly startedAt: number;
  listLoaded(): readonly StoredRecord[];
  onChange(): void;
}

const maxListedMatches = 10_000;
const maxListedBytes = 50_000_000;
const maxUnconfirmedBytes = 1024 ** 3;
const maxErrors = 5;

export class TopicSearch {
  readonly options: TopicSearchOptions;
  readonly #scan: FilterScan;
  readonly #unevaluated = new UnevaluatedTally();
  #plan: SearchPlan | undefined;
  /** The unsearched ranges of each stage of the plan. */
  #remaining: (readonly BoundedRange[])[] = [];
  /** The errors of skipped messages. Unlike other errors, they remain when the search continues. */
  readonly #skipErrors = new Set<string>();
  #state: SearchState;
  #controller = new AbortController();
  /** Serializes the runs, because a stopped run determines the ranges of the next one. */
  readonly #queue = new TaskQueue();

  constructor(options: TopicSearchOptions) {
    this.options = options;
    this.#scan = new FilterScan(options);
    this.#state = {
      phase: 'stopped',
      startedAt: options.startedAt,
      searchedCount: 0,
      totalCount: 0,
      readBytes: 0,
      estimatedBytes: null,
      matchCount: 0,
      unstableCount: 0,
      hasDeleted: false,
      errors: [],
    };
  }

  get isRunning(): boolean {
    return this.#state.phase === 'planning' || this.#state.phase === 'running';
  }

  get isStopped(): boolean {
    return this.#state.phase === 'stopped';
  }

  /** True if the topics can have matches that are not in the list. */
  get isPartial(): boolean {
    const { from, partitions } = this.options.query;
    const isNarrowed = from.kind === 'time' || from.kind === 'offset' || partitions !== null;
    const { errors, unstableCount } = this.#state;
    const hasUnsearched = errors.length > 0 || unstableCount > 0 || this.options.topics.omitted > 0;
    return isNarrowed || hasUnsearched || !this.#listsAllMatches;
  }

  get #listsAllMatches(): boolean {
    return this.#state.phase === 'ended' && this.#state.matchCount === this.options.list.all.length;
  }

  /** The parts of the view's state that the search replaces. */
  get summary(): Partial<MessagesState> {
    const { decoder, onlyUnevaluated } = this.options;
    return {
      search: this.#state,
      phase: this.isRunning ? 'loading' : 'ended',
      isPaused: false,
      problems: [],
      unevaluated: this.#unevaluated.summarize(onlyUnevaluated),
      filterWarnings: this.#scan.warnings,
      schemaProblem: decoder.problem,
    };
  }

  /** Reads all matches again, oldest first. undefined if the list has them, or the size is unconfirmed. */
  get allMatches(): MatchSource | undefined {
    const plan = this.#plan;
    if (plan === undefined || this.#listsAllMatches || this.#state.phase === 'confirming') return undefined;
    const read: MatchSource['read'] = async (write, onProgress, signal) => {
      if (plan.leaderless[0] !== undefined) throw new Error(describeLeaderless(plan.leaderless[0]));
      this.stop();
      return await this.#scan.run({
        ranges: plan.stages.flat(),
        order: 'oldestFirst',
        isStreaming: true,
        onMatches: (found) => write(found.filter((record) => this.#isListed(record))),
        onProgress: ({ searchedCount, totalCount }) => onProgress(searchedCount / totalCount),
        signal,
      });
    };
    return { includesUncommitted: this.options.query.uncommitted, read };
  }

  /** Starts, confirms or continues the search. */
  run(): void {
    if (this.isRunning || this.#state.phase === 'ended') return;
    if (this.#state.phase === 'full') this.options.list.retain(() => false);
    this.#controller = new AbortController();
    const { signal } = this.#controller;
    this.#update({ phase: this.#plan === undefined ? 'planning' : 'running', errors: [...this.#skipErrors] });
    void this.#queue.run(async () => {
      const phase = await this.#search(signal).catch((error: unknown) => {
        this.#addError(errorMessage(error));
        return 'stopped' as const;
      });
      if (!signal.aborted) this.#update({ phase });
    });
  }

  stop(): void {
    this.#controller.abort();
    if (this.isRunning) this.#update({ phase: 'stopped' });
  }

  /** Returns the next phase. */
  async #search(signal: AbortSignal): Promise<SearchPhase> {
    if (this.#plan === undefined) {
      await this.#prepare(signal);
      if (signal.aborted) return 'stopped';
      const sizeBytes = this.#state.estimatedBytes ?? Number.POSITIVE_INFINITY;
      if (this.options.isRemote && sizeBytes > maxUnconfirmedBytes) return 'confirming';
      this.#update({ phase: 'running' });
    }
    for (const [stage, ranges] of this.#remaining.entries()) {
      const before = this.#state;
      const listedSize = this.options.list.all.reduce((sum, record) => sum + this.#measure(record), 0);
      const { remaining, end, hasDeleted } = await this.#scan.run({
        ranges,
        order: 'newestFirst',
        firstPartitions:
          this.options.query.partitions === null
            ? findFirstPartitions(this.options.filter, this.options.topics.partitions)
            : undefined,
        maxSize: maxListedBytes - listedSize,
        measure: (record) => this.#measure(record),
        onMatches: (found) => this.#add(found),
        onProgress: ({ searchedCount, readBytes }) =>
          this.#update({
            searchedCount: before.searchedCount + searchedCount,
            readBytes: before.readBytes + readBytes,
          }),
        onFailure: (failure) => this.#addFailure(failure),
        signal,
      });
      this.#remaining[stage] = remaining;
      if (hasDeleted) this.#update({ hasDeleted });
      if (end === 'limit') return 'full';
    }
    return this.#remaining.flat().length === 0 ? 'ended' : 'stopped';
  }

  async #prepare(signal: AbortSignal): Promise<void> {
    const { service, topics, query, decoder, isRemote, listLoaded } = this.options;
    await decoder.start(topics.names);
    const plan = await planSearch(service, topics.partitions, query.from);
    const estimatedBytes = isRemote ? await estimateSearchBytes(service, plan, listLoaded()) : null;
    if (signal.aborted) return;
    this.#plan = plan;
    this.#remaining = [...plan.stages];
    for (const partition of plan.leaderless) this.#addSkipError(describeLeaderless(partition));
    const unstableCount = plan.bounds.reduce((sum, { high, end }) => sum + Math.max(0, high - end), 0);
    this.#update({ estimatedBytes, unstableCount, totalCount: countOffsets(plan.stages.flat()) });
  }

  #add(found: readonly FoundRecord[]): void {
    for (const { failure } of found) if (failure !== undefined) this.#unevaluated.add(failure);
    const matches = found.filter((record) => this.#isListed(record));
    this.options.list.add(matches, matches, false);
    this.#update({ matchCount: this.#state.matchCount + matches.length });
  }

  #isListed({ failure }: FoundRecord): boolean {
    return (failure !== undefined) === this.options.onlyUnevaluated;
  }

  /** The minimum size of a match makes the size limit also limit their number. */
  #measure(record: FoundRecord): number {
    return this.#isListed(record) ? Math.max(memoryCost(record), maxListedBytes / maxListedMatches) : 0;
  }

  #addFailure({ topic, partition, scope, error }: ScanFailure): void {
    const text = `${topic}-${partition}: ${error.message}`;
    if (scope === 'batch') this.#addSkipError(text);
    else this.#addError(text);
  }

  #addSkipError(text: string): void {
    if (this.#skipErrors.size < maxErrors) this.#skipErrors.add(text);
    this.#addError(text);
  }

  #addError(text: string): void {
    this.#update({ errors: [...new Set([...this.#state.errors, text])].slice(0, maxErrors) });
  }

  #update(change: Partial<SearchState>): void {
    this.#state = { ...this.#state, ...change };
    this.options.onChange();
  }
}

export function describeLeaderless({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}: LEADER_NOT_AVAILABLE`;
}
