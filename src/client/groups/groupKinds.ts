/** Groups by the protocol that they speak, each described by a question of its own. */
import { consumerGroupDescribeApi } from '../../protocol/messages/consumerGroupDescribe.ts';
import { describeGroupsApi } from '../../protocol/messages/describeGroups.ts';
import { shareGroupDescribeApi } from '../../protocol/messages/shareGroupDescribe.ts';
import { streamsGroupDescribeApi } from '../../protocol/messages/streamsGroupDescribe.ts';
import type { Decoded } from '../../protocol/schema.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { Wire } from '../connection/wire.ts';
import type { GroupDetail, GroupMember } from '../model.ts';
import { decodeAssignment, decodeSubscription } from './consumerProtocol.ts';

export type GroupKind = NonNullable<GroupDetail['type']>;

export const groupKinds: readonly GroupKind[] = ['classic', 'consumer', 'share', 'streams'];

/** Of a name in ListGroups, which brokers before 3.8 do not tell. */
export function groupKind(name: string): GroupKind {
  return groupKinds.find((kind) => kind === name.toLowerCase()) ?? 'classic';
}

/** `memberType` in ConsumerGroupDescribe. */
const classicMemberType = 0;

type Described = Omit<GroupDetail, 'partitions'>;

/**
 * Whether a broker answers for a group. A group that is gone is described as `Dead` by some versions and by
 * an error in others.
 */
export type Serves = (group: { readonly errorCode: number; readonly groupId: string }) => boolean;

interface Question {
  readonly wire: Wire;
  /** The groups' coordinator. */
  readonly broker: BrokerAddress;
  readonly coordinator: number;
  readonly groupIds: readonly string[];
  readonly serves: Serves;
}

export const describers: Readonly<Record<GroupKind, (question: Question) => Promise<readonly Described[]>>> =
  {
    classic: describeClassic,
    consumer: describeConsumer,
    share: describeShare,
    streams: describeStreams,
  };

async function describeClassic({
  wire,
  broker,
  coordinator,
  groupIds,
  serves,
}: Question): Promise<readonly Described[]> {
  const response = await wire.request(describeGroupsApi, broker, { groups: groupIds });
  return response.groups.filter(serves).map((group) => ({
    groupId: group.groupId,
    state: group.groupState,
    protocolType: group.protocolType,
    protocol: group.protocolData,
    coordinator,
    type: 'classic',
    members: group.members.map((member) => classicMember(group.protocolType, member)),
  }));
}

type ClassicMember = Decoded<typeof describeGroupsApi.response>['groups'][number]['members'][number];

function classicMember(protocolType: string, member: ClassicMember): GroupMember {
  const readable = protocolType === 'consumer';
  return {
    memberId: member.memberId,
    clientId: member.clientId,
    host: plainHost(member.clientHost),
    assignment: readable ? decodeAssignment(member.memberAssignment) : [],
    groupInstanceId: member.groupInstanceId ?? undefined,
    subscribedTopics: readable ? decodeSubscription(member.memberMetadata) : undefined,
  };
}

async function describeConsumer({
  wire,
  broker,
  coordinator,
  groupIds,
  serves,
}: Question): Promise<readonly Described[]> {
  const response = await wire.request(consumerGroupDescribeApi, broker, { groupIds });
  return response.groups.filter(serves).map((group) =>
    newerGroup('consumer', coordinator, group, (member) => ({
      assignment: topicsOf(member.assignment),
      revoking: without(topicsOf(member.assignment), topicsOf(member.targetAssignment)),
      subscribedPattern: member.subscribedTopicRegex || undefined,
      isClassic: member.memberType === classicMemberType,
    })),
  );
}

async function describeShare({
  wire,
  broker,
  coordinator,
  groupIds,
  serves,
}: Question): Promise<readonly Described[]> {
  const body = { groupIds, includeAuthorizedOperations: false };
  const response = await wire.request(shareGroupDescribeApi, broker, body);
  return response.groups
    .filter(serves)
    .map((group) =>
      newerGroup('share', coordinator, group, ({ assignment }) => ({ assignment: topicsOf(assignment) })),
    );
}

async function describeStreams({
  wire,
  broker,
  coordinator,
  groupIds,
  serves,
}: Question): Promise<readonly Described[]> {
  const body = { groupIds, includeAuthorizedOperations: false };
  const response = await wire.request(streamsGroupDescribeApi, broker, body);
  return response.groups.filter(serves).map((group) => ({
    ...newerGroup('streams', coordinator, group, (member) => streamsPart(group, member)),
    topology: group.topology?.subtopologies?.map((part) => ({
      id: part.subtopologyId,
      sourceTopics: part.sourceTopics,
      repartitionTopics: part.repartitionSourceTopics.map(({ name }) => name),
      changelogTopics: part.stateChangelogTopics.map(({ name }) => name),
    })),
  }));
}

/** What a member of every newer protocol tells of itself. */
interface NewerMember {
  readonly memberId: string;
  readonly clientId: string;
  readonly clientHost: string;
  readonly memberEpoch: number;
  readonly rackId: string | null;
  readonly instanceId?: string | null;
  readonly subscribedTopicNames?: readonly string[];
}

interface NewerGroup<Member> {
  readonly groupId: string;
  readonly groupState: string;
  readonly groupEpoch: number;
  readonly assignorName: string | null;
  readonly members: readonly Member[];
}

function newerGroup<Member extends NewerMember>(
  type: GroupKind,
  coordinator: number,
  group: NewerGroup<Member>,
  ownPart: (member: Member) => Pick<GroupMember, 'assignment'> & Partial<GroupMember>,
): Described {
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
      host: plainHost(member.clientHost),
      groupInstanceId: member.instanceId ?? undefined,
      subscribedTopics: member.subscribedTopicNames,
      rackId: member.rackId ?? undefined,
      epoch: member.memberEpoch,
      ...ownPart(member),
    })),
  };
}

function topicsOf({
  topicPartitions,
}: Decoded<typeof shareGroupDescribeApi.response>['groups'][number]['members'][number]['assignment']) {
  return topicPartitions.map(({ topicName: topic, partitions }) => ({ topic, partitions }));
}

/** What is in the first and not in the second. */
function without(
  assignment: GroupMember['assignment'],
  target: GroupMember['assignment'],
): GroupMember['assignment'] {
  return assignment.flatMap(({ topic, partitions }) => {
    const kept = target.find((one) => one.topic === topic)?.partitions ?? [];
    const left = partitions.filter((partition) => !kept.includes(partition));
    return left.length === 0 ? [] : [{ topic, partitions: left }];
  });
}

type StreamsGroup = Decoded<typeof streamsGroupDescribeApi.response>['groups'][number];

type StreamsMember = StreamsGroup['members'][number];

function streamsPart(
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

/** A task reads one partition of each topic that its part of the topology begins with. */
function partitionsOfTasks(
  { topology }: StreamsGroup,
  tasks: StreamsMember['assignment']['activeTasks'],
): GroupMember['assignment'] {
  return tasks.flatMap(({ subtopologyId, partitions }) => {
    const part = topology?.subtopologies?.find((one) => one.subtopologyId === subtopologyId);
    const inner = part?.repartitionSourceTopics.map(({ name }) => name) ?? [];
    return [...(part?.sourceTopics ?? []), ...inner].map((topic) => ({ topic, partitions }));
  });
}

/** Brokers print Java's `/127.0.0.1`. */
function plainHost(host: string): string {
  return host.startsWith('/') ? host.slice(1) : host;
}
