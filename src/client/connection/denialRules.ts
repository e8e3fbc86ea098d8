/**
 * Lists the permissions that Kafka checks for each reading request, and logs if they are missing. ListGroups
 * and a Metadata request for all topics need no rule, because Kafka filters them without logging.
 */
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { Permission } from '../errors.ts';

/** The fields that the rules use in a request, a response, or an item of their lists. */
export interface MessagePart {
  readonly name?: string | null;
  readonly topic?: string;
  readonly topicId?: string;
  readonly groupId?: string;
  readonly key?: string;
  readonly keyType?: number;
  readonly transactionalId?: string;
  readonly resourceType?: number;
  readonly resourceName?: string;
  readonly allowAutoTopicCreation?: boolean;
  readonly errorCode?: number;
  readonly partitions?: readonly PartitionPart[];
  readonly partitionIndexes?: readonly number[];
}

interface PartitionPart {
  readonly partition?: number;
  readonly partitionIndex?: number;
  readonly errorCode?: number;
}

export interface RequiredPermission extends Permission {
  /** Set if a denial applies only to one API. */
  readonly api?: string;
}

export interface DenialRule {
  /** The fields that list the resources. Without them, the permission applies to the whole request. */
  readonly lists?: readonly [request: string, response: string];
  /** Set if the request lists plain names. It is the field of a result that has the name. */
  readonly nameField?: 'groupId' | 'transactionalId';
  /** Accepts an item of the request or of the response. */
  getPermission(part: MessagePart): RequiredPermission;
}

export const describeClusterPermission: Permission = { operation: 'Describe' };

export function findDenialRule(api: string, body: MessagePart): DenialRule | undefined {
  // Before Kafka 3.0, an OffsetFetch request has a single group.
  if (api === 'OffsetFetch' && body.groupId !== undefined) return { getPermission: describeGroup };
  // A missing Create permission has the same error code as a missing Describe permission.
  if (body.allowAutoTopicCreation) return undefined;
  return rules[api];
}

/** Returns the result that a broker sends for a denied item. Encoding drops the fields that an API lacks. */
export function createDeniedResult(item: MessagePart, errorCode: number): object {
  const indexes =
    item.partitionIndexes ?? item.partitions?.map((part) => part.partitionIndex ?? part.partition);
  const partitions = indexes?.map((partitionIndex) => ({ partitionIndex, errorCode }));
  return { ...item, errorCode, partitions, topics: [] };
}

export function readErrorCode(result: MessagePart): number {
  return result.errorCode ?? result.partitions?.[0]?.errorCode ?? errorCodes.NONE;
}

const topicResourceType = 2;
const groupResourceType = 32;
const transactionKeyType = 1;

const clusterRule: DenialRule = { getPermission: () => describeClusterPermission };

const rules: Readonly<Record<string, DenialRule>> = {
  ConsumerGroupDescribe: createMembersRule('ConsumerGroupDescribe'),
  DescribeAcls: clusterRule,
  DescribeConfigs: { lists: ['resources', 'results'], getPermission: describeConfigs },
  DescribeGroups: { lists: ['groups', 'groups'], nameField: 'groupId', getPermission: describeGroup },
  DescribeLogDirs: clusterRule,
  DescribeProducers: { lists: ['topics', 'topics'], getPermission: readTopic },
  DescribeQuorum: clusterRule,
  DescribeShareGroupOffsets: { lists: ['groups', 'groups'], getPermission: describeGroup },
  DescribeTransactions: {
    lists: ['transactionalIds', 'transactionStates'],
    nameField: 'transactionalId',
    getPermission: ({ transactionalId }) => ({ operation: 'Describe', transactionalId }),
  },
  Fetch: { lists: ['topics', 'responses'], getPermission: readTopic },
  FindCoordinator: { getPermission: describeCoordinatorKey },
  ListOffsets: { lists: ['topics', 'topics'], getPermission: describeTopic },
  ListPartitionReassignments: clusterRule,
  Metadata: { lists: ['topics', 'topics'], getPermission: describeTopic },
  OffsetFetch: { lists: ['groups', 'groups'], getPermission: describeGroup },
  ShareGroupDescribe: createMembersRule('ShareGroupDescribe'),
  StreamsGroupDescribe: createMembersRule('StreamsGroupDescribe'),
};

/** These APIs can also deny a group because of its topics, while its offsets remain readable. */
function createMembersRule(api: string): DenialRule {
  return {
    lists: ['groupIds', 'groups'],
    nameField: 'groupId',
    getPermission: (part) => ({ ...describeGroup(part), api }),
  };
}

function describeTopic({ name }: MessagePart): Permission {
  return { operation: 'Describe', topic: name ?? '' };
}

function readTopic({ name, topic }: MessagePart): Permission {
  return { operation: 'Read', topic: name ?? topic };
}

function describeGroup({ groupId }: MessagePart): Permission {
  return { operation: 'Describe', group: groupId };
}

function describeCoordinatorKey({ key, keyType }: MessagePart): Permission {
  if (keyType === transactionKeyType) return { operation: 'Describe', transactionalId: key };
  return { operation: 'Describe', group: key };
}

function describeConfigs({ resourceType, resourceName }: MessagePart): Permission {
  const operation = 'DescribeConfigs';
  if (resourceType === topicResourceType) return { operation, topic: resourceName };
  if (resourceType === groupResourceType) return { operation, group: resourceName };
  return { operation };
}
