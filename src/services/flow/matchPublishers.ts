/** Assigns each publisher to a service of the workspace, to its group's node, or to a node of its own. */

import { addTo } from '../../base/collections/multimap.ts';
import {
  isDefaultClientId,
  isEddyClientId,
  removeNestJsPostfix,
} from '../../cluster/diagnosis/clientFamily.ts';
import type { DerivedTopic } from '../../formats/naming/derivedTopics.ts';
import type { CodeIndex, CodeService } from './codeIndex.ts';
import { findClientConnector } from './connectorIndex.ts';
import { selectOwner } from './evidence.ts';
import { eddyNodeId } from './flowIds.ts';
import type { FlowPublisher } from './flowInput.ts';
import { findOnly, findSimilarName, isToolId, type Owner, selectDeclaring, toOwner } from './owner.ts';
import { isKafkaTool, isToolProcess, parseProgram } from './program.ts';
import { isActive, listProcesses, type Subscription } from './subscriptions.ts';

/** Kafka Streams appends the process ID and the thread to the application ID or client ID. */
const streamsSuffix = /(?:-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})?-StreamThread-\d+.*$/;
/** Spring appends a number to a client ID, and the role and a number to the application's name. */
const springSuffixes = [/-\d+$/, /-(?:producer|admin)-\d+$/];

const eddyOwner: Owner = { id: eddyNodeId, name: 'Eddy', origin: 'client', isEddy: true };

/** Returns the services that declare a client ID, with or without the suffix of a framework. */
export function findDeclaringClient(code: CodeIndex, clientId: string): readonly CodeService[] {
  if (isSharedId(clientId) || code.byClientId.size === 0) return [];
  const ids = [...springSuffixes, streamsSuffix].map((suffix) => clientId.replace(suffix, ''));
  const declared = [clientId, removeNestJsPostfix(clientId), ...ids].find((id) => code.byClientId.has(id));
  return code.byClientId.get(declared ?? '') ?? [];
}

export class PublisherMatcher {
  readonly #code: CodeIndex;
  readonly #derived: ReadonlyMap<string, DerivedTopic>;
  readonly #byGroupId = new Map<string, Owner[]>();
  readonly #byMemberClientId = new Map<string, Owner[]>();
  readonly #byProcessId = new Map<number, Owner[]>();
  /** The services that have groups, all of which are stopped. */
  readonly #stopped = new Set<CodeService | undefined>();

  constructor(
    code: CodeIndex,
    derived: ReadonlyMap<string, DerivedTopic>,
    groups: ReadonlyMap<Subscription, Owner>,
  ) {
    this.#code = code;
    this.#derived = derived;
    for (const [subscription, owner] of groups) {
      const { group, members } = subscription;
      for (const { id } of listProcesses(subscription)) addTo(this.#byProcessId, id, owner);
      addTo(this.#byGroupId, group.groupId, owner);
      for (const { clientId } of members) addTo(this.#byMemberClientId, clientId, owner);
      this.#stopped.add(owner.service);
    }
    for (const [subscription, { service }] of groups)
      if (isActive(subscription)) this.#stopped.delete(service);
  }

  match(publishers: readonly FlowPublisher[]): ReadonlyMap<FlowPublisher, Owner> {
    const byId = new Map(publishers.map((publisher) => [publisher, this.#findOwner(publisher)]));
    const byTopic = Map.groupBy(publishers, ({ topic }) => topic);
    const byClientId = Map.groupBy(publishers, ({ clientId }) => clientId);
    const infer = (publisher: FlowPublisher): Owner | undefined => {
      const service = this.#findOnlyWriter(publisher, byClientId.get(publisher.clientId) ?? []);
      if (service === undefined) return undefined;
      // If the service publishes under its own ID, this is another program.
      const isTaken = byTopic.get(publisher.topic)?.some((other) => byId.get(other)?.service === service);
      return isTaken ? undefined : toOwner(service, 'sameTopics');
    };
    return new Map(
      publishers.map((publisher) => [
        publisher,
        byId.get(publisher) ?? infer(publisher) ?? toClientOwner(publisher),
      ]),
    );
  }

  /** A consumer without a group has the same evidence as a publisher: its client ID and its process. */
  matchReader(client: FlowPublisher): Owner {
    return this.#findOwner(client, 'reads') ?? toClientOwner(client);
  }

  #findOwner(publisher: FlowPublisher, direction: 'publishes' | 'reads' = 'publishes'): Owner | undefined {
    const { clientId, topic = '', transactionalId, process } = publisher;
    const assigned = this.#code.findAssigned({ kind: 'client', id: clientId, topic });
    const users = this.#code.findUsers(topic, direction);
    const declaring = findDeclaringClient(this.#code, clientId);
    if (assigned === undefined && declaring.length === 0 && isEddyClientId(clientId)) return eddyOwner;
    return selectOwner({
      assigned,
      connector: findClientConnector(clientId),
      process: process && this.#code.findRunning([process]),
      remembered: this.#findRemembered(publisher),
      declared:
        selectDeclaring(declaring, users, [{ kind: 'client', id: clientId }]) ??
        selectDeclaring(this.#findDeclaringTransaction(transactionalId), users),
      sibling: this.#findSibling(publisher),
      similar: declaring.length === 0 ? this.#findSimilar(publisher, direction) : undefined,
    });
  }

  #findRemembered({ clientId, topic, process }: FlowPublisher): CodeService | undefined {
    if (isSharedId(clientId)) return undefined;
    return this.#code.findRemembered({ kind: 'client', id: clientId, topic }, process ? [process] : []);
  }

  /** A chosen client ID is not merged by its process, because one process can run several services. */
  #findSibling({ clientId, process }: FlowPublisher): Owner | undefined {
    if (isToolId(clientId)) return undefined;
    if (isSharedId(clientId)) return process && findCommonOwner(this.#byProcessId.get(process.id));
    if (!streamsSuffix.test(clientId)) return findCommonOwner(this.#byMemberClientId.get(clientId));
    return findCommonOwner(this.#byGroupId.get(clientId.replace(streamsSuffix, '')));
  }

  #findSimilar({ clientId, topic = '' }: FlowPublisher, direction: 'publishes' | 'reads'): Owner | undefined {
    if (isSharedId(clientId) || isToolId(clientId)) return undefined;
    const name = clientId.replace(/-\d+$/, '');
    return findSimilarName(this.#code, name, this.#code.findPossibleUsers(topic, direction));
  }

  #findDeclaringTransaction(transactionalId: string | undefined): readonly CodeService[] {
    if (transactionalId === undefined) return [];
    return [...this.#code.services.values()].filter(({ ids }) =>
      ids?.transactionalIds.some((prefix) => transactionalId.startsWith(prefix)),
    );
  }

  /** @param siblings the publishers with the same client ID */
  #findOnlyWriter(publisher: FlowPublisher, siblings: readonly FlowPublisher[]): CodeService | undefined {
    const { clientId, topic, isConnected, process } = publisher;
    if (process !== undefined && isKafkaTool(process)) return undefined;
    if (topic === undefined || isToolId(clientId)) return undefined;
    const service = this.#findTopicWriter(topic);
    if (service === undefined) return undefined;
    if (isConnected && this.#stopped.has(service) && !isSharedId(clientId)) return undefined;
    if (isSharedId(clientId)) return service;
    // A chosen client ID belongs to one program, and a service that declares its own has no other.
    if ((service.ids?.clientIds.length ?? 0) > 0) return undefined;
    const isSame = siblings.every(
      (other) => other.topic === undefined || this.#findTopicWriter(other.topic) === service,
    );
    return isSame ? service : undefined;
  }

  #findTopicWriter(topic: string): CodeService | undefined {
    const writers = this.#code.findUsers(topic, 'publishes');
    const derived = this.#derived.get(topic);
    if (writers.length > 0 || derived === undefined) return findOnly(writers);
    // A framework publishes a failed message on behalf of the reader.
    return findOnly(this.#code.findUsers(derived.owner, 'reads'));
  }
}

export function isSharedId(clientId: string): boolean {
  return isDefaultClientId(clientId) && !streamsSuffix.test(clientId);
}

function findCommonOwner(owners: readonly Owner[] = []): Owner | undefined {
  const [first] = owners;
  return owners.every(({ id }) => id === first?.id) ? first : undefined;
}

/** Unrelated programs share a default client ID, so it gets one node per program, or else per topic. */
function toClientOwner({ clientId, topic = '', process }: FlowPublisher): Owner {
  if (isSharedId(clientId) && process !== undefined && !isToolProcess(process)) {
    const program = parseProgram(process);
    if (program?.name !== undefined)
      return { id: `program:${program.path}`, name: program.name, origin: 'client' };
  }
  const id = isSharedId(clientId) ? `client:${clientId}:${topic}` : `client:${clientId}`;
  return { id, name: clientId === '' ? 'client.id=""' : clientId, origin: 'client' };
}
