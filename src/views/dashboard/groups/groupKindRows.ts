/** Builds the parts of the Groups view that only some group types have. */
import type { GroupDetail, GroupMember, TopicInfo } from '../../../client/model.ts';
import type { ConsumerRow, SubtopologyRow } from '../dashboardProtocol.ts';

type TypeSpecificFields = Pick<ConsumerRow, 'revoking' | 'pattern' | 'isClassic' | 'tasks' | 'endpoint'>;

/** @param topics The topics that the view shows. */
export function getTypeSpecificFields(member: GroupMember, topics: ReadonlySet<string>): TypeSpecificFields {
  return {
    revoking:
      member.revoking?.filter(({ topic }) => topics.has(topic)).flatMap(({ partitions }) => partitions) ?? [],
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
