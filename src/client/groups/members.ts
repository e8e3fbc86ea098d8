/** Helpers for group members that several views share. */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import { addTo } from '../../base/collections/multimap.ts';
import type { GroupDetail, GroupMember } from '../model.ts';

const maxNumberedMembers = 10_000;
/** By member ID, which contains a UUID. All views and dialogs of a process must show the same numbers. */
const memberNumbers = new BoundedMap<string, { readonly name: string; readonly number: number }>(
  maxNumberedMembers,
);

/** Returns true if an admin can remove the group's members. Share and streams groups do not allow it. */
export function hasRemovableMembers({ type = 'classic' }: Pick<GroupDetail, 'type'>): boolean {
  return type === 'classic' || type === 'consumer';
}

/** Returns the name under which the views show a member. */
export function getMemberName({ program, clientId, memberId }: GroupMember): string {
  return program ?? (shortClientId(clientId) || memberId);
}

/**
 * Maps member IDs to display names: the program or client ID, plus a number if several members share it. A
 * member keeps its number, and a new one gets the lowest free number.
 */
export function assignMemberNames(members: readonly GroupMember[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  const idsByName = new Map<string, string[]>();
  for (const member of members) addTo(idsByName, getMemberName(member), member.memberId);
  for (const [name, memberIds] of idsByName) {
    for (const [number, memberId] of assignNumbers(name, memberIds.sort())) {
      memberNumbers.set(memberId, { name, number });
      names.set(memberId, memberIds.length === 1 ? name : `${name} #${number}`);
    }
  }
  return names;
}

/** Returns the member ID for each number. */
function assignNumbers(name: string, memberIds: readonly string[]): ReadonlyMap<number, string> {
  const owners = new Map<number, string>();
  const newcomers: string[] = [];
  // A member's name changes when its program is identified. It must not displace a member with that name.
  const isRenamed = (memberId: string): number => Number(memberNumbers.get(memberId)?.name !== name);
  for (const memberId of memberIds.toSorted((a, b) => isRenamed(a) - isRenamed(b))) {
    const number = memberNumbers.get(memberId)?.number;
    if (number === undefined || owners.has(number)) newcomers.push(memberId);
    else owners.set(number, memberId);
  }
  let next = 1;
  for (const memberId of newcomers) {
    while (owners.has(next)) next++;
    owners.set(next, memberId);
  }
  return owners;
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
