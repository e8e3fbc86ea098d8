/** Members of a classic group that send raw requests, each on its own connection. */
import { heartbeatApi } from '../../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../src/formats/protocol/messages/leaveGroup.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { syncGroupApi } from '../../../src/formats/protocol/messages/syncGroup.ts';
import type { Decoded } from '../../../src/formats/protocol/schema.ts';
import { type CleanUp, unique } from '../support.ts';
import type { PendingResponse } from './connection.ts';
import { connectCoordinator, type RawTopic } from './topics.ts';

type JoinResponse = Decoded<(typeof joinGroupApi)['response']>;

export interface JoinOptions {
  readonly memberId?: string;
  readonly instanceId?: string;
  readonly sessionTimeoutMs?: number;
  readonly rebalanceTimeoutMs?: number;
  readonly protocolType?: string;
  readonly protocols?: readonly string[];
  readonly metadata?: string;
}

export class RawMember {
  readonly groupId: string;
  readonly #connection: Awaited<ReturnType<typeof connectCoordinator>>;
  readonly #options: JoinOptions;
  memberId = '';
  generationId = -1;

  private constructor(groupId: string, connection: RawMember['connection'], options: JoinOptions) {
    this.groupId = groupId;
    this.#connection = connection;
    this.#options = options;
    this.memberId = options.memberId ?? '';
  }

  static async connect(clean: CleanUp, groupId: string, options: JoinOptions = {}): Promise<RawMember> {
    return new RawMember(groupId, await connectCoordinator(clean, groupId), options);
  }

  get connection(): Awaited<ReturnType<typeof connectCoordinator>> {
    return this.#connection;
  }

  /**
   * Sends one JoinGroup v8 request with the current member ID. The response may be delayed until the other
   * members join.
   */
  sendJoin(overrides: JoinOptions = {}): PendingResponse<typeof joinGroupApi> {
    const options = { ...this.#options, ...overrides };
    const { sessionTimeoutMs = 10_000, rebalanceTimeoutMs = 10_000, protocols = ['range'] } = options;
    const metadata = Buffer.from(options.metadata ?? 'subscription');
    return this.#connection.send(joinGroupApi, 8, {
      groupId: this.groupId,
      sessionTimeoutMs,
      rebalanceTimeoutMs,
      memberId: overrides.memberId ?? this.memberId,
      groupInstanceId: options.instanceId ?? null,
      protocolType: options.protocolType ?? 'consumer',
      protocols: protocols.map((name) => ({ name, metadata })),
    });
  }

  /**
   * Joins the group, with a second request if a member ID is required (KIP-394). Stores the member ID and
   * generation.
   */
  async join(overrides: JoinOptions = {}): Promise<JoinResponse> {
    let joined = await this.sendJoin(overrides)();
    if (joined.errorCode === 79) {
      this.memberId = joined.memberId;
      joined = await this.sendJoin(overrides)();
    }
    this.applyJoinResponse(joined);
    return joined;
  }

  applyJoinResponse(joined: JoinResponse): void {
    if (joined.errorCode !== 0) return;
    this.memberId = joined.memberId;
    this.generationId = joined.generationId;
  }

  /** @param assignmentsByMember the assignments by member ID, which only the leader sends */
  async sync(assignmentsByMember: Readonly<Record<string, string>> = {}, generationId = this.generationId) {
    return this.sendSync(assignmentsByMember, generationId)();
  }

  sendSync(
    assignmentsByMember: Readonly<Record<string, string>> = {},
    generationId = this.generationId,
  ): PendingResponse<typeof syncGroupApi> {
    const assignments = Object.entries(assignmentsByMember).map(([memberId, assignment]) => ({
      memberId,
      assignment: Buffer.from(assignment),
    }));
    const { groupId, memberId } = this;
    const groupInstanceId = this.#options.instanceId ?? null;
    return this.#connection.send(syncGroupApi, 4, {
      groupId,
      generationId,
      memberId,
      groupInstanceId,
      assignments,
    });
  }

  /** Sends a heartbeat and returns the error code. */
  async heartbeat(generationId = this.generationId): Promise<number> {
    const { groupId, memberId } = this;
    const groupInstanceId = this.#options.instanceId ?? null;
    const request = { groupId, generationId, memberId, groupInstanceId };
    return (await this.#connection.request(heartbeatApi, 4, request)).errorCode;
  }

  /** Leaves the group and returns the member's error code. */
  async leave(): Promise<number | undefined> {
    const members = [{ memberId: this.memberId, groupInstanceId: this.#options.instanceId ?? null }];
    const response = await this.#connection.request(leaveGroupApi, 4, { groupId: this.groupId, members });
    return response.members[0]?.errorCode;
  }

  /** Commits offset 1 for the topic's first partition and returns the error code. */
  async commit(topic: RawTopic, generationId = this.generationId): Promise<number | undefined> {
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }];
    const response = await this.#connection.request(offsetCommitApi, 8, {
      groupId: this.groupId,
      generationIdOrMemberEpoch: generationId,
      memberId: this.memberId,
      groupInstanceId: this.#options.instanceId ?? null,
      topics: [{ name: topic.name, topicId: topic.id, partitions }],
    });
    return response.topics[0]?.partitions[0]?.errorCode;
  }
}

/** Creates a group with one member that has received its assignment. */
export async function createStableMember(clean: CleanUp, options: JoinOptions = {}): Promise<RawMember> {
  const member = await RawMember.connect(clean, unique('conformance.group'), options);
  await member.join();
  await member.sync({ [member.memberId]: 'everything' });
  return member;
}
