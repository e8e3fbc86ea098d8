/** Keeps the webview's histogram up to date, never with two questions at once. */
import { toKafkaError } from '../../client/errors.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { DashboardFrame, SessionConnection } from '../viewSession.ts';
import { recentWindowMs } from './histogramRange.ts';
import { type HistogramQuery, HistogramSampler } from './histogramSampler.ts';
import type { Histogram, TimeRange } from './recordsProtocol.ts';

/** Milliseconds between two counts of a topic that is written to. */
const refreshIntervalMs = 2_000;

type HistogramTarget = Omit<HistogramQuery, 'range' | 'now' | 'records'>;

/** What the view has read of the topic. */
interface ReadProgress {
  readonly records: readonly StoredRecord[];
  /** How many there were so far; undefined when it does not notice what comes. */
  readonly count: number | undefined;
}

export class HistogramUpdater {
  readonly #frame: DashboardFrame;
  #connection: SessionConnection | undefined;
  #sampler: HistogramSampler | undefined;
  #range: TimeRange | null = null;
  /** What was counted last, and when. */
  #targetKey = '';
  #count: number | undefined;
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #isRefreshing = false;
  #histogram: Histogram | null = null;
  #error: { readonly name: string; readonly message: string } | null = null;

  constructor(frame: DashboardFrame) {
    this.#frame = frame;
  }

  /** null = chosen by what there is. */
  set range(range: TimeRange | null) {
    this.#range = range;
    this.#refreshedAt = Number.NEGATIVE_INFINITY;
  }

  /** The topic is another one, also when it has the same name. */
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

  /** Counts anew when it is time to and something has changed, in the background. */
  refreshIfDue(target: HistogramTarget, { records, count }: ReadProgress): void {
    const now = this.#frame.now();
    const targetKey = JSON.stringify(target);
    const isIdle = count !== undefined && count === this.#count && this.#error === null;
    const isDue = now - this.#refreshedAt >= (isIdle ? recentWindowMs : refreshIntervalMs);
    if ((targetKey !== this.#targetKey || isDue) && !this.#isRefreshing) {
      this.#targetKey = targetKey;
      this.#count = count;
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
      const histogram = await sampler.sample({ ...target, range: this.#range, now, records });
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
