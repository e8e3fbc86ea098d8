/** One client connection, with its process and its group. Only the connection index modifies it. */
import { type CloseReason, type Closure, explainClosure } from '../../../base/kafka/closureIndex.ts';
import type { MemberActive, ObservedClient } from '../events.ts';
import type { ClientProcess } from './clientProcess.ts';

/** The state that all connections of a process share. */
export interface ProcessState {
  readonly process: ClientProcess;
  exitedAt: number | undefined;
  /** The number of groups that its requests have named. */
  groupCount: number;
}

/**
 * The evidence for the group of a connection, from the strongest to the weakest.
 *
 * - `membership`: it has sent a member's request, or its client ID contains the group's ID.
 * - `start`: it began to fetch a partition when a consumer with its client ID was about to start there.
 * - `position`: it began to fetch where another connection of the group had stopped.
 */
export type GroupEvidence = 'membership' | 'start' | 'position';

export class Connection {
  readonly client: ObservedClient;
  /** The time of the latest fetch response. */
  fetchedAt: number;
  closure: Closure | undefined;
  /** True if it has sent a member's request. */
  hasMember = false;
  /** The groups to which the consumer can belong. Empty if it is unknown, or if it has no group. */
  groupIds: readonly string[] = [];
  evidence: GroupEvidence | undefined;
  processState: ProcessState | undefined;
  /** True if its process has named one of `groupIds` in a request. */
  isConfirmedByProcess = false;

  constructor(client: ObservedClient, at: number) {
    this.client = client;
    this.fetchedAt = at;
  }

  get isClosed(): boolean {
    return this.closure !== undefined;
  }

  get closedAt(): number | undefined {
    return this.closure?.at;
  }

  /**
   * Returns undefined while the connection is open.
   * @param member undefined for a consumer with a manual assignment
   */
  findCloseReason(
    member: Pick<MemberActive, 'isStatic'> | undefined,
    now: number,
    activeAt?: number,
  ): CloseReason | undefined {
    if (this.closure === undefined) return undefined;
    const isStreams = this.client.clientId.includes('-StreamThread-');
    const neverLeaves = member === undefined || member.isStatic === true || isStreams;
    const hasExited = this.processState && this.processState.exitedAt !== undefined;
    const silentMs = activeAt === undefined ? 0 : this.closure.at - activeAt;
    return explainClosure(this.closure, { now, neverLeaves, hasExited, silentMs });
  }

  /** The time of the closure, if the process has exited. The exit itself is noticed up to a second later. */
  get exitedAt(): number | undefined {
    return this.processState?.exitedAt === undefined ? undefined : this.closure?.at;
  }

  /** The certainty of `groupIds`. A process that runs several groups does not identify one of them. */
  get certainty(): 'known' | 'inferred' | 'unknown' {
    if (this.groupIds.length === 0) return 'unknown';
    if (this.evidence === 'membership') return 'known';
    const isOnlyGroup = this.groupIds.length === 1 && this.processState?.groupCount === 1;
    return this.isConfirmedByProcess && isOnlyGroup ? 'known' : 'inferred';
  }

  /** True if it can also be a tool that reads at the group's position, with the same client ID. */
  get mayBeForeign(): boolean {
    return this.evidence === 'position' && !this.isConfirmedByProcess;
  }
}
