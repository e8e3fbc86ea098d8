/** A request body that is valid for every API. */
import { zeroUuid } from '../../../../../src/formats/protocol/schema.ts';

const partitions = [{ partition: 1, partitionIndex: 1, index: 1, records: null }];
const topics = [
  { name: 't', topic: 't', topicId: zeroUuid, partitions, partitionData: partitions, partitionIndexes: [1] },
];

/** Contains the fields of all APIs. Each API reads only its own. */
export const request = {
  topics,
  topicData: topics,
  topicPartitions: [{ topic: 't', partitions: [1] }],
  topicNames: ['t'],
  resources: [{ resourceType: 2, resourceName: 't' }],
  groups: [{ groupId: 'g', memberId: null, memberEpoch: -1, topics }],
  groupsNames: ['g'],
  groupIds: ['g'],
  subscribedTopicNames: ['t'],
  coordinatorKeys: ['g'],
  groupId: 'g',
  key: 'g',
  keyType: 0,
  transactionalId: 'x',
  v3AndBelowTransactionalId: 'x',
  replicaId: -1,
  replicaState: { replicaId: -1 },
  memberId: 'm',
  acks: -1,
  v3AndBelowTopics: [{ name: 't', partitions: [1] }],
  transactions: [{ transactionalId: 'x', topics: [{ name: 't', partitions: [1] }] }],
  markers: [{ producerId: 1, topics }],
  transactionalIds: ['x'],
  creations: [{}],
  entries: [{ entity: [], ops: [] }],
  deletions: [{ name: 'u' }],
  upsertions: [],
  filters: [{}],
  topology: { subtopologies: [] },
  dirs: [{ path: '/logs', topics: [{ name: 't', partitions: [1] }] }],
};
/** Returns the request for an API. `groups` holds IDs in DescribeGroups, but objects in OffsetFetch. */
export const requestFor = (api: string): object =>
  api === 'DescribeGroups' ? { ...request, groups: ['g'] } : request;
