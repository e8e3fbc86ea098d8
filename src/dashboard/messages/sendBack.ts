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

export interface Route {
  readonly topic: string;
  readonly count: number;
}

/** What is asked about before the first message is sent. */
export interface SendBackPlan {
  readonly cluster: string;
  readonly routes: readonly Route[];
  /** Topics that do not exist: what is from them stays here. */
  readonly missing: readonly Route[];
  /** Messages that stay here because nobody knows where they are from. */
  readonly homeless: number;
  /** Messages that were sent before. They stay here, unless there are no others. */
  readonly already: number;
  readonly again: boolean;
  /** The list is not all of its topic. */
  readonly isPart: boolean;
  /** Some have headers about the error. */
  readonly tellsOfError: boolean;
}

export interface SendBackOutcome extends Outcome {
  readonly topic: string;
  readonly count: number;
}

export interface SendBackDialogs {
  /** False, and says so, where the cluster is read-only. */
  mayWrite(service: Service): boolean;
  /**
   * For messages that do not say where they are from: null = they stay here, undefined = nothing is sent at
   * all.
   */
  chooseTopic(count: number, all: number, topics: readonly string[]): Promise<string | null | undefined>;
  /** undefined = nothing is sent. */
  confirmSendBack(plan: SendBackPlan): Promise<{ readonly keepsError: boolean } | undefined>;
  /** Shows how far it is, and may stop it. */
  whileSending<Result>(
    count: number,
    work: (signal: AbortSignal, onProgress: (sent: number) => void) => Promise<Result>,
  ): Promise<Result>;
  saySentBack(outcomes: readonly SendBackOutcome[]): void;
}

export interface Letters {
  readonly records: readonly StoredRecord[];
  readonly isPart: boolean;
  wasSent(record: StoredRecord): boolean;
  /** They are there now. */
  onSent(records: readonly StoredRecord[]): void;
}

export async function sendBack(letters: Letters, service: Service, dialogs: SendBackDialogs): Promise<void> {
  if (!dialogs.mayWrite(service)) return;
  const { records, isPart } = letters;
  const fresh = records.filter((record) => !letters.wasSent(record));
  const again = fresh.length === 0;
  const chosen = byAge(again ? records : fresh);
  const homeless = chosen.filter((record) => originalTopicOf(record) === undefined);
  const topics = await topicsOf(service);
  let home: string | null | undefined = null;
  if (homeless.length > 0) {
    const others = topics.filter((topic) => topic !== homeless[0]?.topic);
    home = await dialogs.chooseTopic(homeless.length, chosen.length, others);
    if (home === undefined) return;
  }
  const routes = routesOf(chosen, home);
  const known = routes.filter(({ topic }) => topics.includes(topic));
  const answer = await dialogs.confirmSendBack({
    cluster: service.profile.name,
    routes: known.map(counted),
    missing: routes.filter((route) => !known.includes(route)).map(counted),
    homeless: home === null ? homeless.length : 0,
    already: records.length - fresh.length,
    again,
    isPart,
    tellsOfError: known.some((route) => route.records.some(tellsOfError)),
  });
  if (answer === undefined) return;
  const still = await topicsOf(service);
  // One was deleted during the questions, and sending might create it.
  if (!known.every(({ topic }) => still.includes(topic))) return await sendBack(letters, service, dialogs);
  dialogs.saySentBack(await sendAll(known, answer.keepsError, letters, service, dialogs));
}

interface Routed {
  readonly topic: string;
  readonly records: readonly StoredRecord[];
}

/** `home` = for those that do not say where they are from. */
function routesOf(records: readonly StoredRecord[], home: string | null): readonly Routed[] {
  const routes = new Map<string, StoredRecord[]>();
  for (const record of records) {
    const topic = originalTopicOf(record) ?? home;
    if (topic === null) continue;
    const route = routes.get(topic) ?? [];
    route.push(record);
    routes.set(topic, route);
  }
  return [...routes].map(([topic, of]) => ({ topic, records: of }));
}

function counted({ topic, records }: Routed): Route {
  return { topic, count: records.length };
}

/** A topic that fails does not keep the others from theirs. */
async function sendAll(
  routes: readonly Routed[],
  keepsError: boolean,
  letters: Letters,
  service: Service,
  dialogs: SendBackDialogs,
): Promise<readonly SendBackOutcome[]> {
  const all = routes.reduce((sum, { records }) => sum + records.length, 0);
  return await dialogs.whileSending(all, async (signal, onProgress) => {
    const outcomes: SendBackOutcome[] = [];
    let done = 0;
    for (const { topic, records } of routes) {
      const acknowledged = new Set<number>();
      const outcome = await sendMessages({
        service,
        topic,
        messages: records.map((record) => sentBack(record, keepsError)),
        keepsPartitions: false,
        signal,
        onProgress: (sent) => onProgress(done + sent),
        onAcknowledged: (index) => acknowledged.add(index),
      });
      letters.onSent(records.filter((_, index) => acknowledged.has(index)));
      outcomes.push({ topic, count: records.length, ...outcome });
      done += records.length;
    }
    return outcomes;
  });
}

async function topicsOf(service: Service): Promise<readonly string[]> {
  const { topics } = await service.metadata();
  return topics.filter(({ internal }) => !internal).map(({ name }) => name);
}
