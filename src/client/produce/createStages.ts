/** The checks and transformations between encoding and sending. Every front end uses this list. */
import { createFrameStage } from './frameStage.ts';
import type { LineMessage } from './messageReader.ts';
import type { PublishStage, StageContext } from './publishStage.ts';
import { createRetryHeaderStage } from './retryHeaderStage.ts';
import { createShapeWarner } from './shapeWarner.ts';
import { createTimestampWarner, withoutTimestamps } from './timestampWarner.ts';

type BatchCheck = (batch: readonly LineMessage[]) => void;

/** Returns the stages in the order in which they run. */
export function createStages(context: StageContext): readonly PublishStage[] {
  const stages: PublishStage[] = [createRetryHeaderStage(context)];
  if (context.comparesShape) stages.push(createShapeStage(context));
  if (context.comparesShape || context.comparesFrames) stages.push(createFrameStage(context));
  stages.push(createTimestampStage(context));
  return stages;
}

function createShapeStage({ service, registry, topic, root, onWarning }: StageContext): PublishStage {
  const warn = (line: number, text: string): void => onWarning({ kind: 'shape', line, text });
  let check: BatchCheck | undefined;
  return async (batch) => {
    check ??= await createShapeWarner(service, registry, topic, warn, root);
    check(batch);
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
