/** The resource types and operations of ACLs, with Kafka's codes (ResourceType, AclOperation, AclEntry). */

export const resourceTypes = {
  topic: 2,
  group: 3,
  cluster: 4,
  transactionalId: 5,
  delegationToken: 6,
  user: 7,
} as const;

export type ResourceType = keyof typeof resourceTypes;

/** The name of the only resource of type `cluster`. */
export const clusterResourceName = 'kafka-cluster';

export const operations = {
  all: 2,
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  clusterAction: 9,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
  createTokens: 13,
  describeTokens: 14,
  twoPhaseCommit: 15,
} as const;

export type Operation = Exclude<keyof typeof operations, 'all'>;

/** The operations that apply to each resource type. Responses report the authorized ones among them. */
export const operationsByResourceType: Readonly<
  Record<'topic' | 'group' | 'cluster' | 'transactionalId', readonly Operation[]>
> = {
  topic: ['read', 'write', 'create', 'describe', 'delete', 'alter', 'describeConfigs', 'alterConfigs'],
  group: ['read', 'describe', 'delete', 'describeConfigs', 'alterConfigs'],
  cluster: [
    'create',
    'clusterAction',
    'describeConfigs',
    'alterConfigs',
    'idempotentWrite',
    'alter',
    'describe',
  ],
  transactionalId: ['describe', 'write', 'twoPhaseCommit'],
};
