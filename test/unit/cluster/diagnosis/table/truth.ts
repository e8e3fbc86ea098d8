/** Indexes what really happened in a recording: the actions of the test, and the log of the program. */
import { addTo } from '../../../../../src/base/collections/multimap.ts';
import type { Recording, ServiceEvent } from './recording.ts';

export class Truth {
  /** The key of the message that blocks the handler, or makes it fail. */
  readonly trap: string | undefined;
  /** The keys of the messages that the program never handled, although it handled a later one. */
  readonly missed: readonly string[];
  readonly #events = new Map<ServiceEvent['type'], ServiceEvent[]>();
  readonly #handledTimes = new Map<string | undefined, number[]>();

  constructor(recording: Recording) {
    const appendTimes = indexAppendTimes(recording);
    for (const event of recording.truth) {
      const appendedAt = event.type === 'published' ? appendTimes.get(event.key) : undefined;
      addTo(this.#events, event.type, { ...event, at: appendedAt ?? event.at });
    }
    this.#events.get('published')?.sort((a, b) => a.at - b.at);
    const handledEnds = new Map<number, number>();
    for (const { key = '', at } of this.#list('handled')) {
      addTo(this.#handledTimes, key, at);
      handledEnds.set(...parseKey(key));
    }
    this.trap = this.#list('trap')[0]?.key;
    this.missed = this.#list('published')
      .flatMap(({ key }) => key ?? [])
      .filter((key) => {
        const [partition, offset] = parseKey(key);
        return this.countCalls(key) === 0 && offset < (handledEnds.get(partition) ?? 0);
      });
  }

  /** Returns the time of the first event of this type, or infinity if there is none. */
  getTime(type: ServiceEvent['type']): number {
    return this.#list(type)[0]?.at ?? Number.POSITIVE_INFINITY;
  }

  /** Returns how often the handler has completed the message by the end of the recording. */
  countCalls(key: string): number {
    return this.#handledTimes.get(key)?.length ?? 0;
  }

  countEvents(type: ServiceEvent['type'], until: number): number {
    return this.#list(type).findLastIndex(({ at }) => at <= until) + 1;
  }

  /** Returns the handled messages per second in the period that ends at `until`. */
  getRate(until: number, durationMs: number): number {
    const count = this.countEvents('handled', until) - this.countEvents('handled', until - durationMs);
    return (1_000 * count) / durationMs;
  }

  #list(type: ServiceEvent['type']): readonly ServiceEvent[] {
    return this.#events.get(type) ?? [];
  }
}

/** On a busy machine, a message can reach the broker seconds after the test has sent it. */
function indexAppendTimes({ startedAt, observations }: Recording): ReadonlyMap<string | undefined, number> {
  const times = new Map<string, number>();
  let at = startedAt;
  for (const [delayMs, observation] of observations) {
    at += delayMs;
    if (observation.type !== 'appended' || observation.batch.topic !== 'parcels') continue;
    const { partition, firstOffset, lastOffset } = observation.batch;
    for (let offset = firstOffset; offset <= lastOffset; offset++) times.set(`${partition}@${offset}`, at);
  }
  return times;
}

function parseKey(key: string): [partition: number, offset: number] {
  const [partition, offset] = key.split('@');
  return [Number(partition), Number(offset)];
}
