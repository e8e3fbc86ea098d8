/** The checks and transformations between encoding and sending. Every front end uses this list. */
import { LineError } from '../../../formats/messages/lineError.ts';
import type { LineMessage } from '../input/messageReader.ts';
import { runAfter } from '../send/sendCancellation.ts';
import { createOriginalPartitionStage } from './originalPartitionStage.ts';
import type { PublishStage, StageContext } from './publishStage.ts';
import { createRetryHeaderStage } from './retryHeaderStage.ts';
import { createTimestampWarner, withoutTimestamps } from './timestampWarner.ts';
import { createTombstoneStage } from './tombstoneStage.ts';
import { TopicComparison } from './topicComparison.ts';

type BatchCheck = (batch: readonly LineMessage[]) => void;

/** After this many messages, only tombstones are compared, so that a large file is sent at full speed. */
const maxComparedMessages = 1_000;

/** Returns the stages in the order in which they run. */
export function createStages(context: StageContext): readonly PublishStage[] {
  const stages: PublishStage[] = [createProjectStage(context), createRetryHeaderStage(context)];
  if (context.comparesShape !== false) stages.push(createShapeStage(context));
  stages.push(createTimestampStage(context));
  if (!context.keepsPartition) stages.push(createOriginalPartitionStage(context));
  return [...stages, createTombstoneStage(context)];
}

function createProjectStage({
  service,
  topic,
  topicEncoders,
  l10n,
  produceOptions: { signal },
}: StageContext): PublishStage {
  // The send reports the cancellation.
  const ignoreCancellation = (error: unknown): undefined => {
    if (!signal?.aborted) throw error;
  };
  let isChecked = false;
  return async (batch) => {
    if (isChecked) return batch;
    const check = topicEncoders?.checkTopic() ?? service.profile.projectGuard?.checkTopic({ topic, l10n });
    const conflict = check && (await runAfter(check, signal, () => check).catch(ignoreCancellation));
    if (conflict) throw new LineError(batch[0]?.line ?? 1, '{0}', conflict.text).withRemedies(conflict.code);
    isChecked = true;
    return batch;
  };
}

function createShapeStage(context: StageContext): PublishStage {
  const { comparison = new TopicComparison(context, context.produceOptions.evidence), onWarning } = context;
  let remaining = maxComparedMessages;
  return async (batch) => {
    const compared = batch.filter(({ value }, index) => index < remaining || value === null);
    if (compared.length > 0) await comparison.check(compared, onWarning);
    remaining -= batch.length;
    return batch;
  };
}

function createTimestampStage({ usesCurrentTime, l10n, loadLimits, onWarning }: StageContext): PublishStage {
  let check: BatchCheck | undefined;
  const startMs = Date.now();
  return async (batch) => {
    if (batch.every(({ timestamp }) => timestamp === undefined)) return batch;
    if (usesCurrentTime) return withoutTimestamps(batch);
    // A `.kafka` block sets the current time, which needs no request for the retention.
    const nowMs = Date.now();
    if (batch.every(({ timestamp = nowMs }) => timestamp >= startMs && timestamp <= nowMs)) return batch;
    check ??= createTimestampWarner({
      retentionMs: (await loadLimits())?.retentionMs,
      nowMs,
      l10n,
      onWarning: (line, text) => onWarning({ kind: 'timestamp', line, text }),
    });
    check(batch);
    return batch;
  };
}
