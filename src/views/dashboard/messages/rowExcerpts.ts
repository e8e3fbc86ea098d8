/** Selects the text around the first match of each row, or else around its first relevant field. */
import { decodeUtf8 } from '../../../formats/messages/bytes.ts';
import { decodedText, headerText } from '../../../formats/messages/decoded.ts';
import type { FieldReference } from '../../../formats/messages/filter/fieldReferences.ts';
import type { MatchFinder } from '../../../formats/messages/filter/matchFinder.ts';
import { maxJsonBytes } from '../../../formats/messages/filter/recordFields.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { summarizeSide } from '../../../formats/messages/summarizeSide.ts';
import type { Excerpt, RecordSide, RowMatches } from './messagesProtocol.ts';
import { readFieldUpTo, splitAtRowStart } from './rowStart.ts';
import { maxShorteningFactor, shortenUuids } from './shortenUuids.ts';

const maxBeforeLength = 120;
const maxMatchLength = 200;
const maxAfterLength = 300;
/** One update searches about this much. Large messages get their excerpts in the following updates. */
const maxBytesPerUpdate = 1024 * 1024;
/** Limits the time for skipping the empty matches of a regular expression in one text. */
const maxSkipMs = 5;

export class RowExcerpts {
  readonly #find: MatchFinder | undefined;
  readonly #references: readonly FieldReference[];
  readonly #cache = new WeakMap<StoredRecord, { decoded: StoredRecord['decoded']; matches: RowMatches }>();

  /** @param references the fields that the filter expression reads */
  constructor(find?: MatchFinder, references: readonly FieldReference[] = []) {
    this.#find = find;
    this.#references = references;
  }

  /** An item is undefined if its record has to wait for the next call. */
  list(records: readonly StoredRecord[]): readonly (RowMatches | undefined)[] {
    let searchedBytes = 0;
    return records.map((record) => {
      const cached = this.#cache.get(record);
      if (cached !== undefined && cached.decoded === record.decoded) return cached.matches;
      if (searchedBytes >= maxBytesPerUpdate) return undefined;
      searchedBytes += Math.max(record.size, record.decoded?.value?.json?.length ?? 0);
      const matches = this.#search(record);
      this.#cache.set(record, { decoded: record.decoded, matches });
      return matches;
    });
  }

  #search(record: StoredRecord): RowMatches {
    if (this.#find === undefined) return { value: this.#cutAtRowStart(record) };
    const key = this.#searchSide(record, 'key');
    const value = this.#searchSide(record, 'value');
    if (key !== undefined || value !== undefined) return { key, value: value ?? this.#cutAtRowStart(record) };
    for (const [index, { key: name }] of record.headers.entries()) {
      const text = headerText(record, index) ?? '';
      const header = this.#cut(text, `${name}: `) ?? this.#cut(name, '', `: ${text}`);
      if (header !== undefined) return { header };
    }
    return {};
  }

  #cutAtRowStart(record: StoredRecord): Excerpt | undefined {
    const parts = splitAtRowStart(record, this.#references);
    if (parts === undefined) return undefined;
    const [omitted = '', rest = ''] = parts.map((part) => shortenUuids(copyAsLine(part)));
    // The name's quote belongs to `before`, because a browser shows an ellipsis only next to a character.
    const before = keepEnd(`${omitted}"`, maxAfterLength);
    return { before, fieldStart: '"', match: '', after: copyAsLine(rest.slice(1, maxAfterLength)) };
  }

  /** Prefers the part that the row shows without a filter, such as the payload of an envelope. */
  #searchSide(record: StoredRecord, side: RecordSide): Excerpt | undefined {
    const bytes = record[side];
    if (bytes === null) return undefined;
    const summary = summarizeSide(record, side).bytes ?? bytes;
    const inSummary = summary === bytes ? undefined : this.#cut(decodeUtf8(summary));
    if (inSummary !== undefined) return inSummary;
    return this.#cut(decodedText(record.decoded?.[side]) ?? decodeUtf8(bytes.subarray(0, maxJsonBytes)));
  }

  /** The prefix and the suffix are displayed, but not searched. */
  #cut(text: string, prefix = '', suffix = ''): Excerpt | undefined {
    const deadline = performance.now() + maxSkipMs;
    const shouldStop = (): boolean => performance.now() > deadline;
    const [range] = this.#find?.(text, 1, shouldStop) ?? [];
    if (range === undefined) return undefined;
    const isLong = range.end - range.start > maxMatchLength;
    const end = isLong ? range.start + maxMatchLength : range.end;
    // The first match splits its UUID, which therefore stays complete.
    const before = shortenUuids(
      (prefix + text.slice(0, range.start)).slice(-maxBeforeLength * maxShorteningFactor),
    );
    const rest = (text.slice(end) + suffix).slice(0, maxAfterLength * maxShorteningFactor);
    const after = shortenUuids(rest, (uuid) => this.#find?.(uuid, 1, shouldStop)[0] !== undefined);
    const field = prefix === '' ? readFieldUpTo(text, range.start) : undefined;
    return {
      before: keepEnd(before, maxBeforeLength),
      ...(field !== undefined && { fieldStart: keepEnd(shortenUuids(field), maxBeforeLength) }),
      match: copyAsLine(text.slice(range.start, end)),
      after: copyAsLine(after.slice(0, maxAfterLength)),
    };
  }
}

function keepEnd(text: string, maxLength: number): string {
  return copyAsLine(text.length > maxLength ? `…${text.slice(-maxLength)}` : text);
}

/** Drops the half of a cut character. Without the copy, a cached slice would retain the whole value. */
function copyAsLine(text: string): string {
  return Buffer.from(text.replace(/\s+/g, ' ').replace(/\p{Surrogate}/gu, '')).toString();
}
