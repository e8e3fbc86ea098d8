/** Finds the messages on which a consumer has failed, because a copy would probably fail too. */
import type { PartitionProgress } from '../../diagnosis/progress/groupProgress.ts';
import { isDeadLetterOf, isErrorHeader } from '../../messages/deadLetter.ts';
import type { ReceivedRecord } from '../../messages/message.ts';
import type { ClusterService } from '../clusterService.ts';

interface FailureSource {
  readonly service: Pick<ClusterService, 'eddy' | 'offsets'>;
  /** Returns the newest messages of a topic. */
  sample(topic: string): Promise<readonly ReceivedRecord[]>;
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
): Promise<(record: ReceivedRecord) => boolean> {
  const [partitions, letters] = await Promise.all([
    resolveInTime(readProgress(source, topic)),
    resolveInTime(readDeadLetters(source, topic)),
  ]);
  return (record) =>
    record.headers.some(({ key }) => isErrorHeader(key)) ||
    partitions.some((progress) => isRetriedOrBlocking(record, progress)) ||
    letters.some((letter) => isDeadLetterOf(letter, record));
}

/** On another Kafka, a single poll cannot distinguish a blocked group from one that is about to commit. */
async function readProgress(
  { service }: FailureSource,
  topic: string,
): Promise<readonly PartitionProgress[]> {
  const control = await service.eddy();
  if (control === undefined) return [];
  const { groups } = await control.request({ type: 'readProgress', groupId: undefined }, 'progress');
  return groups.flatMap(({ partitions }) => partitions).filter((progress) => progress.topic === topic);
}

/** `offsets` looks the names up in the cached metadata, so a missing topic costs no request. */
async function readDeadLetters(
  { service, sample }: FailureSource,
  topic: string,
): Promise<readonly ReceivedRecord[]> {
  const names = [
    `dead-letter-topic-${topic}`,
    ...failureWords.flatMap((word) => [...'.-_'].map((separator) => topic + separator + word)),
  ];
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

function resolveInTime<Item>(items: Promise<readonly Item[]>): Promise<readonly Item[]> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, failureTimeoutMs, []);
    void items.then(resolve, () => resolve([])).finally(() => clearTimeout(timer));
  });
}
