/**
 * Sends dead letters back: finds the original topic of each, gets a confirmation, and publishes them. The
 * caller provides the dialogs.
 */

import { randomUUID } from 'node:crypto';
import { addTo } from '../../../base/collections/multimap.ts';
import type { Completeness } from '../../../base/kafka/completeness.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { getClusterName } from '../../../client/clusterName.ts';
import { toRedeliveryMessage } from '../../../formats/messages/deadLetters/deadLetter.ts';
import { listFailureHeaders } from '../../../formats/messages/deadLetters/readFailure.ts';
import type { MessageToSend, StoredRecord } from '../../../formats/messages/message.ts';
import { byAge } from '../../../formats/messages/recordList.ts';
import { isUserTopic } from '../../../formats/naming/derivedTopics.ts';
import type { PublishHistory } from '../publish/publishHistory.ts';
import type { SentMark } from '../publish/sentMarks.ts';
import type { SessionConnection } from '../viewSession.ts';
import { createTargetFinder, type TargetFinder } from './createTargetFinder.ts';
import { type DeadLetterReport, publishDeadLetters } from './publishDeadLetters.ts';

type Service = SessionConnection['service'];

export interface SendBackRoute {
  readonly topic: string;
  readonly count: number;
}

/** The plan that the user confirms before the first message is sent. */
export interface SendBackPlan {
  readonly cluster: string;
  readonly routes: readonly SendBackRoute[];
  /** The original topics that the cluster does not list. Their messages are not sent. */
  readonly missing: readonly SendBackRoute[];
  /** Unless it is `complete`, the missing topics may only be hidden. */
  readonly completeness: Completeness;
  /** The number of messages that are not sent because their original topic is unknown. */
  readonly unknownOriginCount: number;
  /**
   * The number of marked messages that are skipped. If all selected messages are marked, the possibly sent
   * ones are sent again, or else all.
   */
  readonly alreadySentCount: number;
  readonly isResend: boolean;
  /** True if possibly sent messages are skipped, or if only such messages are sent. */
  readonly hasPossiblySent: boolean;
  /** True if the list contains only part of its topic. */
  readonly isPartial: boolean;
  /** True if some messages have headers that describe the error. */
  readonly hasErrorHeaders: boolean;
}

export interface SendBackResult extends Pick<DeadLetterReport, 'failure' | 'warnings'> {
  readonly topic: string;
  readonly count: number;
  /** The number of acknowledged messages. */
  readonly sent: number;
}

export interface SendBackDialogs {
  readonly l10n: Localizer;
  /** Returns false and notifies the user if the cluster is read-only. */
  checkWritable(service: Service): boolean;
  /**
   * Prompts for the target topic of the messages whose original topic is unknown. Returns null to skip these
   * messages, or undefined to cancel everything.
   */
  chooseTopic(count: number, total: number, topics: readonly string[]): Promise<string | null | undefined>;
  /** Returns true to send the possibly sent messages too, false to skip them, or undefined to cancel. */
  confirmPossiblySent(count: number): Promise<boolean | undefined>;
  /** Returns undefined if the user cancels. */
  confirmSendBack(plan: SendBackPlan): Promise<{ readonly keepsError: boolean } | undefined>;
  /** Runs the work with a cancellable progress notification. */
  withProgress<Result>(
    count: number,
    work: (signal: AbortSignal, onProgress: (sent: number) => void) => Promise<Result>,
  ): Promise<Result>;
  addToHistory?: PublishHistory['add'];
  showResults(results: readonly SendBackResult[], profile?: Service['profile']): void;
}

export interface DeadLetterSelection {
  readonly records: readonly StoredRecord[];
  readonly isPartial: boolean;
  /** The name of a dead-letter topic can contain a group's ID. */
  readonly groupIds?: readonly string[];
  /** Returns a function that checks whether a record has been sent back so far. */
  createSentCheck(): (record: StoredRecord) => SentMark | undefined;
  /** Called before the send and for each acknowledged batch, because a reload can lose the later calls. */
  mark(records: readonly StoredRecord[], mark: SentMark | undefined): void;
}

export async function sendBack(
  selection: DeadLetterSelection,
  service: Service,
  dialogs: SendBackDialogs,
): Promise<void> {
  if (!dialogs.checkWritable(service)) return;
  const { records, isPartial } = selection;
  const unsent = listMarked(selection, undefined);
  const possiblySent = listMarked(selection, 'possiblySent');
  const isResend = unsent.length === 0;
  const isMixed = !isResend && possiblySent.length > 0;
  const sendsPossiblySent = isMixed ? await dialogs.confirmPossiblySent(possiblySent.length) : true;
  if (sendsPossiblySent === undefined) return;
  const candidates = sendsPossiblySent ? [...unsent, ...possiblySent] : unsent;
  const recordsToSend = byAge(candidates.length > 0 ? candidates : records);
  const cluster = await service.metadata();
  const topics = cluster.topics.filter(isUserTopic).map(({ name }) => name);
  const findTarget = createTargetFinder(topics, selection.groupIds ?? []);
  const unknownOrigin = recordsToSend.filter((record) => findTarget(record) === undefined);
  let fallbackTopic: string | null | undefined = null;
  if (unknownOrigin.length > 0) {
    const otherTopics = topics.filter((topic) => topic !== unknownOrigin[0]?.topic);
    fallbackTopic = await dialogs.chooseTopic(unknownOrigin.length, recordsToSend.length, otherTopics);
    if (fallbackTopic === undefined) return;
  }
  const routes = groupByOriginalTopic(recordsToSend, findTarget, fallbackTopic);
  const existingRoutes = routes.filter(({ topic }) => topics.includes(topic));
  const confirmation = await dialogs.confirmSendBack({
    cluster: getClusterName(service.profile),
    routes: existingRoutes.map(toRoute),
    missing: routes.filter((route) => !existingRoutes.includes(route)).map(toRoute),
    completeness: cluster.completeness,
    unknownOriginCount: fallbackTopic === null ? unknownOrigin.length : 0,
    alreadySentCount: records.length - recordsToSend.length,
    isResend,
    hasPossiblySent: isMixed ? !sendsPossiblySent : possiblySent.length > 0,
    isPartial,
    hasErrorHeaders: existingRoutes.some((route) =>
      route.records.some(({ headers }) => listFailureHeaders(headers).length > 0),
    ),
  });
  if (confirmation === undefined) return;
  const partitionCounts = await fetchPartitionCounts(service);
  // Start again if a topic was deleted during the prompts, because sending could auto-create it.
  if (!existingRoutes.every(({ topic }) => partitionCounts.has(topic)))
    return await sendBack(selection, service, dialogs);
  // Another tab or another selection may have sent some of the messages during the prompts.
  if (listMarked(selection, undefined).length < unsent.length)
    return await sendBack(selection, service, dialogs);
  const toMessage = (record: StoredRecord): MessageToSend => {
    const message = toRedeliveryMessage(record, confirmation.keepsError);
    const target = findTarget(record);
    if (target?.partition === undefined) return message;
    const exists = target.partition < (partitionCounts.get(target.topic) ?? 0);
    return exists ? { ...message, partition: target.partition } : message;
  };
  dialogs.showResults(await sendAll(existingRoutes, toMessage, selection, service, dialogs), service.profile);
}

function listMarked(selection: DeadLetterSelection, mark: SentMark | undefined): readonly StoredRecord[] {
  const findMark = selection.createSentCheck();
  return selection.records.filter((record) => findMark(record) === mark);
}

interface RouteRecords {
  readonly topic: string;
  readonly records: readonly StoredRecord[];
}

/**
 * Groups records by original topic. Records without one go to `fallbackTopic`, or are skipped if it is null.
 */
function groupByOriginalTopic(
  records: readonly StoredRecord[],
  findTarget: TargetFinder,
  fallbackTopic: string | null,
): readonly RouteRecords[] {
  const routes = new Map<string, StoredRecord[]>();
  for (const record of records) {
    const topic = findTarget(record)?.topic ?? fallbackTopic;
    if (topic === null) continue;
    addTo(routes, topic, record);
  }
  return [...routes].map(([topic, topicRecords]) => ({ topic, records: topicRecords }));
}

function toRoute({ topic, records }: RouteRecords): SendBackRoute {
  return { topic, count: records.length };
}

/** Sends to each topic in turn. A failure on one topic does not stop the others. */
async function sendAll(
  routes: readonly RouteRecords[],
  toMessage: (record: StoredRecord) => MessageToSend,
  selection: DeadLetterSelection,
  service: Service,
  dialogs: SendBackDialogs,
): Promise<readonly SendBackResult[]> {
  const total = routes.reduce((sum, { records }) => sum + records.length, 0);
  const unsent = new Set(listMarked(selection, undefined));
  const listUnsent = ({ records }: RouteRecords) => records.filter((record) => unsent.has(record));
  selection.mark(routes.flatMap(listUnsent), 'possiblySent');
  return await dialogs.withProgress(total, async (signal, onProgress) => {
    const results: SendBackResult[] = [];
    const actionId = randomUUID();
    let done = 0;
    for (const { topic, records } of routes) {
      const { acknowledged, failure, warnings, result } = await publishDeadLetters({
        service,
        topic,
        records,
        toMessage,
        l10n: dialogs.l10n,
        signal,
        onProgress: (sent) => onProgress(done + sent),
        onSent: (sent) => selection.mark(sent, 'sent'),
      });
      for (const record of acknowledged) unsent.delete(record);
      if (!failure?.possiblyStored) selection.mark(listUnsent({ topic, records }), undefined);
      dialogs.addToHistory?.(service.profile, { ...result, actionId });
      results.push({ topic, count: records.length, sent: acknowledged.length, failure, warnings });
      done += records.length;
    }
    return results;
  });
}

async function fetchPartitionCounts(service: Service): Promise<ReadonlyMap<string, number>> {
  const { topics } = await service.metadata();
  return new Map(topics.filter(isUserTopic).map(({ name, partitions }) => [name, partitions.length]));
}
