/**
 * The seam between the two protocols of consumer groups: what a member says to its coordinator is in
 * `classicMember.ts` and `consumerMember.ts`, and what it does in both, `membership.ts` does.
 */
import type { Wire } from '../connection/wire.ts';
import { toKafkaError } from '../errors.ts';
import type { TopicPartition } from '../model.ts';
import type { Coordinator } from './coordinator.ts';

export interface MembershipOptions {
  readonly groupId: string;
  readonly topics: readonly string[];
  /** `group.instance.id`: the group keeps its partitions for it while it is away (KIP-345). */
  readonly instanceId?: string | undefined;
  /**
   * Milliseconds, as Kafka's settings of these names. The new protocol has both timings from the coordinator.
   */
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
}

/** What `membership.ts` lends to a protocol. */
export interface MemberContext {
  readonly options: MembershipOptions;
  readonly coordinator: Coordinator;
  readonly wire: Wire;
  /** For requests that wait for the other members: whatever follows on a connection waits with them. */
  readonly joinWire: Wire;
  /** Aborted when the member leaves or falls silent. */
  readonly signal: AbortSignal;
  /**
   * From now on the member has these partitions and no others, and commits in this generation or member
   * epoch. Resolves when it has given up what it lost and taken what it gained.
   * @returns whether that was anything
   */
  applyAssignment(epoch: number, partitions: readonly TopicPartition[]): Promise<boolean>;
}

export interface MemberProtocol {
  /** Empty until there is one. */
  readonly memberId: string;
  /** Joins, and stays in. Returns or throws when the member has to join again. */
  join(): Promise<void>;
  /** Tells the coordinator, once. */
  leave(): Promise<void>;
}

/** Asks for as long as a session lasts: a coordinator that moves does not make a member join again. */
export class Heartbeats {
  readonly #sessionTimeoutMs: number;
  #lastResponseMs = Date.now();

  constructor({ sessionTimeoutMs }: MembershipOptions) {
    this.#sessionTimeoutMs = sessionTimeoutMs;
  }

  /** @returns undefined when nobody has answered this time */
  async beat<Response>(send: () => Promise<Response>): Promise<Response | undefined> {
    try {
      const response = await send();
      this.#lastResponseMs = Date.now();
      return response;
    } catch (error) {
      const reason = toKafkaError(error);
      const isExpired = Date.now() - this.#lastResponseMs > this.#sessionTimeoutMs;
      if (isExpired || !reason.retriable) throw reason;
      return undefined;
    }
  }
}
