/**
 * The cluster metadata built from the metadata log: brokers, topics, partitions, configs, ACLs, users, quotas
 * and producer IDs. Every node has an image of the committed records. The active controller has a second one
 * that includes uncommitted records. An image changes only by replaying records, and `imageRecords.ts`
 * converts it back to records.
 */
import { Acls } from '../security/acls.ts';
import { Quotas } from '../security/quotas.ts';
import { ScramUsers } from '../security/scramUsers.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { TopicChangeHistory } from './topicChangeHistory.ts';
import { collisionKey } from './topicName.ts';

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

export interface BrokerRegistration {
  readonly id: number;
  /**
   * The broker epoch, which is the offset of the registration record. It increases with each registration, so
   * the controller can detect requests that a broker sent before it restarted.
   */
  readonly epoch: number;
  readonly incarnationId: string;
  readonly endpoint: Endpoint;
  readonly rack: string | null;
  /** The feature levels that the broker supports. */
  readonly features: Extract<MetadataRecord, { type: 'RegisterBroker' }>['value']['features'];
  readonly fenced: boolean;
  readonly inControlledShutdown: boolean;
}

export interface PartitionRegistration {
  readonly replicas: readonly number[];
  /** Can be empty, in which case the leader is elected from `elr` (KIP-966). */
  readonly isr: readonly number[];
  /** The eligible leader replicas, which are not in sync but are known to have all committed records. */
  readonly elr: readonly number[];
  /** While the partition has no leader, this list contains its last leader. It has at most one entry. */
  readonly lastKnownElr: readonly number[];
  readonly removingReplicas: readonly number[];
  readonly addingReplicas: readonly number[];
  /** -1 if the partition has no leader. */
  readonly leader: number;
  readonly leaderRecoveryState: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
}

export interface TopicImage {
  readonly name: string;
  /** The topic ID in Kafka's text format of 22 base64url characters. */
  readonly id: string;
  readonly partitions: PartitionRegistration[];
}

export interface ResourceConfigs {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly values: ReadonlyMap<string, string>;
}

/** Describes what a replayed record changed, so that components such as the replica manager can react. */
export type MetadataChange =
  | { readonly type: 'partition'; readonly topic: TopicImage; readonly partition: number }
  | { readonly type: 'topics'; readonly topics: readonly TopicImage[] }
  | { readonly type: 'topicRemoved'; readonly topic: TopicImage }
  | { readonly type: 'broker'; readonly id: number }
  | { readonly type: 'config'; readonly resourceType: number; readonly resourceName: string }
  | { readonly type: 'other' };

/** The codes of Kafka's ConfigResource.Type, as used in ConfigRecord. */
export const topicResource = 2;
export const brokerResource = 4;
export const loggerResource = 8;
export const clientMetricsResource = 16;
export const groupResource = 32;
/** All valid config resource types. */
export const configResourceTypes: ReadonlySet<number> = new Set([
  topicResource,
  brokerResource,
  loggerResource,
  clientMetricsResource,
  groupResource,
]);

/** The cache of interned partition registrations is cleared when it reaches this size. */
const maxInternedRegistrations = 1_000;

export class MetadataImage {
  readonly brokers = new Map<number, BrokerRegistration>();
  readonly topicsByName = new Map<string, TopicImage>();
  readonly topicsById = new Map<string, TopicImage>();
  readonly featureLevels = new Map<string, number>();
  readonly acls = new Acls();
  readonly scramUsers = new ScramUsers();
  readonly quotas = new Quotas();
  nextProducerId = 0;
  /** The offset of the last replayed record, or -1 if there is none. */
  offset = -1;
  /**
   * A cache of partition registrations, keyed by their content. Most of the thousands of partitions have
   * identical registrations, so they can use the same object.
   */
  readonly #registrations = new Map<string, PartitionRegistration>();
  readonly #configs = new Map<string, Map<string, string>>();
  #recentTopics = new TopicChangeHistory(-1);
  /**
   * Topic names by `collisionKey(name)`. The map is built on first use, because only the controller needs it.
   */
  #collisionKeys: Map<string, string> | undefined;

  /** Returns the configs that are set on a resource, without defaults. */
  getConfigs(resourceType: number, resourceName: string): ReadonlyMap<string, string> {
    return this.#configs.get(`${resourceType}:${resourceName}`) ?? noConfigs;
  }

  /** Yields every resource that has at least one config set. */
  *allConfigs(): IterableIterator<ResourceConfigs> {
    for (const [key, values] of this.#configs) {
      const separator = key.indexOf(':');
      const resourceType = Number(key.slice(0, separator));
      yield { resourceType, resourceName: key.slice(separator + 1), values };
    }
  }

  partition(topicId: string, partition: number): PartitionRegistration | undefined {
    return this.topicsById.get(topicId)?.partitions[partition];
  }

  /**
   * Returns the IDs of the topics created, changed or deleted after `offset`, oldest change first. Returns
   * undefined if the history does not go back that far.
   */
  topicsChangedSince(offset: number): ReadonlySet<string> | undefined {
    return this.#recentTopics.since(offset);
  }

  /**
   * Returns an existing topic whose name differs from `name` only in '.' and '_'. The two topics would have
   * the same metric names.
   */
  findCollidingTopic(name: string): string | undefined {
    this.#collisionKeys ??= new Map(
      Array.from(this.topicsByName.keys(), (topicName) => [collisionKey(topicName), topicName]),
    );
    return this.#collisionKeys.get(collisionKey(name));
  }

  /** Returns true if a broker is registered and unfenced. Only such brokers are advertised to clients. */
  isActive(brokerId: number): boolean {
    const broker = this.brokers.get(brokerId);
    return broker !== undefined && !broker.fenced;
  }

  /**
   * Returns true if a broker may be a leader or ISR member, which requires that it is active and not shutting
   * down.
   */
  mayLead(brokerId: number): boolean {
    return this.isActive(brokerId) && this.brokers.get(brokerId)?.inControlledShutdown === false;
  }

  /** Returns an independent copy, for example for a new controller. */
  clone(): MetadataImage {
    const copy = new MetadataImage();
    for (const [id, broker] of this.brokers) copy.brokers.set(id, broker);
    for (const topic of this.topicsById.values()) {
      const topicCopy = { ...topic, partitions: [...topic.partitions] };
      copy.topicsById.set(topicCopy.id, topicCopy);
      copy.topicsByName.set(topicCopy.name, topicCopy);
    }
    for (const [name, level] of this.featureLevels) copy.featureLevels.set(name, level);
    for (const [key, configs] of this.#configs) copy.#configs.set(key, new Map(configs));
    for (const acl of this.acls.all()) copy.acls.add(acl);
    for (const user of this.scramUsers.all()) copy.scramUsers.set(user);
    for (const record of this.quotas.records()) copy.quotas.replay(record);
    copy.nextProducerId = this.nextProducerId;
    copy.offset = this.offset;
    copy.#recentTopics = new TopicChangeHistory(this.offset);
    return copy;
  }

  /**
   * Replaces the contents with the records of a snapshot.
   * @param offset the offset of the last record that the snapshot covers
   */
  load(records: Iterable<MetadataRecord>, offset: number): void {
    this.brokers.clear();
    this.topicsByName.clear();
    this.topicsById.clear();
    this.#collisionKeys = undefined;
    this.featureLevels.clear();
    this.acls.clear();
    this.scramUsers.clear();
    this.quotas.clear();
    this.#configs.clear();
    this.nextProducerId = 0;
    this.offset = offset;
    for (const record of records) this.replay(record, offset);
    this.#recentTopics = new TopicChangeHistory(offset);
  }

  /** Applies the record at `offset` of the metadata log. */
  replay(record: MetadataRecord, offset: number): MetadataChange {
    const change = this.#apply(record, offset);
    if (change.type === 'partition' || change.type === 'topicRemoved')
      this.#recentTopics.record(change.topic.id, offset);
    if (change.type === 'topics') for (const { id } of change.topics) this.#recentTopics.record(id, offset);
    return change;
  }

  #apply(record: MetadataRecord, offset: number): MetadataChange {
    this.offset = offset;
    switch (record.type) {
      case 'RegisterBroker':
        return this.#registerBroker(record.value);
      case 'UnregisterBroker':
        this.brokers.delete(record.value.brokerId);
        return { type: 'broker', id: record.value.brokerId };
      case 'BrokerRegistrationChange':
        return this.#changeBroker(record.value);
      case 'Topic': {
        const topic: TopicImage = { name: record.value.name, id: record.value.topicId, partitions: [] };
        this.topicsByName.set(topic.name, topic);
        this.topicsById.set(topic.id, topic);
        this.#collisionKeys?.set(collisionKey(topic.name), topic.name);
        return { type: 'other' };
      }
      case 'Partition':
        return this.#setPartition(record.value);
      case 'PartitionChange':
        return this.#changePartition(record.value);
      case 'RemoveTopic':
        return this.#removeTopic(record.value.topicId);
      case 'Config':
        return this.#setConfig(record.value);
      case 'ProducerIds':
        this.nextProducerId = record.value.nextProducerId;
        return { type: 'other' };
      case 'FeatureLevel':
        this.featureLevels.set(record.value.name, record.value.featureLevel);
        return { type: 'other' };
      case 'AccessControlEntry':
        this.acls.add(record.value);
        return { type: 'other' };
      case 'RemoveAccessControlEntry':
        this.acls.remove(record.value.id);
        return { type: 'other' };
      case 'UserScramCredential':
        this.scramUsers.set(record.value);
        return { type: 'other' };
      case 'RemoveUserScramCredential':
        this.scramUsers.remove(record.value.name, record.value.mechanism);
        return { type: 'other' };
      case 'ClientQuota':
        this.quotas.replay(record.value);
        return { type: 'other' };
      case 'ClearElr':
        return this.#clearElr(record.value.topicName);
      case 'NoOp':
        return { type: 'other' };
    }
  }

  #registerBroker(record: Extract<MetadataRecord, { type: 'RegisterBroker' }>['value']): MetadataChange {
    const endpoint = record.endPoints[0] ?? { host: '127.0.0.1', port: 0 };
    this.brokers.set(record.brokerId, {
      id: record.brokerId,
      epoch: record.brokerEpoch,
      incarnationId: record.incarnationId,
      endpoint: { host: endpoint.host, port: endpoint.port },
      rack: record.rack,
      features: record.features,
      fenced: record.fenced,
      inControlledShutdown: record.inControlledShutdown,
    });
    return { type: 'broker', id: record.brokerId };
  }

  #changeBroker(
    record: Extract<MetadataRecord, { type: 'BrokerRegistrationChange' }>['value'],
  ): MetadataChange {
    const broker = this.brokers.get(record.brokerId);
    if (broker !== undefined) {
      this.brokers.set(broker.id, {
        ...broker,
        fenced: record.fenced === 0 ? broker.fenced : record.fenced === 1,
        inControlledShutdown: record.inControlledShutdown === 1 || broker.inControlledShutdown,
      });
    }
    return { type: 'broker', id: record.brokerId };
  }

  #setPartition(record: Extract<MetadataRecord, { type: 'Partition' }>['value']): MetadataChange {
    const topic = this.topicsById.get(record.topicId);
    if (topic === undefined) return { type: 'other' };
    topic.partitions[record.partitionId] = this.#intern({
      replicas: record.replicas,
      isr: record.isr,
      elr: record.eligibleLeaderReplicas ?? [],
      lastKnownElr: record.lastKnownElr ?? [],
      removingReplicas: record.removingReplicas,
      addingReplicas: record.addingReplicas,
      leader: record.leader,
      leaderRecoveryState: record.leaderRecoveryState,
      leaderEpoch: record.leaderEpoch,
      partitionEpoch: record.partitionEpoch,
    });
    return { type: 'partition', topic, partition: record.partitionId };
  }

  #changePartition(record: Extract<MetadataRecord, { type: 'PartitionChange' }>['value']): MetadataChange {
    const topic = this.topicsById.get(record.topicId);
    const before = topic?.partitions[record.partitionId];
    if (topic === undefined || before === undefined) return { type: 'other' };
    topic.partitions[record.partitionId] = this.#intern(mergePartition(before, record));
    return { type: 'partition', topic, partition: record.partitionId };
  }

  #intern(partition: PartitionRegistration): PartitionRegistration {
    const content = JSON.stringify(partition);
    const existing = this.#registrations.get(content);
    if (existing !== undefined) return existing;
    if (this.#registrations.size >= maxInternedRegistrations) this.#registrations.clear();
    this.#registrations.set(content, partition);
    return partition;
  }

  #clearElr(topicName: string): MetadataChange {
    const topics = [...this.topicsById.values()].filter(({ name }) => topicName === '' || topicName === name);
    for (const { partitions } of topics) {
      partitions.forEach((partition, index) => {
        if (!hasElrState(partition)) return;
        const partitionEpoch = partition.partitionEpoch + 1;
        partitions[index] = { ...partition, elr: [], lastKnownElr: [], partitionEpoch };
      });
    }
    return { type: 'topics', topics };
  }

  #removeTopic(topicId: string): MetadataChange {
    const topic = this.topicsById.get(topicId);
    if (topic === undefined) return { type: 'other' };
    this.topicsById.delete(topic.id);
    this.topicsByName.delete(topic.name);
    this.#collisionKeys?.delete(collisionKey(topic.name));
    this.#configs.delete(`${topicResource}:${topic.name}`);
    return { type: 'topicRemoved', topic };
  }

  #setConfig(record: Extract<MetadataRecord, { type: 'Config' }>['value']): MetadataChange {
    const { resourceType, resourceName, name, value } = record;
    const key = `${resourceType}:${resourceName}`;
    const configs = this.#configs.get(key) ?? new Map<string, string>();
    if (value === null) configs.delete(name);
    else configs.set(name, value);
    if (configs.size === 0) this.#configs.delete(key);
    else this.#configs.set(key, configs);
    return { type: 'config', resourceType, resourceName };
  }
}

/** Returns true if the partition has ELR state to clear when `min.insync.replicas` changes. */
export function hasElrState({ elr, lastKnownElr }: PartitionRegistration): boolean {
  return elr.length > 0 || lastKnownElr.length > 0;
}

/** The `leader` value of a PartitionChangeRecord that does not change the leader. */
export const noLeaderChange = -2;

/**
 * Applies a PartitionChangeRecord, which omits unchanged fields (Kafka's PartitionRegistration.merge). Every
 * change increments the partition epoch. The leader epoch is incremented whenever the record names a leader,
 * even the same one.
 */
export function mergePartition(
  before: PartitionRegistration,
  change: Extract<MetadataRecord, { type: 'PartitionChange' }>['value'],
): PartitionRegistration {
  const hasLeader = change.leader !== noLeaderChange;
  return {
    replicas: change.replicas ?? before.replicas,
    isr: change.isr ?? before.isr,
    elr: change.eligibleLeaderReplicas ?? before.elr,
    lastKnownElr: change.lastKnownElr ?? before.lastKnownElr,
    removingReplicas: change.removingReplicas ?? before.removingReplicas,
    addingReplicas: change.addingReplicas ?? before.addingReplicas,
    leader: hasLeader ? change.leader : before.leader,
    leaderRecoveryState:
      change.leaderRecoveryState === -1 ? before.leaderRecoveryState : change.leaderRecoveryState,
    leaderEpoch: hasLeader ? before.leaderEpoch + 1 : before.leaderEpoch,
    partitionEpoch: before.partitionEpoch + 1,
  };
}

const noConfigs: ReadonlyMap<string, string> = new Map();
