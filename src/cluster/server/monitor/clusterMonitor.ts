/**
 * Observes what clients do on the embedded cluster, and runs the diagnosis rules on it. It never modifies the
 * cluster.
 */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { errorStack } from '../../../base/errors.ts';
import { isOwnProcess } from '../../../base/process/processState.ts';
import type { RequestHeader } from '../../../formats/protocol/frames.ts';
import { apiVersionsApi } from '../../../formats/protocol/messages/apiVersions.ts';
import { metadataApi } from '../../../formats/protocol/messages/metadata.ts';
import type { Api } from '../../../formats/protocol/schema.ts';
import type {
  AppendedBatch,
  ClientConnection,
  ClientRequest,
  ResponseListener,
} from '../../broker/clusterObserver.ts';
import type { GroupEvent, OffsetChange } from '../../broker/group/groupEvents.ts';
import { type ClientFamily, getClientFamily } from '../../diagnosis/clientFamily.ts';
import type { ClientList, TopicPublisher } from '../../diagnosis/clientList.ts';
import { Diagnoser } from '../../diagnosis/diagnoser.ts';
import type {
  ClientActivity,
  HoldMode,
  ObservedClient,
  RequestSent,
  RequestUnsupported,
} from '../../diagnosis/events.ts';
import type { FailureOverview } from '../../diagnosis/history/deadLetterLinks.ts';
import type {
  MessageHistory,
  MessagePublisher,
  PartitionExceptions,
  PartitionSpans,
} from '../../diagnosis/history/messageHistory.ts';
import type { DiagnosisReport } from '../../diagnosis/report.ts';
import type { Finding, Rule } from '../../diagnosis/rule.ts';
import { rules } from '../../diagnosis/ruleTable.ts';
import type { MessagePosition } from '../control.ts';
import { ProcessTracker } from '../processes/processTracker.ts';
import { selectProcessSource } from '../processes/selectProcessSource.ts';
import { ChangeTracker } from './changeTracker.ts';
import { ClientRegistry } from './clientRegistry.ts';
import { ConnectMonitor } from './connectMonitor.ts';
import { DeadLetterIndex } from './deadLetterIndex.ts';
import { FetchIndex } from './fetchIndex.ts';
import { FindingHistory } from './findingHistory.ts';
import { FindingLogger } from './findingLogger.ts';
import { GroupMonitor } from './groupMonitor.ts';
import { LibraryRecognizer } from './libraryRecognizer.ts';
import type { MonitorHost } from './monitorHost.ts';
import { PublisherIndex } from './publisherIndex.ts';
import {
  type ActivitySink,
  listRemovedMembers,
  readRequest,
  readResponse,
  toRequestSent,
} from './readActivity.ts';
import { readClusterState } from './readClusterState.ts';
import { type HistorySource, listExceptions, readHistory } from './readHistory.ts';
import { StandaloneReaders } from './standaloneReaders.ts';

const evaluationIntervalMs = 1_000;
/** The time that clients get to recover after a fault or a broker failure. */
const recoveryMs = 5_000;
const maxClientIds = 10_000;

export class ClusterMonitor {
  readonly groups: GroupMonitor;
  readonly changes: ChangeTracker;
  readonly history = new FindingHistory();
  readonly #host: MonitorHost;
  readonly #rules: readonly Rule[];
  readonly #deadLetters: DeadLetterIndex;
  readonly #connect: ConnectMonitor;
  readonly #fetches = new FetchIndex();
  readonly #publishers = new PublisherIndex();
  /** The open connections that have sent a request after ApiVersions. */
  readonly #clients = new Map<object, ObservedClient>();
  /** The inverse of `#clients`. The diagnosis retains closed clients, which must not retain their sockets. */
  readonly #connections = new Map<ObservedClient, ClientConnection>();
  readonly #processes = new ProcessTracker({
    source: selectProcessSource(),
    isRunning: isOwnProcess,
    needsDebuggers: () => this.#host.holds?.holdsDebuggedProcesses === true,
    now: () => this.#host.now(),
    emit: (activity) => {
      this.#emit(activity);
      this.#host.holds?.observe(activity, (client) => this.#connections.get(client));
      if (activity.type === 'processFound')
        this.groups.consumers.onProcessFound(this.#connections.get(activity.client), activity.process);
    },
    log: (message) => this.#host.log(message),
  });
  readonly #registry = new ClientRegistry({
    findProcess: (connectionId) => this.groups.connections.findProcess(connectionId),
    listFetchedTopics: (connection) => this.#listFetchedTopics(connection),
    listTopicNames: () => this.#host.inspector.listTopics().map(({ name }) => name),
  });
  readonly #findingLogger = new FindingLogger((message) => this.#host.log(message));
  readonly #recognizer = new LibraryRecognizer();
  readonly #families = new BoundedMap<string, ClientFamily>(maxClientIds);
  /** The APIs with a `requestSent` event. An event for every request would slow the brokers down. */
  readonly #watchedApis = new Set<Api>([metadataApi]);
  readonly #sink: ActivitySink = {
    getTopicName: (name, id) => name || (id && this.#host.inspector.findTopicName(id)) || '',
    now: () => this.#host.now(),
    emit: (activity) => this.#emit(activity),
  };
  readonly #timer = setInterval(() => this.#tick(), evaluationIntervalMs).unref();
  #connectionCount = 0;
  /** Undefined while the diagnosis is paused. */
  #diagnoser: Diagnoser | undefined;
  #latest: { readonly at: number; readonly findings: readonly Finding[] } | undefined;
  #holdMode: HoldMode = 'off';
  #pausedUntil = 0;
  #hasNewActivity = false;

  constructor(host: MonitorHost) {
    this.#host = host;
    this.#connect = new ConnectMonitor({
      inspector: host.inspector,
      publishers: this.#publishers,
      clients: this.#clients,
      listFetchedTopics: (connection) => this.#listFetchedTopics(connection),
    });
    this.#rules = rules.filter(({ id }) => !host.disabledRules.includes(id));
    this.groups = new GroupMonitor({
      inspector: host.inspector,
      hasSeedFiles: host.hasSeedFiles,
      fetches: this.#fetches,
      now: () => host.now(),
      getFamily: (clientId) => this.#getFamily(clientId),
    });
    this.#deadLetters = new DeadLetterIndex(host.inspector, this.groups);
    this.changes = new ChangeTracker(host, this.groups);
    this.restart();
  }

  /** Evaluates the rules now. */
  diagnose(): DiagnosisReport {
    const findings = this.#evaluate();
    const stalls = this.#diagnoser?.stalls;
    const connect = this.#connect.state;
    return { findings, stalls, connect, unavailableRules: [], isPaused: this.#diagnoser === undefined };
  }

  listClients(): ClientList {
    return this.#registry.list(this.#host.now());
  }

  listPublishers(): readonly TopicPublisher[] {
    return this.#registry.listPublishers(this.#host.now()).map((publisher) => {
      const { process } = publisher;
      if (process === undefined) return publisher;
      return { ...publisher, process: { ...process, isRunning: this.groups.connections.isRunning(process) } };
    });
  }

  /** Returns the ID of the client that published the message, if it is known. */
  findPublisher(position: MessagePosition): string | undefined {
    return this.#publishers.find(position);
  }

  readHistory(partitions: readonly PartitionSpans[]): readonly MessageHistory[] {
    const source = this.#readHistorySource();
    const readers = this.readStandaloneReaders(source);
    return readHistory(source, partitions, this.#deadLetters.read(), {
      findPublisher: (position) => this.#describePublisher(position),
      listReaders: (topic) => readers.listRecords(topic),
    });
  }

  readStandaloneReaders(source = this.groups.readHistorySource()): StandaloneReaders {
    return new StandaloneReaders({
      ...source,
      now: this.#host.now(),
      connect: this.#connect.state,
      countFrom: (partition, offset) => this.groups.countFrom(partition, offset),
    });
  }

  listExceptions(topics: readonly string[]): readonly PartitionExceptions[] {
    return listExceptions(this.#readHistorySource(), topics, this.#deadLetters.read());
  }

  readFailures(): FailureOverview {
    return this.#deadLetters.read().describeFailures();
  }

  /** Discards what the rules have observed, because the messages or the clock have changed. */
  restart(): void {
    if (this.#host.now() < this.#pausedUntil) return;
    this.#diagnoser = new Diagnoser(this.#rules);
    if (this.#holdMode !== 'off') this.setHold(this.#holdMode);
    for (const hold of this.#host.holds?.list() ?? []) this.#diagnoser.observe(hold);
    this.groups.restartWaits();
  }

  setHold(mode: HoldMode): void {
    this.#holdMode = mode;
    this.#emit({ type: 'holdChanged', at: this.#host.now(), mode });
  }

  /** Stops the rules until clients have recovered. A fault makes a correct application look faulty. */
  pause(): void {
    this.#diagnoser = undefined;
    this.history.wasPaused = true;
    this.#pausedUntil = this.#host.now() + recoveryMs;
  }

  close(): void {
    clearInterval(this.#timer);
    this.#processes.close();
    this.groups.close();
  }

  onRequest(request: ClientRequest): ResponseListener | undefined {
    this.#recognizer.addRequest(request);
    // The library's name is known only after ApiVersions.
    if (request.api === apiVersionsApi) return undefined;
    const client = this.#clients.get(request.connection) ?? this.#addClient(request.connection);
    this.#fetches.addRequest(request, client);
    if (this.#watchedApis.has(request.api)) this.#notifyRules(toRequestSent(request, client));
    readRequest(request, client, this.#sink);
    return (response) => readResponse(request, response, client, this.#sink);
  }

  onUnsupported(connection: ClientConnection, header: RequestHeader, api: Api | undefined): void {
    const client = this.#clients.get(connection) ?? this.#addClient(connection);
    const { apiKey, apiVersion: version } = header;
    if (api !== undefined) this.#watchedApis.add(api);
    this.#notifyRules({ type: 'requestUnsupported', at: this.#host.now(), client, apiKey, version, api });
  }

  onConnectionClosed(connection: ClientConnection, isClosedByBroker = false): void {
    this.#fetches.removeConnection(connection);
    const client = this.#clients.get(connection);
    this.#clients.delete(connection);
    if (client === undefined) return;
    this.#connections.delete(client);
    this.#processes.removeConnection(client);
    const isBrokerDown = client.brokerId !== undefined && this.#host.isBrokerDown?.(client.brokerId);
    this.#emit({ type: 'disconnected', at: this.#host.now(), client, isClosedByBroker, isBrokerDown });
  }

  onBatchAppended(batch: AppendedBatch): void {
    const client = batch.connection && this.#clients.get(batch.connection);
    this.#publishers.add(batch, client?.connectionId);
    this.groups.deliveries.addAppend(batch);
    if (client?.family !== 'eddy') this.#deadLetters.addAppend(batch);
    this.#connect.onBatchAppended(batch.topic);
  }

  onOffsetChanged(change: OffsetChange): void {
    this.groups.deliveries.addCommit(change, change.groupId, change.offset, change.at);
  }

  onGroupEvent(event: GroupEvent): void {
    if (event.type === 'generation')
      this.groups.deliveries.handovers.addGeneration(event.groupId, event.memberIds);
    else if (event.type === 'removed') this.groups.removeGroup(event.groupId);
    this.#fetches.addGroupEvent(event);
    this.changes.onGroupEvent(event);
    for (const removal of listRemovedMembers(event)) this.#emit(removal);
  }

  onTopicAutoCreated(topic: string, clientId: string): void {
    this.#connect.onTopicAutoCreated(topic, clientId);
    if (this.#getFamily(clientId) !== 'eddy')
      this.#emit({ type: 'topicAutoCreated', at: this.#host.now(), topic, clientId });
  }

  onHoldChanged(activity: ClientActivity): void {
    this.#emit(activity);
  }

  onTopicDeleted(topic: string): void {
    this.groups.lag.recorder.deleteTopic(topic);
    this.#publishers.deleteTopic(topic);
    this.#emit({ type: 'topicDeleted', at: this.#host.now(), topic });
  }

  #listFetchedTopics(connection: object): readonly string[] {
    return this.#fetches
      .listTopics(connection)
      .map((topic) => this.#host.inspector.findTopicName(topic) ?? topic);
  }

  #describePublisher(position: MessagePosition): MessagePublisher {
    const publisher = this.findPublisher(position);
    const connectionId = this.#publishers.findConnectionId(position);
    if (connectionId === undefined) return { publisher };
    const publisherProcess = this.groups.connections.findProcess(connectionId);
    return publisherProcess === undefined ? { publisher } : { publisher, publisherProcess };
  }

  #readHistorySource(): HistorySource {
    const findings = this.#latest?.findings.filter(({ rule }) => rule === 'stuck-consumer') ?? [];
    const stuck = [...findings.map(({ subject }) => subject), ...this.groups.listStuckMessages()];
    return { ...this.groups.readHistorySource(), stuck };
  }

  #addClient(connection: ClientConnection): ObservedClient {
    const { clientId, software } = connection;
    const family = getClientFamily(clientId, software.name || this.#recognizer.getSoftwareName(clientId));
    const client = { connectionId: ++this.#connectionCount, clientId, family, brokerId: connection.brokerId };
    this.#clients.set(connection, client);
    this.#connections.set(client, connection);
    this.#registry.addConnection(client, connection, this.#host.now());
    this.#families.set(clientId, family);
    const ports = this.#host.findPorts?.(connection);
    if (ports !== undefined && family !== 'eddy') this.#processes.addConnection(client, ports);
    return client;
  }

  #getFamily(clientId: string): ClientFamily {
    return this.#families.get(clientId) ?? getClientFamily(clientId);
  }

  #emit(activity: ClientActivity): void {
    this.#registry.observe(activity);
    // Eddy's own clients report their errors themselves, and lessons make mistakes on purpose.
    const isOwn = 'client' in activity && activity.client.family === 'eddy';
    this.#hasNewActivity ||= !isOwn || activity.type === 'memberActive';
    try {
      this.groups.observe(activity);
      if (!isOwn) this.#diagnoser?.observe(activity);
    } catch (error) {
      this.#onRuleFailed(error);
    }
  }

  /** Bypasses the client list and the progress of groups, which would count it as a consumer's work. */
  #notifyRules(activity: RequestSent | RequestUnsupported): void {
    try {
      if (activity.client.family !== 'eddy') this.#diagnoser?.observe(activity);
    } catch (error) {
      this.#onRuleFailed(error);
    }
  }

  /** A defect in a rule must not stop the brokers. The pause discards the state of the rules. */
  #onRuleFailed(error: unknown): void {
    this.#host.log(`the diagnosis failed: ${errorStack(error)}`);
    this.pause();
  }

  #tick(): void {
    this.#processes.reportExits();
    this.#evaluateIfActive();
    try {
      this.groups.lag.tick(() => this.groups.update());
    } catch (error) {
      this.#onRuleFailed(error);
    }
  }

  /** An idle cluster is evaluated only on request. */
  #evaluateIfActive(): void {
    if (this.#findReusable() !== undefined) return;
    if (this.#hasNewActivity || this.#connect.isBehind || this.#diagnoser === undefined) this.#evaluate();
    this.#hasNewActivity = false;
  }

  #findReusable(): readonly Finding[] | undefined {
    if (this.#diagnoser === undefined || this.#latest === undefined) return undefined;
    return this.groups.canReuse(this.#latest.at) ? this.#latest.findings : undefined;
  }

  #evaluate(): readonly Finding[] {
    if (this.#host.isDisturbed()) this.pause();
    else if (this.#diagnoser === undefined) this.restart();
    const reusable = this.#findReusable();
    if (reusable !== undefined) return reusable;
    const sources = {
      inspector: this.#host.inspector,
      publishers: this.#publishers,
      hasSchema: this.#host.hasSchema,
      getFamily: (id: string) => this.#getFamily(id),
    };
    try {
      const { source, groups, consumers } = this.groups.update();
      const connect = this.#connect.update(groups);
      if (this.#diagnoser === undefined || this.#rules.length === 0) return [];
      const state = { ...readClusterState(sources, source, groups), connect };
      const findings = this.#diagnoser.evaluate(state, consumers);
      this.#latest = { at: source.now, findings };
      for (const finding of findings) this.history.add(finding);
      this.#findingLogger.update(findings);
      if (!this.#host.disabledRules.includes('stuck-consumer'))
        this.history.addStalls(this.#diagnoser.stalls);
      return findings;
    } catch (error) {
      this.#onRuleFailed(error);
      return [];
    }
  }
}
