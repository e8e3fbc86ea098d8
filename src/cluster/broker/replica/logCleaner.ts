/**
 * Schedules the compaction of a broker's logs, one at a time and dirtiest first (Kafka's LogCleaner). Every
 * replica cleans its own log independently. The compaction itself is in `log/cleaningRound.ts`.
 */
import type { BrokerConfigs } from '../config/configs.ts';
import type { ClusterLimit } from '../limit/clusterLimit.ts';
import { requestEarlyCompaction } from '../limit/earlyCompaction.ts';
import { type CleanableRange, findCleanableRange } from '../log/cleanableRange.ts';
import { CleaningRound } from '../log/cleaningRound.ts';
import type { Timer, Timers } from '../timers.ts';
import type { Partition } from './partition.ts';

export interface LogCleanerHost {
  readonly timers: Timers;
  readonly configs: BrokerConfigs;
  readonly limit: ClusterLimit;
  /** Returns the replicas to consider for cleaning. */
  partitions(): Iterable<Partition>;
  /** Returns true if the replica is still on this broker. */
  hasPartition(partition: Partition): boolean;
}

/** The pause between compaction steps, which lets other work run. */
const stepPauseMs = 5;
/** Limits the time for which `hurry` blocks the broker. The steps read 64 MiB. */
const maxHurriedSteps = 256;

interface Cleaning {
  readonly partition: Partition;
  readonly range: CleanableRange;
  readonly round: CleaningRound;
}

export class LogCleaner {
  readonly #host: LogCleanerHost;
  /** Undefined while the cleaner is working. */
  #backoffTimer: Timer | undefined;
  #cleaning: Cleaning | undefined;

  constructor(host: LogCleanerHost) {
    this.#host = host;
  }

  start(): void {
    const { timers, configs } = this.#host;
    const backoffMs = Math.max(1, configs.number('log.cleaner.backoff.ms'));
    this.#backoffTimer = timers.scheduleExpiry(timers.now + backoffMs, () => this.#run());
  }

  /** Ends the backoff. */
  wake(): void {
    if (this.#backoffTimer === undefined) return;
    this.#backoffTimer.cancel();
    this.#backoffTimer = undefined;
    this.#host.timers.scheduleStep(0, () => this.#run());
  }

  /** Compacts without pauses, because the alternative is to reject a write. */
  hurry(): void {
    for (let stepCount = 0; stepCount < maxHurriedSteps; stepCount++) if (!this.#step(true)) return;
    this.wake();
  }

  #run(): void {
    this.#backoffTimer = undefined;
    if (this.#step(false)) this.#host.timers.scheduleStep(stepPauseMs, () => this.#run());
    else this.start();
  }

  /** Returns false if there is nothing to do. */
  #step(isUrgent: boolean): boolean {
    this.#cleaning ??= this.#selectDirtiest();
    if (this.#cleaning === undefined) return false;
    const { partition, range, round } = this.#cleaning;
    if (this.#host.hasPartition(partition) && round.step(isUrgent)) return true;
    this.#cleaning = undefined;
    // Back off if the round made no progress. Otherwise the same log would be selected again in a busy loop.
    return partition.log.firstDirtyOffset > range.firstDirtyOffset;
  }

  #selectDirtiest(): Cleaning | undefined {
    const { timers, limit, configs } = this.#host;
    if (!configs.boolean('log.cleaner.enable') || configs.number('log.cleaner.threads') === 0)
      return undefined;
    requestEarlyCompaction(this.#host.partitions(), limit, timers.now);
    let dirtiest: Omit<Cleaning, 'round'> | undefined;
    for (const partition of this.#host.partitions()) {
      const range = findCleanableRange(partition.log, partition.highWatermark, timers.now);
      if (range !== undefined && range.dirtyRatio > (dirtiest?.range.dirtyRatio ?? -1))
        dirtiest = { partition, range };
    }
    if (dirtiest === undefined) return undefined;
    const { partition, range } = dirtiest;
    const replicaLogs = limit.topics.listReplicaLogs(partition.topic.id, partition.index);
    return { partition, range, round: new CleaningRound(partition.log, range, timers.now, { replicaLogs }) };
  }
}
