/** Executes the plan of `planClone`: creates the copy, and passes the messages to the publish pipeline. */
import { errorMessage } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { MessageToSend, StoredRecord } from '../../formats/messages/message.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import type { LineMessage } from '../produce/input/messageReader.ts';
import { PublishPipeline } from '../produce/publishPipeline.ts';
import { CloneReader, fetchCommittedRanges } from './cloneReader.ts';
import { CloneSchemas } from './cloneSchemas.ts';
import type { CloneOptions, ClonePlan } from './planClone.ts';

interface CopyOptions extends CloneOptions {
  /** Receives the number of messages that were copied so far. */
  onProgress?(copied: number): void;
}

interface CloneChanges {
  /** The number of acknowledged messages. */
  readonly copied: number;
  readonly registeredSubjects: readonly string[];
  /** Localized. */
  readonly warnings: readonly string[];
}

export type CloneResult =
  /** The copy does not exist. The reason is localized. */
  | { readonly kind: 'notCreated'; readonly reason: string; readonly registeredSubjects: readonly string[] }
  | (CloneChanges & { readonly kind: 'complete' | 'cancelled' })
  | (CloneChanges & {
      readonly kind: 'partial';
      /** The partitions of the copy that can lack messages. */
      readonly incompletePartitions: readonly number[];
      readonly reasons: readonly string[];
    });

/**
 * Preserves the partition, key, value, headers and timestamp of each message, except for schema IDs. Offsets
 * start at 0 and have no gaps. After a failure or a cancellation, the copied messages remain.
 */
export async function cloneTopic(plan: ClonePlan, options: CopyOptions): Promise<CloneResult> {
  const { source, target, l10n } = options;
  const schemas = new CloneSchemas(source, target, l10n);
  try {
    await checkPlan(plan, options);
    for (const schema of plan.missingSchemas) await schemas.ensureRegistered(schema);
    await target.service.createTopic(plan.newTopic);
  } catch (error) {
    const registeredSubjects = [...schemas.registeredSubjects];
    return { kind: 'notCreated', reason: errorMessage(error), registeredSubjects };
  }
  return await copyMessages(plan, options, schemas);
}

/** @throws if the plan is out of date */
async function checkPlan(plan: ClonePlan, { source, target, l10n }: CloneOptions): Promise<void> {
  const info = (await source.service.metadata()).topics.find(({ name }) => name === source.topic);
  const partitionCount = info?.partitions.length ?? 0;
  const { items } = await fetchCommittedRanges(source.service, source.topic, partitionCount);
  const ends = new Map(items.map(({ partition, until }) => [partition, until]));
  const isReadable = ({ partition, until }: BoundedRange): boolean => (ends.get(partition) ?? -1) >= until;
  const isSameTopic = info?.id === plan.sourceTopicId && partitionCount === plan.newTopic.partitions;
  if (!isSameTopic || !plan.ranges.every(isReadable))
    throw new Error(
      l10n.t('{0} has changed or lost a leader since Eddy checked it. Clone it again.', source.topic),
    );
  // No schema is registered for a topic that cannot be created.
  await target.service.createTopic(plan.newTopic, { validateOnly: true });
}

async function copyMessages(
  plan: ClonePlan,
  options: CopyOptions,
  schemas: CloneSchemas,
): Promise<CloneResult> {
  const { source, target, l10n, signal } = options;
  const reader = new CloneReader(source.service, plan.ranges, l10n);
  const warnings: string[] = [];
  const reasons = new Set(plan.unavailable.map(({ error }) => error.message));
  const readCounts = new Map<number, number>();
  const pipeline = new PublishPipeline({
    ...target,
    l10n,
    keepsPartition: true,
    isClone: true,
    produceOptions: { signal, compression: plan.compression },
    onProgress: (sent) => options.onProgress?.(sent),
    onWarning: ({ text }) => warnings.push(text),
  });
  const { sent, failure, lineError } = await pipeline.send(async function* readMessages() {
    try {
      for await (const records of reader.read(signal)) {
        for (const { partition } of records) readCounts.set(partition, (readCounts.get(partition) ?? 0) + 1);
        yield await toMessages(records, schemas);
      }
    } catch (error) {
      // The pipeline still sends and counts the earlier messages.
      reasons.add(errorMessage(error));
    }
  });
  if (reader.hasMissedMessages)
    warnings.push(l10n.t('The source deleted some messages before they were copied.'));
  warnings.push(...listSchemaWarnings(schemas, l10n));
  const changes = { copied: sent, registeredSubjects: [...schemas.registeredSubjects], warnings };
  if (signal?.aborted) return { kind: 'cancelled', ...changes };

  if (failure !== undefined) reasons.add(failure.error.message);
  if (lineError !== undefined) reasons.add(lineError.localize(l10n));
  const incomplete = new Set([...plan.unavailable.map(({ partition }) => partition), ...reader.unfinished]);
  const stored = await target.service.offsets([target.topic]).catch(() => []);
  const storedByPartition = new Map(stored.map((range) => [range.partition, range]));
  for (const [partition, count] of readCounts) {
    const { low = 0, high = 0 } = storedByPartition.get(partition) ?? {};
    if (failure !== undefined && high < count) incomplete.add(partition);
    if (low === 0) continue;
    incomplete.add(partition);
    reasons.add(l10n.t('The target has already deleted messages. Check its retention and its size limit.'));
  }
  if (incomplete.size === 0 && reasons.size === 0) return { kind: 'complete', ...changes };
  const incompletePartitions = [...incomplete].sort((left, right) => left - right);
  return { kind: 'partial', ...changes, incompletePartitions, reasons: [...reasons] };
}

async function toMessages(
  records: readonly StoredRecord[],
  schemas: CloneSchemas,
): Promise<readonly LineMessage[]> {
  const messages: LineMessage[] = [];
  for (const record of records) {
    const { partition, key, value, headers, timestamp, offset } = record;
    let message: MessageToSend = { partition, key: key ?? undefined, value, headers, timestamp };
    if (schemas.isNeeded) message = await schemas.map(record, message);
    messages.push(Object.assign(message, { line: offset + 1 }));
  }
  return messages;
}

function* listSchemaWarnings(schemas: CloneSchemas, l10n: Localizer): Generator<string> {
  if (schemas.unmappedCount > 0)
    yield l10n.t('Keys and values that keep the schema ID of the source: {0}.', schemas.unmappedCount);
  if (schemas.hasChangedKeys)
    yield l10n.t('Keys have new schema IDs, so a producer may send the same key to another partition.');
  if (schemas.ambiguity !== undefined) yield schemas.ambiguity;
}
