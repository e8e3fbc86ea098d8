/**
 * Collects the evidence for `judgeConsumer` from the events of a `ClusterObserver`. It follows each consumer
 * beyond its membership, because a consumer whose session has expired may still be running.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { rejoinTimeoutMs } from '../../../base/kafka/closureIndex.ts';
import { isPracticeClientId } from '../../../base/kafka/practiceClientId.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ClientRequest, ResponseListener } from '../../broker/clusterObserver.ts';
import type { GroupSnapshot } from '../../broker/group/groupSnapshot.ts';
import type { ClientProcess } from '../../diagnosis/connections/clientProcess.ts';
import {
  type AbsentConsumer,
  type ConsumerEvidence,
  judgeConsumer,
  type StoppedMembers,
} from '../../diagnosis/connections/judgeConsumer.ts';
import { type MemberRequest, type MemberResponse, readMemberRequest } from './readMemberRequest.ts';

export interface ConsumerTrackerHost {
  /** Returns the real time, in milliseconds. */
  now(): number;
  hasMember(groupId: string, memberId: string): boolean;
  findTopicName(topicId: string): string | undefined;
  /** Returns true for a Java member that is replacing its connections, as it does after a long pause. */
  isReconnecting?(memberId: string): boolean;
  /** Queries the operating system, because an exit is reported only after up to a second. */
  isProcessRunning?(pid: number): boolean;
}

interface Consumer extends ConsumerEvidence {
  readonly groupId: string;
  readonly memberId: string;
  readonly clientId: string;
  instanceId: string | undefined;
  subscribedTopics: readonly string[];
  /** The topics of its last assignment that had partitions. Only these reveal the matches of a pattern. */
  assignedTopics: readonly string[];
  readonly joinedAt: number;
  activeAt: number;
  /** True while it waits for a response, for example during a rebalance. */
  isWaiting: boolean;
  /** True if it has replaced a consumer, or was loaded from the log. It then replaces no other one. */
  isAccountedFor: boolean;
}

const maxConsumers = 10_000;
/** The session timeout of KafkaJS, which can send no heartbeat while it handles or retries a message. */
const maxHeartbeatGapMs = 30_000;
/** The results with which a coordinator confirms a member ID. */
const acceptingCodes: ReadonlySet<number | undefined> = new Set([
  errorCodes.NONE,
  errorCodes.MEMBER_ID_REQUIRED,
  errorCodes.REBALANCE_IN_PROGRESS,
]);

export class ConsumerTracker {
  readonly #host: ConsumerTrackerHost;
  /** The running and stopped consumers, by group and member ID. */
  readonly #consumers = new BoundedMap<string, Consumer>(maxConsumers);
  /** The consumers that were running at their last judgement, so that stopped ones cost no time. */
  readonly #running = new BoundedMap<string, Consumer>(maxConsumers);
  readonly #byConnection = new WeakMap<object, Set<Consumer>>();
  /** The value is true if a broker has closed the connection. */
  readonly #closed = new WeakMap<object, boolean>();
  readonly #processes = new WeakMap<object, ClientProcess>();
  readonly #exited = new WeakSet<ClientProcess>();

  constructor(host: ConsumerTrackerHost) {
    this.#host = host;
  }

  onRequest(request: ClientRequest): ResponseListener | undefined {
    const member = readMemberRequest(request);
    if (member === undefined) return undefined;
    const known = this.#consumers.get(toKey(member));
    // An administrator can name a member. That is no evidence about its consumer.
    if (known !== undefined && known.clientId !== request.clientId) return undefined;
    if (known !== undefined) {
      this.#addActivity(known, request.connection);
      known.isWaiting = true;
      known.hasStopped ||= member.isLeaving;
    }
    return (response) => this.#onResponse(request, member, response);
  }

  onConnectionClosed(connection: object, isClosedByBroker: boolean): void {
    this.#closed.set(connection, isClosedByBroker);
    for (const consumer of this.#byConnection.get(connection) ?? []) {
      consumer.connections.delete(connection);
      consumer.isWaiting = false;
      consumer.closedAt = this.#host.now();
      if (isClosedByBroker) consumer.interruptedAt = consumer.closedAt;
    }
    this.#byConnection.delete(connection);
  }

  /** A consumer cannot return while its group has no coordinator, so its time starts again. */
  onGroupLoaded({ groupId, members }: GroupSnapshot): void {
    for (const { memberId, clientId, instanceId, subscription, assignment } of members) {
      const known = this.#consumers.get(toKey({ groupId, memberId }));
      if (known !== undefined && known.interruptedAt === undefined) continue;
      const consumer = known ?? this.#add(groupId, memberId, clientId);
      consumer.instanceId = instanceId;
      consumer.subscribedTopics = subscription;
      consumer.assignedTopics = [...new Set(assignment.map(({ topic }) => topic))];
      consumer.interruptedAt = this.#host.now();
      consumer.isAccountedFor = true;
      this.#running.set(toKey(consumer), consumer);
    }
  }

  /** @param process the same object for all connections of a process */
  onProcessFound(connection: object | undefined, process: ClientProcess): void {
    if (connection === undefined) return;
    this.#processes.set(connection, process);
    for (const consumer of this.#byConnection.get(connection) ?? []) {
      consumer.process = process;
      this.#replacePredecessor(consumer);
    }
  }

  onProcessExited(process: ClientProcess): void {
    this.#exited.add(process);
  }

  /** Returns true if a running consumer sends its group requests on the connection. */
  hasConsumer(connection: object): boolean {
    return [...(this.#byConnection.get(connection) ?? [])].some(({ hasStopped }) => !hasStopped);
  }

  /** Returns the groups with a running consumer whose connection is open. */
  listConnectedGroupIds(): Set<string> {
    const connected = this.#listRunning().filter(({ connections }) => connections.size > 0);
    return new Set(connected.map(({ groupId }) => groupId));
  }

  /** A member that is missing from the result is running. */
  judgeGroup(groupId: string): StoppedMembers {
    const memberIds: string[] = [];
    const absent: AbsentConsumer[] = [];
    for (const consumer of this.#consumers.values()) {
      if (consumer.groupId !== groupId) continue;
      const { memberId, clientId, process, connections } = consumer;
      if (
        process !== undefined &&
        connections.size === 0 &&
        this.#host.isProcessRunning?.(process.pid) === false
      )
        consumer.hasStopped = true;
      const verdict = this.#judge(consumer);
      if (verdict === undefined) {
        if (this.#host.hasMember(groupId, memberId)) memberIds.push(memberId);
      } else if (!this.#isActiveMember(consumer)) {
        absent.push({ memberId, clientId, process, topics: listTopics(consumer), ...verdict });
      }
    }
    const rejoinWaitMs = Math.max(0, ...absent.map(({ waitMs = rejoinTimeoutMs }) => waitMs));
    return { memberIds, absent, rejoinWaitMs };
  }

  /** The declaration ends when the coordinator accepts another request of the consumer. */
  declareStopped(groupId: string, memberId: string): void {
    const consumer = this.#consumers.get(toKey({ groupId, memberId }));
    if (consumer !== undefined && !this.#isActiveMember(consumer)) consumer.hasStopped = true;
  }

  #judge(consumer: Consumer): ReturnType<typeof judgeConsumer> {
    const { groupId, memberId, clientId, process } = consumer;
    // A practice consumer only imitates a crash, and does not return.
    if (isPracticeClientId(clientId) && !this.#host.hasMember(groupId, memberId)) return undefined;
    return judgeConsumer(consumer, {
      now: this.#host.now(),
      hasExited: process !== undefined && this.#exited.has(process),
      isReconnecting: () => this.#host.isReconnecting?.(memberId) === true,
    });
  }

  #isActiveMember({ groupId, memberId, connections, isWaiting, activeAt }: Consumer): boolean {
    const isSilent = !isWaiting && this.#host.now() - activeAt > maxHeartbeatGapMs;
    return connections.size > 0 && !isSilent && this.#host.hasMember(groupId, memberId);
  }

  #listRunning(): readonly Consumer[] {
    for (const [key, consumer] of this.#running)
      if (this.#judge(consumer) === undefined) this.#running.delete(key);
    return [...this.#running.values()];
  }

  #onResponse(
    { connection, clientId }: ClientRequest,
    member: MemberRequest,
    response: MemberResponse,
  ): void {
    const { groupId, instanceId, topics, isLeaving } = member;
    const memberId = response.memberId || member.memberId;
    const known = this.#consumers.get(toKey({ groupId, memberId }));
    if (known !== undefined) known.isWaiting = false;
    if (memberId === '' || !acceptingCodes.has(response.errorCode)) return;
    const consumer = known ?? this.#add(groupId, memberId, clientId);
    consumer.hasStopped = isLeaving;
    consumer.instanceId ??= instanceId;
    if (topics !== undefined) consumer.subscribedTopics = topics;
    const assigned = response.assignment?.topicPartitions ?? [];
    if (assigned.length > 0)
      consumer.assignedTopics = assigned.flatMap(({ topicId }) => this.#host.findTopicName(topicId) ?? []);
    const isClosedByBroker = this.#closed.get(connection);
    if (isClosedByBroker === undefined) this.#addActivity(consumer, connection);
    else if (known === undefined && isClosedByBroker) consumer.interruptedAt = this.#host.now();
    if (known === undefined) this.#replacePredecessor(consumer);
  }

  #add(groupId: string, memberId: string, clientId: string): Consumer {
    const now = this.#host.now();
    const consumer: Consumer = {
      groupId,
      memberId,
      clientId,
      instanceId: undefined,
      subscribedTopics: [],
      assignedTopics: [],
      joinedAt: now,
      activeAt: now,
      isWaiting: false,
      isAccountedFor: false,
      hasStopped: false,
      connections: new Set(),
      closedAt: now,
      interruptedAt: undefined,
      process: undefined,
    };
    this.#consumers.set(toKey(consumer), consumer);
    return consumer;
  }

  #addActivity(consumer: Consumer, connection: object): void {
    consumer.activeAt = this.#host.now();
    consumer.interruptedAt = undefined;
    consumer.process ??= this.#processes.get(connection);
    consumer.connections.add(connection);
    this.#byConnection.set(connection, (this.#byConnection.get(connection) ?? new Set()).add(consumer));
    // At the limit, the maps drop the consumer that has been silent for the longest time.
    this.#consumers.set(toKey(consumer), consumer);
    this.#running.set(toKey(consumer), consumer);
  }

  /** The instances of an application share a client ID, so each new member replaces only one consumer. */
  #replacePredecessor(successor: Consumer): void {
    if (successor.isAccountedFor) return;
    const others = this.#listRunning().filter(
      (other) => other.groupId === successor.groupId && other !== successor,
    );
    const predecessor =
      others.find((other) => isSameConsumer(other, successor)) ??
      others.find((other) => this.#mayHaveRejoinedAs(other, successor));
    if (predecessor === undefined) return;
    successor.isAccountedFor = true;
    predecessor.hasStopped = true;
    for (const connection of predecessor.connections) this.#byConnection.get(connection)?.delete(predecessor);
    predecessor.connections.clear();
  }

  /** A consumer that has lost its membership gets a new member ID, often on a new connection. */
  #mayHaveRejoinedAs(consumer: Consumer, successor: Consumer): boolean {
    const { groupId, memberId, clientId, process, connections, activeAt } = consumer;
    if (clientId !== successor.clientId || activeAt > successor.joinedAt) return false;
    if (process === undefined) return connections.size === 0;
    return (
      process === successor.process && (connections.size === 0 || !this.#host.hasMember(groupId, memberId))
    );
  }
}

function isSameConsumer({ instanceId, connections, clientId }: Consumer, successor: Consumer): boolean {
  if (instanceId !== undefined) return instanceId === successor.instanceId;
  return clientId === successor.clientId && [...connections].some((item) => successor.connections.has(item));
}

function listTopics({ subscribedTopics, assignedTopics }: Consumer): readonly string[] {
  return [...new Set([...subscribedTopics, ...assignedTopics])];
}

function toKey({ groupId, memberId }: Pick<Consumer, 'groupId' | 'memberId'>): string {
  return `${groupId.length} ${groupId} ${memberId}`;
}
