/** Keeps the webview's histogram up to date, never with two questions at once. */
import { toKafkaError } from '../../client/errors.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { PanelFrame, SessionConnection } from '../viewSession.ts';
import { recent } from './histogramRange.ts';
import { type HistogramQuestion, HistogramSampler } from './histogramSampler.ts';
import type { Histogram, TimeRange } from './recordsProtocol.ts';

/** Milliseconds between two counts of a topic that is written to. */
const lookEvery = 2_000;

type Wish = Omit<HistogramQuestion, 'range' | 'now' | 'records'>;

/** What the view has read of the topic. */
interface Seen {
  readonly records: readonly StoredRecord[];
  /** How many there were so far; undefined when it does not notice what comes. */
  readonly count: number | undefined;
}

export class HistogramWatch {
  readonly #frame: PanelFrame;
  #connection: SessionConnection | undefined;
  #sampler: HistogramSampler | undefined;
  #range: TimeRange | null = null;
  /** What was counted last, and when. */
  #wish = '';
  #count: number | undefined;
  #at = Number.NEGATIVE_INFINITY;
  #looking = false;
  #histogram: Histogram | null = null;
  #error: { readonly name: string; readonly message: string } | null = null;

  constructor(frame: PanelFrame) {
    this.#frame = frame;
  }

  /** null = chosen by what there is. */
  set range(range: TimeRange | null) {
    this.#range = range;
    this.#at = Number.NEGATIVE_INFINITY;
  }

  /** The topic is another one, also when it has the same name. */
  forget(): void {
    this.#connection = undefined;
    this.#range = null;
    this.#wish = '';
    this.#histogram = null;
    this.#error = null;
    this.resend();
  }

  resend(): void {
    this.#frame.post({ type: 'histogram', histogram: this.#histogram, error: this.#error });
  }

  /** Counts anew when it is time to and something has changed, in the background. */
  look(wish: Wish, { records, count }: Seen): void {
    const now = this.#frame.now();
    const said = JSON.stringify(wish);
    const rests = count !== undefined && count === this.#count && this.#error === null;
    const isDue = now - this.#at >= (rests ? recent : lookEvery);
    if ((said !== this.#wish || isDue) && !this.#looking) {
      this.#wish = said;
      this.#count = count;
      this.#at = now;
      void this.#look(wish, records, now);
    }
  }

  async #look(wish: Wish, records: readonly StoredRecord[], now: number): Promise<void> {
    const sampler = this.#samplerOf(this.#frame.connection);
    if (sampler === undefined) {
      return;
    }
    this.#looking = true;
    try {
      const histogram = await sampler.sample({ ...wish, range: this.#range, now, records });
      this.#tell(wish, histogram, null);
    } catch (thrown) {
      const { name, message } = toKafkaError(thrown);
      this.#tell(wish, this.#histogram, { name, message });
    } finally {
      this.#looking = false;
    }
  }

  #tell(wish: Wish, histogram: Histogram | null, error: { name: string; message: string } | null): void {
    if (JSON.stringify(wish) === this.#wish) {
      this.#histogram = histogram;
      this.#error = error;
      this.#frame.postChanges({ type: 'histogram', histogram, error });
    }
  }

  #samplerOf(connection: SessionConnection | undefined): HistogramSampler | undefined {
    if (connection !== this.#connection) {
      this.#connection = connection;
      this.#sampler = connection && new HistogramSampler(connection.service);
    }
    return this.#sampler;
  }
}
