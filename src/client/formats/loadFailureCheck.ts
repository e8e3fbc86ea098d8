/** Finds the messages on which a consumer has failed, because a copy would probably fail too. */
import { withTimeout } from '../../base/async/withTimeout.ts';
import type { PartitionProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { isDeadLetterOf, isErrorHeader } from '../../formats/messages/deadLetters/deadLetter.ts';
import type { ReceivedRecord } from '../../formats/messages/message.ts';
import type { ClusterService } from '../clusterService.ts';
import { findTopicInfo } from '../connection/metadata.ts';
import { HistoryReader } from '../history/historyReader.ts';

interface FailureSource {
  readonly service: Pick<ClusterService, 'describeGroups' | 'eddy' | 'metadata' | 'offsets'>;
  /** Returns the newest messages of a topic. */
  sample(topic: string): Promise<readonly ReceivedRecord[]>;
}

type RecordTest = (record: ReceivedRecord) => boolean;

interface GroupTests {
  readonly isBlocking: RecordTest;
  /** True if the message's partition has groups, and all are past the message without a known skip. */
  readonly isPassed: RecordTest;
}

export interface FailureCheck {
  readonly hasFailed: RecordTest;
  /** True if all groups have passed the message, and the complete check has found no failure. */
  readonly isConsumed: RecordTest;
  readonly isComplete: boolean;
}

const failureWords = [
  'dlt',
  'DLT',
  'dlq',
  'DLQ',
  'dead-letter',
  'deadletter',
  'retry',
  'retry-0',
  'retry-1000',
];
const maxFailureTopics = 2;
/** The evidence only improves a suggestion, so the form does not wait longer for it. */
export const failureTimeoutMs = 1_000;

/** A source that fails or is too slow is skipped, so this never rejects. */
export async function loadFailureCheck(
  source: FailureSource,
  topic: string,
  records: readonly ReceivedRecord[],
): Promise<FailureCheck> {
  const [groups, letters] = await Promise.all([
    resolveInTime(loadGroupTests(source, topic, records)),
    resolveInTime(readDeadLetters(source, topic)),
  ]);
  const hasFailed: RecordTest = (record) =>
    record.headers.some(({ key }) => isErrorHeader(key)) ||
    groups?.isBlocking(record) === true ||
    (letters ?? []).some((letter) => isDeadLetterOf(letter, record));
  const isComplete = groups !== undefined && letters !== undefined;
  const isConsumed: RecordTest = (record) => isComplete && groups.isPassed(record) && !hasFailed(record);
  return { hasFailed, isConsumed, isComplete };
}

async function loadGroupTests(
  { service }: FailureSource,
  topic: string,
  records: readonly ReceivedRecord[],
): Promise<GroupTests | undefined> {
  const isOfTopic = (partition: { readonly topic: string }): boolean => partition.topic === topic;
  const control = await service.eddy();
  if (control === undefined) {
    const read = (await service.describeGroups()).flatMap(({ partitions }) => partitions).filter(isOfTopic);
    // One poll cannot distinguish a blocked group from a busy one, so each group's next message is suspect.
    const isBlocking: RecordTest = (record) =>
      read.some(
        ({ partition, committed, startOffset, start }) =>
          partition === record.partition && (committed ?? startOffset ?? start) === record.offset,
      );
    const commits = read.map(({ partition, committed }) => ({ partition, from: committed }));
    return { isBlocking, isPassed: (record) => isPassedByAll(record, commits) };
  }
  const { groups } = await control.request({ type: 'readProgress', groupId: undefined }, 'progress');
  const read = groups.flatMap(({ partitions }) => partitions).filter(isOfTopic);
  const histories = await new HistoryReader(service).readRecorded(records);
  if (histories === undefined) return undefined;
  // A group that started at the end is also past the earlier messages.
  const unskipped = records.filter((_, index) =>
    histories[index]?.deliveries.every(({ state }) => state !== 'skipped'),
  );
  return {
    isBlocking: (record) => read.some((progress) => isRetriedOrBlocking(record, progress)),
    isPassed: (record) =>
      isPassedByAll(record, read) &&
      unskipped.some(({ partition, offset }) => partition === record.partition && offset === record.offset),
  };
}

function isPassedByAll(
  record: ReceivedRecord,
  read: readonly Pick<PartitionProgress, 'partition' | 'from'>[],
): boolean {
  const readers = read.filter(({ partition }) => partition === record.partition);
  return readers.length > 0 && readers.every(({ from }) => from !== undefined && from > record.offset);
}

/** Requests only listed topics, because a broker can log a denial for each guessed name. */
async function readDeadLetters(
  { service, sample }: FailureSource,
  topic: string,
): Promise<readonly ReceivedRecord[]> {
  const candidates = [
    `dead-letter-topic-${topic}`,
    ...failureWords.flatMap((word) => [...'.-_'].map((separator) => topic + separator + word)),
  ];
  const cluster = await service.metadata([]);
  const names = candidates.filter((name) => findTopicInfo(cluster, name) !== undefined);
  if (names.length === 0) return [];
  const offsets = await service.offsets(names);
  const used = names.filter((name) =>
    offsets.some((range) => range.topic === name && range.high > range.low),
  );
  return (await Promise.all(used.slice(0, maxFailureTopics).map(sample))).flat();
}

function isRetriedOrBlocking({ partition, offset }: ReceivedRecord, progress: PartitionProgress): boolean {
  if (progress.partition !== partition) return false;
  const { redeliveries, next, status, position, fact } = progress;
  if (redeliveries.some((redelivery) => redelivery.offset === offset)) return true;
  if (next !== offset) return false;
  // A consumer that stopped before it received the message did not fail on it.
  if (status === 'stopped') return position !== undefined && position > offset;
  return status === 'not-committing' && fact?.type !== 'notReceived';
}

function resolveInTime<Result>(result: Promise<Result>): Promise<Result | undefined> {
  return withTimeout(result, failureTimeoutMs, () => undefined).catch(() => undefined);
}
