/**
 * Derives user-facing events from changes to the active controller's metadata: controllers, fenced brokers,
 * leaders, ISRs and topics, each with its reason. It must not modify the cluster.
 */

import type { Broker } from '../../broker/broker.ts';
import type { Cluster } from '../../broker/cluster.ts';
import type {
  BrokerRegistration,
  MetadataImage,
  PartitionRegistration,
  TopicImage,
} from '../../broker/controller/metadataImage.ts';
import type { ClientHeldEvent } from '../../broker/hold/clientHold.ts';
import type { BrokerAbsenceReason, ClusterEvent, GroupEvent, LeaderChangeReason } from '../control.ts';
import { formatClusterEvent } from './formatClusterEvent.ts';

/** The number of deleted topic names that are remembered, to detect recreation. */
const maxDeletedNames = 1_000;

/**
 * Returns the controller with the highest epoch. An isolated broker may still consider itself the controller.
 */
export function findActiveController(cluster: Cluster): Broker | undefined {
  let active: Broker | undefined;
  for (const nodeId of cluster.nodeIds) {
    const broker = cluster.broker(nodeId);
    if (broker?.controller === undefined) continue;
    if (active === undefined || broker.quorum.epoch > active.quorum.epoch) active = broker;
  }
  return active;
}

export interface ClusterEventListener {
  event(event: ClusterEvent): void;
  line(line: string): void;
}

export class ClusterEventLog {
  readonly #listener: ClusterEventListener;
  readonly #now: () => number;
  #controllerId = -1;
  #offset = -1;
  #brokers = new Map<number, BrokerRegistration>();
  /** The topics at the previous update, by ID. Undefined before the first update. */
  #topics: Map<string, TopicImage> | undefined;
  /** Maps each topic that is being auto-created to the ID of the client that requested it. */
  readonly #requestingClients = new Map<string, string>();
  /** The names of deleted topics, oldest first. */
  readonly #deletedNames = new Set<string>();
  /** The topics that have a partition without a leader or without an in-sync follower. */
  readonly #unhealthyTopicIds = new Set<string>();

  /** @param now returns milliseconds since the epoch */
  constructor(listener: ClusterEventListener, now: () => number) {
    this.#listener = listener;
    this.#now = now;
  }

  /**
   * Emits the events since the previous call.
   * @param image the committed metadata of the active controller `nodeId`
   */
  update(nodeId: number, image: MetadataImage): void {
    if (nodeId === this.#controllerId && image.offset === this.#offset) return;
    if (nodeId !== this.#controllerId) {
      this.#emit({ type: 'controller', at: this.#now(), nodeId, before: this.#controllerId });
    }
    // A new controller may not have replayed all committed records yet.
    if (image.offset > this.#offset) this.#compare(image);
    this.#controllerId = nodeId;
    this.#offset = Math.max(image.offset, this.#offset);
  }

  /** Records which client triggered the auto-creation of a topic. */
  recordAutoCreate(name: string, clientId: string | undefined): void {
    if (clientId === undefined) this.#requestingClients.delete(name);
    else this.#requestingClients.set(name, clientId);
  }

  recordGroupEvent(event: GroupEvent): void {
    this.#emit({ type: 'group', at: event.at, event });
  }

  recordClientHeld(event: ClientHeldEvent): void {
    this.#emit(event);
  }

  #emit(event: ClusterEvent): void {
    this.#listener.event(event);
    const line = formatClusterEvent(event);
    if (line !== undefined) this.#listener.line(line);
  }

  #compare(image: MetadataImage): void {
    const at = this.#now();
    for (const current of image.brokers.values()) {
      const before = this.#brokers.get(current.id);
      if (before === undefined || current.fenced === before.fenced) continue;
      this.#emit(
        current.fenced
          ? { type: 'fenced', at, nodeId: current.id, why: classifyAbsence(before, current) }
          : { type: 'unfenced', at, nodeId: current.id },
      );
    }
    this.#compareTopics(image, at);
    this.#brokers = new Map(image.brokers);
  }

  /** Compares only the topics that changed since the last update, because there may be thousands. */
  #compareTopics(image: MetadataImage, at: number): void {
    const isFirstUpdate = this.#topics === undefined;
    const previousTopics = this.#topics ?? new Map<string, TopicImage>();
    this.#topics = previousTopics;
    const changedTopicIds = isFirstUpdate ? undefined : image.topicsChangedSince(this.#offset);
    const ids = changedTopicIds ?? new Set([...previousTopics.keys(), ...image.topicsById.keys()]);
    const wasHealthy = this.#unhealthyTopicIds.size === 0;
    const changes = new PartitionChanges();
    for (const id of ids) {
      const [before, current] = [previousTopics.get(id), image.topicsById.get(id)];
      if (current === undefined) {
        previousTopics.delete(id);
        this.#unhealthyTopicIds.delete(id);
        if (before !== undefined) this.#emitDeleted(before.name, at);
        continue;
      }
      if (before === undefined && !isFirstUpdate) this.#emitCreated(current.name, at);
      for (const [index, partition] of current.partitions.entries()) {
        const registration = before?.partitions[index];
        if (registration === undefined || registration === partition) continue;
        const events = diffPartition(registration, partition, at, (broker) =>
          this.#getAbsenceReason(broker, image),
        );
        changes.add(events, `${current.name}-${index}`);
      }
      // Copy the topic, because the image modifies it in place.
      previousTopics.set(id, { ...current, partitions: [...current.partitions] });
      if (current.partitions.some(isUnhealthy)) this.#unhealthyTopicIds.add(id);
      else this.#unhealthyTopicIds.delete(id);
    }
    for (const event of changes.events()) this.#emit(event);
    if (!wasHealthy && this.#unhealthyTopicIds.size === 0) this.#emit({ type: 'healthy', at });
  }

  #emitDeleted(topic: string, at: number): void {
    this.#emit({ type: 'topic', at, change: 'deleted', topic });
    this.#deletedNames.add(topic);
    const [oldest] = this.#deletedNames;
    if (this.#deletedNames.size > maxDeletedNames && oldest !== undefined) this.#deletedNames.delete(oldest);
  }

  #emitCreated(topic: string, at: number): void {
    const client = this.#requestingClients.get(topic);
    this.#requestingClients.delete(topic);
    const again = this.#deletedNames.delete(topic);
    this.#emit({
      type: 'topic',
      at,
      change: 'created',
      topic,
      ...(again ? { again } : {}),
      ...(client === undefined ? {} : { client }),
    });
  }

  /** Returns the reason why a broker is no longer the leader. */
  #getAbsenceReason(id: number, image: MetadataImage): BrokerAbsenceReason {
    const current = image.brokers.get(id);
    if (current === undefined) return 'unregistered';
    return image.mayLead(id) ? 'leadershipMoved' : classifyAbsence(this.#brokers.get(id), current);
  }
}

function classifyAbsence(
  before: BrokerRegistration | undefined,
  current: BrokerRegistration,
): BrokerAbsenceReason {
  if (current.inControlledShutdown) return 'shuttingDown';
  return before?.epoch === current.epoch ? 'heartbeatTimeout' : 'restarted';
}

function isUnhealthy({ leader, isr, replicas }: PartitionRegistration): boolean {
  return leader === -1 || isr.length < Math.min(2, replicas.length);
}

/** If several partitions have the same change, merges their events into one. */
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

function diffPartition(
  before: PartitionRegistration,
  current: PartitionRegistration,
  at: number,
  getAbsenceReason: (id: number) => BrokerAbsenceReason,
): readonly PartitionEvent[] {
  const removed = before.isr.filter((id) => !current.isr.includes(id)).toSorted();
  const added = current.isr.filter((id) => !before.isr.includes(id)).toSorted();
  const noPartitions: readonly string[] = [];
  const leaderEvent = {
    type: 'leader',
    at,
    leader: current.leader,
    before: before.leader,
    partitions: noPartitions,
  } as const;
  return [
    ...(current.leader === before.leader
      ? []
      : [{ ...leaderEvent, why: getLeaderChangeReason(before, current, getAbsenceReason) }]),
    ...(removed.length === 0
      ? []
      : [{ type: 'isr', at, change: 'shrinks', replicas: removed, partitions: noPartitions } as const]),
    ...(added.length === 0
      ? []
      : [{ type: 'isr', at, change: 'grows', replicas: added, partitions: noPartitions } as const]),
  ];
}

function getLeaderChangeReason(
  before: PartitionRegistration,
  current: PartitionRegistration,
  getAbsenceReason: (id: number) => BrokerAbsenceReason,
): LeaderChangeReason {
  if (before.leader === -1) return 'leadershipMoved';
  const reason = getAbsenceReason(before.leader);
  return reason === 'leadershipMoved' && current.leader === current.replicas[0] ? 'preferred' : reason;
}

/**
 * @param names the names of the stray directories, which are partition directories that the metadata does not
 * list
 */
export function formatStraysMessage(nodeId: number, names: readonly string[]): string {
  const folders = names.length === 1 ? 'a directory' : `${names.length} directories`;
  return `broker ${nodeId}: found ${folders} not listed in the cluster metadata, moved aside to ${names.join(', ')}`;
}
