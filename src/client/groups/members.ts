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
 * Shortens the client ID of a Kafka Streams thread, such as `application-UUID-StreamThread-1-consumer`. The
 * first characters of the UUID are enough to distinguish the instances in a group.
 */
export function shortClientId(clientId: string): string {
  const [, instance = '', thread] = /^(.+)-Stream(Thread-\d+)-consumer$/.exec(clientId) ?? [];
  if (thread === undefined) return clientId;
  const [, uuid] = /(?:^|-)([0-9a-f]{4})[0-9a-f]{4}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.exec(instance) ?? [];
  return uuid === undefined ? `${instance}-${thread}` : `${uuid}…${thread}`;
}
