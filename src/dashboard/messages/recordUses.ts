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
import type { PanelFrame } from '../viewSession.ts';
import { type ExportOffer, exportChosen, type OpenExport } from './exportChosen.ts';
import type { InspectedSides, RecordsDecoding } from './recordsDecoding.ts';
import type { RecordsResult } from './recordsProtocol.ts';
import type { RecordPart } from './recordsRequests.ts';

export interface UsesDependencies {
  copyText(text: string): Promise<void>;
  /** Asks what to export and where to; undefined = given up. */
  chooseExport(offer: ExportOffer): Promise<OpenExport | undefined>;
}

/** A record that is asked for may have left the list: then it is undefined, and that is said. */
export class RecordUses {
  readonly #frame: PanelFrame;
  readonly #to: UsesDependencies;
  readonly #decoding: RecordsDecoding;

  constructor(frame: PanelFrame, dependencies: UsesDependencies, decoding: RecordsDecoding) {
    this.#decoding = decoding;
    this.#frame = frame;
    this.#to = dependencies;
  }

  async copy(record: StoredRecord | undefined, part: RecordPart): Promise<void> {
    if (record === undefined) {
      return this.#say({ kind: 'gone' });
    }
    await this.#to.copyText(copiedText(record, part, await this.#decoding.inspect(record)));
    this.#say({ kind: 'copied', part });
  }

  async resend(record: StoredRecord | undefined): Promise<void> {
    if (record === undefined) {
      this.#say({ kind: 'gone' });
    } else {
      const text = editableText(record, await this.#decoding.inspect(record));
      this.#frame.post({ type: 'draft', draft: { ...text, copies: 1, stopAfter: null } });
    }
  }

  async export(topic: string, { all, shown }: RecordList, selected: StoredRecord | undefined): Promise<void> {
    await exportChosen(
      { topic, all, shown, selected },
      (choice) => this.#to.chooseExport(choice),
      (result) => this.#say(result),
    );
  }

  #say(result: RecordsResult): void {
    this.#frame.post({ type: 'recordsResult', result });
  }
}

/** JSON with its schema, where Publish makes the same message of that; else the bytes. */
function editableText(record: StoredRecord, inspected: InspectedSides): ProducerText {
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
function copiedText(record: StoredRecord, part: RecordPart, inspected: InspectedSides): string {
  if (part === 'kafka') return writeProducerText(producerTextOf(record));
  const bytes = record[part];
  return bytes === null
    ? ''
    : (inspected[part]?.decoded.json ?? exactText(bytes) ?? hexOf(bytes, bytes.length));
}
