/** Keeps the webview's histogram up to date. Runs at most one query at a time. */
import { hasElapsed } from '../../../base/time/clock.ts';
import { toKafkaError } from '../../../client/errors.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { DashboardFrame, SessionConnection } from '../viewSession.ts';
import { recentWindowMs } from './histogramRange.ts';
import { type HistogramQuery, HistogramSampler } from './histogramSampler.ts';
import type { Histogram, TimeRange } from './messagesProtocol.ts';

/** The refresh interval for an active topic. */
const refreshIntervalMs = 2_000;
/** Each new bar costs one request per partition leader. */
const sharedRefreshIntervalMs = 30_000;
const maxSharedBuckets = 20;

type HistogramTarget = Omit<HistogramQuery, 'range' | 'now' | 'records'>;

/** The records that the view has read from the topic. */
interface ReadProgress {
  readonly records: readonly StoredRecord[];
  /** The number of records read so far, or undefined if the view is not following new records. */
  readonly count: number | undefined;
}

export class HistogramUpdater {
  readonly #frame: DashboardFrame;
  #connection: SessionConnection | undefined;
  #sampler: HistogramSampler | undefined;
  #range: TimeRange | null = null;
  /** The target, record count and time of the last refresh. */
  #targetKey = '';
  #recordCount: number | undefined;
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #isRefreshing = false;
  #histogram: Histogram | null = null;
  #error: { readonly name: string; readonly message: string } | null = null;

  constructor(frame: DashboardFrame) {
    this.#frame = frame;
  }

  /** Sets the time range. If null, the range is chosen from the topic's data. */
  set range(range: TimeRange | null) {
    this.#range = range;
    this.#refreshedAt = Number.NEGATIVE_INFINITY;
  }

  /** Discards the histogram. Called when another topic is selected or the topic was recreated. */
  reset(): void {
    this.#connection = undefined;
    this.#range = null;
    this.#targetKey = '';
    this.#histogram = null;
    this.#error = null;
    this.resend();
  }

  resend(): void {
    this.#frame.post({ type: 'histogram', histogram: this.#histogram, error: this.#error });
  }

  /**
   * Starts a background refresh if the target (topic, partitions and live mode) has changed or the refresh
   * interval has elapsed.
   */
  refreshIfDue(target: HistogramTarget, { records, count }: ReadProgress): void {
    const now = this.#frame.now();
    const targetKey = JSON.stringify(target);
    const isIdle = count !== undefined && count === this.#recordCount && this.#error === null;
    const intervalMs = this.#frame.isScheduled ? sharedRefreshIntervalMs : refreshIntervalMs;
    const isDue = hasElapsed(isIdle ? recentWindowMs : intervalMs, this.#refreshedAt, now);
    if ((targetKey !== this.#targetKey || isDue) && !this.#isRefreshing) {
      this.#targetKey = targetKey;
      this.#recordCount = count;
      this.#refreshedAt = now;
      void this.#refresh(target, records, now);
    }
  }

  async #refresh(target: HistogramTarget, records: readonly StoredRecord[], now: number): Promise<void> {
    const sampler = this.#getSampler(this.#frame.connection);
    if (sampler === undefined) {
      return;
    }
    this.#isRefreshing = true;
    try {
      const maxBuckets = this.#frame.isScheduled ? maxSharedBuckets : undefined;
      const histogram = await sampler.sample({ ...target, range: this.#range, now, records, maxBuckets });
      this.#postResult(target, histogram, null);
    } catch (error) {
      const { name, message } = toKafkaError(error);
      this.#postResult(target, this.#histogram, { name, message });
    } finally {
      this.#isRefreshing = false;
    }
  }

  #postResult(
    target: HistogramTarget,
    histogram: Histogram | null,
    error: { name: string; message: string } | null,
  ): void {
    if (JSON.stringify(target) === this.#targetKey) {
      this.#histogram = histogram;
      this.#error = error;
      this.#frame.postIfChanged({ type: 'histogram', histogram, error });
    }
  }

  #getSampler(connection: SessionConnection | undefined): HistogramSampler | undefined {
    if (connection !== this.#connection) {
      this.#connection = connection;
      this.#sampler = connection && new HistogramSampler(connection.service);
    }
    return this.#sampler;
  }
}
