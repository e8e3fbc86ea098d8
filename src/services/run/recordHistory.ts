/**
 * The most recent output of a consumer, as text. Its size is limited. If many records arrive at once, only
 * the newest are stored and the others are only counted. Old entries are dropped.
 */
import type { Localizer } from '../../base/localizer.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import { formatRecord, type RecordFormats } from './formatRecord.ts';

const maxBurstRecords = 200;
const maxEntries = 1000;
const maxCharacters = 1_000_000;

interface HistoryEntry {
  text: string;
  /** Returns the text after decoding the record with its schemas. Undefined once that is done. */
  decode?: (() => Promise<string>) | undefined;
}

export class RecordHistory {
  readonly #l10n: Localizer;
  #formats: RecordFormats;
  #pending: ReceivedRecord[] = [];
  #skippedCount = 0;
  #entries: readonly HistoryEntry[] = [];
  #isTruncated = false;

  constructor(formats: RecordFormats, l10n: Localizer) {
    this.#formats = formats;
    this.#l10n = l10n;
  }

  /** Sets the formats for records that arrive from now on. */
  set formats(formats: RecordFormats) {
    this.#flushPending();
    this.#formats = formats;
  }

  add(record: ReceivedRecord): void {
    this.#pending.push(record);
    if (this.#pending.length >= 2 * maxBurstRecords) {
      this.#skippedCount += this.#pending.length - maxBurstRecords;
      this.#pending = this.#pending.slice(-maxBurstRecords);
    }
  }

  /** Adds a status line after the records received so far. Consecutive duplicates are dropped. */
  addNote(text: string): void {
    this.#flushPending();
    const entry = `— ${text}`;
    if (this.#entries.at(-1)?.text !== entry) {
      this.#append([{ text: entry }]);
    }
  }

  /**
   * Returns the whole history. Records are only decoded here, so those that are never displayed cost little.
   */
  async text(): Promise<string> {
    this.#flushPending();
    const entries = this.#entries;
    for (const entry of entries) {
      if (entry.decode === undefined) continue;
      entry.text = await entry.decode();
      entry.decode = undefined;
    }
    const truncationNote = this.#isTruncated
      ? [`— ${this.#l10n.t('Older messages were removed from this view.')}`]
      : [];
    return `${[...truncationNote, ...entries.map(({ text }) => text)].join('\n')}\n`;
  }

  #flushPending(): void {
    const records = this.#pending.slice(-maxBurstRecords);
    const skippedCount = this.#skippedCount + this.#pending.length - records.length;
    this.#pending = [];
    this.#skippedCount = 0;
    const note =
      skippedCount === 0
        ? []
        : [`— ${this.#l10n.t('Messages not shown because too many arrived at once: {0}.', skippedCount)}`];
    this.#append([...note.map((text) => ({ text })), ...records.map((record) => this.#createEntry(record))]);
  }

  #createEntry(record: ReceivedRecord): HistoryEntry {
    const formats = this.#formats;
    const decode = async (): Promise<string> => {
      const [decoded = record] = (await formats.decoder?.decode([record])) ?? [];
      return formatRecord(decoded, formats, this.#l10n);
    };
    return { text: formatRecord(record, formats, this.#l10n), decode };
  }

  #append(entries: readonly HistoryEntry[]): void {
    const allEntries = [...this.#entries, ...entries];
    let characters = 0;
    let firstIndex = allEntries.length;
    while (firstIndex > 0 && allEntries.length - firstIndex < maxEntries && characters <= maxCharacters) {
      firstIndex -= 1;
      characters += allEntries[firstIndex]?.text.length ?? 0;
    }
    this.#isTruncated ||= firstIndex > 0;
    this.#entries = firstIndex === 0 ? allEntries : allEntries.slice(firstIndex);
  }
}
