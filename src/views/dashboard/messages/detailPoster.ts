/** Posts the details of the selected record, and the matches of the filter or the find box in them. */
import { createMatchFinder, type MatchFinder } from '../../../formats/messages/filter/matchFinder.ts';
import { maxJsonBytes } from '../../../formats/messages/filter/recordFields.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { DeadLetters } from './deadLetters.ts';
import type { InspectedSides, MessagesDecoder } from './messagesDecoder.ts';
import type { DetailMatch, DetailMatches, RecordBytes, RecordDetail } from './messagesProtocol.ts';
import { previewBytes, toRecordDetail } from './recordViews.ts';

/** Marking stops at these limits, and the count then has a plus sign, such as "12+". */
const maxMatches = 5_000;
const maxSearchMs = 300;

export class DetailPoster {
  readonly #frame: DashboardFrame;
  readonly #decoder: MessagesDecoder;
  readonly #deadLetters: DeadLetters;
  readonly #getFilterFinder: () => MatchFinder | undefined;
  #record: StoredRecord | undefined;
  #isComplete = false;
  #posted: RecordDetail | undefined;
  #typedFinder: MatchFinder | undefined;

  constructor(
    frame: DashboardFrame,
    decoder: MessagesDecoder,
    deadLetters: DeadLetters,
    getFilterFinder: () => MatchFinder | undefined,
  ) {
    this.#frame = frame;
    this.#decoder = decoder;
    this.#deadLetters = deadLetters;
    this.#getFilterFinder = getFilterFinder;
  }

  show(record: StoredRecord | undefined, all = false): void {
    this.#record = record;
    this.#posted = undefined;
    this.#isComplete = all || this.#needsAll;
    const post = (inspected?: InspectedSides): void => {
      if (record !== this.#record) return;
      this.#posted =
        record && toRecordDetail(record, this.#isComplete, inspected, this.#deadLetters.findTarget(record));
      this.#frame.post({ type: 'recordDetail', detail: this.#posted ?? null });
      if (this.#finder !== undefined) this.updateMatches();
    };
    if (record?.decoded === undefined) post();
    else void this.#decoder.inspect(record).then(post);
  }

  /** With an empty text, the filter's matches are marked again. */
  find(text: string): void {
    this.#typedFinder = createMatchFinder({ text, mode: 'text', matchCase: false });
    this.updateMatches();
  }

  updateMatches(): void {
    if (this.#posted === undefined) return;
    if (this.#needsAll && !this.#isComplete) {
      this.show(this.#record);
      return;
    }
    const matches = this.#finder === undefined ? null : findInDetail(this.#posted, this.#finder);
    this.#frame.post({ type: 'recordMatches', matches });
  }

  get #finder(): MatchFinder | undefined {
    return this.#typedFinder ?? this.#getFilterFinder();
  }

  /** A match can be beyond the preview. */
  get #needsAll(): boolean {
    return this.#finder !== undefined && (this.#record?.size ?? 0) <= maxJsonBytes;
  }
}

function findInDetail({ key, value, headers }: RecordDetail, find: MatchFinder): DetailMatches {
  const items: DetailMatch[] = [];
  const deadline = performance.now() + maxSearchMs;
  let hasStopped = false;
  const shouldStop = (): boolean => {
    hasStopped = performance.now() > deadline;
    return hasStopped;
  };
  const search = (part: DetailMatch['part'], text: string): void => {
    for (const range of find(text, maxMatches + 1 - items.length, shouldStop)) items.push({ part, ...range });
  };
  search('value', toDisplayedText(value));
  search('key', toDisplayedText(key).slice(0, previewBytes));
  for (const [index, header] of headers.entries()) {
    search(`headerName:${index}`, header.key);
    search(`headerValue:${index}`, header.value ?? '');
  }
  return { items: items.slice(0, maxMatches), hasMore: hasStopped || items.length > maxMatches };
}

/** Uses the same decoder as the webview, so that the offsets agree. */
function toDisplayedText(field: RecordBytes | null): string {
  return new TextDecoder().decode((field?.decoding?.json ?? field)?.bytes);
}
