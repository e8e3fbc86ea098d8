/**
 * Reports a topic name that is probably misspelt. The topic either does not exist, or was created
 * automatically and is used from one side only. Also reports a KafkaJS client that stopped at the error of
 * an automatic creation.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { differByTypo, normalizeSpelling } from '../../../formats/naming/typos.ts';
import type { ClusterState } from '../clusterState.ts';
import type { ClientActivity, ObservedClient, Rejected, RequestSent } from '../events.ts';
import { findLibraryTerm } from '../libraryTerms.ts';
import { isDerivedTopic } from '../messageSampler.ts';
import type { Check, Problem, Rule, Subject } from '../rule.ts';

type Evidence =
  | { readonly type: 'notRetried'; readonly similarTopic?: undefined }
  | { readonly type: 'missing'; readonly errorCount: number; readonly similarTopic: string | undefined }
  | { readonly type: 'autoCreated' | 'abandoned'; readonly similarTopic: string };

type Role = Subject['role'];

interface LastUse {
  readonly at: number;
  readonly client: Pick<ObservedClient, 'clientId' | 'family'>;
  readonly groupId?: string;
}

type TopicUse = { [role in Role]?: LastUse };

interface MissingTopic {
  readonly firstAt: number;
  last: Rejected;
  errorCount: number;
}

interface Creation {
  readonly at: number;
  readonly clientId: string;
  /** Set when a connection of the client has closed. */
  disconnectedClient?: ObservedClient;
  /** Set from the error that a KafkaJS client received until its next request for the topic. */
  failedClient?: ObservedClient | undefined;
}

const maxSuspects = 100;
const maxUsedTopics = 10_000;
/** The time in which a topic is usually created, or its other side starts. */
const graceMs = 10_000;
/** A client that has not used a topic for this long has stopped or has been fixed. */
const idleMs = 60_000;
/** A client that has crashed sends nothing more, so its finding must last until the user looks for it. */
const failureRetentionMs = 300_000;
/** Without a similar name, a producer must have retried this often and this long. */
const minErrors = 5;
const minRetryMs = 5_000;

class TopicNameCheck implements Check<Evidence> {
  readonly #missing = new BoundedMap<string, MissingTopic>(maxSuspects);
  readonly #creations = new BoundedMap<string, Creation>(maxSuspects);
  readonly #uses = new BoundedMap<string, TopicUse>(maxUsedTopics);
  readonly #similarNames = new BoundedMap<string, { at: number; names: readonly string[] }>(2 * maxSuspects);

  observe(activity: ClientActivity): void {
    if (activity.type === 'batchSent') this.#getUse(activity.topic).producer = activity;
    else if (activity.type === 'fetched') this.#getUse(activity.topic).consumer = activity;
    else if (activity.type === 'topicAutoCreated')
      this.#creations.set(activity.topic, { at: activity.at, clientId: activity.clientId });
    else if (activity.type === 'disconnected') this.#recordDisconnect(activity.client);
    else if (activity.type === 'requestSent') this.#recordRetry(activity);
    else if (activity.type === 'rejected' && activity.error === 'UNKNOWN_TOPIC_OR_PARTITION') {
      const { api, topic, at, client } = activity;
      if (api !== 'Metadata' || topic === undefined) return;
      const missing = this.#missing.getOrCreate(topic, () => ({
        firstAt: at,
        last: activity,
        errorCount: 0,
      }));
      missing.last = activity;
      missing.errorCount++;
      const creation = this.#creations.get(topic);
      const isCreator = creation?.clientId === client.clientId && activity.allowsTopicCreation === true;
      if (isCreator && client.family === 'kafkajs') creation.failedClient = client;
    }
  }

  evaluate(state: ClusterState): readonly Problem<Evidence>[] {
    if (this.#missing.size === 0 && this.#creations.size === 0) return [];
    // A consumer with a fetch session sends no positions while its topic is empty.
    for (const { groupId, members } of state.groups)
      for (const client of members)
        for (const topic of client.subscription)
          this.#getUse(topic).consumer = { at: state.now, client, groupId };
    const names = new Set(state.topics.map(({ name }) => name));
    for (const [topic, { last }] of this.#missing)
      if (names.has(topic) || state.now - last.at >= idleMs) this.#missing.delete(topic);
    const problems = [...this.#missing].flatMap(
      ([topic, missing]) => this.#checkMissing(topic, missing, names, state.now) ?? [],
    );
    // If both names of a pair were created automatically, only the newer one is reported.
    for (const [topic, creation] of [...this.#creations].reverse()) {
      const isReported = problems.some(({ evidence }) => evidence.similarTopic === topic);
      if (isReported || !names.has(topic) || state.now - creation.at < graceMs) continue;
      const problem =
        this.#checkAutoCreated(topic, names, state.now) ??
        this.#checkAbandoned(topic, creation, names, state.now) ??
        checkNotRetried(topic, creation, state.now);
      if (problem !== undefined) problems.push(problem);
    }
    return problems;
  }

  #checkMissing(topic: string, missing: MissingTopic, names: ReadonlySet<string>, now: number) {
    const { firstAt, last, errorCount } = missing;
    const { producer, consumer } = this.#uses.get(topic) ?? {};
    // A topic that has received messages was deleted, not misspelt.
    if (producer !== undefined || errorCount < 2 || now - firstAt < graceMs) return undefined;
    const [similarTopic] = this.#listSimilar(topic, names, now);
    // A consumer may start long before its producer. Most consumers and all admin clients disable creation.
    const isProducer = last.allowsTopicCreation === true && consumer === undefined;
    const keepsRetrying = errorCount >= minErrors && last.at - firstAt >= minRetryMs;
    if (similarTopic === undefined && !(isProducer && keepsRetrying)) return undefined;
    const use = { ...consumer, ...last, groupId: consumer?.groupId };
    return toProblem(topic, isProducer ? 'producer' : 'consumer', use, {
      type: 'missing',
      errorCount,
      similarTopic,
    });
  }

  #checkAutoCreated(topic: string, names: ReadonlySet<string>, now: number) {
    const use = this.#uses.get(topic) ?? {};
    const [role, otherRole] = use.producer
      ? (['producer', 'consumer'] as const)
      : (['consumer', 'producer'] as const);
    const last = use[role];
    if (last === undefined || use[otherRole] !== undefined || now - last.at >= idleMs) return undefined;
    const similarTopic = this.#listSimilar(topic, names, now).find((name) => {
      const other = this.#uses.get(name) ?? {};
      // A client that uses both names has been fixed, or means both.
      if (other[role]?.client.clientId === last.client.clientId) return false;
      return other[otherRole] !== undefined || !this.#creations.has(name);
    });
    return similarTopic === undefined
      ? undefined
      : toProblem(topic, role, last, { type: 'autoCreated', similarTopic });
  }

  /** The request that creates a topic fails, and a KafkaJS consumer exits on that error. */
  #checkAbandoned(
    topic: string,
    { at, disconnectedClient: client }: Creation,
    names: ReadonlySet<string>,
    now: number,
  ) {
    if (client === undefined || this.#uses.has(topic) || now - at >= idleMs) return undefined;
    const similarTopic = this.#listSimilar(topic, names, now).find((name) => {
      const users = Object.values(this.#uses.get(name) ?? {});
      return !this.#creations.has(name) && users.every((use) => use.client.clientId !== client.clientId);
    });
    return similarTopic === undefined
      ? undefined
      : toProblem(topic, 'consumer', { client }, { type: 'abandoned', similarTopic });
  }

  #recordRetry({ client, topics }: RequestSent): void {
    for (const topic of topics) {
      const creation = this.#creations.get(topic);
      if (creation?.clientId === client.clientId) creation.failedClient = undefined;
    }
  }

  #recordDisconnect(client: ObservedClient): void {
    for (const creation of this.#creations.values())
      if (creation.clientId === client.clientId) creation.disconnectedClient = client;
  }

  #getUse(topic: string): TopicUse {
    return this.#uses.getOrCreate(topic, () => ({}));
  }

  /** The result is cached, because comparing a name with all topics is slow. */
  #listSimilar(topic: string, names: ReadonlySet<string>, now: number): readonly string[] {
    let cached = this.#similarNames.get(topic);
    if (cached === undefined || now - cached.at >= graceMs) {
      cached = {
        at: now,
        names: isDerivedTopic(topic) ? [] : [...names].filter((name) => isSimilar(topic, name)),
      };
      this.#similarNames.set(topic, cached);
    }
    return cached.names.filter((name) => names.has(name));
  }
}

/** The client can still be connected, because many applications only log the error of `subscribe()`. */
function checkNotRetried(
  topic: string,
  { at, failedClient: client }: Creation,
  now: number,
): Problem<Evidence> | undefined {
  if (client === undefined || now - at >= failureRetentionMs) return undefined;
  return toProblem(topic, 'consumer', { client }, { type: 'notRetried' });
}

/** Unlike the linter, this counts a plural as a typo, because the traffic is additional evidence. */
function isSimilar(a: string, b: string): boolean {
  if (a === b || Math.abs(a.length - b.length) > 3) return false;
  if (a === `${b}s` || b === `${a}s` || normalizeSpelling(a) === normalizeSpelling(b)) return true;
  return Math.abs(a.length - b.length) <= 1 && differByTypo(a, b);
}

function toProblem(
  topic: string,
  role: Role,
  { client: { clientId, family }, groupId }: { client: LastUse['client']; groupId?: string | undefined },
  evidence: Evidence,
): Problem<Evidence> {
  return { key: topic, subject: { role, topic, groupId, clientId, family }, evidence };
}

function describeUse(
  { topic = '', clientId = '', role }: Subject,
  evidence: Evidence,
  l10n: Localizer,
): string {
  if (evidence.type === 'missing')
    return l10n.t(
      'Client {0} requested topic {1} {2} times, but it does not exist.',
      clientId,
      topic,
      evidence.errorCount,
    );
  if (evidence.type === 'notRetried')
    return l10n.t(
      'Client {0} requested topic {1} before it existed, and did not retry. KafkaJS reports this as "This server does not host this topic-partition".',
      clientId,
      topic,
    );
  if (evidence.type === 'abandoned')
    return l10n.t(
      'Topic {0} was created automatically. Client {1} requested it, and disconnected without using it.',
      topic,
      clientId,
    );
  return role === 'producer'
    ? l10n.t(
        'Topic {0} was created automatically. Client {1} publishes to it, but it has no consumer.',
        topic,
        clientId,
      )
    : l10n.t(
        'Topic {0} was created automatically. Client {1} reads it, but it has no producer.',
        topic,
        clientId,
      );
}

function describeFix(subject: Subject, { type }: Evidence, l10n: Localizer): string {
  if (type === 'notRetried')
    return l10n.t(
      'The topic now exists, so restart the application. To prevent the error, create topics before subscribe(). If your own Kafka uses ZooKeeper, set the broker config eddy.zookeeper.topic.creation to true in Eddy.',
    );
  const place = findLibraryTerm(subject.role, subject);
  return [
    place === undefined ? l10n.t('Check the topic name.') : l10n.t('Check the topic name in {0}.', place),
    type === 'missing'
      ? l10n.t('If it is correct, create the topic.')
      : l10n.t('Use the same name in producers and consumers, and delete the misspelt topic.'),
  ].join(' ');
}

export const unknownTopic: Rule<Evidence> = {
  id: 'unknown-topic',
  description: 'A client uses a topic name that is misspelt or does not exist.',
  severity: 'warning',
  needsActivity: true,
  createCheck: () => new TopicNameCheck(),
  explain({ subject, evidence }, l10n) {
    const sentences = [describeUse(subject, evidence, l10n)];
    if (evidence.similarTopic !== undefined)
      sentences.push(l10n.t('Topic {0} has a similar name.', evidence.similarTopic));
    return {
      label: evidence.similarTopic === undefined ? l10n.t('unknown topic') : l10n.t('misspelt topic name'),
      message: sentences.join(' '),
      fix: describeFix(subject, evidence, l10n),
      similarTopic: evidence.similarTopic,
    };
  },
};
