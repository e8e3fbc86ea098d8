/** Helpers for group members that several views share. */
import type { GroupDetail, GroupMember } from '../model.ts';

/**
 * Returns true if an admin can remove the member. Kafka allows it for members that use the classic protocol,
 * and for static members that use the consumer protocol.
 */
export function isRemovable({ type }: Pick<GroupDetail, 'type'>, member: GroupMember): boolean {
  if (type === 'consumer') return member.isClassic === true || member.groupInstanceId !== undefined;
  return type === undefined || type === 'classic';
}

/** Returns the name under which the views show a member. */
export function getMemberName({ program, clientId, memberId }: GroupMember): string {
  return program ?? (shortClientId(clientId) || memberId);
}

/**
 * Maps member IDs to display names: the program or client ID, plus a number if several members share it.
 * Numbers follow the order of member IDs, so they are stable while the membership is unchanged.
 */
export function assignMemberNames(members: readonly GroupMember[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  const sorted = [...members].sort((a, b) => (a.memberId < b.memberId ? -1 : 1));
  for (const member of sorted) {
    const name = getMemberName(member);
    const duplicates = sorted.filter((other) => getMemberName(other) === name);
    names.set(member.memberId, duplicates.length === 1 ? name : `${name} #${duplicates.indexOf(member) + 1}`);
  }
  return names;
}

/**
 * Shortens the client ID of a Kafka Streams thread, such as `application-UUID-StreamThread-1-consumer`. The
 * first characters of the UUID are enough to distinguish the instances in a group.
 */
export function shortClientId(clientId: string): string {
  const [, instance = '', thread] = /^(.+)-Stream(Thread-\d+)-consumer$/.exec(clientId) ?? [];
  if (thread === undefined) return clientId;
  const [, uuid] = /(?:^|-)([0-9a-f]{4})[0-9a-f]{4}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.exec(instance) ?? [];
  return uuid === undefined ? `${instance}-${thread}` : `${uuid}…${thread}`;
}
