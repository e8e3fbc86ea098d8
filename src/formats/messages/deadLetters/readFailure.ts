/** Reads the exception and the original position from the headers of a dead letter or a retried message. */
import { asBuffer, decodeUtf8, trimPartialCharacter } from '../bytes.ts';
import { decodeKnownHeader } from '../formats/headers.ts';
import type { RecordHeader } from '../message.ts';

export interface FailureOrigin {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number | undefined;
}

/** The prefix of the headers that a broker writes for a share group (KIP-1191). */
export const shareGroupPrefix = '__dlq.errors.';
/** Followed by `topic`, `partition`, `offset` or `timestamp`. */
const originPrefixes = [
  'kafka_dlt-original-', // Spring Kafka
  'kafka_original-', // Spring Kafka retry topics
  'x-original-', // Spring Cloud Stream
  '__connect.errors.', // Kafka Connect
  '__streams.errors.', // Kafka Streams (KIP-1034)
  shareGroupPrefix,
  'dead-letter-', // SmallRye, as in Quarkus
];
export const originalTopicHeaders: ReadonlySet<string> = new Set(
  originPrefixes.map((prefix) => `${prefix}topic`),
);
/** The names that applications without a framework choose, such as `original-topic` or `dlq.source.topic`. */
const customOrigin = '(?:x[._-])?(?:original|dl[qt][._-]?(?:original|source))[._-]?';
const customTopicHeader = new RegExp(`^${customOrigin}topic$`, 'i');
const customOriginHeader = new RegExp(`^${customOrigin}(?:topic|partition|offset|timestamp)$`, 'i');

const springException = '(?:kafka_(?:dlt-)?(?:key-)?|x-)exception';
const matchNames = (...names: readonly string[]): RegExp => new RegExp(`^(?:${names.join('|')})$`);
const headerNames = {
  stackTrace: matchNames(
    `${springException}-stacktrace`,
    '__(?:connect|streams).errors.(?:exception.)?stack_?trace',
  ),
  causeClass: matchNames(`${springException}-cause-fqcn`, 'dead-letter-cause-class-name'),
  causeMessage: matchNames('dead-letter-cause'),
  class: matchNames(
    `${springException}-fqcn`,
    '__(?:connect|streams).errors.exception(?:.class.name)?',
    'dead-letter-exception-class-name',
  ),
  message: matchNames(
    `${springException}-message`,
    '__(?:connect|streams|dlq).errors.(?:exception.)?message',
    'dead-letter-reason',
  ),
  group: matchNames('kafka_dlt-original-consumer-group', `${shareGroupPrefix}group`),
  /** The names that applications without a framework choose. */
  custom:
    /^(?:x[._-])?(?:dl[qt][._-]?)?(?:(?:error|exception|failure)(?:[._-]?(?:message|reason))?|reason)$/i,
};

/** All names above except the custom ones, and the further details that the same frameworks add. */
const frameworkHeader = matchNames(
  `${springException}-.*`,
  '(?:kafka_dlt-|springDeserializerException).*',
  // Other headers with this prefix, such as `x-original-url`, are ordinary data.
  'x-original-(?:topic|partition|offset|timestamp).*',
  ...originPrefixes.filter((prefix) => prefix !== 'x-original-').map((prefix) => `${prefix}.*`),
);
const plainReasonHeader = /^(?:x[._-])?reason$/i;
const prefixedHeader = /^(?:x[._-]|dl[qt])/i;

const causeMarker = '\nCaused by: ';
const springWrapper = /^(?:Listener (?:failed|method '.*?' threw exception); )+/;
const maxTextBytes = 1_024;
const maxReasonLength = 200;

/** Returns true for a header that shows a failure in any topic. */
export function isFrameworkFailureHeader(name: string): boolean {
  return frameworkHeader.test(name);
}

/** Returns true if the headers alone show a dead letter. A `reason` or an `error` can be ordinary data. */
export function hasDeadLetterHeaders(headers: readonly RecordHeader[]): boolean {
  const isAboutError = ({ key }: RecordHeader): boolean =>
    frameworkHeader.test(key) || (headerNames.custom.test(key) && /dl[qt]/i.test(key));
  return headers.some(isAboutError) || findOriginHeader(headers) !== undefined;
}

/**
 * Lists the headers about the failure of a message that is known to have failed. A plain `reason` is the
 * message's own data if the failure is read from another header. So is a name without a prefix, such as
 * `failure-reason`, if a framework has recorded the exception.
 */
export function listFailureHeaders(headers: readonly RecordHeader[]): readonly RecordHeader[] {
  const hasException = (readRootCause(headers) ?? readException(headers)) !== undefined;
  const source = hasException ? undefined : headers.findLast(({ key }) => headerNames.custom.test(key));
  const origin = findOriginHeader(headers);
  const hasCustomOrigin = origin !== undefined && !originalTopicHeaders.has(origin.key);
  return headers.filter(({ key }) => {
    if (hasCustomOrigin && customOriginHeader.test(key)) return true;
    if (plainReasonHeader.test(key)) return key === source?.key;
    if (hasException && !prefixedHeader.test(key)) return frameworkHeader.test(key);
    return [frameworkHeader, customOriginHeader, headerNames.custom].some((name) => name.test(key));
  });
}

/**
 * Returns the position of the first failure. Later failures may add headers that name a retry topic. A
 * message that was sent back to its original topic has no origin.
 */
export function readFailureOrigin(
  ownTopic: string,
  headers: readonly RecordHeader[],
): FailureOrigin | undefined {
  const first = headers.find(({ key, value }) => originalTopicHeaders.has(key) && value?.length);
  if (!first?.value) return undefined;
  const topic = toLine(first.value);
  if (topic === ownTopic) return undefined;
  // A message that was sent back with its headers can fail again, at a new offset.
  const turn = headers
    .filter(({ key }) => key === first.key)
    .findLastIndex(({ value }) => value !== null && toLine(value) === topic);
  const [partition, offset, timestamp] = ['partition', 'offset', 'timestamp'].map((field) => {
    const name = first.key.slice(0, -'topic'.length) + field;
    return readNumber(headers.filter(({ key }) => key === name)[turn]);
  });
  if (partition === undefined || offset === undefined) return undefined;
  return { topic, partition, offset, timestamp };
}

/** Returns the first header that names the original topic. A framework's header takes precedence. */
export function findOriginHeader(headers: readonly RecordHeader[]): RecordHeader | undefined {
  const filled = headers.filter(({ value }) => value?.length);
  return (
    filled.find(({ key }) => originalTopicHeaders.has(key)) ??
    filled.find(({ key }) => customTopicHeader.test(key))
  );
}

/** Reads the partition from the header that is named like the header of the original topic. */
export function readOriginalPartition(
  headers: readonly RecordHeader[],
  topicHeader: string,
): number | undefined {
  const name = topicHeader.toLowerCase().replace(/topic$/, 'partition');
  return readNumber(headers.find(({ key }) => key.toLowerCase() === name));
}

/** Returns the partition and offset from the result of `withEnvelopeHeaders`, which can lack the topic. */
export function readEnvelopePosition(
  headers: readonly RecordHeader[],
): Pick<FailureOrigin, 'partition' | 'offset'> | undefined {
  const [partition, offset] = ['partition', 'offset'].map((field) =>
    readNumber(headers.find(({ key }) => key === `dead-letter-${field}`)),
  );
  return partition === undefined || offset === undefined ? undefined : { partition, offset };
}

/**
 * Returns the root cause of the latest failure as one line, without the wrappers of the framework.
 * The message must be known to have failed, because a header such as `reason` can be ordinary data.
 */
export function readFailureReason(headers: readonly RecordHeader[]): string | undefined {
  const reason = readRootCause(headers) ?? readException(headers) ?? readLatest(headers, headerNames.custom);
  if (reason === undefined) return undefined;
  const short = reason.replace(/^(?:[a-z]\w*\.)+(?=[A-Z][\w$]*(?::|$))/, '');
  if (short.length <= maxReasonLength) return short;
  // Joining copies the text. A slice would keep the whole header in memory.
  return [...[...short].slice(0, maxReasonLength - 1), '…'].join('');
}

export function readFailedGroup(headers: readonly RecordHeader[]): string | undefined {
  const value = headers.find(({ key }) => headerNames.group.test(key))?.value;
  return value?.length ? toLine(value) : undefined;
}

export function findStackTrace(headers: readonly RecordHeader[]): Uint8Array | undefined {
  return findLatest(headers, headerNames.stackTrace);
}

function readRootCause(headers: readonly RecordHeader[]): string | undefined {
  const trace = findStackTrace(headers);
  if (trace === undefined) return undefined;
  const start = asBuffer(trace).lastIndexOf(causeMarker);
  if (start < 0) return undefined;
  const end = asBuffer(trace).indexOf('\n\t', start + 1);
  return toLine(trace.subarray(start + causeMarker.length, end < 0 ? undefined : end)) || undefined;
}

function readException(headers: readonly RecordHeader[]): string | undefined {
  const name = readLatest(headers, headerNames.causeClass) ?? readLatest(headers, headerNames.class);
  const message = readLatest(headers, headerNames.causeMessage) ?? readLatest(headers, headerNames.message);
  return [name, message?.replace(springWrapper, '')].filter(Boolean).join(': ') || undefined;
}

function findLatest(headers: readonly RecordHeader[], name: RegExp): Uint8Array | undefined {
  return headers.findLast(({ key }) => name.test(key))?.value ?? undefined;
}

function readLatest(headers: readonly RecordHeader[], name: RegExp): string | undefined {
  const value = findLatest(headers, name);
  return (value && toLine(value)) || undefined;
}

function readNumber(header: RecordHeader | undefined): number | undefined {
  if (!header?.value) return undefined;
  const text = decodeKnownHeader(header.key, header.value) ?? toLine(header.value);
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/** Control characters are removed, because a terminal prints the text. */
function toLine(value: Uint8Array): string {
  const text = decodeUtf8(trimPartialCharacter(value.subarray(0, maxTextBytes)));
  return text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
}
