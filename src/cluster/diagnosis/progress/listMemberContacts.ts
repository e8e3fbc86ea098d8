/** Lists the evidence for whether the consumers of a group are running. */
import type { ClientProcess } from '../connections/clientProcess.ts';
import type { Departure } from './memberIndex.ts';
import type { ProgressModel } from './progressModel.ts';

/** A current or former member of the group. */
export interface MemberContact {
  readonly memberId: string;
  readonly clientId: string;
  readonly process?: ClientProcess | undefined;
  /**
   * - `closing`: it has just closed its own connection, and may open another one.
   * - `interrupted`: a broker has closed its connection, which is no evidence about the client.
   */
  readonly state: 'connected' | 'closing' | 'interrupted' | 'stopped';
  readonly firstSeenAt: number;
  /** The time of its last request, or of the interruption. */
  readonly lastSeenAt: number;
}

/** A removal by an administrator counts as leaving, until the member's next request. */
const leaveCauses: ReadonlySet<Departure['cause']> = new Set(['left', 'poll-timeout', 'removed']);

export function listMemberContacts(
  { members, connections }: Pick<ProgressModel, 'members' | 'connections'>,
  groupId: string,
  now: number,
): readonly MemberContact[] {
  return Array.from(members.listMembers(groupId), (member): MemberContact => {
    const { memberId, client, connection, departure, firstSeenAt, activeAt } = member;
    const { clientId } = client;
    const process = connections.findMemberProcess(memberId);
    const contact = { memberId, clientId, process, firstSeenAt, lastSeenAt: activeAt };
    const hasExited = process !== undefined && connections.isRunning(process) === false;
    const hasLeft = departure !== undefined && leaveCauses.has(departure.cause) && departure.at >= activeAt;
    if (hasExited || hasLeft) return { ...contact, state: 'stopped' };
    const reason = members.findCloseReason(memberId, now);
    if (reason === undefined || reason === 'reconnect') return { ...contact, state: 'connected' };
    if (reason === 'broker')
      return { ...contact, state: 'interrupted', lastSeenAt: connection?.closedAt ?? activeAt };
    return { ...contact, state: members.isSilent(memberId, now) ? 'stopped' : 'closing' };
  });
}
