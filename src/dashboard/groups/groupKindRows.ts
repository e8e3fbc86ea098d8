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

/** Kafka removes members of the classic protocol, and of the new one those that are static. */
export function isRemovable({ type }: Pick<GroupDetail, 'type'>, member: GroupMember): boolean {
  if (type === 'consumer') return member.isClassic === true || member.groupInstanceId !== undefined;
  return type === undefined || type === 'classic';
}

/**
 * A thread of Kafka Streams is called application-UUID-StreamThread-1-consumer: within its group the beginning of the UUID tells the
 * instances apart.
 */
export function shortClientId(clientId: string): string {
  const [, instance = '', thread] = /^(.+)-Stream(Thread-\d+)-consumer$/.exec(clientId) ?? [];
  if (thread === undefined) return clientId;
  const [, uuid] = /(?:^|-)([0-9a-f]{4})[0-9a-f]{4}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.exec(instance) ?? [];
  return uuid === undefined ? `${instance}-${thread}` : `${uuid}…${thread}`;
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
