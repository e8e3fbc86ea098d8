/** Joins the code of the workspace with the cluster's traffic into one graph of services and topics. */

import { addTo } from '../../base/collections/multimap.ts';
import {
  isReaderConnected,
  type TopicReaderState,
} from '../../cluster/diagnosis/history/standaloneReader.ts';
import {
  type DerivedTopic,
  findDerivedTopics,
  isDeadLetterName,
  isHiddenTopic,
} from '../../formats/naming/derivedTopics.ts';
import { CodeIndex, type Direction } from './codeIndex.ts';
import { ConnectorIndex } from './connectorIndex.ts';
import { findDeadLetterMismatches, findMismatches } from './findMismatches.ts';
import type { FlowEdge, FlowGraph, FlowProblem, FlowReading, FoldedTopic, TopicNode } from './flowGraph.ts';
import { compareIds, toEdgeId, toTopicNodeId } from './flowIds.ts';
import type { FlowCluster, FlowInput, FlowPublisher, FlowTopic } from './flowInput.ts';
import { markUnsubscribedEdges } from './markUnsubscribedEdges.ts';
import { matchGroups } from './matchGroups.ts';
import { PublisherMatcher } from './matchPublishers.ts';
import { listObservations, type MatchedTraffic } from './memory/listObservations.ts';
import { directionByKind, type LiveObservation } from './memory/observation.ts';
import { omitWorkers } from './omitWorkers.ts';
import { findOnly, isToolId, type Owner, toOwner } from './owner.ts';
import { placeDeadLetters } from './placeDeadLetters.ts';
import { placeFindings } from './placeFindings.ts';
import { isToolProcess } from './program.ts';
import { resolveEdges } from './resolveEdges.ts';
import { ServiceNodes } from './serviceNodes.ts';
import { listGroupTopics, listSubscriptions, type Subscription } from './subscriptions.ts';
import { compareEdgeReadings, compareReadings, toReading, withProblem } from './toReading.ts';
import { unfoldTopics } from './unfoldTopics.ts';

/** The result does not depend on the order of the input's lists, except for findings and readers. */
export function buildFlowGraph(input: FlowInput): FlowGraph {
  return new GraphBuilder(omitWorkers(input)).build();
}

/** Returns the part of the traffic that can be remembered. */
export function observeTraffic(input: FlowInput): readonly LiveObservation[] {
  return new GraphBuilder(omitWorkers(input)).observe();
}

type DraftEdge = FlowEdge & { readonly readings: FlowReading[] };

class GraphBuilder {
  readonly #cluster: FlowCluster | undefined;
  readonly #input: FlowInput;
  readonly #code: CodeIndex;
  readonly #clusterTopics: ReadonlyMap<string, FlowTopic>;
  readonly #topicNames: Set<string>;
  /** The topics of the cluster, the code and the subscriptions, without those of earlier traffic. */
  readonly #currentTopics: Set<string>;
  readonly #derived: Map<string, DerivedTopic>;
  readonly #connectors: ConnectorIndex;
  /** The internal topics of Connect that get no node. */
  readonly #workerTopics: Set<string>;
  readonly #services: ServiceNodes;
  readonly #edges = new Map<string, DraftEdge>();
  readonly #deniedEdgeIds = new Set<string>();
  readonly #readings: FlowReading[] = [];
  readonly #traffic: MatchedTraffic[] = [];

  constructor(input: FlowInput) {
    this.#cluster = input.cluster;
    this.#input = input;
    this.#code = new CodeIndex(input);
    const topics = (input.cluster?.topics ?? []).filter(({ name }) => !isHiddenTopic(name));
    this.#clusterTopics = new Map(topics.map((topic) => [topic.name, topic]));
    this.#currentTopics = new Set([...this.#clusterTopics.keys(), ...this.#code.topics]);
    this.#topicNames = new Set(this.#currentTopics);
    for (const { topic } of this.#code.processes.remembered) this.#topicNames.add(topic);
    const groupIds = (input.cluster?.groups ?? []).map(({ groupId }) => groupId);
    this.#derived = findDerivedTopics(
      this.#topicNames,
      new Set([...groupIds, ...this.#code.byGroupId.keys()]),
    );
    this.#connectors = new ConnectorIndex(input.cluster);
    this.#workerTopics = new Set(input.cluster?.connect?.workerTopics.map(({ topic }) => topic));
    this.#unfoldUsedTopics();
    this.#applyHeaderOwners();
    this.#services = new ServiceNodes(this.#code, input);
  }

  build(): FlowGraph {
    const pairs = [...findDeadLetterMismatches(this.#code, this.#cluster), ...this.#input.mismatches];
    this.#unfoldProblems(pairs);
    let groups = this.#matchGroups();
    while (unfoldTopics(this.#derived, this.#code, groups)) groups = this.#matchGroups();
    for (const [subscription, owner] of groups) this.#addSubscription(subscription, owner);
    this.#addConnectors();
    const publishers = (this.#cluster?.publishers ?? []).toSorted(comparePublishers);
    const matcher = new PublisherMatcher(this.#code, this.#derived, groups);
    for (const reader of this.#cluster?.readers ?? []) this.#addReader(reader, matcher);
    const clients = matcher.match(publishers);
    for (const [publisher, owner] of clients) this.#addPublisher(publisher, owner);
    this.#addRememberedEdges();
    this.#addCodeEdges();
    this.#addReplyEdges();
    const problems = placeFindings(this.#cluster?.findings ?? [], this.#readings, this.#derived);
    const mark = (unmarked: readonly FlowReading[]): FlowReading[] =>
      unmarked.map((reading) => withProblem(reading, problems.byReading.get(reading)));
    const readings = mark(this.#readings).sort(compareReadings);
    const edges = [...this.#edges.values()].map((edge) => ({
      ...edge,
      readings: mark(edge.readings).sort(compareEdgeReadings),
    }));
    const topics = this.#createTopicNodes(groups, problems.byTopic);
    const troubled = readings.filter(({ needsAttention }) => needsAttention);
    const services = this.#services
      .list(new Set(troubled.map(({ service }) => service)))
      .map((node) => this.#connectors.withStatus(node));
    const marked = resolveEdges(this.#code, edges, this.#deniedEdgeIds, services);
    const mismatches = findMismatches(pairs, marked.edges, services, this.#cluster);
    const markedTopics = topics.map((topic) => {
      const mismatchedWith = mismatches.get(topic.name);
      return mismatchedWith === undefined ? topic : { ...topic, mismatchedWith, needsAttention: true };
    });
    const markedServices = placeDeadLetters(
      marked.services,
      readings,
      this.#clusterTopics,
      this.#input.latestDeadLetters,
    );
    const traffic = { code: this.#code, cluster: this.#cluster, groups, publishers: clients };
    return {
      nodes: [...markedServices, ...markedTopics].sort((a, b) => compareIds(a.id, b.id)),
      edges: markUnsubscribedEdges(marked.edges, traffic).sort((a, b) => compareIds(a.id, b.id)),
      readings,
      otherProblems: problems.others,
      workerTopics: [...this.#workerTopics].sort().map((name) => this.#toFoldedTopic(name, 'connect')),
      publishersFrom: this.#cluster?.publishers === undefined ? 'code' : 'traffic',
    };
  }

  observe(): readonly LiveObservation[] {
    this.build();
    return listObservations(this.#input, this.#code, this.#traffic);
  }

  /** A topic that the code uses, or that another group reads, is not internal to Streams or Connect. */
  #unfoldUsedTopics(): void {
    const unfold = (topic: string, groupId?: string): void => {
      this.#workerTopics.delete(topic);
      const derived = this.#derived.get(topic);
      if (derived?.kind === 'streams' && derived.owner !== groupId) this.#derived.delete(topic);
    };
    for (const topic of this.#code.topics) unfold(topic);
    for (const group of this.#cluster?.groups ?? [])
      for (const topic of listGroupTopics(group)) unfold(topic, group.groupId);
  }

  /** Headers take precedence over the name, as in Messages. A topic with several owners has its own node. */
  #applyHeaderOwners(): void {
    const byName = new Map(this.#derived);
    const parents = new Set([...byName.values()].map(({ owner }) => owner));
    for (const { topic, owners = [] } of this.#input.latestDeadLetters ?? []) {
      if (owners.length === 0 || parents.has(topic) || !this.#topicNames.has(topic)) continue;
      const owner = findOnly([...new Set(owners.map((name) => byName.get(name)?.owner ?? name))]);
      const canFold = owner !== undefined && this.#topicNames.has(owner) && !isDeadLetterName(owner);
      if (canFold) this.#derived.set(topic, { kind: 'deadLetter', owner });
      else this.#derived.delete(topic);
    }
  }

  #matchGroups(): ReadonlyMap<Subscription, Owner> {
    return matchGroups(
      this.#code,
      this.#connectors,
      listSubscriptions(this.#cluster?.groups ?? [], this.#derived),
    );
  }

  /** A topic needs its own node to show a problem. The finding of a group is shown on the group's arrow. */
  #unfoldProblems(mismatches: FlowInput['mismatches']): void {
    const unfold = (topic: string): void => {
      this.#derived.delete(topic);
      this.#workerTopics.delete(topic);
    };
    for (const topic of mismatches.flat()) unfold(topic);
    for (const { name, outage } of this.#clusterTopics.values()) if (outage !== undefined) unfold(name);
    for (const { subject } of this.#cluster?.findings ?? [])
      if (subject.groupId === undefined && subject.topic !== undefined) unfold(subject.topic);
  }

  #addSubscription(subscription: Subscription, owner: Owner): void {
    const { topic } = subscription;
    this.#services.addSubscription(subscription, owner);
    const reading = toReading(subscription, owner.id);
    if (reading !== undefined) this.#readings.push(reading);
    if (!this.#hasNode(topic)) return;
    // A consumer can subscribe to a topic that does not exist.
    this.#topicNames.add(topic);
    this.#currentTopics.add(topic);
    this.#traffic.push({ source: subscription, topic, owner });
    const { readings } = this.#addEdge(owner, 'reads', topic, true);
    if (reading !== undefined) readings.push(reading);
  }

  #addPublisher(publisher: FlowPublisher, owner: Owner): void {
    const { topic } = publisher;
    const hasEdge = this.#hasNode(topic) && this.#clusterTopics.has(topic);
    this.#services.addPublisher(publisher, owner, hasEdge);
    if (!hasEdge) return;
    this.#traffic.push({ source: publisher, topic, owner });
    this.#addEdge(owner, 'publishes', topic, true);
  }

  #addReader(reader: TopicReaderState, matcher: PublisherMatcher): void {
    const { clientId, topic, process } = reader;
    if (!this.#hasNode(topic) || !this.#clusterTopics.has(topic)) return;
    const isConnected = isReaderConnected(reader);
    const isTool = isToolId(clientId) || (process !== undefined && isToolProcess(process));
    if (isTool && !isConnected) return;
    const client = { clientId, topic, process, isConnected, rate: 0 };
    const owner = matcher.matchReader(client);
    this.#services.addReader(client, owner);
    const edge = this.#addEdge(owner, 'reads', topic, true);
    this.#edges.set(edge.id, { ...edge, readers: [...(edge.readers ?? []), reader] });
  }

  #addConnectors(): void {
    for (const owner of this.#connectors.owners) {
      this.#services.addConnector(owner);
      const direction = this.#connectors.getDirection(owner.name);
      for (const topic of this.#connectors.listActiveTopics(owner.name))
        if (this.#hasNode(topic) && this.#clusterTopics.has(topic))
          this.#addEdge(owner, direction, topic, true);
    }
  }

  #addRememberedEdges(): void {
    for (const { service: name, kind, topic } of this.#code.processes.remembered) {
      const service = this.#code.services.get(name);
      if (service === undefined || !this.#hasNode(topic)) continue;
      this.#addEdge(toOwner(service), directionByKind[kind], topic, false);
    }
  }

  #addCodeEdges(): void {
    for (const service of this.#code.services.values()) {
      const owner = toOwner(service);
      const hasEdge = (direction: Direction, topic: string) =>
        this.#edges.has(toEdgeId(owner.id, direction, topic));
      for (const direction of ['publishes', 'reads', 'unknown'] as const) {
        for (const topic of service.topics[direction]) {
          const isResolved =
            direction === 'unknown' && (hasEdge('publishes', topic) || hasEdge('reads', topic));
          if (this.#hasNode(topic) && !isResolved) this.#addEdge(owner, direction, topic, false);
        }
      }
    }
  }

  /** Without this edge, a reply topic has no publisher, and it moves when the first reply is sent. */
  #addReplyEdges(): void {
    for (const topic of this.#topicNames) {
      if (!this.#code.isImplicitReply(topic) || !this.#hasNode(topic)) continue;
      const responder = findOnly(this.#code.findUsers(topic, 'publishes'));
      if (responder !== undefined) this.#addEdge(toOwner(responder), 'publishes', topic, false);
    }
  }

  /** Adds a candidate for `resolveEdges`. Returns the existing one, if there is one. */
  #addEdge(owner: Owner, direction: Direction, topic: string, isSeen: boolean): DraftEdge {
    const service = owner.id;
    const id = toEdgeId(service, direction, topic);
    const edge = this.#edges.get(id) ?? {
      id,
      service,
      topic: toTopicNodeId(topic),
      direction,
      isSeen,
      readings: [],
    };
    const isDenied = owner.service !== undefined && this.#code.isDenied(owner.service, direction, topic);
    if (isDenied) this.#deniedEdgeIds.add(id);
    this.#edges.set(id, edge);
    return edge;
  }

  #hasNode(topic: string | undefined): topic is string {
    return (
      topic !== undefined &&
      !isHiddenTopic(topic) &&
      !this.#derived.has(topic) &&
      !this.#workerTopics.has(topic)
    );
  }

  #createTopicNodes(
    groups: ReadonlyMap<Subscription, Owner>,
    problems: ReadonlyMap<string, FlowProblem>,
  ): readonly TopicNode[] {
    const groupOwners = new Map([...groups].map(([{ group }, owner]) => [group.groupId, owner]));
    const foldedByTopic = new Map<string, FoldedTopic[]>();
    for (const [name, { kind, owner }] of [...this.#derived].sort(([a], [b]) => compareIds(a, b))) {
      const folded = this.#toFoldedTopic(name, kind);
      if (kind !== 'streams') {
        addTo(foldedByTopic, owner, folded);
        continue;
      }
      const declaring = findOnly(this.#code.byGroupId.get(owner) ?? []);
      const application = groupOwners.get(owner) ?? (declaring && toOwner(declaring));
      if (application === undefined) this.#derived.delete(name);
      else this.#services.addFoldedTopic(application, folded);
    }
    const names = [...this.#topicNames].filter((name) => this.#hasNode(name));
    return names.map((name) =>
      this.#createTopicNode(name, foldedByTopic.get(name) ?? [], problems.get(name)),
    );
  }

  #toFoldedTopic(name: string, kind: FoldedTopic['kind']): FoldedTopic {
    const { messageCount, facts } = this.#clusterTopics.get(name) ?? {};
    return { name, kind, messageCount, facts };
  }

  #createTopicNode(
    name: string,
    foldedTopics: readonly FoldedTopic[],
    problem: FlowProblem | undefined,
  ): TopicNode {
    const { messageCount, rate, outage, facts } = this.#clusterTopics.get(name) ?? {};
    const isDeadLetter = isDeadLetterName(name);
    const hasFoldedDeadLetters = foldedTopics.some(
      (topic) => topic.kind === 'deadLetter' && (topic.messageCount ?? 0) > 0,
    );
    const hasDeadLetters = hasFoldedDeadLetters || (isDeadLetter && (messageCount ?? 0) > 0);
    const node: TopicNode = {
      type: 'topic',
      id: toTopicNodeId(name),
      name,
      state: this.#getState(name),
      messageCount,
      rate,
      facts,
      foldedTopics,
      needsAttention: hasDeadLetters || problem !== undefined || outage !== undefined,
      outage,
      isDeadLetter,
      problem,
    };
    return this.#currentTopics.has(name) ? node : { ...node, isOnlyRemembered: true };
  }

  #getState(topic: string): TopicNode['state'] {
    if (this.#cluster === undefined) return 'unknown';
    if (this.#clusterTopics.has(topic)) return 'exists';
    const { isDenied = () => false } = this.#cluster;
    if (isDenied(topic) === undefined) return 'unknown';
    return isDenied(topic) ? 'denied' : 'missing';
  }
}

/** A client's entry without a topic is last, because it only adds to a node that exists. */
function comparePublishers(a: FlowPublisher, b: FlowPublisher): number {
  return (
    Number(a.topic === undefined) - Number(b.topic === undefined) ||
    compareIds(a.clientId, b.clientId) ||
    compareIds(a.topic ?? '', b.topic ?? '') ||
    compareIds(a.transactionalId ?? '', b.transactionalId ?? '')
  );
}
