/** Encodes the messages of a file and checks them against their topics' limits, without sending them. */
import type { ClusterService } from '../client/clusterService.ts';
import { explainDeniedTopics } from '../client/explainDeniedTopics.ts';
import { checkLimits, fetchTopicLimits, type TopicLimits } from '../client/produce/topicLimits.ts';
import { unknownTopicFailure } from '../connection/failure.ts';
import type { KafkaFile } from '../kafkaFile/syntax.ts';
import { createBlockScope } from '../kafkaFile/variables/scope.ts';
import { LineError } from '../messages/lineError.ts';
import { listActions } from './actions.ts';
import { checkPartitionsExist } from './preconditions.ts';
import { type PreparedProducer, prepareProducer, publishPrepared } from './publishBlock.ts';
import type { RunBlocker } from './runBlockers.ts';
import type { RunContext } from './runContext.ts';

/** Later blocks can refer to a message's position, so each message gets a placeholder. */
const discardRecords: ClusterService['produce'] = async (records, options) => {
  const offset = options?.acks === '0' ? -1 : 0;
  return records.map(({ topic, partition = 0 }) => ({ topic, partition, offset, inSync: 1, replicas: 1 }));
};

/**
 * Returns the first PRODUCER block that cannot be encoded, or that its topic would reject. Steps and
 * expectations are skipped. The run modifies `context.variables`.
 */
export async function dryRunFile(file: KafkaFile, context: RunContext): Promise<RunBlocker | undefined> {
  const { service, variables, signal, l10n } = context;
  const cluster = await service.metadata();
  const limitsByTopic = new Map<string, TopicLimits>();
  for (const action of listActions(file)) {
    if (action.kind === 'step') continue;
    const { line, positionedBlock } = action;
    if (positionedBlock.block.kind !== 'producer') continue;
    const scope = createBlockScope(file, positionedBlock, variables);
    const prepared = await prepareProducer(positionedBlock.block, scope, context);
    if ('failure' in prepared) return { line, text: prepared.failure.message };
    const name = prepared.plan.topic.text;
    const limits = limitsByTopic.get(name) ?? (await fetchTopicLimits(service, name));
    limitsByTopic.set(name, limits);
    if (limits.mustBeCreated) {
      const denial = await explainDeniedTopics(service, [name], l10n);
      return { line, text: denial ?? unknownTopicFailure(name, l10n).message };
    }
    const topic = cluster.topics.find((candidate) => candidate.name === name);
    const text =
      (await dryRunBlock(prepared, limits, signal)) ??
      checkPartitionsExist(prepared.plan.partition, topic, l10n);
    if (text !== undefined) return { line, text };
  }
  return undefined;
}

/** Returns the reason why a message of the block cannot be published. */
async function dryRunBlock(
  prepared: PreparedProducer,
  limits: TopicLimits,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { service, l10n } = prepared.context;
  let violation: string | undefined;
  const produce: ClusterService['produce'] = async (records, options) => {
    try {
      for (const record of records) checkLimits({ ...record, line: 0 }, limits, false);
    } catch (error) {
      if (!(error instanceof LineError)) throw error;
      violation ??= error.localize(l10n);
    }
    return await discardRecords(records, options);
  };
  const dryService = { profile: service.profile, metadata: () => service.metadata(), produce };
  const context = { ...prepared.context, service: dryService };
  const { failure } = await publishPrepared({ ...prepared, context }, { signal });
  return failure?.message ?? violation;
}
