/** Actions on the records in the list: copy, edit and resend, and export. */
import { toEditableText } from '../../client/formats/editableText.ts';
import { writeProducerText } from '../../kafkaFile/producerText.ts';
import { decodeLosslessText, formatHex } from '../../messages/bytes.ts';
import { decodedText } from '../../messages/decoded.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { toProducerText } from '../../messages/producerForm.ts';
import type { RecordList } from '../../messages/recordList.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { InspectedSides, MessagesDecoder } from './messagesDecoder.ts';
import type { MessagesActionResult } from './messagesProtocol.ts';
import type { RecordPart } from './messagesRequests.ts';
import { type ExportChoices, type MatchSource, type OpenExport, runExport } from './runExport.ts';

export interface RecordActionsDependencies {
  copyText(text: string): Promise<void>;
  /** Prompts for the scope and the target file. Returns undefined if the user cancels. */
  chooseExport(choices: ExportChoices): Promise<OpenExport | undefined>;
}

/**
 * Runs the actions. A `record` argument is undefined if the record was evicted from the list. The action then
 * reports the eviction to the user.
 */
export class RecordActions {
  readonly #frame: DashboardFrame;
  readonly #deps: RecordActionsDependencies;
  readonly #decoder: MessagesDecoder;
  #exportController = new AbortController();

  constructor(frame: DashboardFrame, dependencies: RecordActionsDependencies, decoder: MessagesDecoder) {
    this.#decoder = decoder;
    this.#frame = frame;
    this.#deps = dependencies;
  }

  async copy(record: StoredRecord | undefined, part: RecordPart): Promise<void> {
    if (record === undefined) {
      return this.reportEvicted();
    }
    await this.#deps.copyText(formatForClipboard(record, part, await this.#decoder.inspect(record)));
    this.#report({ kind: 'copied', part });
  }

  async resend(record: StoredRecord | undefined): Promise<void> {
    if (record === undefined) {
      this.reportEvicted();
    } else {
      const text = toEditableText(record, await this.#decoder.inspect(record));
      this.#frame.post({ type: 'draft', draft: { ...text, copies: 1, stopAfter: null } });
    }
  }

  async export(
    topic: string,
    { all, shown }: Pick<RecordList, 'all' | 'shown'>,
    selected: StoredRecord | undefined,
    matches?: MatchSource,
  ): Promise<void> {
    await runExport(
      { topic, all, shown, selected, matches, signal: this.#exportController.signal },
      (choice) => this.#deps.chooseExport(choice),
      (result) => this.#report(result),
    );
  }

  /** Ends the exports that read from the cluster. */
  cancelExport(): void {
    this.#exportController.abort();
    this.#exportController = new AbortController();
  }

  reportEvicted(): void {
    this.#report({ kind: 'gone' });
  }

  #report(result: MessagesActionResult): void {
    this.#frame.post({ type: 'recordsResult', result });
  }
}

/**
 * Formats part of a record as text. Binary data becomes hex, in the format that the Messages view shows and
 * the Publish form accepts.
 */
export function formatForClipboard(
  record: StoredRecord,
  part: RecordPart,
  inspected: InspectedSides,
): string {
  if (part === 'kafka') return writeProducerText(toProducerText(record));
  const bytes = record[part];
  if (bytes === null) return '';
  const decoded = inspected[part]?.decoded;
  // Kafka Connect could not read a published copy with converted decimals and dates.
  const text = decoded?.format === 'connect-json' ? undefined : decodedText(decoded);
  return text ?? decodeLosslessText(bytes) ?? formatHex(bytes, bytes.length);
}
