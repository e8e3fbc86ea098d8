/**
 * Sends dead letters back: finds the original topic of each, gets a confirmation, and publishes them. The
 * caller provides the dialogs.
 */

import { type SendMessagesResult, sendMessages } from '../../client/produce/fileMessages.ts';
import { findOriginalTopic, hasErrorHeaders, toRedeliveryMessage } from '../../messages/deadLetter.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { byAge } from '../../messages/recordList.ts';
import type { SessionConnection } from '../viewSession.ts';

type Service = SessionConnection['service'];

export interface SendBackRoute {
  readonly topic: string;
  readonly count: number;
}

/** The plan that the user confirms before the first message is sent. */
export interface SendBackPlan {
  readonly cluster: string;
  readonly routes: readonly SendBackRoute[];
  /** The original topics that do not exist. Their messages are not sent. */
  readonly missing: readonly SendBackRoute[];
  /** The number of messages that are not sent because their original topic is unknown. */
  readonly unknownOriginCount: number;
  /**
   * The number of messages that were already sent back. They are skipped, unless all selected messages were
   * already sent back.
   */
  readonly alreadySentCount: number;
  readonly isResend: boolean;
  /** True if the list contains only part of its topic. */
  readonly isPartial: boolean;
  /** True if some messages have headers that describe the error. */
  readonly hasErrorHeaders: boolean;
}

export interface SendBackResult extends SendMessagesResult {
  readonly topic: string;
  readonly count: number;
}

export interface SendBackDialogs {
  /** Returns false and notifies the user if the cluster is read-only. */
  checkWritable(service: Service): boolean;
  /**
   * Prompts for the target topic of the messages whose original topic is unknown. Returns null to skip these
   * messages, or undefined to cancel everything.
   */
  chooseTopic(count: number, total: number, topics: readonly string[]): Promise<string | null | undefined>;
  /** Returns undefined if the user cancels. */
  confirmSendBack(plan: SendBackPlan): Promise<{ readonly keepsError: boolean } | undefined>;
  /** Runs the work with a cancellable progress notification. */
  withProgress<Result>(
    count: number,
    work: (signal: AbortSignal, onProgress: (sent: number) => void) => Promise<Result>,
  ): Promise<Result>;
  showResults(results: readonly SendBackResult[]): void;
}

export interface DeadLetterSelection {
  readonly records: readonly StoredRecord[];
  readonly isPartial: boolean;
  wasSent(record: StoredRecord): boolean;
  /** Called with the records that the broker acknowledged. */
  onSent(records: readonly StoredRecord[]): void;
}

export async function sendBack(
  selection: DeadLetterSelection,
  service: Service,
  dialogs: SendBackDialogs,
): Promise<void> {
  if (!dialogs.checkWritable(service)) return;
  const { records, isPartial } = selection;
  const unsent = records.filter((record) => !selection.wasSent(record));
  const isResend = unsent.length === 0;
  const recordsToSend = byAge(isResend ? records : unsent);
  const unknownOrigin = recordsToSend.filter((record) => findOriginalTopic(record) === undefined);
  const topics = await fetchTopicNames(service);
  let fallbackTopic: string | null | undefined = null;
  if (unknownOrigin.length > 0) {
    const otherTopics = topics.filter((topic) => topic !== unknownOrigin[0]?.topic);
    fallbackTopic = await dialogs.chooseTopic(unknownOrigin.length, recordsToSend.length, otherTopics);
    if (fallbackTopic === undefined) return;
  }
  const routes = groupByOriginalTopic(recordsToSend, fallbackTopic);
  const existingRoutes = routes.filter(({ topic }) => topics.includes(topic));
  const confirmation = await dialogs.confirmSendBack({
    cluster: service.profile.name,
    routes: existingRoutes.map(toRoute),
    missing: routes.filter((route) => !existingRoutes.includes(route)).map(toRoute),
    unknownOriginCount: fallbackTopic === null ? unknownOrigin.length : 0,
    alreadySentCount: records.length - unsent.length,
    isResend,
    isPartial,
    hasErrorHeaders: existingRoutes.some((route) => route.records.some(hasErrorHeaders)),
  });
  if (confirmation === undefined) return;
  const currentTopics = await fetchTopicNames(service);
  // Start again if a topic was deleted during the prompts, because sending could auto-create it.
  if (!existingRoutes.every(({ topic }) => currentTopics.includes(topic)))
    return await sendBack(selection, service, dialogs);
  dialogs.showResults(await sendAll(existingRoutes, confirmation.keepsError, selection, service, dialogs));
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
  fallbackTopic: string | null,
): readonly RouteRecords[] {
  const routes = new Map<string, StoredRecord[]>();
  for (const record of records) {
    const topic = findOriginalTopic(record) ?? fallbackTopic;
    if (topic === null) continue;
    const route = routes.get(topic) ?? [];
    route.push(record);
    routes.set(topic, route);
  }
  return [...routes].map(([topic, topicRecords]) => ({ topic, records: topicRecords }));
}

function toRoute({ topic, records }: RouteRecords): SendBackRoute {
  return { topic, count: records.length };
}

/** Sends to each topic in turn. A failure on one topic does not stop the others. */
async function sendAll(
  routes: readonly RouteRecords[],
  keepsError: boolean,
  selection: DeadLetterSelection,
  service: Service,
  dialogs: SendBackDialogs,
): Promise<readonly SendBackResult[]> {
  const total = routes.reduce((sum, { records }) => sum + records.length, 0);
  return await dialogs.withProgress(total, async (signal, onProgress) => {
    const results: SendBackResult[] = [];
    let done = 0;
    for (const { topic, records } of routes) {
      const acknowledged = new Set<number>();
      const result = await sendMessages({
        service,
        topic,
        messages: records.map((record) => toRedeliveryMessage(record, keepsError)),
        keepsPartitions: false,
        signal,
        onProgress: (sent) => onProgress(done + sent),
        onAcknowledged: (index) => acknowledged.add(index),
      });
      selection.onSent(records.filter((_, index) => acknowledged.has(index)));
      results.push({ topic, count: records.length, ...result });
      done += records.length;
    }
    return results;
  });
}

async function fetchTopicNames(service: Service): Promise<readonly string[]> {
  const { topics } = await service.metadata();
  return topics.filter(({ internal }) => !internal).map(({ name }) => name);
}
