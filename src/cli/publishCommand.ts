/**
 * `publish`: a message for each line of a file or of standard input, in order. What cannot be sent ends it,
 * and is told.
 */
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { englishLocalizer } from '../base/localizer.ts';
import type { ClusterService } from '../client/clusterService.ts';
import { failureOf } from '../connection/failure.ts';
import { UsageError } from '../server/usageError.ts';
import { isUnreachable, parseClusterArguments, withCluster } from './clusterCommand.ts';
import { formatOf } from './formats.ts';
import { loadLineEncoders } from './lineEncoders.ts';
import { type LineFault, type LineFormat, LineReader } from './lineReader.ts';
import { blocksOf } from './lines.ts';
import { complain, write } from './output.ts';
import { Publishing, type PublishTarget, type Refused } from './publishing.ts';
import { schemaOptions } from './schemaOptions.ts';

interface PublishArguments extends PublishTarget {
  /** undefined = standard input. */
  readonly file: string | undefined;
  /** undefined = the first line decides. */
  readonly format: LineFormat | undefined;
}

/** As shells have it for Ctrl+C. */
const interrupted = 130;

const options = {
  'keep-partition': { type: 'boolean', default: false },
  format: { type: 'string' },
  ...schemaOptions,
  'no-schema-id': { type: 'boolean', default: false },
} as const;

export async function publishCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, options);
  const [topic, file, ...more] = positionals;
  if (topic === undefined)
    throw new UsageError('publish wants a topic, for example: publish orders orders.jsonl');
  if (more.length > 0) throw new UsageError(`publish takes one file, and ${more.join(' ')} is more`);
  const query = {
    topic,
    file: file === '-' ? undefined : file,
    keepsPartition: values['keep-partition'],
    format: values.format === undefined ? undefined : formatOf(values.format, ['json', 'text']),
  };
  const onDisk = query.file !== undefined && (await isOnDisk(query.file)) ? query.file : undefined;
  return await withCluster(values, async (service, registry) => {
    const encoders = await loadLineEncoders(values, topic, registry);
    const reader = (): LineReader => new LineReader(query.format, encoders);
    const fault = onDisk === undefined ? undefined : await faultIn(onDisk, reader());
    if (fault === undefined) return await publish(service, query, reader());
    complain(`${query.file}:${fault.line}: ${fault.reason} No message was sent.`);
    return 1;
  });
}

/** What is no file on a disk, such as a pipe, can be read once. */
async function isOnDisk(file: string): Promise<boolean> {
  const found = await stat(file).catch(() => undefined);
  if (found === undefined || found.isDirectory()) throw new UsageError(`there is no file ${file}`);
  return found.isFile();
}

/** A file is looked through first: of one that has a fault nothing is sent. */
async function faultIn(file: string, reader: LineReader): Promise<LineFault | undefined> {
  for await (const block of blocksOf(createReadStream(file))) {
    const { fault } = reader.read(block);
    if (fault !== undefined) return fault;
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
  const publishing = new Publishing(service, query, interrupt.signal);
  // A second Ctrl+C ends the process.
  process.once('SIGINT', () => {
    interrupt.abort();
    input.destroy();
  });
  if (file === undefined && process.stdin.isTTY) complain('each line becomes a message; Ctrl+D ends it');
  const fault = await publishAll(input, reader, publishing).catch((error: unknown) => {
    // The input ends before its end.
    if (!interrupt.signal.aborted) throw error;
    return undefined;
  });
  await publishing.end();
  const { refused, sent } = publishing;
  const isLine = refused?.line !== undefined;
  if (refused !== undefined && !isLine && sent === 0 && isUnreachable(refused.error)) throw refused.error;
  if (refused !== undefined) complain(refusalText(refused, topic));
  else if (fault !== undefined) complain(`line ${fault.line}: ${fault.reason}`);
  await write(`${sent} ${sent === 1 ? 'message' : 'messages'} sent to ${topic}\n`);
  if (interrupt.signal.aborted) return interrupted;
  if (refused !== undefined && refused.line === undefined) return isWrongTopic(refused) ? 2 : 3;
  return refused === undefined && fault === undefined ? 0 : 1;
}

/** @returns what ended it before its end */
async function publishAll(
  input: AsyncIterable<Buffer>,
  reader: LineReader,
  publishing: Publishing,
): Promise<LineFault | undefined> {
  for await (const block of blocksOf(input)) {
    const { messages, fault } = reader.read(block);
    await publishing.add(messages);
    if (fault !== undefined || publishing.refused !== undefined) return fault;
  }
  return undefined;
}

/** As for `read`, that is a mistake of who called. */
function isWrongTopic({ error }: Refused): boolean {
  return error.name === 'INVALID_TOPIC_EXCEPTION' || error.name === 'UNKNOWN_TOPIC_OR_PARTITION';
}

function refusalText({ error, line, first, last, sent }: Refused, topic: string): string {
  // The topic is there where a line is refused: it lacks the partition.
  const isPartition = line !== undefined && error.name === 'UNKNOWN_TOPIC_OR_PARTITION';
  const message = isPartition ? error.message : failureOf(error, topic, englishLocalizer).message;
  const sentences = line === undefined ? message : `line ${line}: ${message}`;
  return first === last
    ? sentences
    : `${sentences} Of the lines ${first} to ${last}, ${sent} were acknowledged.`;
}
