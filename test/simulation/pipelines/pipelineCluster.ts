/** A cluster with a limit, on which simulated programs run as generators. A program yields while it waits. */
import { ClusterInspector } from '../../../src/cluster/broker/clusterInspector.ts';
import type { Log } from '../../../src/cluster/broker/log/log.ts';
import type { ClientProcess } from '../../../src/cluster/diagnosis/connections/clientProcess.ts';
import { ConsumerTracker } from '../../../src/cluster/server/monitor/consumerTracker.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import type { Api, Decoded, Encodable } from '../../../src/formats/protocol/schema.ts';
import { startTime, type TestClient, TestCluster } from '../../unit/cluster/broker/testCluster.ts';
import { seededRandom } from '../seededRandom.ts';
import { SimulatedDisks } from '../simulatedDisks.ts';

export type Program<Result = void> = Generator<void, Result>;

export const limitBytes = 16 * 2 ** 20;
export const partitionCount = 2;
const tickMs = 20;

export class PipelineCluster {
  readonly test: TestCluster;
  readonly random: () => number;
  readonly #inspector: ClusterInspector;
  readonly #programs = new Set<Program>();

  constructor(place: 'in memory' | 'on disk', seed: number) {
    this.random = seededRandom(seed);
    const disks = new SimulatedDisks({
      nodes: 3,
      now: () => startTime,
      random: this.random,
      reopened: () => {},
    });
    const onDisk = {
      memory: disks.memory,
      openDisk: (nodeId: number) => disks.open(nodeId),
      diskBudget: { limitBytes, readFreeBytes: () => undefined },
    };
    // A suspended consumer outlasts the failure of its broker only if Eddy knows its process.
    const clientProcess = { id: 1, pid: 1, program: 'pipeline' } as ClientProcess;
    const consumers = new ConsumerTracker({
      now: () => this.now,
      hasMember: (groupId, memberId) => this.#inspector.hasMember(groupId, memberId),
      findTopicName: () => undefined,
    });
    this.test = TestCluster.started({
      seed,
      configs: {
        'log.segment.bytes': String(2 ** 20),
        'transaction.state.log.num.partitions': '1',
        // Rare heartbeats make the simulated minutes cheap.
        'broker.heartbeat.interval.ms': '1000',
        'broker.session.timeout.ms': '3000',
        'controller.quorum.fetch.timeout.ms': '2000',
        'replica.lag.time.max.ms': '3000',
      },
      observer: {
        requestReceived: (request) => {
          consumers.onProcessFound(request.connection, clientProcess);
          return consumers.onRequest(request);
        },
        connectionClosed: (connection, cause) => consumers.onConnectionClosed(connection, cause === 'broker'),
        groupLoaded: (group) => consumers.onGroupLoaded(group),
      },
      listFormerConsumers: () => consumers.listFormerConsumers(),
      ...(place === 'on disk' ? onDisk : { memoryLimitBytes: limitBytes }),
    });
    this.#inspector = new ClusterInspector(this.test.cluster);
  }

  get now(): number {
    return this.test.now;
  }

  pick<Item>(...items: readonly Item[]): Item {
    return items[Math.floor(this.random() * items.length)] as Item;
  }

  createTopic(name: string, configs: Readonly<Record<string, string>> = {}): void {
    const replicas = [
      [1, 2, 3],
      [2, 3, 1],
    ];
    this.test.createTopic(name, replicas, configs);
  }

  /** Returns undefined during an election. */
  findLeader(topic: string, partition: number): { readonly leader: number; readonly log: Log } | undefined {
    return this.#inspector.findLeader({ topic, partition });
  }

  start(program: Program): void {
    this.#programs.add(program);
  }

  /** Runs all programs until the condition is true. Returns false after the timeout. */
  run(isDone: () => boolean, timeoutMs: number): boolean {
    for (const endMs = this.now + timeoutMs; this.now < endMs && !isDone(); this.test.advance(tickMs)) {
      for (const program of this.#programs) if (program.next().done) this.#programs.delete(program);
    }
    return isDone();
  }

  *sleep(ms: number): Program {
    for (const endMs = this.now + ms; this.now < endMs;) yield;
  }
}

/** One client, with a connection to each broker. */
export class PipelineClient {
  readonly #cluster: PipelineCluster;
  readonly #clientId: string;
  readonly #connections = new Map<object, TestClient>();

  constructor(cluster: PipelineCluster, clientId: string) {
    this.#cluster = cluster;
    this.#clientId = clientId;
  }

  /** Returns undefined if the broker is down, or goes down. */
  *request<A extends Api>(
    nodeId: number | undefined,
    api: A,
    body: Encodable<A['request']>,
    version: number,
  ): Program<Decoded<A['response']> | undefined> {
    const { test } = this.#cluster;
    const broker = nodeId === undefined ? undefined : test.cluster.broker(nodeId);
    if (broker === undefined) return undefined;
    const connection = this.#connections.get(broker) ?? test.client(broker.nodeId);
    this.#connections.set(broker, connection);
    connection.clientId = this.#clientId;
    const pending = connection.sendRequest(api, body, version);
    while (pending.response === undefined && test.cluster.broker(broker.nodeId) === broker) yield;
    connection.raw.length = 0;
    return pending.response;
  }

  /** Repeats a request to a coordinator until its response is accepted. */
  *requestCoordinator<A extends Api>(
    { key, keyType }: { readonly key: string; readonly keyType: 0 | 1 },
    api: A,
    body: Encodable<A['request']>,
    version: number,
    isAccepted: (response: Decoded<A['response']>) => boolean,
  ): Program<Decoded<A['response']>> {
    for (;;) {
      const nodeId = this.#cluster.test.running[0]?.nodeId;
      const found = yield* this.request(nodeId, findCoordinatorApi, { keyType, coordinatorKeys: [key] }, 4);
      const coordinator = found?.coordinators.find(({ errorCode }) => errorCode === 0)?.nodeId;
      const response = yield* this.request(coordinator, api, body, version);
      if (response !== undefined && isAccepted(response)) return response;
      yield* this.#cluster.sleep(100);
    }
  }
}
