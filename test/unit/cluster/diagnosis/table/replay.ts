/** Replays a recording through a real `ClusterMonitor` in virtual time, and samples what the views read. */
import assert from 'node:assert/strict';
import type { ClusterInspector } from '../../../../../src/cluster/broker/clusterInspector.ts';
import type {
  ClientConnection,
  ResponseListener,
} from '../../../../../src/cluster/broker/clusterObserver.ts';
import type {
  GroupDelivery,
  OffsetSpan,
} from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';
import type { GroupProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import type { Finding } from '../../../../../src/cluster/diagnosis/rule.ts';
import { ClusterMonitor } from '../../../../../src/cluster/server/monitor/clusterMonitor.ts';
import { allApis } from '../../../../../src/formats/protocol/messages/all.ts';
import { RecordedInspector } from './recordedInspector.ts';
import type { Observation, Recording } from './recording.ts';

export interface Sample {
  readonly at: number;
  readonly progress: GroupProgress;
  readonly findings: readonly Finding[];
  /** The keys of the messages that the views mark. */
  readonly marked: readonly string[];
}

export interface Timeline {
  /** One sample per second while the group exists. */
  readonly samples: readonly Sample[];
  /** The final deliveries of the latest messages, by key. */
  readonly deliveries: ReadonlyMap<string, GroupDelivery | undefined>;
}

interface ReplayedConnection {
  readonly connection: ClientConnection;
  readonly listeners: (ResponseListener | undefined)[];
}

const topic = 'parcels';
const sampleIntervalMs = 1_000;
const maxDeliveriesPerPartition = 100;
const apis = new Map(allApis.map((api) => [api.name, api]));

export function replay(recording: Recording): Timeline {
  const player = new Player(recording);
  const { now } = Date;
  // The monitor compares the cluster's clock with the system's. A mock would store every call.
  Date.now = () => player.now;
  try {
    let at = recording.startedAt;
    for (const [delayMs, observation] of recording.observations) {
      at += delayMs;
      player.advanceTo(at);
      player.apply(observation);
    }
    player.advanceTo(recording.endedAt);
    return { samples: player.samples, deliveries: player.readDeliveries() };
  } finally {
    Date.now = now;
  }
}

class Player {
  now: number;
  readonly samples: Sample[] = [];
  readonly #groupId: string;
  readonly #inspector = new RecordedInspector();
  readonly #monitor: ClusterMonitor;
  readonly #connections = new Map<number | undefined, ReplayedConnection>();
  #nextSampleAt: number;

  constructor({ startedAt, groupId }: Recording) {
    this.now = startedAt;
    this.#nextSampleAt = startedAt;
    this.#groupId = groupId;
    this.#monitor = new ClusterMonitor({
      inspector: this.#inspector as unknown as ClusterInspector,
      disabledRules: [],
      now: () => this.now,
      isDisturbed: () => this.#inspector.isDisturbed,
      log: (line) => assert.doesNotMatch(line, /the diagnosis failed/),
    });
    // The samples replace the monitor's timer.
    this.#monitor.close();
  }

  advanceTo(at: number): void {
    for (; this.#nextSampleAt < at; this.#nextSampleAt += sampleIntervalMs) {
      this.now = this.#nextSampleAt;
      // A cell can wait for minutes until its program starts.
      if (this.#inspector.listGroups().length > 0) this.#addSample();
    }
    this.now = at;
  }

  apply(observation: Observation): void {
    if ('id' in observation && observation.type !== 'appended') this.#applyToConnection(observation);
    else if (observation.type === 'state') this.#inspector.setState(observation.state);
    else if (observation.type === 'log') this.#inspector.append(observation.partition, observation.batches);
    else if (observation.type === 'offset')
      this.#monitor.onOffsetChanged({ ...observation.change, at: this.now });
    else if (observation.type === 'group') this.#monitor.onGroupEvent({ ...observation.event, at: this.now });
    else if (observation.type === 'process')
      this.#monitor.groups.observe({ ...observation.activity, at: this.now });
    else if (observation.type === 'pause') this.#monitor.pause();
    else {
      const connection = this.#connections.get(observation.id)?.connection;
      this.#monitor.onBatchAppended({ ...observation.batch, connection });
    }
  }

  readDeliveries(): Timeline['deliveries'] {
    const deliveries = new Map<string, GroupDelivery | undefined>();
    for (const { partition, count: end } of this.#monitor.groups.countMessages([topic])) {
      const span = { start: Math.max(0, end - maxDeliveriesPerPartition), end };
      const histories = this.#monitor.readHistory([{ topic, partition, spans: [span] }]);
      for (const [index, key] of listKeys(partition, span).entries())
        deliveries.set(
          key,
          histories[index]?.deliveries.find(({ group }) => group === this.#groupId),
        );
    }
    return deliveries;
  }

  #applyToConnection(observation: Extract<Observation, { id: number }>): void {
    if (observation.type === 'connection' && !this.#connections.has(observation.id))
      this.#connections.set(observation.id, { connection: { ...observation.connection }, listeners: [] });
    const { connection, listeners } = this.#connections.get(observation.id) ?? assert.fail();
    if (observation.type === 'connection') Object.assign(connection, observation.connection);
    else if (observation.type === 'response')
      listeners.at(-1 - observation.laterRequests)?.(observation.body);
    else if (observation.type === 'closed')
      this.#monitor.onConnectionClosed(connection, observation.isClosedByBroker);
    else {
      const { version, body } = observation;
      const api = apis.get(observation.api) ?? assert.fail(observation.api);
      const request = { at: this.now, connection, clientId: connection.clientId, api, version, body };
      listeners.push(this.#monitor.onRequest(request));
    }
  }

  #addSample(): void {
    const { findings } = this.#monitor.diagnose();
    const [progress] = this.#monitor.groups.readProgress(this.#groupId);
    if (progress === undefined) return;
    const marked = this.#monitor
      .listExceptions([topic])
      .flatMap(({ partition, spans }) => spans.flatMap((span) => listKeys(partition, span)));
    this.samples.push({ at: this.now, progress, findings, marked });
  }
}

function listKeys(partition: number, { start, end }: OffsetSpan): readonly string[] {
  return Array.from({ length: end - start }, (_, index) => `${partition}@${start + index}`);
}
