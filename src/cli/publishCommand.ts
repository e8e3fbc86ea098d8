/**
 * The `publish` command: sends one message per line of a file or standard input, in order. It stops at the
 * first failure and reports it.
 */
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { englishLocalizer } from '../base/localizer.ts';
import type { ClusterService } from '../client/clusterService.ts';
import { describeKafkaError } from '../connection/failure.ts';
import { UsageError } from '../server/usageError.ts';
import { isUnreachable, parseClusterArguments, withCluster } from './clusterCommand.ts';
import { parseFormat } from './formats.ts';
import { loadLineEncoders } from './lineEncoders.ts';
import { type LineError, type LineFormat, LineReader } from './lineReader.ts';
import { readLineBlocks } from './lines.ts';
import { printError, writeStdout } from './output.ts';
import { schemaOptions } from './schemaOptions.ts';
import { type PublishTarget, StreamPublisher, type StreamPublishFailure } from './streamPublisher.ts';

interface PublishArguments extends PublishTarget {
  /** If undefined, standard input is read. */
  readonly file: string | undefined;
  /** If undefined, the format is detected from the first line. */
  readonly format: LineFormat | undefined;
}

/** The exit code that shells use for Ctrl+C. */
const interruptedExitCode = 130;

const options = {
  'keep-partition': { type: 'boolean', default: false },
  format: { type: 'string' },
  ...schemaOptions,
  'no-schema-id': { type: 'boolean', default: false },
} as const;

export async function publishCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, options);
  const [topic, file, ...extra] = positionals;
  if (topic === undefined)
    throw new UsageError('publish requires a topic, for example: publish orders orders.jsonl');
  if (extra.length > 0) throw new UsageError(`publish takes one file; unexpected: ${extra.join(' ')}`);
  const query = {
    topic,
    file: file === '-' ? undefined : file,
    keepsPartition: values['keep-partition'],
    format: values.format === undefined ? undefined : parseFormat(values.format, ['json', 'text']),
  };
  const regularFile = query.file !== undefined && (await isRegularFile(query.file)) ? query.file : undefined;
  return await withCluster(values, async (service, registry) => {
    const encoders = await loadLineEncoders(values, topic, registry);
    const createReader = (): LineReader => new LineReader(query.format, encoders);
    const lineError =
      regularFile === undefined ? undefined : await findLineError(regularFile, createReader());
    if (lineError === undefined) return await publish(service, query, createReader());
    printError(`${query.file}:${lineError.line}: ${lineError.reason} No message was sent.`);
    return 1;
  });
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

/** Validates a file before sending, so that nothing is sent from a file with an invalid line. */
async function findLineError(file: string, reader: LineReader): Promise<LineError | undefined> {
  for await (const block of readLineBlocks(createReadStream(file))) {
    const { lineError } = reader.read(block);
    if (lineError !== undefined) return lineError;
  }
  return undefined;
}

async function publish(
  service: ClusterService,
  query: PublishArguments,
  reader: LineReader,
): Promise<number> {
  const { topic, file } = query;
  const input = file === undefined ? process.stdin : createReadStream(file);
  const interrupt = new AbortController();
  const publisher = new StreamPublisher(service, query, interrupt.signal);
  // A second Ctrl+C ends the process.
  process.once('SIGINT', () => {
    interrupt.abort();
    input.destroy();
  });
  if (file === undefined && process.stdin.isTTY)
    printError('enter one message per line; press Ctrl+D to finish');
  const lineError = await publishAll(input, reader, publisher).catch((error: unknown) => {
    // Destroying the input on Ctrl+C causes a premature close error, which is expected.
    if (!interrupt.signal.aborted) throw error;
    return undefined;
  });
  await publisher.end();
  const { failure, sent } = publisher;
  const hasRejectedLine = failure?.line !== undefined;
  if (failure !== undefined && !hasRejectedLine && sent === 0 && isUnreachable(failure.error))
    throw failure.error;
  if (failure !== undefined) printError(formatFailure(failure, topic));
  else if (lineError !== undefined) printError(`line ${lineError.line}: ${lineError.reason}`);
  await writeStdout(`${sent} ${sent === 1 ? 'message' : 'messages'} sent to ${topic}\n`);
  if (interrupt.signal.aborted) return interruptedExitCode;
  if (failure !== undefined && failure.line === undefined) return isWrongTopic(failure) ? 2 : 3;
  return failure === undefined && lineError === undefined ? 0 : 1;
}

/** Returns the invalid line that stopped publishing, if any. */
async function publishAll(
  input: AsyncIterable<Buffer>,
  reader: LineReader,
  publisher: StreamPublisher,
): Promise<LineError | undefined> {
  for await (const block of readLineBlocks(input)) {
    const { messages, lineError } = reader.read(block);
    await publisher.add(messages);
    if (lineError !== undefined || publisher.failure !== undefined) return lineError;
  }
  return undefined;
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
