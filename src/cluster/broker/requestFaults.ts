/**
 * Faults that a user injects into a node's client requests, to test how an application handles them. Requests
 * between nodes are not affected. See `FaultInjectingNetwork` for those.
 */
import { type Fault, hasSameTarget } from '../../formats/faults/fault.ts';

/** A request, as far as the scope of a fault is concerned. */
export interface FaultTarget {
  readonly api: string;
  readonly clientId: string;
  hasTopic(topic: string): boolean;
  hasGroup(group: string): boolean;
}

const maxFaults = 32;

/**
 * The request faults of one node. A new fault replaces the previous one with the same API and scope. Faults
 * survive restarts of the node.
 */
export class RequestFaults {
  readonly #random: () => number;
  /** Oldest first. */
  #faults: readonly Fault[] = [];

  constructor(random: () => number) {
    this.#random = random;
  }

  get list(): readonly Fault[] {
    return this.#faults;
  }

  /** @throws RangeError if the node has too many faults */
  inject(fault: Fault): void {
    const others = this.#faults.filter((other) => !hasSameTarget(other, fault));
    if (others.length >= maxFaults)
      throw new RangeError(`A broker can have at most ${maxFaults} faults. Clear its faults first.`);
    this.#faults = [...others, fault];
  }

  clear(): void {
    this.#faults = [];
  }

  /** Returns the newest fault that affects an incoming request, and decrements its remaining `times`. */
  take(request: FaultTarget): Fault | undefined {
    const fault = this.#faults.findLast((candidate) => this.#affects(candidate, request));
    if (fault?.times === undefined) return fault;
    const remaining = fault.times > 1 ? [{ ...fault, times: fault.times - 1 }] : [];
    this.#faults = this.#faults.flatMap((other) => (other === fault ? remaining : [other]));
    return fault;
  }

  #affects({ api, topic, group, clientId, percent }: Fault, request: FaultTarget): boolean {
    return (
      api === request.api &&
      (clientId === undefined || clientId === request.clientId) &&
      (group === undefined || request.hasGroup(group)) &&
      (topic === undefined || request.hasTopic(topic)) &&
      (percent === undefined || this.#random() * 100 < percent)
    );
  }
}
