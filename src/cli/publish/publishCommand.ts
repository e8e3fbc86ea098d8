/**
 * The `publish` command: sends the messages of a file or of standard input, in order. It validates a whole
 * file before it sends the first message. It stops at the first failure and reports it.
 */

import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import type { OptionValues } from '../../base/process/optionTable.ts';
import { isKnownEncoding } from '../../base/text/decodeText.ts';
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { getEncodingName, normalizeEncoding, type TextEncoding } from '../../base/text/textEncoding.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { describeOutcomeLines, describeOutcomes } from '../../client/produce/describeOutcomes.ts';
import type { EncoderOptions } from '../../client/produce/encoding/selectedEncoder.ts';
import { TextEncodingError } from '../../client/produce/input/inputEncoding.ts';
import {
  type LineMessage,
  type MessageReaderOptions,
  readMessageBatches,
} from '../../client/produce/input/messageReader.ts';
import { OptionError } from '../../client/produce/optionError.ts';
import { planPublishing } from '../../client/produce/planPublishing.ts';
import { PublishPipeline, type PublishReport } from '../../client/produce/publishPipeline.ts';
import { countInDoubt } from '../../client/produce/send/sendError.ts';
import type { SendChoices } from '../../client/produce/send/sendSettings.ts';
import type { PublishWarning } from '../../client/produce/stages/publishStage.ts';
import { listRemedies } from '../../client/produce/stages/topicLimits.ts';
import type { StreamPublishFailure } from '../../client/produce/streamPublisher.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { type InputFormat, isToolFormat, toolNames } from '../../formats/messages/input/inputFormat.ts';
import { LineError } from '../../formats/messages/lineError.ts';
import { describeKafkaError } from '../../services/savedClusters/failure.ts';
import { isUnreachable, parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { appendFlags, commandLineOptions } from '../common/commandLineOptions.ts';
import { parseDurationOption } from '../common/durationOption.ts';
import { consoleInputHint, isEditorConsole } from '../common/editorConsole.ts';
import { parseChoice } from '../common/formats.ts';
import { limitYoungGeneration } from '../common/limitYoungGeneration.ts';
import { ignoreBrokenPipe, printError, writeStdout } from '../common/output.ts';
import { parseSendChoices, printSendWarning } from '../common/sendOptions.ts';
import { clearProgress, formatMessageCount, showProgress } from '../common/terminalProgress.ts';
import { publishDefinition } from '../definitions/sendDefinitions.ts';
import type { OutcomeReporter } from './outcomeReporter.ts';
import { parseOverrides, parseSeparatorOption } from './publishOverrides.ts';
import { readTerminal } from './terminalInput.ts';
import { WaitingNotice } from './waitingNotice.ts';
import { createWorkspaceRowTypeFinder } from './workspaceRowTypes.ts';

/** The state of one run of the command. */
interface Publishing extends SendChoices {
  readonly topic: string;
  /** If undefined, standard input is read. */
  readonly file: string | undefined;
  readonly reading: MessageReaderOptions;
  readonly pipeline: PublishPipeline;
  readonly interrupt: AbortController;
  /** Set with `--wait`. */
  readonly reporter: OutcomeReporter | undefined;
  /** The topics that existed before, if known. */
  readonly topicNames: Promise<readonly string[] | undefined>;
}

/** The option that solves each kind of warning. */
const warningHints: Partial<Record<PublishWarning['kind'], string>> = {
  timestamp: ' To use the current time, add --timestamp now.',
};

const progressIntervalMs = 200;
/** The exit code that shells use for Ctrl+C. */
const interruptedExitCode = 130;

const { options } = publishDefinition;

export async function publishCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, options);
  const [topic, file, ...extra] = positionals;
  if (topic === undefined)
    throw new UsageError('publish requires a topic, for example: publish orders orders.jsonl');
  if (extra.length > 0) throw new UsageError(`publish takes one file; unexpected: ${extra.join(' ')}`);
  const overrides = parseOverrides(values);
  const keepsPartition = values['keep-partition'] || overrides.partition !== undefined;
  const sendChoices = parseSendChoices(values);
  const query = { topic, file: file === '-' ? undefined : file, ...sendChoices };
  const format =
    values.format === undefined ? undefined : parseChoice('--format', values.format, options.format);
  const encoding = values.encoding === undefined ? undefined : parseEncoding(values.encoding);
  const separator = parseSeparatorOption(values);
  const defaultTimestamp = values['reset-retries'] ? 'now' : 'keep';
  const timestamp = parseChoice('--timestamp', values.timestamp ?? defaultTimestamp, options.timestamp);
  for (const name of ['map-schema-ids', 'schema-id'] as const)
    if (values[name] && values[`no-${name}`]) throw new UsageError(`use either --${name} or --no-${name}`);
  const waitOptions = parseWaitOptions(values, topic);
  if (values.wait) ignoreBrokenPipe();
  const mapsSchemaIds = values['no-map-schema-ids'] ? false : values['map-schema-ids'];
  const fileName = query.file !== undefined && (await isRegularFile(query.file)) ? query.file : undefined;
  limitYoungGeneration();
  return await withCluster({ ...values, usesSchemas: true }, async (service, registry) => {
    const findRowTypes = createWorkspaceRowTypeFinder(topic, registry, values.workspace);
    const choices = await findNearestChoices(resolve(values.workspace ?? '.'));
    const context = { registry, choices, folder: process.cwd(), l10n: englishLocalizer };
    const { encoders, schemaTarget, sendSettings } = await planPublishing(
      { ...context, service, topic, onWarning: printSendWarning },
      { ...(values as EncoderOptions), ...sendChoices, mapsSchemaIds },
    ).catch(rejectOption);
    const reading: MessageReaderOptions = {
      fileName,
      format,
      overrides,
      findRowTypes,
      schemaTarget,
      encoding,
      separator,
      padsRows: values['pad-rows'],
      onFormat: format === undefined ? printDetectedFormat : () => {},
      encoders,
      l10n: englishLocalizer,
      onWarning: printSendWarning,
    };
    const topicNames = listTopicNames(service, topic).catch(() => undefined);
    const interrupt = new AbortController();
    const waiting = { ...waitOptions, topic, cluster: values, signal: interrupt.signal };
    const reporter = values.wait
      ? await (await import('./outcomeReporter.ts')).OutcomeReporter.start(service, waiting)
      : undefined;
    const pipeline = new PublishPipeline({
      service,
      registry,
      topic,
      choices,
      encoders,
      keepsPartition,
      usesCurrentTime: timestamp === 'now',
      retryHeaders: values['reset-retries'] ? 'removeWithFailure' : 'removeIfSentBack',
      addedHeaders: overrides.headers,
      l10n: englishLocalizer,
      produceOptions: { ...sendSettings, awaitsRecovery: true, signal: interrupt.signal },
      onWarning: printWarning,
      ...(reporter && { onAcknowledged: (message, record) => reporter.addAcknowledged(message, record) }),
    });
    return await validateAndPublish({ ...query, reading, pipeline, interrupt, reporter, topicNames });
  });
}

function parseWaitOptions(values: OptionValues<typeof options>, topic: string) {
  const { wait, timeout, group, workspace, 'failure-topic': failureTopics = [] } = values;
  if (timeout !== undefined && !wait) throw new UsageError('--timeout requires --wait');
  if (group !== undefined && !wait) throw new UsageError('--group requires --wait');
  if (failureTopics.length > 0 && !wait) throw new UsageError('--failure-topic requires --wait');
  if (failureTopics.includes(topic))
    throw new UsageError(`--failure-topic must be another topic than ${topic}, which receives the messages`);
  return {
    timeoutMs: parseDurationOption('--timeout', timeout ?? options.timeout.fallback),
    groups: group ?? [],
    failureTopics,
    workspace,
  };
}

function rejectOption(error: unknown): never {
  throw error instanceof OptionError ? new UsageError(error.describe(commandLineOptions)) : error;
}

function parseEncoding(name: string): TextEncoding {
  const encoding = normalizeEncoding(name);
  if (isKnownEncoding(encoding)) return encoding;
  throw new UsageError(
    `--encoding ${name}: unknown encoding; expected a name such as cp949, gb18030 or windows-1252`,
  );
}

/** Lists the other topics only if this one is missing, to suggest a name. */
async function listTopicNames(service: ClusterService, topic: string): Promise<readonly string[]> {
  const { topics } = await service.metadata([topic]);
  if (topics.some(({ name }) => name === topic)) return [topic];
  return (await service.metadata()).topics.map(({ name }) => name);
}

function printWarning({ kind, line, text, remedies }: PublishWarning): void {
  printError(`warning: line ${line}: ${appendFlags(text, remedies)}${warningHints[kind] ?? ''}`);
}

async function validateAndPublish(publishing: Publishing): Promise<number> {
  const { reading, pipeline } = publishing;
  const { fileName } = reading;
  if (fileName === undefined) return await publish(publishing);
  let messageCount: number;
  try {
    messageCount = await pipeline.validate(
      () => readInput(publishing),
      (count) => showProgress(() => `validated ${formatMessageCount(count)}, none sent yet`),
    );
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    printError(`${fileName}:${error.line}: ${formatLineError(error)} No message was sent.`);
    printReadings(error);
    return getExitCode(error);
  }
  const rereading = { ...reading, isValidated: true, onWarning: () => {}, onFormat: () => {} };
  return await publish({ ...publishing, reading: rereading }, messageCount);
}

/**
 * Returns true for a regular file, which can be read twice. Other inputs, such as pipes, can be read only
 * once.
 */
async function isRegularFile(file: string): Promise<boolean> {
  const stats = await stat(file).catch(() => undefined);
  if (stats === undefined || stats.isDirectory()) throw new UsageError(`file not found: ${file}`);
  return stats.isFile();
}

function printDetectedFormat(format: InputFormat): void {
  if (format === 'whole')
    printError('detected binary data or XML, which is one message. To send each line, add --format text.');
  if (isToolFormat(format))
    printError(
      `detected the format of ${toolNames[format]}. To send each object whole, add --format values.`,
    );
}

function formatLineError(error: LineError): string {
  const reason = escapeUnprintable(error.message).replace(/(?<![.?])$/, '.');
  const readings = error instanceof TextEncodingError ? error.listReadings() : [];
  if (readings.length === 0) return appendFlags(reason, error.remedies);
  const others = error.remedies.filter(({ option }) => option !== 'encoding');
  const advice = 'Add the option that shows the text correctly, or --encoding with another name.';
  return appendFlags(`${reason} ${advice}`, others);
}

function printReadings(error: LineError): void {
  for (const { encoding, example } of error instanceof TextEncodingError ? error.listReadings() : [])
    printError(`  --encoding ${getEncodingName(encoding).padEnd(12)}  ${escapeUnprintable(example)}`);
}

async function* readInput({ file, reading, interrupt }: Publishing): AsyncIterable<readonly LineMessage[]> {
  const input = file === undefined ? process.stdin : createReadStream(file);
  interrupt.signal.addEventListener('abort', () => input.destroy());
  const terminal = file === undefined && process.stdin.isTTY ? readTerminal(input) : undefined;
  const expected = reading.format === 'whole' ? 'the message' : 'one message per line';
  if (terminal !== undefined) printError(`enter ${expected}; press ${terminal.endKeys} to finish`);
  const mayWait = reading.fileName === undefined && reading.format !== 'whole';
  const notice = mayWait ? new WaitingNotice() : undefined;
  const chunks = terminal?.chunks ?? input;
  for await (const batch of readMessageBatches(notice?.watch(chunks) ?? chunks, reading)) {
    if (batch.length > 0) notice?.cancel();
    yield batch;
    // A document is parsed without asynchronous I/O, which would block the timer of `limitYoungGeneration`.
    await pause();
  }
}

/** Sends the input, and shows the progress unless the user types the messages. */
async function sendAll(publishing: Publishing, messageCount?: number): Promise<PublishReport> {
  const { file, pipeline } = publishing;
  const isTyped = file === undefined && process.stdin.isTTY;
  let shownCount = 0;
  const timer = setInterval(() => {
    // While nothing is sent, an earlier program of the pipeline may use the terminal.
    if (isTyped || pipeline.sent === shownCount) return;
    shownCount = pipeline.sent;
    showProgress(() => `sent ${formatMessageCount(shownCount, messageCount)}`);
  }, progressIntervalMs);
  try {
    return await pipeline.send(() => readInput(publishing));
  } finally {
    clearInterval(timer);
    clearProgress();
  }
}

async function publish(publishing: Publishing, messageCount?: number): Promise<number> {
  const { topic, interrupt } = publishing;
  const topicNames = await publishing.topicNames;
  // A second Ctrl+C ends the process.
  process.once('SIGINT', () => interrupt.abort());
  const { sent, sentTombstones, failure, lineError } = await sendAll(publishing, messageCount);
  const hasRejectedLine = failure?.line !== undefined;
  if (failure !== undefined && !hasRejectedLine && sent === 0 && isUnreachable(failure.error)) {
    if (countInDoubt(failure.error) === 0) throw failure.error;
    printFailure(failure, publishing, sent, messageCount);
    return 3;
  }
  // This is not an error, because a script's `<nul` looks the same as the console.
  if (sent === 0 && publishing.file === undefined && isEditorConsole('stdin'))
    printError(`warning: there was no input. Pass a file, or use a pipe. ${consoleInputHint}`);
  if (sent > 0 && topicNames?.includes(topic) === false) printError(describeNewTopic(topic, topicNames));
  if (failure !== undefined) printFailure(failure, publishing, sent, messageCount);
  else if (lineError !== undefined) {
    printError(`line ${lineError.line}: ${formatLineError(lineError)}`);
    printReadings(lineError);
  }
  if (interrupt.signal.aborted && messageCount !== undefined)
    printError(`interrupted after ${formatMessageCount(sent, messageCount)}`);
  await writeStdout(`${sent} ${sent === 1 ? 'message' : 'messages'} sent to ${topic}\n`);
  if (sentTombstones > 0) printError(`tombstones (null values): ${sentTombstones} of ${sent}`);
  if (interrupt.signal.aborted) return interruptedExitCode;
  if (failure !== undefined && failure.line === undefined) return isWrongTopic(failure) ? 2 : 3;
  if (failure !== undefined) return 1;
  if (lineError !== undefined) return getExitCode(lineError);
  const code = (await publishing.reporter?.report()) ?? 0;
  return interrupt.signal.aborted ? interruptedExitCode : code;
}

/** A failed request to a broker or the registry is an error of the cluster, and not of the line. */
function getExitCode({ code }: LineError): number {
  return code === 'notCompared' || code === 'registryFailure' ? 3 : 1;
}

function describeNewTopic(topic: string, otherTopics: readonly string[]): string {
  const similar = findSimilarName(topic, otherTopics)?.name;
  const note = `the topic ${topic} did not exist, and was created.`;
  return similar === undefined ? note : `${note} Did you mean ${similar}?`;
}

/** Returns true if the topic is invalid or unknown. This is a usage error, as in the `read` command. */
function isWrongTopic({ error }: StreamPublishFailure): boolean {
  return error.name === 'INVALID_TOPIC_EXCEPTION' || error.name === 'UNKNOWN_TOPIC_OR_PARTITION';
}

function printFailure(
  failure: StreamPublishFailure,
  { topic, compression }: Publishing,
  sent: number,
  messageCount: number | undefined,
): void {
  const { error, line } = failure;
  // If a specific line was rejected, the topic exists and only the partition is missing.
  const isUnknownPartition = line !== undefined && error.name === 'UNKNOWN_TOPIC_OR_PARTITION';
  const message = isUnknownPartition
    ? error.message
    : describeKafkaError(error, topic, englishLocalizer).message;
  const text = line === undefined ? message : `line ${line}: ${message}`;
  printError(appendFlags(text, listRemedies(error, compression)));
  if (sent === 0 && countInDoubt(error) === 0) return;
  printError(describeOutcomes(failure, sent, messageCount, englishLocalizer));
  for (const sentence of describeOutcomeLines(failure, englishLocalizer)) printError(sentence);
}
