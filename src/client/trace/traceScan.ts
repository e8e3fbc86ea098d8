/** Runs the scanner for a trace, collects the steps, and accounts for every offset that it did not search. */

import { forEachInSlices } from '../../base/async/slices.ts';
import { partitionKey } from '../../base/kafka/topicPartition.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { memoryCost } from '../../formats/messages/recordList.ts';
import type { ClusterService } from '../clusterService.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import type { KafkaError } from '../errors.ts';
import { scanRanges } from '../search/scanRanges.ts';
import type { ScanFailure, ScanResult } from '../search/scanRequest.ts';
import { countOffsets } from '../search/scanState.ts';
import type { TraceMatch } from './matchRelations.ts';
import type { TracePlan } from './planTrace.ts';
import { sortSteps } from './sortSteps.ts';
import type { TraceSelector } from './traceSelector.ts';
import type { TraceControls, TraceGap, TraceGapReason, TraceProgress, TraceResult } from './traceValue.ts';

type GapCause = Pick<TraceGap, 'reason' | 'detail'>;

const maxSteps = 1_000;
const maxStepBytes = 64 * 1024 * 1024;
const stallTimeoutMs = 10_000;

export class TraceScan {
  readonly #service: Pick<ClusterService, 'read'>;
  readonly #plan: TracePlan;
  readonly #selector: TraceSelector;
  /** The reason why reading a partition failed in the last run, by partition key. */
  readonly #failures = new Map<string, GapCause>();
  /** The first unreadable batch of each topic. */
  readonly #batchGaps = new Map<string, TraceGap>();
  /** Includes the matches that are no steps. They count towards the limits. */
  readonly #matches: TraceMatch[] = [];
  #remaining: readonly BoundedRange[];
  #progress: TraceProgress;

  constructor(service: Pick<ClusterService, 'read'>, plan: TracePlan, selector: TraceSelector) {
    this.#service = service;
    this.#plan = plan;
    this.#selector = selector;
    this.#remaining = plan.ranges;
    this.#progress = { scanned: 0, total: countOffsets(plan.ranges), readBytes: 0, steps: [] };
  }

  /** Searches the remaining ranges. The result includes the steps of earlier runs. */
  async run(controls: TraceControls): Promise<TraceResult> {
    this.#failures.clear();
    const { end, remaining } = await this.#scan(controls);
    this.#remaining = remaining;
    const abortReason = controls.signal?.aborted ? 'cancelled' : 'paused';
    return {
      ...this.#progress,
      topics: this.#plan.topics,
      gaps: this.#listGaps(end === 'limit' ? 'tooManyMatches' : abortReason),
      resume: end === 'aborted' ? (next) => this.run(next) : undefined,
    };
  }

  #scan(controls: TraceControls): Promise<ScanResult> {
    const before = this.#progress;
    const pause = new AbortController();
    const signal = controls.signal ? AbortSignal.any([controls.signal, pause.signal]) : pause.signal;
    return scanRanges(this.#service, {
      ranges: this.#remaining,
      order: 'newestFirst',
      isUnmerged: true,
      maxMatches: maxSteps - this.#matches.length,
      maxSize: this.#matches.reduce((rest, { record }) => rest - memoryCost(record), maxStepBytes),
      measure: memoryCost,
      stallTimeoutMs,
      signal,
      prefilter: (topic) => this.#selector.prefilter.createBatchFilter(topic),
      select: (candidates) => this.#selector.select(candidates, signal),
      onMatches: (matches) => this.#addSteps(matches),
      onFailure: (failure) => this.#addFailure(failure),
      onProgress: ({ searchedCount, readBytes }) => {
        const scanned = before.scanned + searchedCount;
        this.#progress = { ...this.#progress, scanned, readBytes: before.readBytes + readBytes };
        controls.onProgress?.(this.#progress);
        if (readBytes >= (controls.maxBytes ?? Number.POSITIVE_INFINITY)) pause.abort();
      },
    });
  }

  async #addSteps(matches: readonly StoredRecord[]): Promise<void> {
    await forEachInSlices(
      matches,
      (match) => this.#matches.push(this.#selector.toMatch(match)),
      () => true,
    );
    this.#progress = { ...this.#progress, steps: sortSteps(this.#selector.relations.toSteps(this.#matches)) };
  }

  #addFailure({ topic, partition, scope, error }: ScanFailure): void {
    if (scope === 'partition') this.#failures.set(partitionKey(topic, partition), toCause(error));
    else if (!this.#batchGaps.has(topic)) this.#batchGaps.set(topic, { topic, ...toCause(error) });
  }

  /** @param reason applies to the remaining ranges that have not failed */
  #listGaps(reason: TraceGapReason): readonly TraceGap[] {
    const unread = this.#remaining.map(({ topic, partition, offset, until }): TraceGap => {
      const cause = this.#failures.get(partitionKey(topic, partition)) ?? { reason };
      return { topic, ...cause, messages: until - offset };
    });
    // Some clusters never reveal the permissions. Without evidence, only an empty result needs a note.
    const isEmpty = this.#progress.steps.length === 0;
    const planned = this.#plan.gaps.filter((gap) => isEmpty || gap.reason !== 'unconfirmed');
    return mergeGaps([...planned, ...unread, ...this.#batchGaps.values(), ...this.#selector.gaps]);
  }
}

function toCause({ name, message }: KafkaError): GapCause {
  return name === 'TOPIC_AUTHORIZATION_FAILED'
    ? { reason: 'unauthorized' }
    : { reason: 'failed', detail: message };
}

/** Returns one gap per topic and reason. */
function mergeGaps(gaps: readonly TraceGap[]): readonly TraceGap[] {
  const merged = new Map<string, TraceGap>();
  for (const gap of gaps) {
    const key = `${gap.reason} ${gap.topic}`;
    const first = merged.get(key);
    const messages = first?.messages && gap.messages && first.messages + gap.messages;
    merged.set(key, first === undefined ? gap : { ...first, messages });
  }
  return [...merged.values()];
}
