/**
 * The `publish` command: sends the messages of a file or of standard input, in order. It validates a whole
 * file before it sends the first message. It stops at the first failure and reports it.
 */

import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { UsageError } from '../base/errors.ts';
import { findSimilarName } from '../base/findSimilarName.ts';
import { englishLocalizer } from '../base/localizer.ts';
import { escapeUnprintable } from '../base/textWidth.ts';
import type { ClusterService } from '../client/clusterService.ts';
import {
  type LineMessage,
  type MessageReaderOptions,
  readMessageBatches,
} from '../client/produce/messageReader.ts';
import { MissingEncoderError } from '../client/produce/payloadEncoders.ts';
import { loadPublishEncoders } from '../client/produce/publishEncoders.ts';
import { createShapeWarner, maxComparedMessages } from '../client/produce/shapeWarner.ts';
import { createTimestampWarner, withoutTimestamps } from '../client/produce/timestampWarner.ts';
import { checkLimits, fetchTopicLimits, type TopicLimits } from '../client/produce/topicLimits.ts';
import { describeKafkaError } from '../connection/failure.ts';
import { type InputFormat, inputFormats, isToolFormat, toolNames } from '../messages/inputFormat.ts';
import { FileSyntaxError, LineError } from '../messages/lineError.ts';
import { isUnreachable, parseClusterArguments, withCluster } from './clusterCommand.ts';
import { consoleInputHint, isEditorConsole } from './editorConsole.ts';
import { parseFormat } from './formats.ts';
import { printError, writeStdout } from './output.ts';
import { overrideOptions, parseOverrides } from './publishOverrides.ts';
import { isRegistryImplicit } from './resolveCluster.ts';
import { schemaOptions } from './schemaOptions.ts';
import { type PublishTarget, StreamPublisher, type StreamPublishFailure } from './streamPublisher.ts';
import { readTerminal } from './terminalInput.ts';
import { clearProgress, formatMessageCount, showProgress } from './terminalProgress.ts';
import { createWorkspaceRowTypeFinder } from './workspaceRowTypes.ts';

/** The state of one run of the command. */
interface Publishing extends PublishTarget {
  /** If undefined, standard input is read. */
  readonly file: string | undefined;
  readonly reading: MessageReaderOptions;
  readonly publisher: StreamPublisher;
  readonly interrupt: AbortController;
  readonly shapeWarner: Promise<(batch: readonly LineMessage[]) => void>;
  /** Returns undefined if the cluster is unreachable. The result is cached. */
  loadLimits(): Promise<TopicLimits | undefined>;
  /** Removes the timestamps for `--timestamp now`, or else warns about them. */
  prepareTimestamps(batch: readonly LineMessage[]): Promise<readonly LineMessage[]>;
  /** The topics that existed before, if known. */
  readonly topicNames: Promise<readonly string[] | undefined>;
}

interface ValidatedFile {
  readonly messageCount: number;
  /** False if the file is too large for the publisher's queue, and must be read again. */
  readonly isQueued: boolean;
}

const progressIntervalMs = 200;
/** The exit code that shells use for Ctrl+C. */
const interruptedExitCode = 130;

const options = {
  'keep-partition': { type: 'boolean', default: false },
  format: { type: 'string' },
  timestamp: { type: 'string' },
  workspace: { type: 'string' },
  ...overrideOptions,
  ...schemaOptions,
  'key-format': { type: 'string' },
  'value-format': { type: 'string' },
  'no-schema-id': { type: 'boolean', default: false },
} as const;

export async function publishCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, options);
  const [topic, file, ...extra] = positionals;
  if (topic === undefined)
    throw new UsageError('publish requires a topic, for example: publish orders orders.jsonl');
  if (extra.length > 0) throw new UsageError(`publish takes one file; unexpected: ${extra.join(' ')}`);
  const overrides = parseOverrides(values);
  const keepsPartition = values['keep-partition'] || overrides.partition !== undefined;
  const query = { topic, file: file === '-' ? undefined : file, keepsPartition };
  const format = values.format === undefined ? undefined : parseFormat(values.format, inputFormats);
  if (values.timestamp !== undefined && values.timestamp !== 'now')
    throw new UsageError(`--timestamp ${values.timestamp}: expected now`);
  const fileName = query.file !== undefined && (await isRegularFile(query.file)) ? query.file : undefined;
  const onImplicitRegistry = isRegistryImplicit(values) ? printError : undefined;
  return await withCluster(values, async (service, registry) => {
    const reading: MessageReaderOptions = {
      fileName,
      format,
      overrides,
      findRowTypes: createWorkspaceRowTypeFinder(topic, registry, values.workspace),
      allowsText: true,
      onFormat: format === undefined ? printDetectedFormat : () => {},
      encoders: await loadPublishEncoders({ ...values, onImplicitRegistry }, topic, registry),
      l10n: englishLocalizer,
      onWarning: (text) => printError(`warning: ${escapeUnprintable(text)}`),
    };
    const shapeWarner = createShapeWarner(service, registry, topic, (line, text) =>
      printError(`warning: line ${line}: ${text}`),
    );
    const topicNames = service.metadata().then(
      ({ topics }) => topics.map(({ name }) => name),
      () => undefined,
    );
    const interrupt = new AbortController();
    const publisher = new StreamPublisher(service, query, interrupt.signal);
    const checks = createTopicChecks(service, topic, values.timestamp === 'now');
    const publishing = { ...query, ...checks, reading, publisher, interrupt, shapeWarner, topicNames };
    if (fileName === undefined) return await publish(publishing);
    let validated: ValidatedFile;
    try {
      validated = await validateFile(fileName, publishing);
    } catch (error) {
      if (!(error instanceof LineError)) throw error;
      printError(`${fileName}:${error.line}: ${formatLineError(error, reading)} No message was sent.`);
      return 1;
    }
    const rereading = { ...reading, isValidated: true, onWarning: () => {}, onFormat: () => {} };
    return await publish({ ...publishing, reading: rereading }, validated);
  });
}

function createTopicChecks(
  service: ClusterService,
  topic: string,
  usesCurrentTime: boolean,
): Pick<Publishing, 'loadLimits' | 'prepareTimestamps'> {
  let limits: Promise<TopicLimits | undefined> | undefined;
  let warn: ((batch: readonly LineMessage[]) => void) | undefined;
  const loadLimits = (): Promise<TopicLimits | undefined> => {
    limits ??= fetchTopicLimits(service, topic).catch(() => undefined);
    return limits;
  };
  return {
    loadLimits,
    async prepareTimestamps(batch) {
      if (batch.every(({ timestamp }) => timestamp === undefined)) return batch;
      if (usesCurrentTime) return withoutTimestamps(batch);
      warn ??= createTimestampWarner({
        retentionMs: (await loadLimits())?.retentionMs,
        nowMs: Date.now(),
        l10n: englishLocalizer,
        onWarning: (line, text) =>
          printError(`warning: line ${line}: ${text} To use the current time, add --timestamp now.`),
      });
      warn(batch);
      return batch;
    },
  };
}

/**
 * Validates all messages, and queues them in the publisher if they fit.
 * @throws {LineError} for the first invalid message
 */
async function validateFile(fileName: string, publishing: Publishing): Promise<ValidatedFile> {
  const { keepsPartition, reading, publisher } = publishing;
  // An invalid file is reported even if the cluster is unreachable. Sending reports the cluster.
  const limits = await publishing.loadLimits();
  let firstMessages: LineMessage[] = [];
  let isQueued = true;
  let messageCount = 0;
  for await (const batch of readMessageBatches(createReadStream(fileName), reading)) {
    if (limits !== undefined) for (const message of batch) checkLimits(message, limits, keepsPartition);
    messageCount += batch.length;
    showProgress(() => `validated ${formatMessageCount(messageCount)}, none sent yet`);
    const prepared = await publishing.prepareTimestamps(batch);
    isQueued &&= publisher.hold(prepared);
    if (isQueued && firstMessages.length < maxComparedMessages) firstMessages = firstMessages.concat(batch);
  }
  if (isQueued) (await publishing.shapeWarner)(firstMessages);
  return { messageCount, isQueued };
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
  if (isToolFormat(format))
    printError(
      `detected the format of ${toolNames[format]}. To send each object whole, add --format values.`,
    );
}

function formatLineError(error: LineError, { format }: MessageReaderOptions): string {
  const reason = escapeUnprintable(error.message).replace(/(?<![.?])$/, '.');
  if (error instanceof MissingEncoderError)
    return `${reason} To encode it only this time, add --${error.side}-schema or --${error.side}-format.`;
  const mayBeText = error instanceof FileSyntaxError && format === undefined;
  return mayBeText ? `${reason} To send each line unchanged, add --format text.` : reason;
}

/** Returns the error of the first invalid line. The messages before it are still sent. */
async function sendInput(publishing: Publishing): Promise<LineError | undefined> {
  const { file, reading, publisher, interrupt } = publishing;
  const warnAboutShape = await publishing.shapeWarner;
  const input = file === undefined ? process.stdin : createReadStream(file);
  interrupt.signal.addEventListener('abort', () => input.destroy());
  const terminal = file === undefined && process.stdin.isTTY ? readTerminal(input) : undefined;
  if (terminal !== undefined) printError(`enter one message per line; press ${terminal.endKeys} to finish`);
  try {
    for await (const batch of readMessageBatches(terminal?.chunks ?? input, reading)) {
      warnAboutShape(batch);
      await publisher.add(await publishing.prepareTimestamps(batch));
      if (publisher.failure !== undefined) break;
    }
  } catch (error) {
    if (error instanceof LineError) return error;
    // Destroying the input on Ctrl+C causes a premature close error, which is expected.
    if (!interrupt.signal.aborted) throw error;
  }
  return undefined;
}

/** Sends the queue or the input, and shows the progress unless the user types the messages. */
async function sendAll(publishing: Publishing, validated?: ValidatedFile): Promise<LineError | undefined> {
  const { file, publisher } = publishing;
  const isTyped = file === undefined && process.stdin.isTTY;
  let shownCount = 0;
  const timer = setInterval(() => {
    // While nothing is sent, an earlier program of the pipeline may use the terminal.
    if (isTyped || publisher.sent === shownCount) return;
    shownCount = publisher.sent;
    showProgress(() => `sent ${formatMessageCount(shownCount, validated?.messageCount)}`);
  }, progressIntervalMs);
  try {
    const lineError = validated?.isQueued ? undefined : await sendInput(publishing);
    await publisher.end();
    return lineError;
  } finally {
    clearInterval(timer);
    clearProgress();
  }
}

async function publish(publishing: Publishing, validated?: ValidatedFile): Promise<number> {
  const { topic, reading, publisher, interrupt } = publishing;
  const [topicNames] = await Promise.all([publishing.topicNames, publishing.shapeWarner]);
  // A second Ctrl+C ends the process.
  process.once('SIGINT', () => interrupt.abort());
  const lineError = await sendAll(publishing, validated);
  const { failure, sent } = publisher;
  const hasRejectedLine = failure?.line !== undefined;
  if (failure !== undefined && !hasRejectedLine && sent === 0 && isUnreachable(failure.error))
    throw failure.error;
  // This is not an error, because a script's `<nul` looks the same as the console.
  if (sent === 0 && publishing.file === undefined && isEditorConsole('stdin'))
    printError(`warning: there was no input. Pass a file, or use a pipe. ${consoleInputHint}`);
  if (sent > 0 && topicNames?.includes(topic) === false) printError(describeNewTopic(topic, topicNames));
  if (failure !== undefined) printError(formatFailure(failure, topic));
  else if (lineError !== undefined)
    printError(`line ${lineError.line}: ${formatLineError(lineError, reading)}`);
  if (interrupt.signal.aborted && validated !== undefined)
    printError(`interrupted after ${formatMessageCount(sent, validated.messageCount)}`);
  await writeStdout(`${sent} ${sent === 1 ? 'message' : 'messages'} sent to ${topic}\n`);
  if (publisher.sentTombstones > 0)
    printError(`tombstones (null values): ${publisher.sentTombstones} of ${sent}`);
  if (interrupt.signal.aborted) return interruptedExitCode;
  if (failure !== undefined && failure.line === undefined) return isWrongTopic(failure) ? 2 : 3;
  return failure === undefined && lineError === undefined ? 0 : 1;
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

function formatFailure({ error, line, first, last, sent }: StreamPublishFailure, topic: string): string {
  // If a specific line was rejected, the topic exists and only the partition is missing.
  const isUnknownPartition = line !== undefined && error.name === 'UNKNOWN_TOPIC_OR_PARTITION';
  const message = isUnknownPartition
    ? error.message
    : describeKafkaError(error, topic, englishLocalizer).message;
  const text = line === undefined ? message : `line ${line}: ${message}`;
  return first === last
    ? text
    : `${text} Of lines ${first} to ${last}, ${sent} ${sent === 1 ? 'was' : 'were'} acknowledged.`;
}
