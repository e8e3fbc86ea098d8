/** Describes groups of each type. Every group protocol has its own describe request. */
import { consumerGroupDescribeApi } from '../../formats/protocol/messages/consumerGroupDescribe.ts';
import { describeGroupsApi } from '../../formats/protocol/messages/describeGroups.ts';
import { shareGroupDescribeApi } from '../../formats/protocol/messages/shareGroupDescribe.ts';
import { streamsGroupDescribeApi } from '../../formats/protocol/messages/streamsGroupDescribe.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import type { GroupDetail, GroupMember } from '../model.ts';
import { decodeAssignment, decodeSubscription } from './consumerProtocol.ts';

export type GroupKind = NonNullable<GroupDetail['type']>;

export const groupKinds: readonly GroupKind[] = ['classic', 'consumer', 'share', 'streams'];

/** Parses the group type in a ListGroups response. Brokers before Kafka 3.8 omit it. */
export function parseGroupKind(name: string): GroupKind {
  return groupKinds.find((kind) => kind === name.toLowerCase()) ?? 'classic';
}

/** `memberType` in ConsumerGroupDescribe. */
const classicMemberType = 0;

type GroupDescription = Omit<GroupDetail, 'partitions'>;

/**
 * Returns true if a group in a response has no error. For a deleted group, some API versions return the state
 * `Dead`, and others return an error.
 */
export type GroupErrorCheck = (group: { readonly errorCode: number; readonly groupId: string }) => boolean;

interface DescribeGroupsQuery {
  readonly pool: ConnectionPool;
  /** The groups' coordinator. */
  readonly broker: BrokerAddress;
  readonly coordinator: number;
  readonly groupIds: readonly string[];
  readonly isDescribed: GroupErrorCheck;
}

export const groupDescribers: Readonly<
  Record<GroupKind, (query: DescribeGroupsQuery) => Promise<readonly GroupDescription[]>>
> = {
  classic: describeClassic,
  consumer: describeConsumer,
  share: describeShare,
  streams: describeStreams,
};

async function describeClassic({
  pool,
  broker,
  coordinator,
  groupIds,
  isDescribed,
}: DescribeGroupsQuery): Promise<readonly GroupDescription[]> {
  const response = await pool.request(describeGroupsApi, broker, { groups: groupIds });
  return response.groups.filter(isDescribed).map((group) => ({
    groupId: group.groupId,
    state: group.groupState,
    protocolType: group.protocolType,
    protocol: group.protocolData,
    coordinator,
    type: 'classic',
    members: group.members.map((member) => toClassicMember(group.protocolType, member)),
  }));
}

type DescribedClassicMember = Decoded<typeof describeGroupsApi.response>['groups'][number]['members'][number];

function toClassicMember(protocolType: string, member: DescribedClassicMember): GroupMember {
  const isConsumer = protocolType === 'consumer';
  return {
    memberId: member.memberId,
    clientId: member.clientId,
    host: stripHostSlash(member.clientHost),
    assignment: isConsumer ? decodeAssignment(member.memberAssignment) : [],
    groupInstanceId: member.groupInstanceId ?? undefined,
    subscribedTopics: isConsumer ? decodeSubscription(member.memberMetadata) : undefined,
  };
}

async function describeConsumer({
  pool,
  broker,
  coordinator,
  groupIds,
  isDescribed,
}: DescribeGroupsQuery): Promise<readonly GroupDescription[]> {
  const response = await pool.request(consumerGroupDescribeApi, broker, { groupIds });
  return response.groups.filter(isDescribed).map((group) =>
    toModernGroup('consumer', coordinator, group, (member) => ({
      assignment: toAssignment(member.assignment),
      revoking: subtractAssignment(toAssignment(member.assignment), toAssignment(member.targetAssignment)),
      subscribedPattern: member.subscribedTopicRegex || undefined,
      isClassic: member.memberType === classicMemberType,
    })),
  );
}

async function describeShare({
  pool,
  broker,
  coordinator,
  groupIds,
  isDescribed,
}: DescribeGroupsQuery): Promise<readonly GroupDescription[]> {
  const body = { groupIds, includeAuthorizedOperations: false };
  const response = await pool.request(shareGroupDescribeApi, broker, body);
  return response.groups.filter(isDescribed).map((group) =>
    toModernGroup('share', coordinator, group, ({ assignment }) => ({
      assignment: toAssignment(assignment),
    })),
  );
}

async function describeStreams({
  pool,
  broker,
  coordinator,
  groupIds,
  isDescribed,
}: DescribeGroupsQuery): Promise<readonly GroupDescription[]> {
  const body = { groupIds, includeAuthorizedOperations: false };
  const response = await pool.request(streamsGroupDescribeApi, broker, body);
  return response.groups.filter(isDescribed).map((group) => ({
    ...toModernGroup('streams', coordinator, group, (member) => streamsFields(group, member)),
    topology: group.topology?.subtopologies?.map((subtopology) => ({
      id: subtopology.subtopologyId,
      sourceTopics: subtopology.sourceTopics,
      repartitionTopics: subtopology.repartitionSourceTopics.map(({ name }) => name),
      changelogTopics: subtopology.stateChangelogTopics.map(({ name }) => name),
    })),
  }));
}

/** The member fields that the consumer, share and streams protocols have in common. */
interface ModernMember {
  readonly memberId: string;
  readonly clientId: string;
  readonly clientHost: string;
  readonly memberEpoch: number;
  readonly rackId: string | null;
  readonly instanceId?: string | null;
  readonly subscribedTopicNames?: readonly string[];
}

interface ModernGroup<Member> {
  readonly groupId: string;
  readonly groupState: string;
  readonly groupEpoch: number;
  readonly assignorName: string | null;
  readonly members: readonly Member[];
}

function toModernGroup<Member extends ModernMember>(
  type: GroupKind,
  coordinator: number,
  group: ModernGroup<Member>,
  protocolFields: (member: Member) => Pick<GroupMember, 'assignment'> & Partial<GroupMember>,
): GroupDescription {
  return {
    groupId: group.groupId,
    state: group.groupState,
    protocolType: type,
    protocol: group.assignorName ?? '',
    coordinator,
    type,
    epoch: group.groupEpoch,
    members: group.members.map((member) => ({
      memberId: member.memberId,
      clientId: member.clientId,
      host: stripHostSlash(member.clientHost),
      groupInstanceId: member.instanceId ?? undefined,
      subscribedTopics: member.subscribedTopicNames,
      rackId: member.rackId ?? undefined,
      epoch: member.memberEpoch,
      ...protocolFields(member),
    })),
  };
}

function toAssignment({
  topicPartitions,
}: Decoded<typeof shareGroupDescribeApi.response>['groups'][number]['members'][number]['assignment']) {
  return topicPartitions.map(({ topicName: topic, partitions }) => ({ topic, partitions }));
}

/** Returns the partitions that are in `assignment` but not in `target`. */
function subtractAssignment(
  assignment: GroupMember['assignment'],
  target: GroupMember['assignment'],
): GroupMember['assignment'] {
  return assignment.flatMap(({ topic, partitions }) => {
    const retained = target.find((candidate) => candidate.topic === topic)?.partitions ?? [];
    const remaining = partitions.filter((partition) => !retained.includes(partition));
    return remaining.length === 0 ? [] : [{ topic, partitions: remaining }];
  });
}

type StreamsGroup = Decoded<typeof streamsGroupDescribeApi.response>['groups'][number];

type StreamsMember = StreamsGroup['members'][number];

function streamsFields(
  group: StreamsGroup,
  { assignment, userEndpoint }: StreamsMember,
): Pick<GroupMember, 'assignment' | 'tasks' | 'endpoint'> {
  return {
    assignment: partitionsOfTasks(group, assignment.activeTasks),
    tasks: {
      active: taskNames(assignment.activeTasks),
      standby: taskNames(assignment.standbyTasks),
      warmup: taskNames(assignment.warmupTasks),
    },
    endpoint: userEndpoint === null ? undefined : `${userEndpoint.host}:${userEndpoint.port}`,
  };
}

function taskNames(tasks: StreamsMember['assignment']['activeTasks']): readonly string[] {
  return tasks.flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  );
}

/** A task reads one partition of each source topic of its subtopology. */
function partitionsOfTasks(
  { topology }: StreamsGroup,
  tasks: StreamsMember['assignment']['activeTasks'],
): GroupMember['assignment'] {
  return tasks.flatMap(({ subtopologyId, partitions }) => {
    const subtopology = topology?.subtopologies?.find(
      (candidate) => candidate.subtopologyId === subtopologyId,
    );
    const repartitionTopics = subtopology?.repartitionSourceTopics.map(({ name }) => name) ?? [];
    return [...(subtopology?.sourceTopics ?? []), ...repartitionTopics].map((topic) => ({
      topic,
      partitions,
    }));
  });
}

/** Brokers return hosts in Java's format, such as `/127.0.0.1`. */
function stripHostSlash(host: string): string {
  return host.startsWith('/') ? host.slice(1) : host;
}
