/** Selects the clients that the brokers hold, and reports each change to the brokers and the diagnosis. */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import type { ClientConnection } from '../broker/clusterObserver.ts';
import type { ClientHold, ConsumerHold } from '../broker/hold/clientHold.ts';
import type { ProcessHold } from '../broker/hold/processHold.ts';
import type { ClientProcess } from '../diagnosis/connections/clientProcess.ts';
import type { ClientActivity, ObservedClient } from '../diagnosis/events.ts';
import type { DebugTargets } from './control.ts';

const maxProcesses = 1_000;
const maxHeldConsumers = 100;
const noTargets: DebugTargets = { pids: [], includesNode: false };
const nodeProgram = /\.[cm]?[jt]s$/;

interface SelectorHost {
  readonly hold: ClientHold;
  /** Runs an action that changes the cluster. */
  run(action: () => void): void;
  now(): number;
  emit(activity: ClientActivity): void;
}

interface KnownProcess {
  readonly process: ClientProcess;
  readonly hold: ProcessHold;
  mayHaveDebugger: boolean;
  isHeld: boolean;
}

export class HoldSelector {
  readonly #host: SelectorHost;
  readonly #processes = new BoundedMap<number, KnownProcess>(maxProcesses);
  #holdsDebuggedProcesses = false;
  #editorTargets = noTargets;

  constructor(host: SelectorHost) {
    this.#host = host;
  }

  get holdsDebuggedProcesses(): boolean {
    return this.#holdsDebuggedProcesses;
  }

  /** Turns the hold on or off for current and future processes that may have another IDE's debugger. */
  setDebuggedProcesses(isOn: boolean, editorTargets: DebugTargets = noTargets): void {
    this.#editorTargets = editorTargets;
    this.#holdsDebuggedProcesses = isOn;
    for (const known of this.#processes.values()) this.#update(known);
  }

  /** @throws RangeError if too many consumers are held */
  setConsumer({ groupId, clientId, isHeld }: ConsumerHold): void {
    const { hold, run, emit, now } = this.#host;
    if (hold.holdsConsumer(groupId, clientId) === isHeld) return;
    if (isHeld && hold.listConsumers().length >= maxHeldConsumers)
      throw new RangeError(`Eddy holds at most ${maxHeldConsumers} consumers. Release one first.`);
    run(() => hold.setConsumer({ groupId, clientId, isHeld }));
    emit({ type: 'consumerHoldChanged', at: now(), groupId, clientId, isHeld });
  }

  /** Returns one event for each current hold. */
  list(): readonly ClientActivity[] {
    const at = this.#host.now();
    const events: ClientActivity[] = [];
    for (const { process, isHeld } of this.#processes.values())
      if (isHeld) events.push({ type: 'processHoldChanged', at, process, isHeld });
    for (const consumer of this.#host.hold.listConsumers())
      events.push({ type: 'consumerHoldChanged', at, ...consumer });
    return events;
  }

  /** Continues the holds of a cluster that this one replaces. */
  copyFrom(previous: HoldSelector): void {
    this.setDebuggedProcesses(previous.#holdsDebuggedProcesses, previous.#editorTargets);
    for (const consumer of previous.#host.hold.listConsumers()) this.setConsumer(consumer);
  }

  /** Receives the results of the process look-up. */
  observe(
    activity: ClientActivity,
    findConnection: (client: ObservedClient) => ClientConnection | undefined,
  ): void {
    const { hold, run } = this.#host;
    if (activity.type === 'processFound') {
      const connection = findConnection(activity.client);
      if (connection === undefined) return;
      run(() => hold.presence.setProcess(connection, this.#getOrAdd(activity.process).hold));
    } else if (activity.type === 'debuggerChanged') {
      this.#setDebugger(activity.process, activity.mayHaveDebugger);
    } else if (activity.type === 'processExited') {
      this.#setDebugger(activity.process, false);
      run(() => this.#getOrAdd(activity.process).hold.onExited());
      this.#processes.delete(activity.process.id);
    }
  }

  #setDebugger(process: ClientProcess, mayHaveDebugger: boolean): void {
    const known = this.#getOrAdd(process);
    known.mayHaveDebugger = mayHaveDebugger;
    this.#update(known);
  }

  #getOrAdd(process: ClientProcess): KnownProcess {
    const known = this.#processes.get(process.id) ?? {
      process,
      hold: this.#host.hold.createProcess(),
      mayHaveDebugger: false,
      isHeld: false,
    };
    this.#processes.set(process.id, known);
    return known;
  }

  #isEditorTarget({ pid, program = '' }: ClientProcess): boolean {
    const { pids, includesNode } = this.#editorTargets;
    return pids.includes(pid) || (includesNode && nodeProgram.test(program));
  }

  #update(known: KnownProcess): void {
    const isHeld =
      this.#holdsDebuggedProcesses && known.mayHaveDebugger && !this.#isEditorTarget(known.process);
    if (isHeld === known.isHeld) return;
    known.isHeld = isHeld;
    this.#host.run(() => known.hold.set(isHeld));
    this.#host.emit({ type: 'processHoldChanged', at: this.#host.now(), process: known.process, isHeld });
  }
}
