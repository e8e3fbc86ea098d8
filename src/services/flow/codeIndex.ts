/** Indexes how the services of the workspace use topics, and which IDs they declare. */

import {
  type Assignment,
  type AssignmentTarget,
  findAssignment,
} from '../../analysis/workspace/model/assignment.ts';
import { splitIdWords } from '../../analysis/workspace/model/idWords.ts';
import { serviceTopics } from '../../analysis/workspace/model/topicMap.ts';
import { addTo } from '../../base/collections/multimap.ts';
import type { ClientProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import { isHiddenTopic } from '../../formats/naming/derivedTopics.ts';
import { DenialIndex } from './denialIndex.ts';
import type { FlowEdge } from './flowGraph.ts';
import type { FlowInput, ServiceIds } from './flowInput.ts';
import { matchProcesses, type ProcessMatches } from './matchProcesses.ts';
import { directionByKind } from './memory/observation.ts';
import { type RecalledObservation, recallObservations } from './memory/recallObservations.ts';

export type Direction = FlowEdge['direction'];

export interface CodeService {
  readonly name: string;
  readonly words: readonly string[];
  readonly ids: ServiceIds | undefined;
  readonly topics: Readonly<Record<Direction, Set<string>>>;
  /** The directions in which the service uses a pattern, or a name that is only known at run time. */
  readonly unresolved: Set<Direction>;
}

/** NestJS sends the response to a request through the request's topic with this suffix. */
const replySuffix = '.reply';

export class CodeIndex {
  /** Only a service that publishes, reads, runs or has an assignment is included. */
  readonly services = new Map<string, CodeService>();
  readonly topics = new Set<string>();
  readonly byGroupId = new Map<string, CodeService[]>();
  readonly byClientId = new Map<string, CodeService[]>();
  /** The keys are the words of the name, joined by spaces. */
  readonly byWords = new Map<string, CodeService[]>();
  readonly processes: ProcessMatches;
  readonly #denials: DenialIndex;
  readonly #assignments: readonly Assignment[];
  /** Unresolved topics have the name ''. */
  readonly #users: Record<Direction, Map<string, CodeService[]>> = {
    publishes: new Map(),
    reads: new Map(),
    unknown: new Map(),
  };
  readonly #rememberedById = new Map<string, RecalledObservation[]>();
  readonly #ids: ReadonlyMap<string, ServiceIds>;

  constructor(input: FlowInput) {
    const { serviceIds, assignments } = input;
    this.#denials = new DenialIndex(input.denials);
    const remembered = recallObservations(input).filter(
      ({ service, kind, topic }) => !this.#denials.has(service, directionByKind[kind], topic),
    );
    this.processes = matchProcesses(input, remembered);
    const { locations } = this.processes;
    this.#ids = new Map(serviceIds.map((ids) => [ids.service, ids]));
    const uses = locations.filter(({ act, name }) => act !== 'named' && !isHiddenTopic(name));
    for (const { name, writers, readers, unknownDirection } of serviceTopics(uses)) {
      for (const service of writers) this.#addUse(service, name, 'publishes');
      for (const service of readers) this.#addUse(service, name, 'reads');
      for (const service of unknownDirection) this.#addUse(service, name, 'unknown');
    }
    this.#assignments = assignments;
    const names = [...assignments.map(({ service }) => service), ...this.processes.services.values()];
    for (const observation of this.processes.remembered) {
      names.push(observation.service);
      // Assignments and declared IDs are read from the files again, because they may have changed.
      if (observation.match === 'process') addTo(this.#rememberedById, observation.id, observation);
    }
    for (const service of names) if (!this.services.has(service)) this.#addService(service);
  }

  /** A denial applies to all programs of a service. */
  isDenied({ name }: CodeService, direction: Direction, topic: string): boolean {
    return this.#denials.has(this.processes.parents.get(name) ?? name, direction, topic);
  }

  findAssigned(target: AssignmentTarget): CodeService | undefined {
    const assignment = findAssignment(this.#assignments, target);
    return assignment && this.services.get(assignment.service);
  }

  /** Returns the service that the processes run, unless they run several. */
  findRunning(processes: readonly ClientProcess[]): CodeService | undefined {
    const [name, other] = new Set(processes.flatMap(({ id }) => this.processes.services.get(id) ?? []));
    return name === undefined || other !== undefined ? undefined : this.services.get(name);
  }

  /** Returns the earlier owner of an ID. The program of a current process is newer evidence. */
  findRemembered(
    { kind, id, topic }: AssignmentTarget,
    processes: readonly ClientProcess[],
  ): CodeService | undefined {
    if (processes.some(({ program }) => program !== undefined)) return undefined;
    const observations = (this.#rememberedById.get(id) ?? []).filter(
      (observation) => observation.kind === kind && (topic === undefined || observation.topic === topic),
    );
    const [name, other] = new Set(observations.map(({ service }) => service));
    return name === undefined || other !== undefined ? undefined : this.services.get(name);
  }

  findLastSeenAt(service: string, id: string): number | undefined {
    const own = this.#rememberedById.get(id)?.filter((observation) => observation.service === service) ?? [];
    return own.length === 0 ? undefined : Math.max(...own.map(({ seenAt }) => seenAt));
  }

  /** Returns true for the reply topic of a request. The code does not name such a topic. */
  isImplicitReply(topic: string): boolean {
    return topic.endsWith(replySuffix) && !this.topics.has(topic);
  }

  /** Returns the services that use the topic in this direction, or in an unknown one. */
  findUsers(topic: string, direction: 'publishes' | 'reads'): readonly CodeService[] {
    if (this.isImplicitReply(topic))
      return this.findUsers(
        topic.slice(0, -replySuffix.length),
        direction === 'reads' ? 'publishes' : 'reads',
      );
    return [...(this.#users[direction].get(topic) ?? []), ...(this.#users.unknown.get(topic) ?? [])];
  }

  /** Also returns the services whose unresolved topics may include the topic. */
  findPossibleUsers(topic: string, direction: 'publishes' | 'reads'): readonly CodeService[] {
    return [...new Set([...this.findUsers(topic, direction), ...this.findUsers('', direction)])];
  }

  #addUse(name: string, topic: string, direction: Direction): void {
    const service = this.services.get(name) ?? this.#addService(name);
    addTo(this.#users[direction], topic, service);
    if (topic === '') {
      service.unresolved.add(direction);
      return;
    }
    service.topics[direction].add(topic);
    this.topics.add(topic);
  }

  #addService(name: string): CodeService {
    const ids = this.#ids.get(name);
    const service: CodeService = {
      name,
      words: splitIdWords(name.slice(name.lastIndexOf('/') + 1)),
      ids,
      topics: { publishes: new Set(), reads: new Set(), unknown: new Set() },
      unresolved: new Set(),
    };
    this.services.set(name, service);
    for (const id of new Set(ids?.groupIds)) addTo(this.byGroupId, id, service);
    for (const id of new Set(ids?.clientIds)) addTo(this.byClientId, id, service);
    if (service.words.length > 0) addTo(this.byWords, service.words.join(' '), service);
    return service;
  }
}
