/**
 * The interface between `membership.ts`, which has the shared member logic, and the two group protocols in
 * `classicMember.ts` and `consumerMember.ts`.
 */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import { toKafkaError } from '../errors.ts';
import type { Coordinator } from './coordinator.ts';

export interface MembershipOptions {
  readonly groupId: string;
  readonly topics: readonly string[];
  /** The `group.instance.id`. A static member keeps its partitions while it restarts (KIP-345). */
  readonly instanceId?: string | undefined;
  /**
   * As in Kafka's consumer configs. In the consumer protocol, the coordinator sets the session timeout and
   * the heartbeat interval.
   */
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
}

/** The services that `membership.ts` provides to a protocol. */
export interface MemberContext {
  readonly options: MembershipOptions;
  readonly coordinator: Coordinator;
  readonly pool: ConnectionPool;
  /** A separate pool for requests that wait for the other members, because they block their connection. */
  readonly joinPool: ConnectionPool;
  /** Aborted when the member leaves or is killed. */
  readonly signal: AbortSignal;
  /**
   * Sets the member's full assignment, and the generation or member epoch for its commits. Resolves after the
   * revoke and assign handlers have run.
   * @returns true if the assignment changed
   */
  applyAssignment(epoch: number, partitions: readonly TopicPartition[]): Promise<boolean>;
}

export interface MemberProtocol {
  /** Empty until the member has an ID. */
  readonly memberId: string;
  /** Joins the group and sends heartbeats. Returns or throws when the member must rejoin. */
  join(): Promise<void>;
  /** Sends one leave request, without retrying. */
  leave(): Promise<void>;
}

/**
 * Tolerates retriable heartbeat errors until the session expires, so a coordinator change does not cause a
 * rejoin.
 */
export class Heartbeats {
  readonly #sessionTimeoutMs: number;
  #lastResponseMs = monotonicNow();

  constructor({ sessionTimeoutMs }: MembershipOptions) {
    this.#sessionTimeoutMs = sessionTimeoutMs;
  }

  /** Returns undefined after a tolerated error. */
  async beat<Response>(send: () => Promise<Response>): Promise<Response | undefined> {
    try {
      const response = await send();
      this.#lastResponseMs = monotonicNow();
      return response;
    } catch (error) {
      const reason = toKafkaError(error);
      const isExpired = monotonicNow() - this.#lastResponseMs > this.#sessionTimeoutMs;
      if (isExpired || !reason.retriable) throw reason;
      return undefined;
    }
  }
}
