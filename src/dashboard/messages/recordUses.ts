/**
 * What is done with the records that are in view: they are copied, filled into the Publish form, and
 * exported.
 */
import { type ProducerText, writeProducerText } from '../../kafkaFile/producerText.ts';
import { exactText, hexOf } from '../../messages/bytes.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { producerTextOf, withDecoded } from '../../messages/producerForm.ts';
import type { RecordList } from '../../messages/recordList.ts';
import { parseJson, printJson } from '../../schema/exactJson.ts';
import type { DashboardFrame } from '../viewSession.ts';
import { type ExportChoices, type OpenExport, runExport } from './exportChosen.ts';
import type { InspectedSides, MessagesDecoder } from './recordsDecoding.ts';
import type { MessagesActionResult } from './recordsProtocol.ts';
import type { RecordPart } from './recordsRequests.ts';

export interface RecordActionsDependencies {
  copyText(text: string): Promise<void>;
  /** Asks what to export and where to; undefined = given up. */
  chooseExport(choices: ExportChoices): Promise<OpenExport | undefined>;
}

/** A record that is asked for may have left the list: then it is undefined, and that is said. */
export class RecordActions {
  readonly #frame: DashboardFrame;
  readonly #deps: RecordActionsDependencies;
  readonly #decoding: MessagesDecoder;

  constructor(frame: DashboardFrame, dependencies: RecordActionsDependencies, decoding: MessagesDecoder) {
    this.#decoding = decoding;
    this.#frame = frame;
    this.#deps = dependencies;
  }

  async copy(record: StoredRecord | undefined, part: RecordPart): Promise<void> {
    if (record === undefined) {
      return this.#report({ kind: 'gone' });
    }
    await this.#deps.copyText(formatForClipboard(record, part, await this.#decoding.inspect(record)));
    this.#report({ kind: 'copied', part });
  }

  async resend(record: StoredRecord | undefined): Promise<void> {
    if (record === undefined) {
      this.#report({ kind: 'gone' });
    } else {
      const text = toEditableText(record, await this.#decoding.inspect(record));
      this.#frame.post({ type: 'draft', draft: { ...text, copies: 1, stopAfter: null } });
    }
  }

  async export(topic: string, { all, shown }: RecordList, selected: StoredRecord | undefined): Promise<void> {
    await runExport(
      { topic, all, shown, selected },
      (choice) => this.#deps.chooseExport(choice),
      (result) => this.#report(result),
    );
  }

  #report(result: MessagesActionResult): void {
    this.#frame.post({ type: 'recordsResult', result });
  }
}

/** JSON with its schema, where Publish makes the same message of that; else the bytes. */
function toEditableText(record: StoredRecord, inspected: InspectedSides): ProducerText {
  let text = producerTextOf(record);
  for (const side of ['key', 'value'] as const) {
    const { decoded, origin, messages = [] } = inspected[side] ?? {};
    if (decoded?.json === undefined || origin === undefined) continue;
    const { kind, name } = decoded.schema;
    const { node } = parseJson(decoded.json);
    const json = side === 'value' && node !== undefined ? printJson(node, 'lines') : decoded.json;
    text = withDecoded(text, side, json, { kind, origin, message: messages.length > 1 ? name : undefined });
  }
  return text;
}

/** Bytes that are no text are in hex, as they are shown and as the Publish form takes them. */
function formatForClipboard(record: StoredRecord, part: RecordPart, inspected: InspectedSides): string {
  if (part === 'kafka') return writeProducerText(producerTextOf(record));
  const bytes = record[part];
  return bytes === null
    ? ''
    : (inspected[part]?.decoded.json ?? exactText(bytes) ?? hexOf(bytes, bytes.length));
}
