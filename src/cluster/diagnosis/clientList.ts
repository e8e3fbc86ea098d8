/** The clients that an Eddy cluster has observed. Times are in milliseconds since the epoch. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { ErrorName } from '../../formats/protocol/errors.ts';
import type { ClientFamily } from './clientFamily.ts';
import type { ClientProcess, MemberProcess, ObservedProcess } from './connections/clientProcess.ts';
import type { TopicReaderState } from './history/standaloneReader.ts';

export interface ClientList {
  /** Applications come first and Eddy's own clients last. Within each, connected clients come first. */
  readonly clients: readonly ClientSummary[];
  /** The number of clients beyond the limit of the list. */
  readonly omittedCount: number;
  /** True if a client other than Eddy has connected since the cluster started. Undefined if unknown. */
  readonly hasSeenApplication?: boolean;
}

/** All connections with the same client ID, library and version. They may belong to several processes. */
export interface ClientSummary {
  /** Empty if the client sends none. */
  readonly clientId: string;
  readonly family: ClientFamily;
  /** The name and version that the library reports (KIP-511). Empty if it reports none. */
  readonly library: string;
  readonly version: string;
  /** 0 for a client that has disconnected. */
  readonly connectionCount: number;
  /** The known processes of the open connections. Absent if there is none. */
  readonly processes?: readonly ConnectedProcess[];
  /** Sorted by topic. */
  readonly writes: readonly TopicWrites[];
  /** The topics that the client is fetching, sorted by name. */
  readonly reads: readonly string[];
  /** Set while a consumer without a group has started after offset 0, and has received no message. */
  readonly lateStart?: LateStart | undefined;
  /** The last error that is not a routine part of the protocol. */
  readonly lastError?: ClientError | undefined;
}

export interface ConnectedProcess extends ClientProcess {
  readonly connectionCount: number;
}

/** The batches that a client has sent to a topic, including retries and rejected batches. */
export interface TopicWrites {
  readonly topic: string;
  readonly messageCount: number;
  readonly batchCount: number;
  /** The size after compression. */
  readonly sizeBytes: number;
  /** The average of about the last five seconds. */
  readonly messagesPerSecond: number;
  /** The value in the last request. -1 for `all`. */
  readonly acks: number;
  readonly isIdempotent: boolean;
  readonly lastSentAt: number;
  /** See `TopicPublisher.isConnected`. Other processes can share the client's ID. */
  readonly isConnected: boolean;
}

export interface PublisherList {
  readonly publishers: readonly TopicPublisher[];
  /** Joins publishers with the consumers of their process. */
  readonly members: readonly MemberProcess[];
  /** The consumers without a group. */
  readonly readers: readonly TopicReaderState[];
}

/** One client and one topic to which it has sent messages. */
export interface TopicPublisher {
  readonly clientId: string;
  /** Each known process of a client ID has its own entry. */
  readonly process?: ObservedProcess;
  /** Undefined for a connected client whose open connections have not published. */
  readonly topic: string | undefined;
  /** Messages per second, as in `TopicWrites`. */
  readonly rate: number;
  /** The time of its latest batch, on the cluster's clock. */
  readonly lastSentAt?: number | undefined;
  /**
   * True while a connection that has published to this topic is open. Other processes with the same client ID
   * do not count, because many applications use their library's default ID.
   */
  readonly isConnected: boolean;
  /** The value in the last request. */
  readonly transactionalId?: string | undefined;
}

export interface LateStart extends TopicPartition {
  readonly offset: number;
}

export interface ClientError {
  readonly at: number;
  readonly api: string;
  readonly error: ErrorName;
  readonly topic?: string | undefined;
  readonly groupId?: string | undefined;
}
