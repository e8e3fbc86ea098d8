/** Decodes the candidates of a trace, and selects those that contain its value. */

import { forEachInSlices } from '../../base/async/slices.ts';
import { addTo } from '../../base/collections/multimap.ts';
import { isReadableText } from '../../formats/messages/bytes.ts';
import { findDecodingProblem } from '../../formats/messages/filter/findUnsearchedPart.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { copyRecord } from '../consume/copyRecord.ts';
import type { RecordDecoder } from '../formats/recordDecoder.ts';
import { MatchRelations, type TraceMatch } from './matchRelations.ts';
import { TracePrefilter } from './tracePrefilter.ts';
import type { TraceGap, TraceRequest } from './traceValue.ts';
import { ValueMatcher } from './valueMatcher.ts';

/** Formats are detected from a topic's first messages, because the candidates alone are a biased sample. */
const sampleSize = 50;
const maxSampledBytes = 4 * 1024;

export class TraceSelector {
  readonly prefilter: TracePrefilter;
  readonly relations = new MatchRelations();
  readonly #matcher: ValueMatcher;
  readonly #samples = new Map<string, { seen: number; readonly records: StoredRecord[] }>();
  readonly #decoders: ReadonlyMap<string, RecordDecoder>;
  readonly #undecoded = new Map<string, TraceGap>();

  /** @param decoders the decoder of each searched topic */
  constructor(request: TraceRequest, decoders: ReadonlyMap<string, RecordDecoder>) {
    this.#decoders = decoders;
    this.#matcher = new ValueMatcher(request);
    this.prefilter = new TracePrefilter(this.#matcher.value, (topic) => decoders.get(topic));
  }

  /** The candidates whose value could not be decoded, and the matches beyond a topic's limit. */
  get gaps(): readonly TraceGap[] {
    return [...this.#undecoded.values(), ...this.relations.gaps];
  }

  /** Returns the decoded matches in their original order. */
  async select(records: readonly StoredRecord[], signal: AbortSignal): Promise<readonly StoredRecord[]> {
    const isRunning = (): boolean => !signal.aborted;
    const indexesByTopic = new Map<string, number[]>();
    for (const [index, record] of records.entries()) {
      this.#addToSample(record);
      if (this.prefilter.acceptsRecord(record)) addTo(indexesByTopic, record.topic, index);
    }
    const matches: (StoredRecord | undefined)[] = [];
    for (const [topic, indexes] of indexesByTopic) {
      const candidates = indexes.map((index) => records[index] as StoredRecord);
      const decoder = this.#decoders.get(topic) as RecordDecoder;
      const sample = this.#samples.get(topic)?.records.splice(0) ?? [];
      if (sample.length > 0) await decoder.decode(sample);
      const decoded = await decoder.decode(candidates, isRunning);
      if (!isRunning()) break;
      const test = ([position, record]: readonly [number, StoredRecord]): void => {
        if (this.#matcher.match(record) === undefined) this.#countIfUndecoded(record);
        else if (this.relations.add(topic, this.#matcher.relate(record)))
          matches[indexes[position] as number] = record;
      };
      await forEachInSlices([...decoded.entries()], test, isRunning);
    }
    return matches.filter((match) => match !== undefined);
  }

  /** @param record a match that `select` has returned */
  toMatch(record: StoredRecord): TraceMatch {
    const matchedIn = this.#matcher.match(record) as string;
    return { record, matchedIn, relation: this.#matcher.relate(record) };
  }

  #addToSample(record: StoredRecord): void {
    const sample = this.#samples.get(record.topic) ?? { seen: 0, records: [] };
    if (sample.seen >= sampleSize) return;
    this.#samples.set(record.topic, sample);
    sample.seen += 1;
    if (record.size <= maxSampledBytes) sample.records.push(copyRecord(record));
  }

  #countIfUndecoded(record: StoredRecord): void {
    const { topic, value, decoded } = record;
    const hasBinaryValue = decoded?.value?.json === undefined && value !== null && !isReadableText(value);
    const problem = findDecodingProblem(record, 'value') ?? findDecodingProblem(record, 'key');
    if (!hasBinaryValue && problem === undefined) return;
    const { messages = 0, detail = problem } = this.#undecoded.get(topic) ?? {};
    this.#undecoded.set(topic, { topic, reason: 'undecoded', messages: messages + 1, detail });
  }
}
