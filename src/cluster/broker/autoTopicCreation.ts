/**
 * Creates missing topics on demand: topics covered by `auto.create.topics.enable`, Kafka's internal topics,
 * the internal topics of Kafka Streams applications, and the dead-letter topics of share groups.
 */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import { errorByCode, errorCodes } from '../../formats/protocol/errors.ts';
import { createTopicsApi } from '../../formats/protocol/messages/createTopics.ts';
import type { ClusterObserver } from './clusterObserver.ts';
import type { BrokerConfigs } from './config/configs.ts';
import type { MetadataImage } from './controller/metadataImage.ts';
import { validateTopicName } from './controller/topicName.ts';
import type { ControllerChannel } from './controllerChannel.ts';
import { offsetsTopicConfigs, offsetsTopicName } from './group/coordinatorPartition.ts';
import {
  shareStateTopicConfigs,
  shareStateTopicName,
  transactionTopicConfigs,
  transactionTopicName,
} from './internalTopics.ts';
import type { Timers } from './timers.ts';

export interface AutoTopicCreationHost {
  readonly configs: BrokerConfigs;
  readonly image: MetadataImage;
  readonly controllerChannel: ControllerChannel;
  readonly observer: ClusterObserver;
  readonly timers: Timers;
}

/** The settings of a new topic. A value of -1 selects the broker's default. */
interface TopicSettings {
  readonly numPartitions: number;
  readonly replicationFactor: number;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}

const maxRejectedNames = 1_000;

export interface AutoCreatedTopic extends TopicSettings {
  readonly name: string;
}

interface CreationFailure {
  readonly reason: string;
  readonly retryAtMs: number;
}

export class AutoTopicCreation {
  readonly #host: AutoTopicCreationHost;
  readonly #inFlight = new Set<string>();
  /**
   * Recent failures of `createWithSettings`, by topic name. That method does not retry a failed topic before
   * `retryAtMs`, even if clients request it repeatedly.
   */
  readonly #failures = new Map<string, CreationFailure>();
  /** The topics whose latest creation the controller rejected. */
  readonly #rejectedNames = new BoundedMap<string, true>(maxRejectedNames);

  constructor(host: AutoTopicCreationHost) {
    this.#host = host;
  }

  /** Returns true if a client's request may auto-create a topic with this name. */
  allows(name: string): boolean {
    return this.#host.configs.boolean('auto.create.topics.enable') && validateTopicName(name) === undefined;
  }

  /**
   * Sends a CreateTopics request to the controller, unless one is in flight for this topic. Meanwhile the
   * client gets a retriable error.
   */
  create(name: string, clientId: string): void {
    this.#sendCreateRequest({ name, ...this.#settingsFor(name) }, clientId, (_, errorCode) => {
      // Another broker can have created the topic first.
      if (errorCode !== errorCodes.TOPIC_ALREADY_EXISTS) this.#rejectedNames.set(name, true);
    });
  }

  /** Returns the error of a topic that is being created. KafkaJS retries only LEADER_NOT_AVAILABLE. */
  getPendingErrorCode(name: string): number {
    const awaitsLeader =
      this.#host.configs.boolean('eddy.zookeeper.topic.creation') && !this.#rejectedNames.has(name);
    return awaitsLeader ? errorCodes.LEADER_NOT_AVAILABLE : errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  }

  /**
   * Creates topics with the given settings. A rejected topic is requested again only after `retryAfterMs`.
   * @returns the reasons for recent rejections, by topic name
   */
  createWithSettings(
    topics: readonly AutoCreatedTopic[],
    clientId: string,
    retryAfterMs: number,
  ): ReadonlyMap<string, string> {
    const { timers } = this.#host;
    for (const [name, { retryAtMs }] of this.#failures)
      if (timers.now >= retryAtMs) this.#failures.delete(name);
    const errors = new Map<string, string>();
    for (const topic of topics) {
      const failure = this.#failures.get(topic.name);
      if (failure !== undefined) errors.set(topic.name, failure.reason);
      else
        this.#sendCreateRequest(topic, clientId, (reason, errorCode) => {
          if (errorCode !== errorCodes.TOPIC_ALREADY_EXISTS)
            this.#failures.set(topic.name, { reason, retryAtMs: timers.now + retryAfterMs });
        });
    }
    return errors;
  }

  #sendCreateRequest(
    topic: AutoCreatedTopic,
    clientId: string,
    onRejected: (reason: string, errorCode: number) => void,
  ): void {
    const { controllerChannel, image, observer } = this.#host;
    const { name } = topic;
    if (this.#inFlight.has(name) || image.topicsByName.has(name)) return;
    this.#inFlight.add(name);
    observer.topicAutoCreated?.(name, clientId);
    const body = { topics: [{ ...topic, assignments: [] }], timeoutMs: 30_000, validateOnly: false };
    controllerChannel.send(createTopicsApi, createTopicsApi.maxVersion, body, (response) => {
      this.#inFlight.delete(name);
      this.#rejectedNames.delete(name);
      const [result] = response?.topics ?? [];
      if (result?.errorCode === errorCodes.NONE) return;
      observer.topicAutoCreated?.(name, undefined);
      if (result !== undefined)
        onRejected(result.errorMessage ?? errorByCode(result.errorCode).message, result.errorCode);
    });
  }

  #settingsFor(name: string): TopicSettings {
    const { configs } = this.#host;
    switch (name) {
      case offsetsTopicName:
        return {
          numPartitions: configs.number('offsets.topic.num.partitions'),
          replicationFactor: this.#replicationFactor('offsets.topic.replication.factor'),
          configs: offsetsTopicConfigs,
        };
      case transactionTopicName:
        return this.#stateTopicSettings(transactionTopicConfigs, {
          partitions: 'transaction.state.log.num.partitions',
          replicas: 'transaction.state.log.replication.factor',
          minIsr: 'transaction.state.log.min.isr',
        });
      case shareStateTopicName:
        return this.#stateTopicSettings(shareStateTopicConfigs, {
          partitions: 'share.coordinator.state.topic.num.partitions',
          replicas: 'share.coordinator.state.topic.replication.factor',
          minIsr: 'share.coordinator.state.topic.min.isr',
        });
      default:
        return { numPartitions: -1, replicationFactor: -1, configs: [] };
    }
  }

  /** @param configNames the names of the broker configs that hold the topic's settings */
  #stateTopicSettings(
    topicConfigs: TopicSettings['configs'],
    configNames: { readonly partitions: string; readonly replicas: string; readonly minIsr: string },
  ): TopicSettings {
    const { configs } = this.#host;
    const replicationFactor = this.#replicationFactor(configNames.replicas);
    const minIsr = Math.min(configs.number(configNames.minIsr), replicationFactor);
    return {
      numPartitions: configs.number(configNames.partitions),
      replicationFactor,
      configs: [...topicConfigs, { name: 'min.insync.replicas', value: String(minIsr) }],
    };
  }

  #replicationFactor(config: string): number {
    const { configs, image } = this.#host;
    return Math.min(configs.number(config), image.brokers.size);
  }
}
