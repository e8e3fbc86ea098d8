/** Actions on the records in the list: copy, resend, keep, compare, filter by a field, and export. */

import { withTimeout } from '../../../base/async/withTimeout.ts';
import { toEditableText } from '../../../client/formats/editableText.ts';
import { fetchTopicLimits } from '../../../client/produce/stages/topicLimits.ts';
import type { ProducerText } from '../../../formats/kafkaFile/producerText.ts';
import { decodeLosslessText, formatHex } from '../../../formats/messages/bytes.ts';
import { isRetryHeader } from '../../../formats/messages/deadLetters/deadLetter.ts';
import { findEmptyDeadLetterError } from '../../../formats/messages/deadLetters/findEmptyDeadLetterError.ts';
import { listFailureHeaders } from '../../../formats/messages/deadLetters/readFailure.ts';
import { decodedText } from '../../../formats/messages/decoded.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { toProducerText } from '../../../formats/messages/producerForm.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { writeShareableBlock } from '../../../services/run/omitCredentials.ts';
import type { FormSchemas } from '../publish/draftSchemas.ts';
import type { Draft } from '../publish/publishRequests.ts';
import type { TestMessageDependencies } from '../publish/testMessageActions.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { InspectedRecord } from './compare/diffMessages.ts';
import { createTopicSource } from './createTopicSource.ts';
import type { DeadLetters } from './deadLetters.ts';
import { createFieldExpression } from './fieldExpressions.ts';
import type { InspectedSides, MessagesDecoder } from './messagesDecoder.ts';
import type { MessagesActionResult } from './messagesProtocol.ts';
import type { RecordPart, RecordPosition, RecordRequest } from './messagesRequests.ts';
import type { MessagesSource } from './messagesSource.ts';
import { type ExportableRecords, type ExportChoices, type OpenExport, runExport } from './runExport.ts';
import type { TopicSearch } from './search/topicSearch.ts';
import type { TraceDependencies } from './trace/messageTrace.ts';
import { findFields, type TraceField } from './trace/traceFields.ts';

export interface RecordActionsDependencies
  extends TestMessageDependencies,
    Pick<TraceDependencies, 'traceDialogs' | 'topicSchemas'> {
  readonly formSchemas: FormSchemas;
  copyText(text: string): Promise<void>;
  showMessageDiff(left: InspectedRecord, right: InspectedRecord): Promise<void>;
  /** Prompts for the scope and the target file. Returns undefined if the user cancels. */
  chooseExport(choices: ExportChoices): Promise<OpenExport | undefined>;
}

/** A copy does not wait longer for its topic's schema, because the format `string` is always correct. */
const schemaTimeoutMs = 3_000;

/**
 * Runs the actions. A `record` argument is undefined if the record was evicted from the list. The action then
 * reports the eviction to the user.
 */
export class RecordActions {
  readonly #frame: DashboardFrame;
  readonly #deps: RecordActionsDependencies;
  readonly #decoder: MessagesDecoder;
  #exportController = new AbortController();
  /** The record that was selected for a comparison. It is retained when it leaves the list. */
  #compareBase: Promise<InspectedRecord | undefined> | undefined;

  constructor(frame: DashboardFrame, dependencies: RecordActionsDependencies, decoder: MessagesDecoder) {
    this.#decoder = decoder;
    this.#frame = frame;
    this.#deps = dependencies;
  }

  async handle(
    request: RecordRequest,
    find: (position: RecordPosition) => StoredRecord | undefined,
    deadLetters: DeadLetters,
  ): Promise<void> {
    switch (request.type) {
      case 'copyRecord':
        return await this.#copy(find(request.position), request.part);
      case 'resendRecord':
        return this.#resend(find(request.position), deadLetters);
      case 'keepRecord':
        return await this.#keep(find(request.position));
      case 'selectForCompare':
        return await this.#selectForCompare(find(request.position));
      case 'compareRecords':
        return await this.#compare(request.left && find(request.left), find(request.right));
      case 'filterByField':
        return await this.#filterByField(find(request.position), request.names);
    }
  }

  async #copy(record: StoredRecord | undefined, part: RecordPart): Promise<void> {
    if (record === undefined) {
      return this.reportEvicted();
    }
    const text =
      part === 'kafka'
        ? writeShareableBlock(await this.#statePlainText(toProducerText(record)), this.#deps.formSchemas.l10n)
        : formatForClipboard(record, part, await this.#decoder.inspect(record));
    await this.#deps.copyText(text);
    this.#report({ kind: 'copied', part });
  }

  /** A dead letter gets its original topic as the target, and loses the headers about its failure. */
  async #resend(record: StoredRecord | undefined, deadLetters: DeadLetters): Promise<void> {
    if (record === undefined) return this.reportEvicted();
    const message = findEmptyDeadLetterError(record)?.localize(this.#deps.formSchemas.l10n);
    if (message !== undefined) return this.#report({ kind: 'notResendable', message });
    let text = toEditableText(record, await this.#decoder.inspect(record));
    const topic = deadLetters.findTarget(record);
    if (topic !== undefined) {
      const failure = new Set(listFailureHeaders(record.headers));
      const isError = record.headers.map((header) => failure.has(header) || isRetryHeader(header));
      text = { ...text, topic, headers: text.headers.filter((_, index) => !isError[index]) };
    }
    // A field without a format would get the topic's schema, and so become another key or value.
    if (topic === undefined && this.#frame.connection?.registry !== undefined)
      text = {
        ...text,
        keyFormat: text.keyFormat || (text.key && 'string'),
        valueFormat: text.valueFormat || (text.value && 'string'),
      };
    let draft: Draft = { ...text, copies: 1, stopAfter: null };
    if (topic !== undefined) draft = { ...draft, deadLetter: deadLetters.toDraftSource(record, topic) };
    if (topic === undefined && record.key !== null && (await this.#isCompacted(record.topic))) {
      const { key, keyFormat } = text;
      draft = { ...draft, original: { topic: record.topic, key, keyFormat, partition: record.partition } };
    }
    this.#frame.post({ type: 'draft', draft });
  }

  async #isCompacted(topic: string): Promise<boolean> {
    const service = this.#frame.connection?.service;
    const limits = service && (await fetchTopicLimits(service, topic).catch(() => undefined));
    return limits?.requiresKey === true;
  }

  async #keep(record: StoredRecord | undefined): Promise<void> {
    if (record === undefined) return this.reportEvicted();
    const text = toEditableText(record, await this.#decoder.inspect(record));
    await this.#deps.testMessages.keep(await this.#statePlainText(text));
  }

  /**
   * Gives a plain key or value the format `string`, if its block would otherwise use the topic's schema. The
   * block can also run after a reset, when the topic is empty.
   */
  async #statePlainText(text: ProducerText): Promise<ProducerText> {
    const { service, registry } = this.#frame.connection ?? {};
    const { formSchemas } = this.#deps;
    const current = await formSchemas.openTopic({ service, registry, topic: text.topic, isPreview: true });
    const emptied = await formSchemas.openTopic({ registry, topic: text.topic });
    const getFormat = async (side: RecordSide, isNull: boolean): Promise<string> => {
      const format = text[`${side}Format`];
      if (format !== '' || isNull) return format;
      const chosen = Promise.all([current.choose(side), emptied.choose(side)]).then((encoders) =>
        encoders.some(Boolean) ? 'string' : '',
      );
      return await withTimeout(chosen, schemaTimeoutMs, () => 'string');
    };
    const [keyFormat, valueFormat] = await Promise.all([
      getFormat('key', text.key === ''),
      getFormat('value', text.tombstone),
    ]);
    return { ...text, keyFormat, valueFormat };
  }

  async #selectForCompare(record: StoredRecord | undefined): Promise<void> {
    this.#compareBase = this.#inspect(record);
    if ((await this.#compareBase) === undefined) return this.reportEvicted();
    this.#report({ kind: 'selectedForCompare' });
  }

  /** If `leftRecord` is null, uses the record of `selectForCompare`. */
  async #compare(
    leftRecord: StoredRecord | undefined | null,
    rightRecord: StoredRecord | undefined,
  ): Promise<void> {
    const left = await (leftRecord === null ? this.#compareBase : this.#inspect(leftRecord));
    const right = await this.#inspect(rightRecord);
    if (left === undefined || right === undefined) return this.reportEvicted();
    await this.#deps.showMessageDiff(left, right);
  }

  /** If `names` is null, prompts for the field. */
  async #filterByField(record: StoredRecord | undefined, names: TraceField['names'] | null): Promise<void> {
    if (record === undefined) return this.reportEvicted();
    const fields = findFields(record, await this.#decoder.inspect(record), names, 'filter');
    if (fields.length === 0) return this.#report({ kind: 'unfilterable' });
    const field = names === null ? await this.#deps.traceDialogs.pickField(fields, 'filter') : fields[0];
    if (field === undefined) return;
    const text = createFieldExpression(record, field);
    if (text === undefined) return this.#report({ kind: 'unfilterable' });
    this.#frame.post({ type: 'filterChosen', filter: { text, mode: 'expression', matchCase: false } });
  }

  async exportList(
    { query: { topic }, visibleStore }: MessagesSource,
    search: TopicSearch | undefined,
    selected: StoredRecord | undefined,
  ): Promise<void> {
    const { all, shown } = search?.options.list ?? visibleStore.list;
    const newer = search === undefined ? visibleStore.newer : 0;
    const wholeTopic = createTopicSource(this.#frame, this.#deps.topicSchemas, topic);
    await this.#export({ topic, all, shown, selected, newer, wholeTopic, matches: search?.allMatches });
  }

  async exportTrace(records: readonly StoredRecord[], selected: StoredRecord | undefined): Promise<void> {
    const topic = [...new Set(records.map((record) => record.topic))].join(', ');
    await this.#export({ topic, all: records, shown: records, selected });
  }

  async #export(records: ExportableRecords): Promise<void> {
    await runExport(
      { ...records, signal: this.#exportController.signal },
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

  async #inspect(record: StoredRecord | undefined): Promise<InspectedRecord | undefined> {
    return record && { record, inspected: await this.#decoder.inspect(record) };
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
  part: RecordSide,
  inspected: InspectedSides,
): string {
  const bytes = record[part];
  if (bytes === null) return '';
  const decoded = inspected[part]?.decoded;
  // Kafka Connect could not read a published copy with converted decimals and dates.
  const text = decoded?.format === 'connect-json' ? undefined : decodedText(decoded);
  return text ?? decodeLosslessText(bytes) ?? formatHex(bytes, bytes.length);
}
