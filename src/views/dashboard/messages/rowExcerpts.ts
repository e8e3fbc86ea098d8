/** Selects the text around the first match of each row, or else around its first relevant field. */
import { escapeLength, unescapePrintable } from '../../../base/text/printableEscapes.ts';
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
/** A narrow row shows about this many characters of its value. */
const minVisibleLength = 20;
/** A text is at most this many times as long as its displayed form. */
const maxSourceFactor = Math.max(maxShorteningFactor, escapeLength);

export class RowExcerpts {
  readonly #find: MatchFinder | undefined;
  readonly #references: readonly FieldReference[];
  readonly #cache = new WeakMap<StoredRecord, { decoded: StoredRecord['decoded']; matches: RowMatches }>();
  /** The key and the visible text of each excerpt that omits leading IDs. */
  readonly #appearances = new WeakMap<Excerpt, string>();
  /** The excerpts that looked like another row's. They stay unused, so that rows do not flicker. */
  readonly #ambiguous = new WeakSet<Excerpt>();

  /** @param references the fields that the filter expression reads */
  constructor(find?: MatchFinder, references: readonly FieldReference[] = []) {
    this.#find = find;
    this.#references = references;
  }

  /** An item is undefined if its record has to wait for the next call. */
  list(records: readonly StoredRecord[]): readonly (RowMatches | undefined)[] {
    let searchedBytes = 0;
    const rows = records.map((record) => {
      const cached = this.#cache.get(record);
      if (cached !== undefined && cached.decoded === record.decoded) return cached.matches;
      if (searchedBytes >= maxBytesPerUpdate) return undefined;
      searchedBytes += Math.max(record.size, record.decoded?.value?.json?.length ?? 0);
      const matches = this.#search(record);
      this.#cache.set(record, { decoded: record.decoded, matches });
      return matches;
    });
    this.#markAmbiguous(rows.flatMap((row) => row?.value ?? []));
    return rows.map((row) =>
      row?.value && this.#ambiguous.has(row.value) ? { ...row, value: undefined } : row,
    );
  }

  #markAmbiguous(excerpts: readonly Excerpt[]): void {
    const shown = excerpts.filter((excerpt) => this.#appearances.has(excerpt));
    const groups = Map.groupBy(shown, (excerpt) => this.#appearances.get(excerpt));
    for (const group of groups.values()) {
      if (group.every(({ before }) => before === group[0]?.before)) continue;
      for (const excerpt of group) this.#ambiguous.add(excerpt);
    }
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
    const [head, tail, isReferenced] = parts;
    const maxLength = maxAfterLength * maxSourceFactor;
    const omitted = toDisplayed(copyAsLine(head).slice(-maxLength), head);
    const rest = toDisplayed(copyAsLine(tail).slice(0, maxLength), head);
    // The name's quote belongs to `before`, because a browser shows an ellipsis only next to a character.
    const before = keepEnd(`${omitted}"`, maxAfterLength);
    const excerpt = { before, fieldStart: '"', match: '', after: copyAsLine(rest.slice(1, maxAfterLength)) };
    if (isReferenced) return excerpt;
    const { bytes: key } = summarizeSide(record, 'key');
    const keyText = key && decodeUtf8(key.subarray(0, maxBeforeLength));
    this.#appearances.set(excerpt, JSON.stringify([keyText, excerpt.after.slice(0, minVisibleLength)]));
    return excerpt;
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
    const end = Math.min(range.end, range.start + (maxMatchLength + maxAfterLength) * maxSourceFactor);
    const match = unescapePrintable(text.slice(range.start, end), text);
    // The first match splits its UUID, which therefore stays complete.
    const before = toDisplayed(
      (prefix + text.slice(0, range.start)).slice(-maxBeforeLength * maxSourceFactor),
      text,
    );
    const rest = (text.slice(end) + suffix).slice(0, maxAfterLength * maxSourceFactor);
    const after = shortenUuids(
      match.slice(maxMatchLength) + unescapePrintable(rest, text),
      (uuid) => this.#find?.(uuid, 1, shouldStop)[0] !== undefined,
    );
    const field = prefix === '' ? readFieldUpTo(text, range.start) : undefined;
    return {
      before: keepEnd(before, maxBeforeLength),
      ...(field !== undefined && {
        fieldStart: keepEnd(
          toDisplayed(field.slice(-maxBeforeLength * maxSourceFactor), text),
          maxBeforeLength,
        ),
      }),
      match: copyAsLine(match.slice(0, maxMatchLength)),
      after: copyAsLine(after.slice(0, maxAfterLength)),
    };
  }
}

function toDisplayed(part: string, whole: string): string {
  return shortenUuids(unescapePrintable(part, whole));
}

function keepEnd(text: string, maxLength: number): string {
  return copyAsLine(text.length > maxLength ? `…${text.slice(-maxLength)}` : text);
}

/** Drops the half of a cut character. Without the copy, a cached slice would retain the whole value. */
function copyAsLine(text: string): string {
  return Buffer.from(text.replace(/\s+/g, ' ').replace(/\p{Surrogate}/gu, '')).toString();
}
