/** CreateTopics on the controller. Each topic of a request succeeds or fails independently. */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { createTopicsApi } from '../../../formats/protocol/messages/createTopics.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { describeTopicConfigs } from '../config/describeConfigs.ts';
import { type MutationQuota, noMutationQuota } from '../security/mutationQuotas.ts';
import { ApiError } from './apiError.ts';
import { checkTopicConfigs } from './configChanges.ts';
import type { ControllerResult, ControllerState } from './controller.ts';
import { topicResource } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { newPartition } from './partitionChange.ts';
import { placeReplicas } from './placement.ts';
import { collisionKey, validateTopicName } from './topicName.ts';

type Request = Decoded<typeof createTopicsApi.request>;
type CreatableTopic = Request['topics'][number];
type TopicResult = Encodable<typeof createTopicsApi.response>['topics'][number];

/** Eddy's own limit, far above what local development needs. */
const maxPartitionsPerRequest = 10_000;

export function createTopics(
  state: ControllerState,
  request: Request,
  quota: MutationQuota = noMutationQuota,
): ControllerResult<Encodable<typeof createTopicsApi.response>> {
  const duplicates = findDuplicateNames(request);
  const describeConfigs = createConfigDescriber(state);
  const createdNames = new Map<string, string>();
  const records: MetadataRecord[] = [];
  const topics = request.topics.map((topic): TopicResult => {
    try {
      if (duplicates.has(topic.name)) {
        throw new ApiError(errorCodes.INVALID_REQUEST, 'Duplicate topic name.');
      }
      const created = createTopic(state, topic, createdNames, describeConfigs);
      quota.take(created.response.numPartitions ?? 0);
      if (!request.validateOnly) records.push(...created.records);
      createdNames.set(collisionKey(topic.name), topic.name);
      return created.response;
    } catch (error) {
      return errorResult(topic.name, ApiError.from(error));
    }
  });
  const response = { throttleTimeMs: quota.throttleTimeMs, topics: uniqueByName(topics) };
  return { records, response };
}

function createTopic(
  state: ControllerState,
  topic: CreatableTopic,
  createdNames: ReadonlyMap<string, string>,
  describeConfigs: (overrides: ReadonlyMap<string, string>) => TopicResult['configs'],
): ControllerResult<TopicResult> {
  checkName(state, topic.name, createdNames);
  checkConfigs(state, topic);
  const assignments =
    topic.assignments.length > 0 ? manualPlacement(state, topic) : automaticPlacement(state, topic);
  // As in Kafka, check the policy last, so that other validation errors take precedence.
  const policyViolation = state.createTopicPolicy(topic.name);
  if (policyViolation !== undefined) throw new ApiError(errorCodes.POLICY_VIOLATION, policyViolation);
  const topicId = state.newUuid();
  const mayLead = (brokerId: number): boolean => state.image.mayLead(brokerId);
  const records: MetadataRecord[] = [{ type: 'Topic', value: { name: topic.name, topicId } }];
  for (const { name, value } of topic.configs) {
    const config = { resourceType: topicResource, resourceName: topic.name, name, value };
    records.push({ type: 'Config', value: config });
  }
  assignments.forEach((replicas, partitionId) => {
    records.push({ type: 'Partition', value: newPartition({ topicId, partitionId }, replicas, mayLead) });
  });
  const overrides = new Map(topic.configs.map(({ name, value }) => [name, value ?? '']));
  const response: TopicResult = {
    name: topic.name,
    topicId,
    errorCode: errorCodes.NONE,
    errorMessage: null,
    numPartitions: assignments.length,
    replicationFactor: assignments[0]?.length ?? -1,
    configs: describeConfigs(overrides),
  };
  return { records, response };
}

/**
 * Returns a function that lists the effective configs of a new topic. It reuses one list for all topics
 * without overrides, because a request can create thousands of topics.
 */
function createConfigDescriber(
  state: ControllerState,
): (overrides: ReadonlyMap<string, string>) => TopicResult['configs'] {
  const describe = (overrides: ReadonlyMap<string, string>): TopicResult['configs'] =>
    describeTopicConfigs(state.configs, overrides).map((config) => ({
      name: config.name,
      // Unlike DescribeConfigs, this response has the values as they were sent.
      value: overrides.get(config.name) ?? config.value,
      readOnly: false,
      configSource: config.source,
      isSensitive: false,
    }));
  let defaultConfigs: TopicResult['configs'];
  return (overrides) => {
    if (overrides.size > 0) return describe(overrides);
    defaultConfigs ??= describe(overrides);
    return defaultConfigs;
  };
}

/** @param createdNames the topics created earlier in the same request, by collision key */
function checkName(state: ControllerState, name: string, createdNames: ReadonlyMap<string, string>): void {
  const nameProblem = validateTopicName(name);
  if (nameProblem !== undefined) throw new ApiError(errorCodes.INVALID_TOPIC_EXCEPTION, nameProblem);
  if (state.image.topicsByName.has(name)) {
    throw new ApiError(errorCodes.TOPIC_ALREADY_EXISTS, `Topic '${name}' already exists.`);
  }
  const collidingTopic = createdNames.get(collisionKey(name)) ?? state.image.findCollidingTopic(name);
  if (collidingTopic !== undefined) {
    const reason = `Topic '${name}' collides with existing topic: ${collidingTopic}`;
    throw new ApiError(errorCodes.INVALID_TOPIC_EXCEPTION, reason);
  }
}

function checkConfigs(state: ControllerState, { configs }: CreatableTopic): void {
  const withoutValue = configs.filter(({ value }) => value === null).map(({ name }) => name);
  if (withoutValue.length > 0) {
    const reason = `Null value not supported for topic configs: ${withoutValue.join(',')}`;
    throw new ApiError(errorCodes.INVALID_CONFIG, reason);
  }
  checkTopicConfigs(state.configs, new Map(configs.map(({ name, value }) => [name, value ?? ''])));
}

/**
 * Assigns the replicas of a topic for which the client gave only the partition count and replication factor.
 */
function automaticPlacement(state: ControllerState, topic: CreatableTopic): readonly (readonly number[])[] {
  const { configs } = state;
  const count = topic.numPartitions === -1 ? configs.number('num.partitions') : topic.numPartitions;
  const factor =
    topic.replicationFactor === -1 ? configs.number('default.replication.factor') : topic.replicationFactor;
  if (count <= 0) {
    const reason = 'Number of partitions must be larger than 0, or -1 to use the default value.';
    throw new ApiError(errorCodes.INVALID_PARTITIONS, reason);
  }
  if (factor <= 0) {
    const reason = 'Replication factor must be larger than 0, or -1 to use the default value.';
    throw new ApiError(errorCodes.INVALID_REPLICATION_FACTOR, reason);
  }
  return placePartitions(state, 0, count, factor);
}

/**
 * Assigns new partitions to the registered brokers, preferring active ones.
 * @throws ApiError if there are too few brokers or too many partitions
 */
export function placePartitions(
  state: ControllerState,
  firstPartition: number,
  count: number,
  replicationFactor: number,
): number[][] {
  const brokers = [...state.image.brokers.keys()].sort((a, b) => a - b);
  const alive = brokers.filter((id) => state.image.mayLead(id));
  const fenced = brokers.filter((id) => !state.image.mayLead(id));
  const reject = (reason: string): never => {
    const message = `Unable to replicate the partition ${replicationFactor} time(s): ${reason}`;
    throw new ApiError(errorCodes.INVALID_REPLICATION_FACTOR, message);
  };
  if (count > maxPartitionsPerRequest) {
    const reason = `At most ${maxPartitionsPerRequest} partitions can be created at once.`;
    throw new ApiError(errorCodes.POLICY_VIOLATION, reason);
  }
  if (replicationFactor > brokers.length) {
    reject(
      `The target replication factor of ${replicationFactor} cannot be reached because only ` +
        `${brokers.length} broker(s) are registered.`,
    );
  }
  if (alive.length === 0) reject('All brokers are currently fenced.');
  const start = Math.floor(state.random() * alive.length);
  return placeReplicas({ alive, fenced }, firstPartition, count, replicationFactor, start);
}

/**
 * Validates the client's own assignment. It must list partitions 0 to n−1, each with distinct registered
 * brokers.
 */
function manualPlacement(state: ControllerState, topic: CreatableTopic): readonly (readonly number[])[] {
  if (topic.numPartitions !== -1 || topic.replicationFactor !== -1) {
    throw new ApiError(
      errorCodes.INVALID_REQUEST,
      'A manual partition assignment was specified, but the number of partitions or replicas was not -1.',
    );
  }
  const sorted = [...topic.assignments].sort((a, b) => a.partitionIndex - b.partitionIndex);
  return sorted.map(({ partitionIndex, brokerIds }, index) => {
    if (partitionIndex !== index) {
      const reason = 'Partitions should be a consecutive 0-based integer sequence.';
      throw new ApiError(errorCodes.INVALID_REPLICA_ASSIGNMENT, reason);
    }
    checkAssignment(state, brokerIds);
    return brokerIds;
  });
}

/** @throws ApiError unless the replicas are distinct registered brokers and at least one is active */
export function checkAssignment(state: ControllerState, brokerIds: readonly number[]): void {
  checkReplicas(state, brokerIds);
  if (!brokerIds.some((id) => state.image.mayLead(id))) {
    throw new ApiError(
      errorCodes.INVALID_REPLICA_ASSIGNMENT,
      'All brokers specified in the manual partition assignment are fenced or in controlled shutdown.',
    );
  }
}

/** @throws ApiError unless the replicas are distinct registered brokers */
export function checkReplicas(state: ControllerState, brokerIds: readonly number[]): void {
  const reject = (reason: string): never => {
    throw new ApiError(errorCodes.INVALID_REPLICA_ASSIGNMENT, reason);
  };
  if (brokerIds.length === 0) reject('The manual partition assignment includes an empty replica list.');
  if (new Set(brokerIds).size !== brokerIds.length) {
    reject('The manual partition assignment includes a broker more than once.');
  }
  const unknown = brokerIds.find((id) => !state.image.brokers.has(id));
  if (unknown !== undefined) {
    reject(`The manual partition assignment includes broker ${unknown}, but no such broker is registered.`);
  }
}

function errorResult(name: string, error: ApiError): TopicResult {
  return {
    name,
    topicId: zeroUuid,
    errorCode: error.code,
    errorMessage: error.message,
    numPartitions: -1,
    replicationFactor: -1,
    configs: [],
  };
}

function findDuplicateNames({ topics }: Request): ReadonlySet<string> {
  const seen = new Set<string>();
  const duplicates = new Set<string>();
  for (const { name } of topics) (seen.has(name) ? duplicates : seen).add(name);
  return duplicates;
}

/** Keeps one result for a name that was requested more than once. */
function uniqueByName(topics: readonly TopicResult[]): TopicResult[] {
  return [...new Map(topics.map((topic) => [topic.name, topic])).values()];
}
