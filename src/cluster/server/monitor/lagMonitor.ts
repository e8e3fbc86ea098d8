/** Decides when the lag of groups is recorded. While no log changes, it measures no group. */
import type { ClusterInspector } from '../../broker/clusterInspector.ts';
import { offsetsTopicName } from '../../broker/group/coordinatorPartition.ts';
import { type LagMeasurement, LagRecorder } from '../../diagnosis/lag/lagRecorder.ts';
import type { PartitionProgress } from '../../diagnosis/progress/groupProgress.ts';

/** Views also cause measurements, and can do so several times per second. */
const minIntervalMs = 750;

export class LagMonitor {
  readonly recorder = new LagRecorder();
  readonly #inspector: Pick<ClusterInspector, 'hashLogPositions'>;
  /** The topics that can change a lag. A cluster can have thousands that no group reads. */
  #topics: readonly string[] = [];
  #recordedAt = 0;
  /** Undefined if a lag can change although no log changes. */
  #recordedHash: number | undefined;

  constructor(inspector: Pick<ClusterInspector, 'hashLogPositions'>) {
    this.#inspector = inspector;
  }

  onMeasured(measurement: Omit<LagMeasurement, 'at'>): void {
    if (!this.#isDue()) return;
    this.#recordedAt = Date.now();
    const topics = new Set([offsetsTopicName]);
    for (const { partitions } of measurement.progress) for (const { topic } of partitions) topics.add(topic);
    this.#topics = [...topics];
    const isSettled = !measurement.progress.some(({ partitions }) => partitions.some(dependsOnFetches));
    this.#recordedHash = isSettled ? this.#inspector.hashLogPositions(this.#topics) : undefined;
    this.recorder.record({ ...measurement, at: this.#recordedAt });
  }

  /**
   * Runs once per second. Commits and transactions are also stored in logs, so the hash covers them.
   * @param measure must call `onMeasured`
   */
  tick(measure: () => void): void {
    if (!this.#isDue()) return;
    if (this.#inspector.hashLogPositions(this.#topics) === this.#recordedHash)
      this.recorder.confirm(Date.now());
    else measure();
  }

  #isDue(): boolean {
    return Math.abs(Date.now() - this.#recordedAt) >= minIntervalMs;
  }
}

/** Before the first commit, the lag counts from the offset at which the consumer fetches. */
function dependsOnFetches({ isOwned, offsets, waiting }: PartitionProgress): boolean {
  return isOwned && offsets?.committed === undefined && waiting !== 0;
}
