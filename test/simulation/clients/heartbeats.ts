/** What the protocols have in common whose members beat, and with each answer are told what they have. */
import type { WireClient } from './wireClient.ts';

export interface MemberHeartbeat {
  readonly groupId: string;
  readonly memberId: string;
  readonly instanceId: string | null;
  /** 0 joins; below 0 the member leaves. */
  readonly memberEpoch: number;
  /** What it has. */
  readonly partitions: readonly number[];
  /** Nobody knows what the coordinator has heard: the member says everything. */
  readonly isFull: boolean;
}

export interface HeartbeatResult {
  readonly errorCode: number;
  readonly memberEpoch: number;
  /** What the member has from now on; undefined where that is as before. */
  readonly partitions: readonly number[] | undefined;
}

/** As one member speaks it. */
export interface Heartbeats {
  /** `answered` is told undefined when no answer came. */
  send(
    client: WireClient,
    coordinator: number,
    heartbeat: MemberHeartbeat,
    onResponse: (result: HeartbeatResult | undefined) => void,
  ): void;
}

/** How long a member may take to give partitions up. */
export const rebalanceTimeoutMs = 1_500;
