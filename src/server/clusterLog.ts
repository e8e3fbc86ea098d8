/**
 * What the cluster did by itself, for a person: controllers, fenced brokers, leaders, ISRs, topics, and why.
 * It compares the active controller's metadata with what it saw before; it must not change anything.
 */
import type { Broker } from '../broker/broker.ts';
import type { Cluster } from '../broker/cluster.ts';
import type {
  BrokerRegistration,
  MetadataImage,
  PartitionRegistration,
  TopicImage,
} from '../broker/controller/metadataImage.ts';
import type { Absence, ClusterEvent, LeaderReason } from './control.ts';
import { lineOf } from './eventLines.ts';

/** So many names of deleted topics are remembered. */
const mostDeleted = 1_000;

/** Of two that call themselves the controller, one is cut off: the other has the later epoch. */
export function activeController(cluster: Cluster): Broker | undefined {
  let active: Broker | undefined;
  for (const nodeId of cluster.nodeIds) {
    const broker = cluster.broker(nodeId);
    if (broker?.controller === undefined) continue;
    if (active === undefined || broker.quorum.epoch > active.quorum.epoch) active = broker;
  }
  return active;
}

export interface ClusterLogListener {
  event(event: ClusterEvent): void;
  line(line: string): void;
}

export class ClusterLog {
  readonly #listener: ClusterLogListener;
  readonly #now: () => number;
  #controller = -1;
  #offset = -1;
  #brokers = new Map<number, BrokerRegistration>();
  /** By id, as they were; undefined before the first look. */
  #topics: Map<string, TopicImage> | undefined;
  /** Clients by the names of topics that are being created for them. */
  readonly #clients = new Map<string, string>();
  /** Names of topics that were deleted, the latest last. */
  readonly #deleted = new Set<string>();
  /** Ids of topics that lack leaders or followers. */
  readonly #ailing = new Set<string>();

  /** @param now milliseconds since the epoch */
  constructor(listener: ClusterLogListener, now: () => number) {
    this.#listener = listener;
    this.#now = now;
  }

  /** @param image of the active controller `nodeId`: what is committed */
  look(nodeId: number, image: MetadataImage): void {
    if (nodeId === this.#controller && image.offset === this.#offset) return;
    if (nodeId !== this.#controller) {
      this.#say({ type: 'controller', at: this.#now(), nodeId, before: this.#controller });
    }
    // A new controller may still have to replay what the last one had committed.
    if (image.offset > this.#offset) this.#compare(image);
    this.#controller = nodeId;
    this.#offset = Math.max(image.offset, this.#offset);
  }

  /** As the cluster's observer is told. */
  topicAskedFor(name: string, clientId: string | undefined): void {
    if (clientId === undefined) this.#clients.delete(name);
    else this.#clients.set(name, clientId);
  }

  #say(event: ClusterEvent): void {
    this.#listener.event(event);
    const line = lineOf(event);
    if (line !== undefined) this.#listener.line(line);
  }

  #compare(image: MetadataImage): void {
    const at = this.#now();
    for (const now of image.brokers.values()) {
      const before = this.#brokers.get(now.id);
      if (before === undefined || now.fenced === before.fenced) continue;
      this.#say(
        now.fenced
          ? { type: 'fenced', at, nodeId: now.id, why: absence(before, now) }
          : { type: 'unfenced', at, nodeId: now.id },
      );
    }
    this.#compareTopics(image, at);
    this.#brokers = new Map(image.brokers);
  }

  /** Only those that changed since the last look: there may be thousands of others. */
  #compareTopics(image: MetadataImage, at: number): void {
    const isFirst = this.#topics === undefined;
    const known = this.#topics ?? new Map<string, TopicImage>();
    this.#topics = known;
    const recent = isFirst ? undefined : image.topicsChangedSince(this.#offset);
    const ids = recent ?? new Set([...known.keys(), ...image.topicsById.keys()]);
    const wasHealthy = this.#ailing.size === 0;
    const changes = new PartitionChanges();
    for (const id of ids) {
      const [before, now] = [known.get(id), image.topicsById.get(id)];
      if (now === undefined) {
        known.delete(id);
        this.#ailing.delete(id);
        if (before !== undefined) this.#sayDeleted(before.name, at);
        continue;
      }
      if (before === undefined && !isFirst) this.#sayCreated(now.name, at);
      for (const [index, partition] of now.partitions.entries()) {
        const registration = before?.partitions[index];
        if (registration === undefined || registration === partition) continue;
        const events = partitionChanges(registration, partition, at, (broker) =>
          this.#absence(broker, image),
        );
        changes.add(events, `${now.name}-${index}`);
      }
      // The image changes its own in place.
      known.set(id, { ...now, partitions: [...now.partitions] });
      if (now.partitions.some(isAiling)) this.#ailing.add(id);
      else this.#ailing.delete(id);
    }
    for (const event of changes.events()) this.#say(event);
    if (!wasHealthy && this.#ailing.size === 0) this.#say({ type: 'healthy', at });
  }

  #sayDeleted(topic: string, at: number): void {
    this.#say({ type: 'topic', at, change: 'deleted', topic });
    this.#deleted.add(topic);
    const [oldest] = this.#deleted;
    if (this.#deleted.size > mostDeleted && oldest !== undefined) this.#deleted.delete(oldest);
  }

  #sayCreated(topic: string, at: number): void {
    const client = this.#clients.get(topic);
    this.#clients.delete(topic);
    const again = this.#deleted.delete(topic);
    this.#say({
      type: 'topic',
      at,
      change: 'created',
      topic,
      ...(again ? { again } : {}),
      ...(client === undefined ? {} : { client }),
    });
  }

  /** Why a broker does not lead any longer. */
  #absence(id: number, image: MetadataImage): Absence {
    const now = image.brokers.get(id);
    if (now === undefined) return 'gone';
    return image.mayLead(id) ? 'gaveUp' : absence(this.#brokers.get(id), now);
  }
}

function absence(before: BrokerRegistration | undefined, now: BrokerRegistration): Absence {
  if (now.inControlledShutdown) return 'stops';
  return before?.epoch === now.epoch ? 'notHeard' : 'startedAnew';
}

function isAiling({ leader, isr, replicas }: PartitionRegistration): boolean {
  return leader === -1 || isr.length < Math.min(2, replicas.length);
}

/** What happened to many partitions alike is told once. */
class PartitionChanges {
  readonly #changes = new Map<string, { readonly event: PartitionEvent; readonly names: string[] }>();

  add(events: readonly PartitionEvent[], name: string): void {
    for (const event of events) {
      const key = JSON.stringify(event);
      const change = this.#changes.get(key);
      if (change === undefined) this.#changes.set(key, { event, names: [name] });
      else change.names.push(name);
    }
  }

  events(): readonly PartitionEvent[] {
    return Array.from(this.#changes.values(), ({ event, names }) => ({ ...event, partitions: names }));
  }
}

type PartitionEvent = Extract<ClusterEvent, { readonly type: 'leader' | 'isr' }>;

function partitionChanges(
  before: PartitionRegistration,
  now: PartitionRegistration,
  at: number,
  why: (id: number) => Absence,
): readonly PartitionEvent[] {
  const gone = before.isr.filter((id) => !now.isr.includes(id)).toSorted();
  const come = now.isr.filter((id) => !before.isr.includes(id)).toSorted();
  const none: readonly string[] = [];
  const changed = {
    type: 'leader',
    at,
    leader: now.leader,
    before: before.leader,
    partitions: none,
  } as const;
  return [
    ...(now.leader === before.leader ? [] : [{ ...changed, why: leaderReason(before, now, why) }]),
    ...(gone.length === 0
      ? []
      : [{ type: 'isr', at, change: 'shrinks', replicas: gone, partitions: none } as const]),
    ...(come.length === 0
      ? []
      : [{ type: 'isr', at, change: 'grows', replicas: come, partitions: none } as const]),
  ];
}

function leaderReason(
  before: PartitionRegistration,
  now: PartitionRegistration,
  why: (id: number) => Absence,
): LeaderReason {
  if (before.leader === -1) return 'gaveUp';
  const reason = why(before.leader);
  return reason === 'gaveUp' && now.leader === now.replicas[0] ? 'preferred' : reason;
}

/** @param names of directories that were put aside */
export function straysInWords(nodeId: number, names: readonly string[]): string {
  const what = names.length === 1 ? 'a folder' : `${names.length} folders`;
  return `broker ${nodeId}: the cluster knows nothing of ${what} there, now put aside as ${names.join(', ')}`;
}
