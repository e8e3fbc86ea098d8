/** Selects the schemas and formats that `read` decodes with, and reports decoding failures. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { createTopicDecoder, fullDetection } from '../../client/formats/createTopicDecoder.ts';
import { decodeByTopic } from '../../client/formats/decodeByTopic.ts';
import type { RecordDecoder } from '../../client/formats/recordDecoder.ts';
import { withoutGuesses } from '../../client/formats/withoutGuesses.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import {
  findTopicChoice,
  originToChoice,
  type RecordField,
  type SchemaChoice,
  type TopicChoices,
  withChosenMessage,
} from '../../client/schemas/topicChoices.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { parseSchemaOrigin } from '../../formats/schema/origin.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { getTerminal, printError } from '../common/output.ts';
import { anyHeader, parseFormatOption } from './formatOptions.ts';
import type { ReadArguments } from './readArguments.ts';

interface Decoding extends Pick<RecordDecoder, 'forgetSchemas'> {
  /** False if only the filter needs the decoded data. */
  readonly isPrinted: boolean;
  /** Decodes for the filter. */
  decode(records: readonly StoredRecord[]): Promise<readonly StoredRecord[]>;
  /** Removes the decoded data that only the filter uses. */
  toOutput(record: StoredRecord): StoredRecord;
  getDecoder(topic: string): RecordDecoder | undefined;
}

/**
 * The maximum number of distinct failure reasons to print. Each reason is printed only for the first message
 * that has it.
 */
const maxReasons = 5;
/** In other outputs, not even the format `auto` applies these formats. */
const shownOnlyOnTerminal: readonly string[] = ['connect-json', ...fullDetection.compressions];

/**
 * Returns undefined if messages are not decoded: with `--raw`, or for JSON and CSV output without a filter,
 * schema, format or registry.
 * @throws {UsageError}
 */
export async function createDecoding(
  query: ReadArguments,
  topics: readonly string[],
  registry: RegistryService | undefined,
): Promise<Decoding | undefined> {
  if (query.raw) return undefined;
  const teamChoices = await findNearestChoices();
  for (const problem of teamChoices.problems) printError(escapeUnprintable(problem));
  const decodings = new Map<string, Decoding | undefined>();
  // With --follow, a pattern can match further topics later.
  const getDecoding = (topic: string): Decoding | undefined => {
    if (!decodings.has(topic)) decodings.set(topic, createTopicDecoding(query, topic, teamChoices, registry));
    return decodings.get(topic);
  };
  const initial = topics.flatMap((topic) => getDecoding(topic) ?? []);
  const [first] = initial;
  const mayDecodeLater = query.follow && query.isMultiTopic && teamChoices.choices.length > 0;
  if (!query.isMultiTopic || (first === undefined && !mayDecodeLater && !hasFilter(query))) return first;
  return {
    isPrinted: mayDecodeLater || initial.some(({ isPrinted }) => isPrinted),
    decode: (records) =>
      decodeByTopic(records, (topic, topicRecords) => getDecoding(topic)?.decode(topicRecords)),
    toOutput: (record) => getDecoding(record.topic)?.toOutput(record) ?? record,
    getDecoder: (topic) => getDecoding(topic)?.getDecoder(topic),
    forgetSchemas: () => {
      for (const decoding of decodings.values()) decoding?.forgetSchemas();
    },
  };
}

function createTopicDecoding(
  query: ReadArguments,
  topic: string,
  teamChoices: TopicChoices,
  registry: RegistryService | undefined,
): Decoding | undefined {
  const sideChoices = {
    key: chooseDecoding(query, topic, 'key', teamChoices),
    value: chooseDecoding(query, topic, 'value', teamChoices),
  };
  const override = (field: RecordField): SchemaChoice | undefined => {
    if (field === 'key' || field === 'value') return sideChoices[field];
    const format =
      query.headerFormats.get(field.slice('header:'.length)) ??
      findTopicChoice(teamChoices, topic, field)?.format ??
      query.headerFormats.get(anyHeader);
    return format === undefined ? undefined : { format };
  };
  const hasChoice =
    (sideChoices.key ?? sideChoices.value) !== undefined ||
    query.headerFormats.size > 0 ||
    teamChoices.choices.some(({ side }) => findTopicChoice(teamChoices, topic, side));
  // Without a choice or registry, the decoder could only report that the registry is missing. Programs that
  // read JSON or CSV output do not need that hint, so the decoder is skipped to save time.
  const isPrinted = query.format === 'text' || registry !== undefined || hasChoice;
  if (!isPrinted && !hasFilter(query)) return undefined;
  // Programs read the other outputs, so only a terminal shows detected formats by default.
  const showsGuesses = query.format === 'text' && getTerminal() !== undefined;
  const decoder = createTopicDecoder(topic, {
    registry,
    teamChoices,
    override,
    l10n: englishLocalizer,
    ...((showsGuesses || hasFilter(query)) && fullDetection),
  });
  const isRequested = (field: RecordField, format = ''): boolean =>
    override(field)?.format !== undefined && !shownOnlyOnTerminal.includes(format);
  const toOutput = (record: StoredRecord): StoredRecord => {
    if (!isPrinted) return { ...record, decoded: undefined };
    if (showsGuesses || !hasFilter(query)) return record;
    return withoutGuesses(record, isRequested);
  };
  const report = (message: string): void => printError(query.isMultiTopic ? `${topic}: ${message}` : message);
  const reportedReasons = new Set<string>();
  const reportedFormats = new Set<string>();
  const decode: Decoding['decode'] = async (records) => {
    const decoded = await decoder.decode(records);
    for (const record of decoded) reportFailures(record, reportedReasons, report);
    if (showsGuesses) reportDetectedFormats(decoded, reportedFormats, report);
    const { schemaProblem } = decoder;
    if (schemaProblem !== undefined && !reportedReasons.has(schemaProblem)) {
      reportedReasons.add(schemaProblem);
      report(escapeUnprintable(schemaProblem));
    }
    return decoded;
  };
  return {
    isPrinted,
    decode,
    toOutput,
    getDecoder: () => decoder,
    forgetSchemas: () => decoder.forgetSchemas(),
  };
}

function hasFilter({ tests, key }: ReadArguments): boolean {
  return tests.length > 0 || key !== undefined;
}

/** Options override `.eddy/schemas.json`. */
function chooseDecoding(
  query: ReadArguments,
  topic: string,
  side: RecordSide,
  teamChoices: TopicChoices,
): SchemaChoice | undefined {
  const { schema, format } = query.schemas[side];
  const parsed = format === undefined ? undefined : parseFormatOption(`--${side}-format`, format);
  const payloadFormat = parsed !== undefined && 'inner' in parsed ? parsed.inner : parsed;
  const schemaFormat = payloadFormat?.name === 'schema' ? payloadFormat : undefined;
  const origin = schema === undefined ? schemaFormat?.origin : parseSchemaOrigin(schema);
  const requested = origin && originToChoice(origin, resolve());
  if (requested?.file !== undefined && !existsSync(requested.file))
    throw new UsageError(
      `--${side}-${schema === undefined ? `format ${format}` : `schema ${schema}`}: file not found`,
    );
  const choice =
    requested === undefined
      ? findTopicChoice(teamChoices, topic, side)
      : { ...requested, protoPaths: teamChoices.protoPaths };
  const message = query.schemas[side].message ?? schemaFormat?.message;
  const typed = message ? withChosenMessage(choice, message) : choice;
  return format === undefined ? typed : { ...typed, format };
}

function reportDetectedFormats(
  records: readonly StoredRecord[],
  reported: Set<string>,
  report: (message: string) => void,
): void {
  for (const side of ['key', 'value'] as const) {
    const format = records.find(({ decoded }) => decoded?.[side]?.isDetected)?.decoded?.[side]?.format;
    if (format === undefined || reported.has(`${side} ${format}`)) continue;
    reported.add(`${side} ${format}`);
    report(`${side} format: ${format}, detected; change it with --${side}-format`);
  }
}

function reportFailures(
  { partition, offset, decoded }: StoredRecord,
  reportedReasons: Set<string>,
  report: (message: string) => void,
): void {
  for (const side of ['key', 'value'] as const) {
    const reason = decoded?.[side]?.reason;
    if (reason === undefined || reportedReasons.has(reason) || reportedReasons.size > maxReasons) continue;
    report(
      reportedReasons.add(reason).size > maxReasons
        ? 'more messages could not be decoded, for other reasons'
        : `${side} not decoded, first at ${partition}:${offset}: ${escapeUnprintable(reason)}`,
    );
  }
}
