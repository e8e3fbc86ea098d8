/**
 * Builds the state of Kafka Connect from the records of its status topics. The result depends only on the
 * order of the records of each key, so partitions can be read in any order.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { addTo } from '../../../base/collections/multimap.ts';
import {
  type ConnectRecord,
  parseStatusKey,
  readKeyText,
  readValueFields,
  type StatusKey,
} from './connectRecord.ts';
import type {
  ConnectorState,
  ConnectState,
  ConnectStatus,
  ConnectTopicRole,
  TaskState,
} from './connectState.ts';
import { readRootCause } from './readRootCause.ts';

interface StatusReport {
  readonly status: ConnectStatus;
  readonly generation: number;
}

interface Entry {
  readonly statusTopic: string;
  readonly key: StatusKey;
  /** Undefined for an active topic and for a deleted connector. */
  readonly report?: StatusReport;
}

const maxWorkerTopics = 1_000;
const maxEntries = 10_000;
const maxFieldLength = 255;

export class ConnectStore {
  readonly #roles = new BoundedMap<string, ConnectTopicRole>(maxWorkerTopics);
  readonly #statuses = new BoundedMap<string, Entry>(maxEntries);
  /** Has its own limit, so that a connector with many topics cannot displace a failure. */
  readonly #activeTopics = new BoundedMap<string, Entry>(maxEntries);
  #state: ConnectState | undefined;

  getRole(topic: string): ConnectTopicRole | undefined {
    return this.#roles.get(topic);
  }

  setRole(topic: string, role: ConnectTopicRole): void {
    if (this.#roles.get(topic) === role) return;
    this.#roles.set(topic, role);
    this.#state = undefined;
  }

  /** Applies a record of a status topic. Like a worker, it ignores a malformed record. */
  applyStatus(statusTopic: string, record: ConnectRecord): void {
    const keyText = readKeyText(record);
    const key = parseStatusKey(keyText);
    if (key === undefined) return;
    this.setRole(statusTopic, 'status');
    this.#state = undefined;

    const id = `${statusTopic} ${keyText}`;
    if (key.kind === 'topic') {
      if (record.value === null) this.#activeTopics.delete(id);
      else this.#activeTopics.set(id, { statusTopic, key });
    } else if (record.value === null) {
      // The tombstone of a connector is retained, because it also hides the tasks.
      if (key.kind === 'connector') this.#statuses.set(id, { statusTopic, key });
      else this.#statuses.delete(id);
    } else {
      const report = readReport(record);
      if (report === undefined || isStale(report, this.#statuses.get(id)?.report)) return;
      this.#statuses.set(id, { statusTopic, key, report });
    }
  }

  /** Discards the role and the records of a topic that was deleted or emptied. */
  deleteTopic(topic: string): void {
    if (!this.#roles.delete(topic)) return;
    this.#state = undefined;
    for (const entries of [this.#statuses, this.#activeTopics]) {
      for (const [id, { statusTopic }] of entries) if (statusTopic === topic) entries.delete(id);
    }
  }

  /** Returns the same object until the store changes, or undefined if no topic of Connect is known. */
  read(): ConnectState | undefined {
    if (this.#roles.size === 0) return undefined;
    this.#state ??= {
      connectors: this.#listConnectors(),
      workerTopics: [...this.#roles].map(([topic, role]) => ({ topic, role })),
    };
    return this.#state;
  }

  #listConnectors(): readonly ConnectorState[] {
    const byConnector = new Map<string, [Entry, ...Entry[]]>();
    for (const entry of [...this.#statuses.values(), ...this.#activeTopics.values()]) {
      const id = `${entry.key.connector} ${entry.statusTopic}`;
      addTo(byConnector, id, entry);
    }
    return [...byConnector]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([, entries]) => toConnector(entries) ?? []);
  }
}

function readReport(record: ConnectRecord): StatusReport | undefined {
  const { state, trace, worker_id: workerId, generation } = readValueFields(record);
  if (!isShortText(state) || !isShortText(workerId) || typeof generation !== 'number') return undefined;
  if (state !== 'FAILED' || typeof trace !== 'string') return { generation, status: { state, workerId } };
  return { generation, status: { state, workerId, cause: readRootCause(trace) } };
}

function isShortText(value: unknown): value is string {
  return typeof value === 'string' && value.length <= maxFieldLength;
}

/**
 * After a rebalance, the previous owner can report `UNASSIGNED` later than the new owner reports `RUNNING`.
 * Otherwise the last record counts, because the generation starts again when a group is created again.
 */
function isStale(next: StatusReport, current: StatusReport | undefined): boolean {
  if (next.status.state !== 'UNASSIGNED' || current?.status.state !== 'RUNNING') return false;
  return next.status.workerId !== current.status.workerId && next.generation <= current.generation;
}

/** Returns undefined for a deleted connector, whose active topics can remain in the status topic. */
function toConnector(entries: readonly [Entry, ...Entry[]]): ConnectorState | undefined {
  const tasks: TaskState[] = [];
  const topics: string[] = [];
  let status: ConnectStatus | undefined;
  for (const { key, report } of entries) {
    if (key.kind === 'topic') topics.push(key.topic);
    else if (report === undefined) return undefined;
    else if (key.kind === 'task') tasks.push({ id: key.task, ...report.status });
    else status = report.status;
  }
  if (status === undefined && tasks.length === 0) return undefined;
  const [{ key, statusTopic }] = entries;
  tasks.sort((a, b) => a.id - b.id);
  return { name: key.connector, statusTopic, ...status, tasks, topics: topics.sort() };
}
