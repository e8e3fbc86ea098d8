/** The connectors and internal topics of Kafka Connect, as plain JSON data. */

export type ConnectTopicRole = 'config' | 'offsets' | 'status' | 'schemaHistory';

export interface WorkerTopic {
  readonly topic: string;
  readonly role: ConnectTopicRole;
  /** The topic's `cleanup.policy`, if it is known. */
  readonly cleanupPolicy?: string | undefined;
}

/** The last status that a worker has published. A worker that crashes leaves it unchanged. */
export interface ConnectStatus {
  /** Connect's name: `RUNNING`, `PAUSED`, `STOPPED`, `FAILED`, `RESTARTING` or `UNASSIGNED`. */
  readonly state: string;
  readonly workerId: string;
  /** The root cause of a failure, in one line and with masked credentials. */
  readonly cause?: string | undefined;
}

export interface TaskState extends ConnectStatus {
  readonly id: number;
}

/** The status is that of the connector itself, which stays `RUNNING` if its tasks fail. It can be unknown. */
export interface ConnectorState extends Partial<ConnectStatus> {
  readonly name: string;
  /** Identifies the Connect cluster. Two of them can have connectors with the same name. */
  readonly statusTopic: string;
  /** Sorted by ID. */
  readonly tasks: readonly TaskState[];
  /** The topics that a source has written or a sink has read (KIP-558), sorted. */
  readonly topics: readonly string[];
}

export interface ConnectState {
  /** Sorted by name. */
  readonly connectors: readonly ConnectorState[];
  readonly workerTopics: readonly WorkerTopic[];
  /** False if no worker of any Connect cluster is running. Undefined if that is unknown. */
  readonly hasWorker?: boolean | undefined;
}
