/**
 * An in-process cluster for tests, with a lossless network, a manual clock and clients that use the wire
 * protocol. Requests advance the clock until their response arrives or a timeout passes.
 */
import assert from 'node:assert/strict';
import { type ClientLink, Cluster } from '../../../../src/cluster/broker/cluster.ts';
import type { ClusterObserver } from '../../../../src/cluster/broker/clusterObserver.ts';
import type { ClusterOptions } from '../../../../src/cluster/broker/clusterOptions.ts';
import { BrokerConfigs } from '../../../../src/cluster/broker/config/configs.ts';
import type { ConnectedClient } from '../../../../src/cluster/broker/connection.ts';
import type { Disk } from '../../../../src/cluster/broker/disk.ts';
import { FaultInjectingNetwork } from '../../../../src/cluster/broker/faultInjectingNetwork.ts';
import { LogMemory } from '../../../../src/cluster/broker/log/logMemory.ts';
import type { Partition } from '../../../../src/cluster/broker/replica/partition.ts';
import type { AuthorizerOptions } from '../../../../src/cluster/broker/security/authorizer.ts';
import { Reader } from '../../../../src/formats/protocol/bytes.ts';
import { errorByCode } from '../../../../src/formats/protocol/errors.ts';
import {
  decodeResponseHeader,
  encodeRequestFrame,
  FrameReader,
} from '../../../../src/formats/protocol/frames.ts';
import { createTopicsApi } from '../../../../src/formats/protocol/messages/createTopics.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { type Api, type Decoded, type Encodable, zeroUuid } from '../../../../src/formats/protocol/schema.ts';
import { seededRandom } from '../../../simulation/seededRandom.ts';

export const startTime = 1_700_000_000_000;

const defaultConfigs = {
  'broker.heartbeat.interval.ms': '100',
  'broker.session.timeout.ms': '700',
  'controller.quorum.election.timeout.ms': '200',
  'controller.quorum.fetch.timeout.ms': '400',
  'replica.lag.time.max.ms': '600',
  'group.initial.rebalance.delay.ms': '0',
  'group.consumer.assignment.interval.ms': '0',
  'group.min.session.timeout.ms': '100',
  'offsets.topic.num.partitions': '1',
  'auto.create.topics.enable': 'false',
};

export interface TestClusterOptions
  extends Pick<ClusterOptions, 'memory' | 'saslMechanisms' | 'describeListeners' | 'limits'> {
  readonly nodes?: number;
  readonly configs?: Readonly<Record<string, string>>;
  readonly seed?: number;
  readonly observer?: ClusterObserver;
  readonly authorizer?: AuthorizerOptions;
  readonly processingClockMs?: () => number;
  /** By default, data is stored in memory. */
  readonly openDisk?: (nodeId: number) => Disk;
}

/** A response that may not have arrived yet. */
export interface PendingResponse<Response> {
  readonly response: Response | undefined;
}

/** A network that is lossless, except for injected faults and the directions that `isCut` blocks. */
export class TestNetwork extends FaultInjectingNetwork {
  isCut: (from: number, to: number) => boolean = () => false;

  override deliver(from: number, to: number, message: () => void): void {
    if (!this.isCut(from, to)) super.deliver(from, to, message);
  }
}

export class TestCluster {
  readonly cluster: Cluster;
  readonly network = new TestNetwork(startTime);
  now = startTime;

  constructor(options: TestClusterOptions = {}) {
    const { nodes = 3, configs = {}, seed = 1, limits, openDisk, observer, authorizer } = options;
    this.cluster = new Cluster({
      endpoints: Array.from({ length: nodes }, (_, index) => ({ host: '127.0.0.1', port: 9092 + index })),
      configs: new BrokerConfigs({ ...defaultConfigs, ...configs }),
      now: this.now,
      random: seededRandom(seed),
      network: this.network,
      ...(limits === undefined ? {} : { limits }),
      ...(openDisk === undefined ? {} : { openDisk }),
      ...(observer === undefined ? {} : { observer }),
      memory: options.memory ?? new LogMemory(),
      authorizer,
      saslMechanisms: options.saslMechanisms ?? [],
      describeListeners: options.describeListeners,
      processingClockMs: options.processingClockMs,
    });
  }

  /** Returns a cluster whose nodes are all running and registered. */
  static started(options: TestClusterOptions = {}): TestCluster {
    const test = new TestCluster(options);
    for (const nodeId of test.cluster.nodeIds) test.cluster.startNode(nodeId);
    test.until('the cluster is ready', () => test.cluster.isReady);
    return test;
  }

  advance(ms: number): void {
    this.until('never', () => false, ms, false);
  }

  /** Jumps forward in time. Only expiry timers, such as retention, are affected. */
  leap(ms: number): void {
    this.cluster.leap(ms);
    this.now += ms;
  }

  /** Advances the clock until `condition` is true, for at most `timeoutMs`. */
  until(description: string, condition: () => boolean, timeoutMs = 30_000, isRequired = true): void {
    const end = this.now + timeoutMs;
    while (!condition()) {
      const next = this.cluster.nextDeadline() ?? end;
      if (next > end || this.now >= end) {
        this.now = end;
        this.cluster.advanceTo(end);
        break;
      }
      this.now = Math.max(this.now, Math.ceil(next));
      this.cluster.advanceTo(this.now);
    }
    if (isRequired) assert.ok(condition(), `${description}: not within ${timeoutMs} ms`);
  }

  /** @param certificateName The subject of the client's TLS certificate. */
  client(nodeId: number, certificateName?: string): TestClient {
    return new TestClient(this, nodeId, { certificateName });
  }

  /** Sends a request on a new connection and waits for the response. */
  request<A extends Api>(
    nodeId: number,
    api: A,
    body: Encodable<A['request']>,
    version = api.maxVersion,
  ): Decoded<A['response']> {
    return this.client(nodeId).request(api, body, version);
  }

  createTopic(
    name: string,
    assignments: readonly (readonly number[])[],
    configs: Readonly<Record<string, string>> = {},
  ): void {
    this.createTopicOn(this.cluster.nodeIds[0] as number, name, assignments, this.running, configs);
  }

  /** Creates a topic through the given node, and waits until the brokers in `seenBy` have it. */
  createTopicOn(
    nodeId: number,
    name: string,
    assignments: readonly (readonly number[])[],
    seenBy = this.running,
    configs: Readonly<Record<string, string>> = {},
  ): void {
    const { topics } = this.request(nodeId, createTopicsApi, {
      topics: [
        {
          name,
          numPartitions: -1,
          replicationFactor: -1,
          assignments: assignments.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds })),
          configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
        },
      ],
    });
    assert.equal(errorByCode(topics[0]?.errorCode ?? 0).name, 'NONE', topics[0]?.errorMessage ?? '');
    this.until(`${name} is known everywhere`, () =>
      seenBy.every((broker) => broker.image.topicsByName.has(name)),
    );
  }

  get running() {
    return this.cluster.nodeIds.map((id) => this.cluster.broker(id)).filter((broker) => broker !== undefined);
  }

  get controllerId(): number {
    return this.running.find(({ controller }) => controller !== undefined)?.nodeId ?? -1;
  }

  topicId(name: string): string {
    const broker = this.running.find(({ image }) => image.topicsByName.has(name));
    return broker?.image.topicsByName.get(name)?.id ?? '';
  }

  /** Returns the replica of a partition on a running node. */
  replica(nodeId: number, topic: string, index = 0): Partition {
    const replica = this.cluster.broker(nodeId)?.replicas.find(this.topicId(topic), index);
    assert.ok(replica !== undefined, `node ${nodeId} has no replica of ${topic}-${index}`);
    return replica;
  }

  /** Produces values to partition 0 and returns the partition's response. */
  produce(nodeId: number, topic: string, values: readonly string[], acks = -1) {
    const body = produceBody(topic, createBatch(values, this.now), acks);
    return this.request(nodeId, produceApi, body, 12).responses[0]?.partitionResponses[0];
  }
}

/** A client connection to one node. */
export class TestClient {
  readonly #test: TestCluster;
  readonly #connection: ReturnType<Cluster['connect']>;
  readonly #frames = new FrameReader(2 ** 30);
  readonly #nodeId: number;
  #correlationId = 0;
  /** Response frames that are not yet matched to a request. */
  readonly received: Buffer[] = [];
  readonly raw: Buffer[] = [];
  closed: string | undefined;
  clientId = 'test';

  constructor(test: TestCluster, nodeId: number, client: Partial<ConnectedClient> = {}) {
    this.#test = test;
    this.#nodeId = nodeId;
    const link: ClientLink = {
      write: (parts) => {
        const bytes = Buffer.concat(parts);
        this.raw.push(bytes);
        this.#frames.feed(bytes, (frame) => this.received.push(frame));
      },
      close: (reason) => {
        this.closed = reason;
      },
      drained: () => {},
    };
    this.#connection = test.cluster.connect(nodeId, link, { host: '/127.0.0.1', ...client });
  }

  /** Overwrites the chunk afterward, as the next read of a socket does. */
  send(bytes: Buffer): void {
    const chunk = Buffer.from(bytes);
    this.#test.cluster.receive(this.#connection, chunk);
    chunk.fill(0xee);
  }

  disconnect(): void {
    this.#test.cluster.disconnect(this.#nodeId, this.#connection);
  }

  request<A extends Api>(
    api: A,
    body: Encodable<A['request']>,
    version = api.maxVersion,
  ): Decoded<A['response']> {
    const pending = this.sendRequest(api, body, version);
    this.#test.until(`a response to ${api.name} v${version}`, () => pending.response !== undefined);
    return pending.response as Decoded<A['response']>;
  }

  /** Sends a request without waiting. The response arrives when the test advances the clock. */
  sendRequest<A extends Api>(
    api: A,
    body: Encodable<A['request']>,
    version = api.maxVersion,
  ): PendingResponse<Decoded<A['response']>> {
    const correlationId = this.#correlationId++;
    let decoded: Decoded<A['response']> | undefined;
    const { received } = this;
    this.send(
      Buffer.concat(encodeRequestFrame(api, version, { correlationId, clientId: this.clientId }, body)),
    );
    return {
      get response() {
        const index = received.findIndex((frame) => frame.readInt32BE(0) === correlationId);
        const [frame] = index < 0 ? [] : received.splice(index, 1);
        if (frame !== undefined) {
          const reader = new Reader(frame);
          decodeResponseHeader(reader, api, version);
          decoded = api.response.read(version, reader) as Decoded<A['response']>;
        }
        return decoded;
      },
    };
  }
}

export function createBatch(
  values: readonly string[],
  timestamp: number,
  idempotent = {},
  key: string | null = null,
): Buffer {
  const keyBytes = key === null ? null : Buffer.from(key);
  const records = values.map((value) => ({ key: keyBytes, value: Buffer.from(value), timestamp }));
  return encodeBatch({ records, ...idempotent });
}

export function produceBody(name: string, records: Buffer, acks = -1, timeoutMs = 1_000, topicId = zeroUuid) {
  return { acks, timeoutMs, topicData: [{ name, topicId, partitionData: [{ index: 0, records }] }] };
}

export function fetchBody(
  name: string,
  fetchOffset: number,
  topicId = zeroUuid,
  partitionMaxBytes = 1_000_000,
) {
  const partitions = [
    { partition: 0, fetchOffset, partitionMaxBytes, currentLeaderEpoch: -1, logStartOffset: -1 },
  ];
  return {
    maxWaitMs: 300,
    minBytes: 1,
    replicaState: {},
    topics: [{ topic: name, topicId, partitions }],
    forgottenTopicsData: [],
  };
}

/** Compares errors by name, for readable failures. */
export function assertError(code: number | undefined, name: ReturnType<typeof errorByCode>['name']): void {
  assert.equal(code === undefined ? 'no response' : errorByCode(code).name, name);
}
