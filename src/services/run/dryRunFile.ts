/** Encodes the messages of a file and checks them against their topics' limits, without sending them. */
import { explainDeniedTopics } from '../../client/explainDeniedTopics.ts';
import { fetchTopicLimits, type TopicLimits } from '../../client/produce/stages/topicLimits.ts';
import type { KafkaFile } from '../../formats/kafkaFile/syntax.ts';
import { createBlockScope } from '../../formats/kafkaFile/variables/scope.ts';
import { unknownTopicFailure } from '../savedClusters/failure.ts';
import { listActions } from './actions.ts';
import { checkPartitionsExist } from './preconditions.ts';
import { dryRunPrepared, prepareProducer } from './publishBlock.ts';
import type { RunBlocker } from './runBlockers.ts';
import type { RunContext } from './runContext.ts';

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
      (await dryRunPrepared(prepared, limits, signal)) ??
      checkPartitionsExist(prepared.plan.partition, topic, l10n);
    if (text !== undefined) return { line, text };
  }
  return undefined;
}
