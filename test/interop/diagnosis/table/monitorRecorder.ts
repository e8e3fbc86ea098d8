/** Records the input of a cluster's monitor. It records no judgement, so the diagnosis can change freely. */
import { basename } from 'node:path';
import type { ClusterInspector } from '../../../../src/cluster/broker/clusterInspector.ts';
import type { ClientRequest, ResponseListener } from '../../../../src/cluster/broker/clusterObserver.ts';
import { formatPartition } from '../../../../src/cluster/diagnosis/clusterState.ts';
import type { ClientActivity } from '../../../../src/cluster/diagnosis/events.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { isDisturbed } from '../../../../src/cluster/server/status.ts';
import {
  deserialize,
  type MonitorInput,
  type Observation,
  serialize,
} from '../../../unit/cluster/diagnosis/table/recording.ts';

const stateIntervalMs = 250;

export class MonitorRecorder {
  readonly #server: KafkaServer;
  readonly #inspector: ClusterInspector;
  readonly #startedAt = Date.now();
  /** Serialized immediately, because the buffers of a request are valid only during its callback. */
  readonly #observations: string[] = [];
  readonly #connections = new Map<object, { readonly id: number; requestCount: number }>();
  readonly #latestJson = new Map<object, string>();
  readonly #logEnds = new Map<string, number>();
  readonly #timer = setInterval(() => this.#addState(), stateIntervalMs).unref();
  #latestAt = this.#startedAt;

  constructor(server: KafkaServer) {
    const { monitor } = server;
    this.#server = server;
    this.#inspector = monitor.groups.readHistorySource().inspector;
    const onRequest = monitor.onRequest.bind(monitor);
    monitor.onRequest = (request) => this.#addRequest(request, onRequest(request));
    monitor.onConnectionClosed = tap(monitor.onConnectionClosed, (connection, isClosedByBroker) => {
      const id = this.#connections.get(connection)?.id;
      const isBrokerDown = server.nodes.some(
        ({ nodeId, state }) => nodeId === connection.brokerId && state !== 'running',
      );
      if (id !== undefined) this.#add({ type: 'closed', id, isClosedByBroker, isBrokerDown });
    });
    monitor.onBatchAppended = tap(monitor.onBatchAppended, ({ connection, ...batch }) =>
      this.#add({ type: 'appended', id: connection && this.#connections.get(connection)?.id, batch }),
    );
    monitor.onOffsetChanged = tap(monitor.onOffsetChanged, (change) => this.#add({ type: 'offset', change }));
    monitor.onGroupEvent = tap(monitor.onGroupEvent, (event) => this.#add({ type: 'group', event }));
    monitor.pause = tap(monitor.pause, () => this.#add({ type: 'pause' }));
    monitor.groups.observe = tap(monitor.groups.observe, (activity) => this.#addProcess(activity));
  }

  finish(): MonitorInput {
    clearInterval(this.#timer);
    return {
      startedAt: this.#startedAt,
      endedAt: Date.now(),
      observations: deserialize(`[${this.#observations.join()}]`),
    };
  }

  #addRequest(
    { connection, api, version, body }: ClientRequest,
    listener: ResponseListener | undefined,
  ): ResponseListener | undefined {
    const entry = this.#connections.get(connection) ?? { id: this.#connections.size, requestCount: 0 };
    this.#connections.set(connection, entry);
    const { id } = entry;
    const requestNumber = ++entry.requestCount;
    const { brokerId = 1, clientId, software } = connection;
    this.#addIfChanged(connection, { type: 'connection', id, connection: { brokerId, clientId, software } });
    this.#add({ type: 'request', id, api: api.name, version, body });
    // The configs of a broker contain the name of the machine.
    if (listener === undefined || api.name === 'DescribeConfigs') return listener;
    return (response) => {
      this.#addState();
      this.#add({ type: 'response', id, laterRequests: entry.requestCount - requestNumber, body: response });
      listener(response);
    };
  }

  #addProcess(activity: ClientActivity): void {
    if (activity.type !== 'processFound' && activity.type !== 'processExited') return;
    const { id, program } = activity.process;
    const process = { id, pid: 1_000 + id, program: program && basename(program), folder: '/sorter' };
    this.#add({ type: 'process', activity: { ...activity, process } });
  }

  #addState(): void {
    const topics = this.#inspector.listTopics();
    const partitions = topics.flatMap(({ name: topic, partitionCount }) =>
      Array.from({ length: partitionCount }, (_, partition) => ({ topic, partition })),
    );
    const online: string[] = [];
    for (const partition of partitions) {
      const leader = this.#inspector.findLeader(partition);
      if (leader === undefined) continue;
      const name = formatPartition(partition);
      online.push(name);
      const from = this.#logEnds.get(name) ?? 0;
      if (leader.highWatermark <= from) continue;
      const { records } = leader.log.read(from, leader.log.sizeBytes, leader.highWatermark, true);
      this.#add({ type: 'log', partition, batches: records });
      this.#logEnds.set(name, leader.highWatermark);
    }
    const state = {
      groups: this.#inspector.listGroups(),
      topics,
      online,
      isDisturbed: isDisturbed(this.#server.nodes),
    };
    this.#addIfChanged(this.#server, { type: 'state', state });
  }

  #addIfChanged(subject: object, observation: Observation): void {
    const json = JSON.stringify(observation);
    if (json !== this.#latestJson.get(subject)) this.#add(observation);
    this.#latestJson.set(subject, json);
  }

  #add(observation: Observation): void {
    const delayMs = Math.max(0, Date.now() - this.#latestAt);
    this.#latestAt += delayMs;
    this.#observations.push(serialize([delayMs, observation]));
  }
}

/** Returns a method that first passes its arguments to the listener. */
function tap<Args extends unknown[]>(
  method: (...args: Args) => void,
  listener: NoInfer<(...args: Args) => void>,
): (...args: Args) => void {
  return function (this: unknown, ...args) {
    listener(...args);
    method.apply(this, args);
  };
}
