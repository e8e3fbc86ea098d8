/** Reports an application that creates a new producer for each message. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { addTo } from '../../../base/collections/multimap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { getClientLibrary } from '../clientFamily.ts';
import type { ClusterState } from '../clusterState.ts';
import type { BatchSent, ClientActivity, Fetched } from '../events.ts';
import type { Check, Problem, Rule, Subject } from '../rule.ts';

interface Evidence {
  readonly producerCount: number;
  readonly durationMs: number;
}

interface ProducerConnection {
  readonly first: BatchSent;
  messageCount: number;
  isClosed: boolean;
}

const maxConnections = 2_000;
const windowMs = 60_000;
/** The finding disappears this long after the last new producer. */
const idleMs = 30_000;
/** A shell loop or a test suite creates fewer producers for one topic, or ends sooner. */
const minClosedProducers = 30;
const minDurationMs = 10_000;
/** This many are reported even in a short burst, or if they are never closed. */
const manyProducers = 200;
const minSingleUseShare = 0.9;
/** A test suite also creates consumers all the time. */
const maxConsumersPerProducer = 0.25;

class ProducerChurnCheck implements Check<Evidence> {
  readonly #producers = new BoundedMap<number, ProducerConnection>(maxConnections);
  readonly #firstFetches = new BoundedMap<number, Fetched>(maxConnections);

  observe(activity: ClientActivity): void {
    if (activity.type === 'batchSent') {
      const create = () => ({ first: activity, messageCount: 0, isClosed: false });
      this.#producers.getOrCreate(activity.client.connectionId, create).messageCount += activity.messageCount;
    } else if (activity.type === 'fetched') {
      this.#firstFetches.getOrCreate(activity.client.connectionId, () => activity);
    } else if (activity.type === 'disconnected') {
      const producer = this.#producers.get(activity.client.connectionId);
      if (producer !== undefined) producer.isClosed = true;
    }
  }

  evaluate({ now }: ClusterState): readonly Problem<Evidence>[] {
    const applications = new Map<string, ProducerConnection[]>();
    for (const producer of this.#producers.values()) {
      const { at, topic, client } = producer.first;
      if (now - at >= windowMs) continue;
      // Java numbers its client IDs, and some applications append a UUID.
      const key = `${topic} ${client.clientId.replace(/[\da-f]{8}-[\da-f-]{27}|\d+/g, '#')}`;
      addTo(applications, key, producer);
    }
    return [...applications].flatMap(([key, producers]) => this.#check(key, producers, now) ?? []);
  }

  #check(key: string, producers: readonly ProducerConnection[], now: number): Problem<Evidence> | undefined {
    const singleUse = producers.filter(({ messageCount }) => messageCount === 1);
    const first = singleUse[0]?.first;
    const last = singleUse.at(-1)?.first;
    if (first === undefined || last === undefined || now - last.at >= idleMs) return undefined;
    const { topic, client } = last;
    const durationMs = last.at - first.at;
    const producerCount = countProducers(singleUse);
    const closedCount = countProducers(singleUse.filter(({ isClosed }) => isClosed));
    const isFrequent =
      durationMs >= minDurationMs
        ? closedCount >= minClosedProducers || producerCount >= manyProducers
        : closedCount >= manyProducers;
    if (!isFrequent || singleUse.length < producers.length * minSingleUseShare) return undefined;
    const consumers = [...this.#firstFetches.values()].filter(
      (fetch) => fetch.topic === topic && fetch.at >= first.at,
    );
    if (consumers.length > producerCount * maxConsumersPerProducer) return undefined;
    const subject = { role: 'producer', topic, clientId: client.clientId, family: client.family } as const;
    return { key, subject, evidence: { producerCount, durationMs } };
  }
}

/** An idempotent producer keeps its ID when it reconnects. */
function countProducers(connections: readonly ProducerConnection[]): number {
  return new Set(connections.map(({ first }) => (first.producerId < 0 ? first : first.producerId))).size;
}

function describeFix(subject: Subject, l10n: Localizer): string {
  if (getClientLibrary(subject) === 'nestjs')
    return l10n.t('Register one client with ClientsModule, and inject it wherever you publish.');
  switch (subject.family) {
    case 'java':
      return l10n.t(
        'Create one KafkaProducer, or one KafkaTemplate bean in Spring, and share it between threads.',
      );
    case 'kafkajs':
      return l10n.t(
        'Call kafka.producer() and connect() once at startup, and disconnect() only at shutdown.',
      );
    case 'librdkafka':
      return l10n.t(
        'Create one Producer at startup and reuse it. With kcat, pipe all messages into one process.',
      );
    case 'go':
      return l10n.t('Create one client, producer or Writer at startup, and share it between goroutines.');
    default:
      return l10n.t('Create one producer at startup, and use it for all messages.');
  }
}

export const producerPerMessage: Rule<Evidence> = {
  id: 'producer-per-message',
  description: 'An application creates a new producer for each message.',
  severity: 'warning',
  needsActivity: true,
  createCheck: () => new ProducerChurnCheck(),
  explain: ({ subject, evidence }, l10n) => ({
    label: l10n.t('new producer for each message'),
    message: l10n.t(
      'Client {0} created {1} producers in {2} s, and each published one message to topic {3}. This prevents batching, and can exhaust the memory and connections of brokers.',
      subject.clientId ?? '',
      evidence.producerCount,
      Math.ceil(evidence.durationMs / 1_000),
      subject.topic ?? '',
    ),
    fix: describeFix(subject, l10n),
  }),
};
