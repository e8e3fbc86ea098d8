/** The names of the programs behind groups, members and publishers, so that all views agree with Flow. */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import { addTo } from '../../base/collections/multimap.ts';
import type { Localizer } from '../../base/localizer.ts';
import { isEddyClientId } from '../../cluster/diagnosis/clientFamily.ts';
import { formatMember } from '../../cluster/diagnosis/clusterState.ts';
import type { ClientProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import type { GroupProgress, Progress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import type { Finding } from '../../cluster/diagnosis/rule.ts';
import { toPrefixedMemberId } from '../../cluster/diagnosis/toPrefixedMemberId.ts';
import { CodeIndex } from './codeIndex.ts';
import { findClientConnector } from './connectorIndex.ts';
import type { FlowGroup, FlowInput } from './flowInput.ts';
import { isSharedId } from './matchPublishers.ts';
import { omitWorkers } from './omitWorkers.ts';
import { findOnly } from './owner.ts';
import { findProgramName } from './program.ts';

interface NamedMember {
  readonly groupId: string;
  readonly clientId: string;
  readonly program: string | undefined;
  readonly process: ClientProcess | undefined;
}

interface GroupMembers {
  readonly groupId: string;
  readonly members: readonly { readonly memberId: string; readonly clientId: string }[];
  readonly progress?: GroupProgress | undefined;
}

const maxMembers = 5_000;
/** A rejected client is neither a member nor a publisher, so its ID could match another program. */
const rulesOfRejectedClients: ReadonlySet<string> = new Set(['rejected-requests', 'duplicate-instance-id']);

/** Only processes and the user's assignments count, because these views cannot mark a name as inferred. */
export class ProgramNames {
  /** By member ID. It retains former members for the timeline of their group. */
  readonly #members = new BoundedMap<string, NamedMember>(maxMembers);
  readonly #groups = new Map<string, string>();
  /** By topic and client ID. */
  readonly #publishers = new Map<string, string[]>();
  #memberRevision = 0;
  #revision = 0;

  /** Increases when any name may have changed. */
  get revision(): number {
    return this.#revision;
  }

  /** Increases when a member is added, or when its program or process changes. */
  get memberRevision(): number {
    return this.#memberRevision;
  }

  /** @param input undefined if the cluster reports no application */
  update(input: FlowInput | undefined): void {
    if (input !== undefined || this.#groups.size + this.#publishers.size > 0) this.#revision++;
    this.#groups.clear();
    this.#publishers.clear();
    if (input?.cluster === undefined) return;
    const code = new CodeIndex(omitWorkers(input));
    for (const group of input.cluster.groups) this.#addGroup(code, group);
    for (const { clientId, topic, process } of input.cluster.publishers ?? []) {
      if (topic === undefined) continue;
      const assigned = code.findAssigned({ kind: 'client', id: clientId, topic });
      const name = assigned?.name ?? findClientProgram(code, clientId, process) ?? clientId;
      addTo(this.#publishers, `${topic} ${clientId}`, name);
    }
  }

  /** Returns the service that runs the group, unless it has the group's name. */
  findGroup(groupId: string): string | undefined {
    return this.#groups.get(groupId);
  }

  findMember(memberId: string): string | undefined {
    return this.#members.get(memberId)?.program;
  }

  findProcess(memberId: string): ClientProcess | undefined {
    return this.#members.get(memberId)?.process;
  }

  /** Returns undefined if several programs have used the client ID in this group. */
  findGroupClient(groupId: string, clientId: string): string | undefined {
    const members = [...this.#members.values()].filter(
      (member) => member.groupId === groupId && member.clientId === clientId,
    );
    return findOnly([...new Set(members.map(({ program }) => program))]);
  }

  /** Returns the programs that publish with this client ID. An unknown program is named by the ID. */
  listPublishers(topic: string, clientId: string): readonly string[] {
    return [...new Set(this.#publishers.get(`${topic} ${clientId}`))].sort();
  }

  /** Returns the message of a finding, followed by its client's program if that has another name. */
  addToMessage(
    message: string,
    { rule, subject }: Pick<Finding, 'rule' | 'subject'>,
    l10n: Localizer,
  ): string {
    const { role, groupId, topic = '', clientId } = subject;
    if (clientId === undefined || rulesOfRejectedClients.has(rule)) return message;
    const program =
      role === 'consumer'
        ? this.findGroupClient(groupId ?? '', clientId)
        : findOnly(this.listPublishers(topic, clientId));
    if (program === undefined || program === (groupId ?? clientId)) return message;
    if (role === 'consumer') return `${message} ${l10n.t('The consumer runs in {0}.', program)}`;
    return `${message} ${l10n.t('Client {0} runs in {1}.', clientId, program)}`;
  }

  /** Returns the group with the `program` of itself and of its members, also in rebalance notes. */
  addPrograms<Group extends GroupMembers>(group: Group): Group {
    if (this.#members.size === 0 && this.#groups.size === 0) return group;
    const members = group.members.map((member) => ({ ...member, program: this.findMember(member.memberId) }));
    const progress = group.progress && {
      ...this.#nameAwaitedMember(group.progress, group),
      partitions: group.progress.partitions.map((partition) => this.#nameAwaitedMember(partition, group)),
    };
    return { ...group, members, progress, program: this.findGroup(group.groupId) };
  }

  /** The member ID remains, because it distinguishes the instances of one program. */
  #nameAwaitedMember<Item extends Progress>(progress: Item, { members }: GroupMembers): Item {
    const { fact } = progress;
    if (fact?.type !== 'rebalancing') return progress;
    const { memberId = '' } = members.find((member) => formatMember(member) === fact.member) ?? {};
    const program = this.findMember(memberId);
    if (program === undefined) return progress;
    return { ...progress, fact: { ...fact, member: `${program} (${memberId})` } };
  }

  #addGroup(code: CodeIndex, { groupId, members, processes = [] }: FlowGroup): void {
    const findAssigned = (topic: string | undefined) =>
      code.findAssigned({ kind: 'group', id: groupId, topic });
    const processesByMember = new Map(processes.map(({ memberId, process }) => [memberId, process]));
    for (const { memberId, clientId, assignment } of members) {
      // A practice consumer can join the group of an application.
      if (memberId === undefined || isEddyClientId(clientId)) continue;
      const assigned = findAssigned(assignment[0]?.topic);
      // Except in classic groups, the cluster's events and processes prefix a member ID with the client ID.
      const prefixedId = toPrefixedMemberId(memberId, clientId);
      const process = processesByMember.get(memberId) ?? processesByMember.get(prefixedId);
      const program = assigned?.name ?? findClientProgram(code, clientId, process);
      const member = { groupId, clientId, program, process };
      if (JSON.stringify(this.#members.get(memberId)) !== JSON.stringify(member)) this.#memberRevision++;
      for (const id of [memberId, prefixedId]) this.#members.set(id, member);
    }
    const service = findAssigned(undefined) ?? code.findRunning(processes.map(({ process }) => process));
    if (service !== undefined && service.name !== groupId) this.#groups.set(groupId, service.name);
  }
}

/** Names a program outside the workspace. A client ID that its author has chosen remains its name. */
export function findExternalName(clientId: string, process: ClientProcess): string | undefined {
  return isSharedId(clientId) ? findProgramName(process) : undefined;
}

function findClientProgram(
  code: CodeIndex,
  clientId: string,
  process: ClientProcess | undefined,
): string | undefined {
  if (process === undefined || findClientConnector(clientId) !== undefined) return undefined;
  return code.findRunning([process])?.name ?? findExternalName(clientId, process);
}
