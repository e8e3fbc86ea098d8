/**
 * The newest part of what a consumer has received, as text. Bounded, whatever arrives: a burst keeps its
 * newest records and counts the others, and old entries go.
 */
import type { Localizer } from '../base/localizer.ts';
import type { ReceivedRecord } from '../messages/message.ts';
import { formatRecord, type RecordFormats } from './recordText.ts';

const maxBurstRecords = 200;
const maxEntries = 1000;
const maxCharacters = 1_000_000;

interface HistoryEntry {
  text: string;
  /** Gives the text with what schemas make of the record; undefined once that is done. */
  decode?: (() => Promise<string>) | undefined;
}

export class RecordHistory {
  readonly #l10n: Localizer;
  #formats: RecordFormats;
  #pending: ReceivedRecord[] = [];
  #skipped = 0;
  #entries: readonly HistoryEntry[] = [];
  #isTruncated = false;

  constructor(formats: RecordFormats, l10n: Localizer) {
    this.#formats = formats;
    this.#l10n = l10n;
  }

  /** How the records that come from now on are written. */
  set formats(formats: RecordFormats) {
    this.#flushPending();
    this.#formats = formats;
  }

  add(record: ReceivedRecord): void {
    this.#pending.push(record);
    if (this.#pending.length >= 2 * maxBurstRecords) {
      this.#skipped += this.#pending.length - maxBurstRecords;
      this.#pending = this.#pending.slice(-maxBurstRecords);
    }
  }

  /** A line of ours, after the records that came before it; the same line is not said twice in a row. */
  addNote(text: string): void {
    this.#flushPending();
    const entry = `— ${text}`;
    if (this.#entries.at(-1)?.text !== entry) {
      this.#append([{ text: entry }]);
    }
  }

  /**
   * Everything that is kept. Records are only put into words here, so that those nobody sees cost nothing.
   */
  async text(): Promise<string> {
    this.#flushPending();
    const entries = this.#entries;
    for (const entry of entries) {
      if (entry.decode === undefined) continue;
      entry.text = await entry.decode();
      entry.decode = undefined;
    }
    const head = this.#isTruncated
      ? [`— ${this.#l10n.t('Older messages were removed from this view.')}`]
      : [];
    return `${[...head, ...entries.map(({ text }) => text)].join('\n')}\n`;
  }

  #flushPending(): void {
    const records = this.#pending.slice(-maxBurstRecords);
    const skipped = this.#skipped + this.#pending.length - records.length;
    this.#pending = [];
    this.#skipped = 0;
    const note =
      skipped === 0
        ? []
        : [`— ${this.#l10n.t('{0} more messages arrived at once and are not shown.', skipped)}`];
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
    const all = [...this.#entries, ...entries];
    let characters = 0;
    let first = all.length;
    while (first > 0 && all.length - first < maxEntries && characters <= maxCharacters) {
      first -= 1;
      characters += all[first]?.text.length ?? 0;
    }
    this.#isTruncated ||= first > 0;
    this.#entries = first === 0 ? all : all.slice(first);
  }
}
