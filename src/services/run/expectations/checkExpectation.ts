/** Checks the expectation of a CONSUMER block against the messages that arrived since the run started. */
import { toKafkaError } from '../../../client/errors.ts';
import { hasOnlyTestCommits, type PartitionOffset, testGroupMark } from '../../../client/model.ts';
import { hasExpectation, readExpectation } from '../../../formats/kafkaFile/expectation.ts';
import { plainText } from '../../../formats/kafkaFile/formats.ts';
import { type ConsumerPlan, planConsumer } from '../../../formats/kafkaFile/plan.ts';
import {
  type ConsumerBlock,
  findProperty,
  type KafkaFile,
  type ValueOrProblem,
} from '../../../formats/kafkaFile/syntax.ts';
import { createBlockScope, type VariableScope } from '../../../formats/kafkaFile/variables/scope.ts';
import { substituteText } from '../../../formats/kafkaFile/variables/substitute.ts';
import { describeKafkaError } from '../../savedClusters/failure.ts';
import { type ActionOutcome, RunError, recordLines } from '../outcome.ts';
import type { RunContext } from '../runContext.ts';
import { createDecoder } from './decoding.ts';
import { readConditions } from './expressions.ts';
import { MatchCounter } from './matchCounter.ts';
import { fetchTopicOffsets, retryRequest } from './topicOffsets.ts';
import { TopicWatch } from './topicWatch.ts';

type Offsets = readonly PartitionOffset[];

/**
 * Returns the current end offsets of the topics that have expectations. If a topic name depends on a block
 * that has not run yet, all topics are included.
 * @throws {KafkaError}
 */
export async function captureStartOffsets(file: KafkaFile, context: RunContext): Promise<Offsets> {
  const names = file.blocks
    .filter(({ block }) => hasExpectation(block))
    .map((positionedBlock) =>
      substituteText(
        findProperty(positionedBlock.block, 'topic')?.value.text ?? '',
        createBlockScope(file, positionedBlock, context.variables),
      ),
    );
  const known = names.flatMap((name) => ('value' in name ? [name.value] : []));
  return await fetchCurrentOffsets(known.length === names.length ? known : undefined, 'latest', context);
}

/**
 * Reads the topic and reports whether the expectation is met.
 * @throws {RunError} If the result cannot be determined.
 */
export async function checkExpectation(
  block: ConsumerBlock,
  scope: VariableScope,
  startOffsets: Offsets,
  context: RunContext,
): Promise<ActionOutcome> {
  const { service, signal, l10n } = context;
  const unwrap = <T>(result: ValueOrProblem<T>): T => {
    if ('value' in result) return result.value;
    throw new RunError(l10n.t(result.problem.template, ...result.problem.values));
  };
  const planResult = planConsumer(block, scope);
  // With a variable in `from`, only the run can find that a part of the position would be ignored.
  const partialStart = 'plan' in planResult && planResult.warnings.find(({ code }) => code === 'from');
  if (partialStart) unwrap({ problem: partialStart });
  const plan = unwrap('plan' in planResult ? { value: planResult.plan } : { problem: planResult.error });
  const topic = plan.topic.text;
  const { partitions } = plan;
  const isRead = (start: PartitionOffset): boolean =>
    start.topic === topic && partitions?.includes(start.partition) !== false;
  if (partitions?.length === 0)
    throw new RunError(l10n.t('The block does not select any partition. Check "partitions:".'));
  const expectation = readExpectation(block);
  const group = expectation.group && unwrap(substituteText(expectation.group.text, scope));
  const zone = context.zones?.getLocalZone();
  const conditions = expectation.expressions.flatMap((expression) =>
    unwrap(readConditions(expression, scope, zone)),
  );
  const readsValuesAsText = plan.valueFormat.name === 'string' && plan.valueFormat !== plainText;
  const matchCounter = new MatchCounter(conditions, { ...expectation, readsValuesAsText }, zone);
  try {
    const { offsets, isTestGroup } = await fetchCommittedOffsets(group, context);
    const committed = offsets.filter(isRead);
    const starts = [...(await resolveStartOffsets(plan, startOffsets, context)).filter(isRead), ...committed];
    if (group && !isTestGroup)
      await protectWaiting({ group, topic, committed, ends: startOffsets.filter(isRead) }, context);
    if (group && (await context.approveSideEffect?.({ kind: 'useGroup', topic, group })) === false)
      throw new RunError(l10n.t('The run was cancelled.'));
    const watch = new TopicWatch({
      service,
      topic,
      partitions,
      starts,
      matchCounter,
      decode: createDecoder(plan, conditions, context),
      signal,
      l10n,
    });
    await watch.watch(expectation.withinMs);
    if (group !== undefined) await commitOffsets(group, watch.positions, isTestGroup, context);
  } catch (error) {
    throw error instanceof RunError
      ? error
      : new RunError(describeKafkaError(toKafkaError(error), topic, l10n).message);
  }
  return {
    state: matchCounter.isMet ? 'passed' : 'failed',
    text: matchCounter.report(topic, l10n),
    warnings: matchCounter.describeWarnings(l10n),
    messages: matchCounter.messages.map((record) => recordLines(record, l10n)),
  };
}

/** @throws {RunError} if the group had unread messages before the run, and the user has not consented */
async function protectWaiting(
  { group, topic, committed, ends }: { group: string; topic: string; committed: Offsets; ends: Offsets },
  context: RunContext,
): Promise<void> {
  if (context.waitingAdvice === undefined) return;
  // In a partition without a committed offset, the application may read from the beginning.
  const starts = [...(await fetchCurrentOffsets([topic], 'earliest', context)), ...committed];
  const positions = new Map(starts.map(({ partition, offset }) => [partition, offset]));
  if (ends.every(({ partition, offset }) => (positions.get(partition) ?? offset) >= offset)) return;
  throw new RunError(
    `The group "${group}" has waiting messages in ${topic}, which its application would never receive. Use another name after "@group:". ${context.waitingAdvice}`,
  );
}

async function resolveStartOffsets(
  { topic, from }: ConsumerPlan,
  startOffsets: Offsets,
  context: RunContext,
): Promise<Offsets> {
  if (from === 'latest') return startOffsets;
  const earliestOffsets = await fetchCurrentOffsets([topic.text], 'earliest', context);
  return from === 'earliest'
    ? earliestOffsets
    : earliestOffsets.map((start) => ({ ...start, offset: Math.max(start.offset, from) }));
}

/** @param names undefined for all topics */
function fetchCurrentOffsets(
  names: readonly string[] | undefined,
  position: 'earliest' | 'latest',
  { service, signal }: RunContext,
): Promise<Offsets> {
  return retryRequest(async () => {
    const { topics } = await service.metadata(names);
    return await fetchTopicOffsets(
      service,
      topics.filter(({ name }) => names === undefined || names.includes(name)),
      position,
    );
  }, signal);
}

/**
 * Returns the committed offsets of a group without joining it. A group member would only read the partitions
 * assigned to it. Joining would also take those partitions away from the service under test.
 */
async function fetchCommittedOffsets(
  group: string | undefined,
  { service, signal, l10n }: RunContext,
): Promise<{ readonly offsets: Offsets; readonly isTestGroup: boolean }> {
  if (group === undefined) return { offsets: [], isTestGroup: false };
  const { members, partitions } = await retryRequest(() => service.describeGroup(group), signal);
  if (members.length > 0) {
    throw new RunError(
      l10n.t('Consumer group "{0}" has members. Stop them, or use another name after "@group:".', group),
    );
  }
  const offsets = partitions.flatMap(
    ({ topic, partition, committed, start = 0, end = Number.POSITIVE_INFINITY }) =>
      committed === undefined || committed < start || committed > end
        ? []
        : [{ topic, partition, offset: committed }],
  );
  return { offsets, isTestGroup: hasOnlyTestCommits(partitions) };
}

async function commitOffsets(
  group: string,
  positions: Offsets,
  isTestGroup: boolean,
  { service, signal, onCommit }: RunContext,
): Promise<void> {
  if (positions.length === 0) return;
  const metadata = isTestGroup ? testGroupMark : '';
  await retryRequest(async () => {
    const [failure] = (await service.admin.alterGroupOffsets(group, positions, metadata)).failures;
    if (failure !== undefined) throw failure.error;
  }, signal);
  onCommit?.(group, positions);
}
