/** The common interface of the group protocols in which heartbeat responses carry the assignment. */
import type { WireClient } from './wireClient.ts';

export interface MemberHeartbeat {
  readonly groupId: string;
  readonly memberId: string;
  readonly instanceId: string | null;
  /** The member joins with 0, and leaves with a negative epoch. */
  readonly memberEpoch: number;
  /** The partitions that the member owns. */
  readonly partitions: readonly number[];
  /** True to send all fields, because it is unknown what the coordinator has received. */
  readonly isFull: boolean;
}

export interface HeartbeatResult {
  readonly errorCode: number;
  readonly memberEpoch: number;
  /** The new assignment, or undefined if it has not changed. */
  readonly partitions: readonly number[] | undefined;
}

/** Sends one member's heartbeats in one protocol. */
export interface Heartbeats {
  /** Calls `onResponse` with undefined if no response arrives. */
  send(
    client: WireClient,
    coordinator: number,
    heartbeat: MemberHeartbeat,
    onResponse: (result: HeartbeatResult | undefined) => void,
  ): void;
}

/** How long a member may take to revoke partitions. */
export const rebalanceTimeoutMs = 1_500;
