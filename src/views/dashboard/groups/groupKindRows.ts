/** Builds the parts of the Groups view that only some group types have. */
import type { GroupDetail, GroupMember, TopicInfo } from '../../../client/model.ts';
import type { ConsumerRow, SubtopologyRow } from '../dashboardProtocol.ts';

type TypeSpecificFields = Pick<ConsumerRow, 'revoking' | 'pattern' | 'isClassic' | 'tasks' | 'endpoint'>;

/** @param topic The topic that the view shows. */
export function getTypeSpecificFields(member: GroupMember, topic: string): TypeSpecificFields {
  return {
    revoking: member.revoking?.find((entry) => entry.topic === topic)?.partitions ?? [],
    pattern: member.subscribedPattern ?? null,
    isClassic: member.isClassic ?? false,
    tasks: member.tasks ?? null,
    endpoint: member.endpoint ?? null,
  };
}

export function buildSubtopologyRows(
  { topology = [] }: Pick<GroupDetail, 'topology'>,
  topics: readonly TopicInfo[],
): readonly SubtopologyRow[] {
  const names = new Set(topics.map(({ name }) => name));
  return topology.map((subtopology) => ({
    ...subtopology,
    missing: subtopology.sourceTopics.filter((topic) => !names.has(topic)),
  }));
}
