/** One request that every API can read: it asks for something of everything. */
import { zeroUuid } from '../../../../src/protocol/schema.ts';

const partitions = [{ partition: 1, partitionIndex: 1, index: 1, records: null }];
const topics = [
  { name: 't', topic: 't', topicId: zeroUuid, partitions, partitionData: partitions, partitionIndexes: [1] },
];

/** Of any API: each takes what it knows. */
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
/** DescribeGroups has names where OffsetFetch has more. */
export const requestFor = (api: string): object =>
  api === 'DescribeGroups' ? { ...request, groups: ['g'] } : request;
