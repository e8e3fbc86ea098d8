/**
 * Dead letters on their way back: finds where each is from, has that confirmed, and sends them. Knows no
 * dialogs.
 */

import { type Outcome, sendMessages } from '../../client/produce/fileMessages.ts';
import { originalTopicOf, sentBack, tellsOfError } from '../../messages/deadLetter.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { byAge } from '../../messages/recordList.ts';
import type { SessionConnection } from '../viewSession.ts';

type Service = SessionConnection['service'];

export interface SendBackRoute {
  readonly topic: string;
  readonly count: number;
}

/** What is asked about before the first message is sent. */
export interface SendBackPlan {
  readonly cluster: string;
  readonly routes: readonly SendBackRoute[];
  /** Topics that do not exist: what is from them stays here. */
  readonly missing: readonly SendBackRoute[];
  /** Messages that stay here because nobody knows where they are from. */
  readonly unknownOriginCount: number;
  /** Messages that were sent before. They stay here, unless there are no others. */
  readonly alreadySentCount: number;
  readonly isResend: boolean;
  /** The list is not all of its topic. */
  readonly isPartial: boolean;
  /** Some have headers about the error. */
  readonly hasErrorHeaders: boolean;
}

export interface SendBackResult extends Outcome {
  readonly topic: string;
  readonly count: number;
}

export interface SendBackDialogs {
  /** False, and says so, where the cluster is read-only. */
  checkWritable(service: Service): boolean;
  /**
   * For messages that do not say where they are from: null = they stay here, undefined = nothing is sent at
   * all.
   */
  chooseTopic(count: number, total: number, topics: readonly string[]): Promise<string | null | undefined>;
  /** undefined = nothing is sent. */
  confirmSendBack(plan: SendBackPlan): Promise<{ readonly keepsError: boolean } | undefined>;
  /** Shows how far it is, and may stop it. */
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
  /** They are there now. */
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
  const chosen = byAge(isResend ? records : unsent);
  const unknownOrigin = chosen.filter((record) => originalTopicOf(record) === undefined);
  const topics = await fetchTopicNames(service);
  let fallbackTopic: string | null | undefined = null;
  if (unknownOrigin.length > 0) {
    const others = topics.filter((topic) => topic !== unknownOrigin[0]?.topic);
    fallbackTopic = await dialogs.chooseTopic(unknownOrigin.length, chosen.length, others);
    if (fallbackTopic === undefined) return;
  }
  const routes = groupByOriginalTopic(chosen, fallbackTopic);
  const existingRoutes = routes.filter(({ topic }) => topics.includes(topic));
  const confirmation = await dialogs.confirmSendBack({
    cluster: service.profile.name,
    routes: existingRoutes.map(toRoute),
    missing: routes.filter((route) => !existingRoutes.includes(route)).map(toRoute),
    unknownOriginCount: fallbackTopic === null ? unknownOrigin.length : 0,
    alreadySentCount: records.length - unsent.length,
    isResend,
    isPartial,
    hasErrorHeaders: existingRoutes.some((route) => route.records.some(tellsOfError)),
  });
  if (confirmation === undefined) return;
  const currentTopics = await fetchTopicNames(service);
  // One was deleted during the questions, and sending might create it.
  if (!existingRoutes.every(({ topic }) => currentTopics.includes(topic)))
    return await sendBack(selection, service, dialogs);
  dialogs.showResults(await sendAll(existingRoutes, confirmation.keepsError, selection, service, dialogs));
}

interface RouteRecords {
  readonly topic: string;
  readonly records: readonly StoredRecord[];
}

/** `home` = for those that do not say where they are from. */
function groupByOriginalTopic(
  records: readonly StoredRecord[],
  fallbackTopic: string | null,
): readonly RouteRecords[] {
  const routes = new Map<string, StoredRecord[]>();
  for (const record of records) {
    const topic = originalTopicOf(record) ?? fallbackTopic;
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

/** A topic that fails does not keep the others from theirs. */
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
        messages: records.map((record) => sentBack(record, keepsError)),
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
