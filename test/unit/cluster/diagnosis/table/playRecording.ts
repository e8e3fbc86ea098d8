/** Replays a recording through a real `ClusterMonitor` in virtual time. */
import assert from 'node:assert/strict';
import type { ClusterInspector } from '../../../../../src/cluster/broker/clusterInspector.ts';
import type {
  ClientConnection,
  ResponseListener,
} from '../../../../../src/cluster/broker/clusterObserver.ts';
import { ClusterMonitor } from '../../../../../src/cluster/server/monitor/clusterMonitor.ts';
import { allApis } from '../../../../../src/formats/protocol/messages/all.ts';
import { RecordedInspector } from './recordedInspector.ts';
import type { MonitorInput, Observation } from './recording.ts';

type Sampler = (monitor: ClusterMonitor, at: number) => void;

interface ReplayedConnection {
  readonly connection: ClientConnection;
  readonly listeners: (ResponseListener | undefined)[];
}

const sampleIntervalMs = 1_000;
const apis = new Map(allApis.map((api) => [api.name, api]));

/** Calls `onSample` once per second while a group exists, and returns the result of `onEnd`. */
export function playRecording<Result>(
  recording: MonitorInput,
  onSample: Sampler,
  onEnd: (monitor: ClusterMonitor) => Result,
): Result {
  const player = new Player(recording.startedAt, onSample);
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
    return onEnd(player.monitor);
  } finally {
    Date.now = now;
  }
}

class Player {
  now: number;
  readonly monitor: ClusterMonitor;
  readonly #onSample: Sampler;
  readonly #inspector = new RecordedInspector();
  readonly #connections = new Map<number | undefined, ReplayedConnection>();
  #nextSampleAt: number;
  /** The state of the broker of the connection that is being closed. */
  #isBrokerDown = false;

  constructor(startedAt: number, onSample: Sampler) {
    this.now = startedAt;
    this.#nextSampleAt = startedAt;
    this.#onSample = onSample;
    this.monitor = new ClusterMonitor({
      inspector: this.#inspector as unknown as ClusterInspector,
      disabledRules: [],
      now: () => this.now,
      isDisturbed: () => this.#inspector.isDisturbed,
      isBrokerDown: () => this.#isBrokerDown,
      log: (line) => assert.doesNotMatch(line, /the diagnosis failed/),
    });
    // The samples replace the monitor's timer.
    this.monitor.close();
  }

  advanceTo(at: number): void {
    for (; this.#nextSampleAt < at; this.#nextSampleAt += sampleIntervalMs) {
      this.now = this.#nextSampleAt;
      // A cell can wait for minutes until its program starts.
      if (this.#inspector.listGroups().length > 0) this.#onSample(this.monitor, this.now);
    }
    this.now = at;
  }

  apply(observation: Observation): void {
    if ('id' in observation && observation.type !== 'appended') this.#applyToConnection(observation);
    else if (observation.type === 'state') this.#inspector.setState(observation.state);
    else if (observation.type === 'log') this.#inspector.append(observation.partition, observation.batches);
    else if (observation.type === 'offset')
      this.monitor.onOffsetChanged({ ...observation.change, at: this.now });
    else if (observation.type === 'group') this.monitor.onGroupEvent({ ...observation.event, at: this.now });
    else if (observation.type === 'process')
      this.monitor.groups.observe({ ...observation.activity, at: this.now });
    else if (observation.type === 'pause') this.monitor.pause();
    else {
      const connection = this.#connections.get(observation.id)?.connection;
      this.monitor.onBatchAppended({ ...observation.batch, connection });
    }
  }

  #applyToConnection(observation: Extract<Observation, { id: number }>): void {
    if (observation.type === 'connection' && !this.#connections.has(observation.id))
      this.#connections.set(observation.id, { connection: { ...observation.connection }, listeners: [] });
    const { connection, listeners } = this.#connections.get(observation.id) ?? assert.fail();
    if (observation.type === 'connection') Object.assign(connection, observation.connection);
    else if (observation.type === 'response')
      listeners.at(-1 - observation.laterRequests)?.(observation.body);
    else if (observation.type === 'closed') {
      this.#isBrokerDown = observation.isBrokerDown ?? false;
      this.monitor.onConnectionClosed(connection, observation.isClosedByBroker);
    } else {
      const { version, body } = observation;
      const api = apis.get(observation.api) ?? assert.fail(observation.api);
      const request = { at: this.now, connection, clientId: connection.clientId, api, version, body };
      listeners.push(this.monitor.onRequest(request));
    }
  }
}
