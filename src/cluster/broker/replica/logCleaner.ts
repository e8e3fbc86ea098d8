/**
 * Schedules the compaction of a broker's logs, one at a time and dirtiest first (Kafka's LogCleaner). Every
 * replica cleans its own log independently. The compaction itself is in `log/cleaningRound.ts`.
 */
import type { BrokerConfigs } from '../config/configs.ts';
import { type CleanableRange, findCleanableRange } from '../log/cleanableRange.ts';
import { CleaningRound } from '../log/cleaningRound.ts';
import type { Timer, Timers } from '../timers.ts';
import { type CompactionLimit, requestEarlyCompaction } from './earlyCompaction.ts';
import type { Partition } from './partition.ts';

export interface LogCleanerHost {
  readonly timers: Timers;
  readonly configs: BrokerConfigs;
  readonly limit: CompactionLimit;
  /** Returns the replicas to consider for cleaning. */
  partitions(): Iterable<Partition>;
  /** Returns true if the replica is still on this broker. */
  hasPartition(partition: Partition): boolean;
}

/** The pause between compaction steps, which lets other work run. */
const stepPauseMs = 5;

export class LogCleaner {
  readonly #host: LogCleanerHost;
  /** Undefined while the cleaner is working. */
  #backoffTimer: Timer | undefined;

  constructor(host: LogCleanerHost) {
    this.#host = host;
  }

  start(): void {
    const { timers, configs } = this.#host;
    const backoffMs = Math.max(1, configs.number('log.cleaner.backoff.ms'));
    this.#backoffTimer = timers.scheduleExpiry(timers.now + backoffMs, () => this.#cleanDirtiest());
  }

  /** Ends the backoff. */
  wake(): void {
    if (this.#backoffTimer === undefined) return;
    this.#backoffTimer.cancel();
    this.#backoffTimer = undefined;
    this.#host.timers.scheduleStep(0, () => this.#cleanDirtiest());
  }

  #cleanDirtiest(): void {
    this.#backoffTimer = undefined;
    const { timers, limit } = this.#host;
    requestEarlyCompaction(this.#host.partitions(), limit, timers.now);
    let dirtiest: { readonly partition: Partition; readonly range: CleanableRange } | undefined;
    for (const partition of this.#host.partitions()) {
      const range = findCleanableRange(partition.log, partition.highWatermark, timers.now);
      if (range !== undefined && range.dirtyRatio > (dirtiest?.range.dirtyRatio ?? -1))
        dirtiest = { partition, range };
    }
    if (dirtiest === undefined) {
      this.start();
      return;
    }
    const { partition, range } = dirtiest;
    const replicaLogs = limit.listReplicaLogs(partition.topic.id, partition.index);
    this.#runStep(partition, range, new CleaningRound(partition.log, range, timers.now, { replicaLogs }));
  }

  #runStep(partition: Partition, range: CleanableRange, round: CleaningRound): void {
    if (this.#host.hasPartition(partition) && round.step()) {
      this.#host.timers.scheduleStep(stepPauseMs, () => this.#runStep(partition, range, round));
      return;
    }
    // Back off if the round made no progress. Otherwise the same log would be selected again in a busy loop.
    const madeProgress = partition.log.firstDirtyOffset > range.firstDirtyOffset;
    if (madeProgress) this.#host.timers.scheduleStep(stepPauseMs, () => this.#cleanDirtiest());
    else this.start();
  }
}
