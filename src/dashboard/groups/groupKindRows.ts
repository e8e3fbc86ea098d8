/** What only some kinds of groups have, as the panel shows it. Pure. */
import type { GroupDetail, GroupMember, TopicInfo } from '../../client/model.ts';
import type { ConsumerRow, SubtopologyRow } from '../panelProtocol.ts';

type KindOfRow = Pick<ConsumerRow, 'revoking' | 'pattern' | 'isClassic' | 'tasks' | 'endpoint'>;

/** @param topic in view */
export function kindOfMember(member: GroupMember, topic: string): KindOfRow {
  return {
    revoking: member.revoking?.find((one) => one.topic === topic)?.partitions ?? [],
    pattern: member.subscribedPattern ?? null,
    isClassic: member.isClassic ?? false,
    tasks: member.tasks ?? null,
    endpoint: member.endpoint ?? null,
  };
}

export function subtopologyRows(
  { topology = [] }: Pick<GroupDetail, 'topology'>,
  topics: readonly TopicInfo[],
): readonly SubtopologyRow[] {
  const names = new Set(topics.map(({ name }) => name));
  return topology.map((part) => ({
    ...part,
    missing: part.sourceTopics.filter((topic) => !names.has(topic)),
  }));
}
