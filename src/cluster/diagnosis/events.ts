/** The client activity that rules observe. Only an embedded cluster reports it. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { ErrorName } from '../../formats/protocol/errors.ts';
import type { Api } from '../../formats/protocol/schema.ts';
import type { ClientFamily } from './clientFamily.ts';
import type { ClientProcess } from './connections/clientProcess.ts';

/** One connection of an application. Most clients have several. */
export interface ObservedClient {
  readonly connectionId: number;
  readonly clientId: string;
  readonly family: ClientFamily;
  /** The broker that has accepted the connection. */
  readonly brokerId?: number | undefined;
}

interface ClientEvent {
  /** In milliseconds since the epoch. */
  readonly at: number;
  readonly client: ObservedClient;
}

export interface Disconnected extends ClientEvent {
  readonly type: 'disconnected';
  /** True if a broker or an injected fault has closed the connection. The client may still be running. */
  readonly isClosedByBroker?: boolean;
  /** True if the broker was stopped or killed. A running broker can also close a connection. */
  readonly isBrokerDown?: boolean | undefined;
}

/**
 * The owner of a connection is known. The event follows the first requests, and precedes `disconnected`.
 * There is no event for a forwarder, after a failed look-up, or if the look-up is turned off.
 */
interface ProcessFound extends ClientEvent {
  readonly type: 'processFound';
  readonly process: ClientProcess;
}

/** A process has ended. The event follows the `disconnected` events of its connections. */
interface ProcessExited {
  readonly type: 'processExited';
  readonly at: number;
  readonly process: ClientProcess;
}

/**
 * The first result of the debugger check of a process, or a change. It follows the first `processFound`.
 * Without this event, it is unknown whether the process has a debugger.
 */
interface DebuggerChanged {
  readonly type: 'debuggerChanged';
  readonly at: number;
  readonly process: ClientProcess;
  readonly mayHaveDebugger: boolean;
}

/** A client has sent a batch. If the broker rejects it, a `rejected` event follows. */
export interface BatchSent extends ClientEvent, TopicPartition {
  readonly type: 'batchSent';
  readonly messageCount: number;
  readonly sizeBytes: number;
  /** -1 for `all`. */
  readonly acks: number;
  /** -1 unless the producer is idempotent. */
  readonly producerId: number;
  readonly transactionalId?: string | undefined;
}

/** A consumer reads from `offset`. With a fetch session, a client reports only positions that changed. */
export interface Fetched extends ClientEvent, TopicPartition {
  readonly type: 'fetched';
  readonly offset: number;
  /** True with `isolation.level=read_committed`. */
  readonly readsCommitted?: boolean;
}

/** The broker has responded to a fetch. `at` is the time of the response. */
export interface FetchCompleted extends ClientEvent {
  readonly type: 'fetchCompleted';
  /** The partitions for which the response contains data. */
  readonly delivered: readonly DeliveredRange[];
}

/**
 * A fetch session (KIP-227) has started or ended. The start is reported only for clients that end
 * their sessions in `close()`.
 */
interface FetchSessionChanged extends ClientEvent {
  readonly type: 'fetchSessionChanged';
  readonly state: 'open' | 'closed';
}

export interface DeliveredRange extends TopicPartition {
  /** The offset after the last delivered batch. */
  readonly until: number;
  /** True if the client drops the response, so that the application does not receive these messages. */
  readonly isDiscarded?: boolean;
}

/** A member has sent a heartbeat, a commit or a SyncGroup request. It may no longer be in the group. */
export interface MemberActive extends ClientEvent {
  readonly type: 'memberActive';
  readonly groupId: string;
  readonly memberId: string;
  /** True for a member of a classic group that has a `group.instance.id`. */
  readonly isStatic?: boolean;
}

/** A member leaves, or an administrator removes it. During a rebalance, no `memberRemoved` follows. */
export interface LeaveSent extends ClientEvent, Pick<MemberRemoved, 'groupId' | 'memberId' | 'clientReason'> {
  readonly type: 'leaveSent';
}

/** A client has sent an offset commit, which can be part of a transaction. */
export interface CommitSent extends ClientEvent, TopicPartition {
  readonly type: 'commitSent';
  readonly groupId: string;
  readonly offset: number;
  /** True without a member ID and a transaction, as from an admin tool or with a manual assignment. */
  readonly isStandalone?: boolean;
}

/** A Kafka Streams application has joined a classic group. */
export interface StreamsJoined extends ClientEvent {
  readonly type: 'streamsJoined';
  readonly groupId: string;
  /** Its source topics and repartition topics. */
  readonly topics: readonly string[];
}

/** A client has read a group's offset, usually because the partition was assigned to it. */
export interface OffsetRead extends ClientEvent, TopicPartition {
  readonly type: 'offsetRead';
  readonly groupId: string;
  /** Undefined if the group has no committed offset. */
  readonly offset: number | undefined;
}

/** A response contained an error. Retriable errors are included. */
export interface Rejected extends ClientEvent {
  readonly type: 'rejected';
  readonly api: string;
  readonly error: ErrorName;
  readonly topic?: string | undefined;
  readonly groupId?: string | undefined;
  /** The `group.instance.id` of a group request. */
  readonly instanceId?: string | undefined;
  /** The flag of a Metadata request. Most producers set it. */
  readonly allowsTopicCreation?: boolean | undefined;
}

/** The broker closes a connection, because it does not support the API or the version of a request. */
export interface RequestUnsupported extends ClientEvent {
  readonly type: 'requestUnsupported';
  readonly apiKey: number;
  readonly version: number;
  /** Undefined if the broker supports no version of the API. */
  readonly api: Pick<Api, 'name' | 'minVersion' | 'maxVersion'> | undefined;
}

/** A supported request. Reported only for Metadata, and for the API of a `requestUnsupported`. */
export interface RequestSent extends ClientEvent {
  readonly type: 'requestSent';
  readonly api: string;
  /** The topics that a Metadata request names. */
  readonly topics: readonly string[];
}

export interface MemberRemoved {
  readonly type: 'memberRemoved';
  readonly at: number;
  readonly groupId: string;
  /** Starts with the client ID. */
  readonly memberId: string;
  readonly cause: 'left' | 'sessionTimeout' | 'rebalanceTimeout';
  /** The reason that the client sent when it left (KIP-800). */
  readonly clientReason?: string | undefined;
}

export interface TopicAutoCreated {
  readonly type: 'topicAutoCreated';
  readonly at: number;
  readonly topic: string;
  readonly clientId: string;
}

export interface TopicDeleted {
  readonly type: 'topicDeleted';
  readonly at: number;
  readonly topic: string;
}

/**
 * The reason why the brokers wait for silent clients.
 * - `debugger`: a debug session of the editor is paused.
 * - `always`: the user has requested it, for a debugger that Eddy cannot observe.
 */
export type HoldMode = 'debugger' | 'always' | 'off';

export interface HoldChanged {
  readonly type: 'holdChanged';
  readonly at: number;
  readonly mode: HoldMode;
}

/** The brokers wait for a process while it is silent, because it may have a debugger. It may be running. */
interface ProcessHoldChanged {
  readonly type: 'processHoldChanged';
  readonly at: number;
  readonly process: ClientProcess;
  readonly isHeld: boolean;
}

/** The user has held or released the members of a group that have this client ID. */
interface ConsumerHoldChanged {
  readonly type: 'consumerHoldChanged';
  readonly at: number;
  readonly groupId: string;
  readonly clientId: string;
  readonly isHeld: boolean;
}

export type ClientActivity =
  | ProcessHoldChanged
  | ConsumerHoldChanged
  | HoldChanged
  | Disconnected
  | ProcessFound
  | ProcessExited
  | DebuggerChanged
  | BatchSent
  | Fetched
  | FetchCompleted
  | FetchSessionChanged
  | MemberActive
  | LeaveSent
  | CommitSent
  | StreamsJoined
  | OffsetRead
  | Rejected
  | RequestUnsupported
  | RequestSent
  | MemberRemoved
  | TopicAutoCreated
  | TopicDeleted;
