/**
 * Recognises the changelog topics of Quix Streams and Faust. Their members are assigned these topics to
 * restore their state, and never commit them, so the messages do not wait for the group.
 */
import { getClientLibrary } from '../clientFamily.ts';
import type { GroupState } from '../clusterState.ts';

export function isOwnChangelog({ groupId, members }: GroupState, topic: string): boolean {
  if (!topic.includes('changelog')) return false;
  if (topic.startsWith(`changelog__${groupId}--`)) return true;
  // An ordinary input topic can have a name like that of Faust.
  const isFaust = members.some(
    (member) =>
      getClientLibrary(member) === 'faust' || member.subscription.includes(`${groupId}-__assignor-__leader`),
  );
  return isFaust && topic.startsWith(`${groupId}-`) && topic.endsWith('-changelog');
}
