/**
 * A running node that is both broker and controller (Kafka's combined mode). This class creates the
 * components, passes committed metadata to them, and exposes them to the request handlers. A killed node is
 * never reused: a restart creates a new `Broker` on the same disk.
 */

import type { brokerRegistrationApi } from '../../formats/protocol/messages/brokerRegistration.ts';
import type { Api, Decoded } from '../../formats/protocol/schema.ts';
import { AutoTopicCreation } from './autoTopicCreation.ts';
import { BrokerLifecycle } from './brokerLifecycle.ts';
import type { BrokerOptions } from './brokerOptions.ts';
import { ClientMetrics } from './clientMetrics.ts';
import type { ClusterObserver } from './clusterObserver.ts';
import { type BrokerConfigs, dynamicConfigs } from './config/configs.ts';
import { nodeConfigs } from './config/nodeConfigs.ts';
import { Controller } from './controller/controller.ts';
import { diffImages } from './controller/diffImages.ts';
import { supportedFeatures } from './controller/features.ts';
import {
  brokerResource,
  type MetadataChange,
  MetadataImage,
  type TopicImage,
  topicResource,
} from './controller/metadataImage.ts';
import { decodeMetadataRecord } from './controller/metadataRecord.ts';
import { ControllerChannel } from './controllerChannel.ts';
import { FetchSessionCache } from './fetch/fetchSessionCache.ts';
import { GroupCoordinator } from './groupCoordinator.ts';
import type { ControlHandler } from './handlers/eddyControl.ts';
import { createPeerContext } from './handlers/peerContext.ts';
import { allHandlers } from './handlers/table.ts';
import type { ClientHold } from './hold/clientHold.ts';
import type { ClusterLimit } from './limit/clusterLimit.ts';
import type { MessageReset } from './messageReset.ts';
import type { Reply } from './peers.ts';
import { ProducerIdManager } from './producerIdManager.ts';
import { Purgatory } from './purgatory.ts';
import { type CommittedBatch, QuorumNode } from './quorum/quorumNode.ts';
import { decodeSnapshot, type Snapshot } from './quorum/snapshot.ts';
import { quorumTimeouts } from './quorum/timeouts.ts';
import { createQuorumSender } from './quorumSender.ts';
import { ReplicaManager } from './replica/replicaManager.ts';
import { Authorizer } from './security/authorizer.ts';
import { ClientQuotaManager } from './security/clientQuotaManager.ts';
import { MutationQuotas } from './security/mutationQuotas.ts';
import type { QuotaClient } from './security/quotas.ts';
import { ShareGroups } from './shareGroups.ts';
import { SnapshotGenerator } from './snapshotGenerator.ts';
import { Timers } from './timers.ts';
import { TransactionalWrites } from './transaction/transactionalWrites.ts';
import { TransactionCoordinator } from './transactionCoordinator.ts';

/**
 * The timeout for requests to the controller: forwarded requests, partition changes and producer ID
 * allocations.
 */
const controllerTimeoutMs = 2_000;

export class Broker {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly configs: BrokerConfigs;
  readonly timers: Timers;
  readonly image = new MetadataImage();
  /** Undefined if authorization is disabled. */
  readonly authorizer: Authorizer | undefined;
  readonly quotaManager: ClientQuotaManager;
  /**
   * Tracks how fast clients create and delete partitions (the controller mutation quota) while this node is
   * the active controller.
   */
  readonly mutationQuotas: MutationQuotas;
  readonly purgatory: Purgatory;
  readonly limit: ClusterLimit;
  readonly messageReset: MessageReset;
  readonly observer: ClusterObserver;
  readonly controlHandler: ControlHandler | undefined;
  readonly hold: ClientHold;
  readonly quorum: QuorumNode;
  readonly controllerChannel: ControllerChannel;
  readonly replicas: ReplicaManager;
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  readonly transactionalWrites: TransactionalWrites;
  readonly shareGroups: ShareGroups;
  readonly producerIds: ProducerIdManager;
  readonly autoTopics: AutoTopicCreation;
  readonly fetchSessions: FetchSessionCache;
  readonly clientMetrics: ClientMetrics;
  /** The level of this node's logger (see `config/logLevel.ts`). */
  logLevel = 'INFO';
  readonly #options: BrokerOptions;
  readonly #lifecycle: BrokerLifecycle;
  readonly #snapshots: SnapshotGenerator;
  #controller: Controller | undefined;
  #joined = false;

  constructor(options: BrokerOptions) {
    const { nodeId, disk, peers, limit, now } = options;
    this.#options = options;
    const configs = options.configs.withDynamicConfigs(
      dynamicConfigs(this.image, nodeId),
      nodeConfigs(options, this.logDir),
    );
    this.nodeId = nodeId;
    this.clusterId = options.clusterId;
    this.configs = configs;
    this.authorizer = options.authorizer && new Authorizer(this.image.acls, options.authorizer);
    this.quotaManager = new ClientQuotaManager(this.image.quotas, configs);
    this.mutationQuotas = new MutationQuotas(this.image.quotas, configs);
    this.limit = limit;
    this.messageReset = options.messageReset;
    this.hold = options.hold;
    this.observer = options.observer;
    this.controlHandler = options.controlHandler;
    this.timers = new Timers(now);
    this.purgatory = new Purgatory(this.timers);
    this.quorum = this.#createQuorum();
    this.controllerChannel = this.#createControllerChannel(controllerTimeoutMs);
    this.#snapshots = new SnapshotGenerator(this.quorum, {
      maxBytes: configs.number('metadata.log.max.record.bytes.between.snapshots'),
      maxIntervalMs: configs.number('metadata.log.max.snapshot.interval.ms'),
      now: () => this.timers.now,
    });
    this.#lifecycle = this.#createLifecycle();
    this.clientMetrics = new ClientMetrics(this.image, configs, options.newUuid);
    this.producerIds = new ProducerIdManager(this);
    this.autoTopics = new AutoTopicCreation(this);
    this.fetchSessions = new FetchSessionCache(this.purgatory, configs, options.random);
    this.shareGroups = new ShareGroups(this, peers);
    this.groups = new GroupCoordinator(this, this.shareGroups.states, options);
    this.transactions = new TransactionCoordinator(this, peers);
    this.transactionalWrites = new TransactionalWrites(this.image, peers);
    this.replicas = new ReplicaManager({
      nodeId,
      configs,
      disk,
      peers,
      timers: this.timers,
      image: this.image,
      purgatory: this.purgatory,
      limit,
      // Replicas act on the metadata image, so read the broker epoch from the image too. The broker's
      // registration can appear in the image before the controller's response to the registration request
      // arrives.
      brokerEpoch: () => this.image.brokers.get(nodeId)?.epoch ?? -1,
      clusterId: () => options.clusterId,
      sendToController: (api, version, body, reply) => this.controllerChannel.send(api, version, body, reply),
      messagesExpired: ({ topic, log }) => this.observer.messagesExpired?.(topic.name, log.removalCause),
      roleChanged: (partition, removed) => {
        this.groups.partitionChanged(partition, removed);
        this.transactions.partitionChanged(partition, removed);
        this.shareGroups.partitionChanged(partition, removed);
        if (!removed) this.observer.replicaRoleChanged?.(nodeId, partition.topic.id, partition.index);
      },
    });
  }

  /** The controller, if this node is the active controller. */
  get controller(): Controller | undefined {
    return this.#controller;
  }

  /** Kafka's `log.dirs`. A node has exactly one log directory. */
  get logDir(): string {
    return this.#options.disk.path ?? `/memory/broker-${this.nodeId}`;
  }

  get brokerEpoch(): number {
    return this.#lifecycle.brokerEpoch;
  }

  start(): void {
    this.quorum.start();
    this.replicas.start();
    this.#lifecycle.start();
  }

  /** Simulates a crash. The node sends nothing more and loses all state that is not on its disk. */
  kill(): void {
    this.quorum.close();
    this.shareGroups.partitions.close();
    this.#controller?.close();
    this.#controller = undefined;
  }

  /**
   * Starts a controlled shutdown, which moves leaderships to other brokers first. Calls `done` when the node
   * can stop.
   */
  shutdown(done: () => void): void {
    this.#lifecycle.beginControlledShutdown(() => {
      this.saveShutdownState();
      this.quorum.shutdown();
      done();
    });
  }

  /** Writes the checkpoints and the clean shutdown marker. A crash skips this step. */
  saveShutdownState(): void {
    this.replicas.checkpointAll();
    if (this.brokerEpoch !== -1) this.#options.disk.saveCleanShutdown(this.brokerEpoch);
  }

  /**
   * Handles a request from another node.
   * @param client the original client, if the request is forwarded
   */
  receive<A extends Api>(
    api: A,
    version: number,
    body: Decoded<A['request']>,
    reply: Reply<A>,
    client?: QuotaClient,
  ): void {
    const handler = allHandlers.get(api.key);
    if (handler === undefined) {
      reply(undefined);
      return;
    }
    const context = createPeerContext(version, client);
    handler.handle(this, body, context, reply as Reply<Api>);
  }

  #createQuorum(): QuorumNode {
    const { nodeId, voters, disk, peers, configs, random } = this.#options;
    const segmentBytes = configs.number('metadata.log.segment.bytes');
    disk.metadataLog.updateConfigs({
      ...disk.metadataLog.configs,
      segmentBytes,
    });
    return new QuorumNode({
      nodeId,
      voters,
      log: disk.metadataLog,
      snapshots: disk.metadataSnapshots,
      retention: {
        bytes: configs.number('metadata.max.retention.bytes'),
        ms: configs.number('metadata.max.retention.ms'),
      },
      store: {
        load: () => disk.quorumState,
        save: (state) => disk.saveQuorumState(state),
      },
      timers: this.timers,
      timeouts: quorumTimeouts(
        configs.number('controller.quorum.election.timeout.ms'),
        configs.number('controller.quorum.fetch.timeout.ms'),
      ),
      random,
      now: () => this.timers.now,
      send: createQuorumSender(peers, configs.number('controller.quorum.fetch.timeout.ms')),
      listener: {
        handleCommit: (batches) => this.#replay(batches),
        handleLoadSnapshot: (snapshot) => this.#loadSnapshot(snapshot),
        handleLeaderChange: (leaderId) => this.#controllerChanged(leaderId),
      },
    });
  }

  #createLifecycle(): BrokerLifecycle {
    const { nodeId, clusterId, endpoint, configs, newUuid, disk } = this.#options;
    const previousBrokerEpoch = disk.cleanShutdownEpoch ?? -1;
    const listener = { name: 'PLAINTEXT', host: endpoint.host, port: endpoint.port, securityProtocol: 0 };
    const registration: Decoded<typeof brokerRegistrationApi.request> = {
      brokerId: nodeId,
      clusterId,
      incarnationId: newUuid(),
      listeners: [listener],
      features: Array.from(supportedFeatures, ([name, [minSupportedVersion, maxSupportedVersion]]) => ({
        name,
        minSupportedVersion,
        maxSupportedVersion,
      })),
      rack: null,
      isMigratingZkBroker: false,
      logDirs: [],
      previousBrokerEpoch,
    };
    return new BrokerLifecycle({
      registration,
      // As in Kafka (KAFKA-14392), a request times out after half of the broker session timeout. This leaves
      // time to reach a new controller before the session expires.
      controllerChannel: this.#createControllerChannel(configs.number('broker.session.timeout.ms') / 2),
      timers: this.timers,
      heartbeatIntervalMs: configs.number('broker.heartbeat.interval.ms'),
      metadataOffset: () => this.image.offset,
    });
  }

  #createControllerChannel(requestTimeoutMs: number): ControllerChannel {
    const { peers } = this.#options;
    const leaderId = (): number => this.quorum.leaderId;
    return new ControllerChannel({ peers, timers: this.timers, leaderId, requestTimeoutMs });
  }

  #replay(batches: readonly CommittedBatch[]): void {
    const changes = batches.flatMap(({ baseOffset, records }) =>
      records.map((record, index) => this.image.replay(decodeMetadataRecord(record), baseOffset + index)),
    );
    this.#applyChanges(changes);
    this.#snapshots.handleCommit(batches, this.image);
  }

  /**
   * Loads a snapshot into the metadata image, and applies the differences from the previous state. The image
   * is updated in place, because other parts of the broker hold references to it.
   */
  #loadSnapshot(snapshot: Snapshot): void {
    const before = this.image.clone();
    this.image.load(decodeSnapshot(snapshot).records.map(decodeMetadataRecord), snapshot.offset - 1);
    this.#applyChanges([...diffImages(before, this.image)]);
    this.#snapshots.reset();
  }

  #applyChanges(changes: readonly MetadataChange[]): void {
    const removedIds = changes.flatMap((change) => (change.type === 'topicRemoved' ? change.topic.id : []));
    this.#options.disk.prepareDeletion(new Set(removedIds));
    this.purgatory.batch(() => {
      if (this.#joined) for (const change of changes) this.#applyChange(change);
      else {
        // The node has not joined the cluster yet (see `#joinIfRegistered`). Topic deletions are permanent,
        // so it is safe to apply them already.
        for (const change of changes) if (change.type === 'topicRemoved') this.#deleteLogs(change.topic);
        this.#joinIfRegistered();
      }
      if (changes.some(({ type }) => type === 'broker')) this.replicas.brokersChanged();
    });
    this.replicas.restartFetchers();
    this.#lifecycle.retryNow();
  }

  /**
   * Joins the cluster: the node starts to act on metadata when the image contains its registration since the
   * last start. The records before that registration are outdated. Applying them would make the node a leader
   * in old leader epochs. The registration removes all leaderships that the node had before the restart, so
   * the image is current from that record on.
   */
  #joinIfRegistered(): void {
    if (this.image.brokers.get(this.nodeId)?.incarnationId !== this.#lifecycle.incarnationId) return;
    this.#joined = true;
    // Remove the clean shutdown marker only now. The node does not modify its data before this point, so the
    // marker stays valid if the node crashes before it has joined.
    this.#options.disk.saveCleanShutdown(undefined);
    const strayDirectories = this.replicas.moveStrayLogs();
    if (strayDirectories.length > 0) this.observer.strayLogsMoved?.(this.nodeId, strayDirectories);
    this.#topicsChanged(this.image.topicsById.values());
  }

  #deleteLogs({ id, partitions }: TopicImage): void {
    for (const index of partitions.keys()) this.#options.disk.deleteLog(id, index);
  }

  #topicsChanged(topics: Iterable<TopicImage>): void {
    for (const topic of topics) {
      for (const index of topic.partitions.keys()) this.replicas.partitionChanged(topic, index);
    }
  }

  #applyChange(change: MetadataChange): void {
    switch (change.type) {
      case 'partition':
        this.replicas.partitionChanged(change.topic, change.partition);
        break;
      case 'topics':
        this.#topicsChanged(change.topics);
        break;
      case 'topicRemoved':
        this.groups.topicRemoved(change.topic);
        this.shareGroups.topicRemoved(change.topic);
        this.replicas.topicRemoved(change.topic);
        break;
      case 'config': {
        const { resourceType, resourceName } = change;
        const topic = this.image.topicsByName.get(resourceName);
        const appliesToThisBroker = resourceName === '' || resourceName === String(this.nodeId);
        if (resourceType === topicResource && topic !== undefined) this.replicas.topicConfigChanged(topic);
        if (resourceType === brokerResource && appliesToThisBroker) this.replicas.brokerConfigChanged();
        break;
      }
      case 'broker':
      case 'other':
        break;
    }
  }

  #controllerChanged(leaderId: number): void {
    this.#controller?.close();
    this.#controller = undefined;
    this.#lifecycle.retryNow();
    if (leaderId !== this.nodeId) return;
    const { configs, createTopicPolicy, scramHashes, random, newUuid } = this.#options;
    const image = this.image.clone();
    this.#controller = new Controller({
      image,
      quorum: this.quorum,
      // The controller reads configs from its own image, so it sees config changes before they are committed.
      configs: configs.withDynamicConfigs(dynamicConfigs(image, this.nodeId)),
      timers: this.timers,
      createTopicPolicy,
      scramHashes,
      random,
      newUuid,
    });
    this.#controller.bootstrap();
  }
}
