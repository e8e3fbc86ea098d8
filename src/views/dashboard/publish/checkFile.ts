/** Validates a file, or its start, in the publish pipeline, with progress and cancellation. */

import { monotonicNow } from '../../../base/time/clock.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { PayloadEncoders } from '../../../client/produce/encoding/payloadEncoders.ts';
import type { LineMessage } from '../../../client/produce/input/messageReader.ts';
import { type MessageSource, PublishPipeline } from '../../../client/produce/publishPipeline.ts';
import { followTopic } from '../../../client/produce/send/sendSettings.ts';
import type { PublishWarning } from '../../../client/produce/stages/publishStage.ts';
import type { TopicLimits } from '../../../client/produce/stages/topicLimits.ts';
import type { TopicEvidence } from '../../../client/produce/topicEvidence.ts';
import type { RegistryService } from '../../../client/schemas/registryService.ts';
import type { FileOptions } from './fileOptions.ts';
import type { PublishHistory } from './publishHistory.ts';
import type { PublishScope } from './publishScope.ts';

export interface FileTarget extends PublishScope {
  readonly service: ClusterService;
  readonly registry: RegistryService | undefined;
  readonly topic: string;
  readonly publishHistory: PublishHistory;
  /** Shares one read of the topic between the schemas, the warnings and the partitioner. */
  readonly evidence?: TopicEvidence;
}

export interface FileSettings {
  readonly options: FileOptions;
  readonly encoders: PayloadEncoders;
  readonly limits: TopicLimits;
  /** Set if the user has selected the exported partitions, because Eddy could not check them. */
  readonly keepsPartition?: boolean;
}

export interface FileInput extends FileSettings {
  readonly name: string;
  readonly source: MessageSource;
  readonly keepsPartition: boolean;
}

export interface FileSummary {
  messageCount: number;
  tombstoneCount: number;
  /** Infinite if a message has no partition. */
  maxPartition: number;
  /** The first messages, encoded. */
  readonly sample: LineMessage[];
  readonly warnings: PublishWarning[];
}

const maxSampleMessages = 100;
const progressIntervalMs = 200;

/** Returns the options that are the same for checking and for sending. */
export function toPipelineOptions({ host, service, registry, topic }: FileTarget, input: FileInput) {
  const { options, limits, keepsPartition } = input;
  const { usesCurrentTime } = options;
  const retryHeaders = 'removeIfSentBack' as const;
  // `confirmShape` compares the messages with the topic, and offers fixes.
  const comparesShape = false;
  return {
    service,
    registry,
    topic,
    retryHeaders,
    addedHeaders: options.headers,
    comparesShape,
    l10n: host.l10n,
    limits,
    keepsPartition,
    usesCurrentTime,
  };
}

/**
 * Returns undefined if the user cancels.
 * @throws {LineError} at the first invalid line
 */
export function checkFile(target: FileTarget, input: FileInput): Promise<FileSummary | undefined> {
  const { l10n } = target.host;
  const summary: FileSummary = {
    messageCount: 0,
    tombstoneCount: 0,
    maxPartition: 0,
    sample: [],
    warnings: [],
  };
  return target.host.withProgress(l10n.t('Reading {0}', input.name), async (signal, progress) => {
    const pipeline = new PublishPipeline({
      ...toPipelineOptions(target, input),
      isDryRun: true,
      produceOptions: { ...followTopic(target.service, target.evidence), signal },
      onWarning: (warning) => summary.warnings.push(warning),
    });
    let reportedMs = 0;
    await pipeline.validate(input.source, (count, batch) => {
      for (const message of batch) addToSummary(summary, message);
      if (monotonicNow() - reportedMs < progressIntervalMs) return;
      reportedMs = monotonicNow();
      progress.report({ message: l10n.t('Messages checked: {0}', l10n.count(count)), increment: 0 });
    });
    return signal.aborted ? undefined : summary;
  });
}

function addToSummary(summary: FileSummary, message: LineMessage): void {
  summary.messageCount += 1;
  summary.maxPartition = Math.max(summary.maxPartition, message.partition ?? Number.POSITIVE_INFINITY);
  if (message.value === null) summary.tombstoneCount += 1;
  if (summary.sample.length < maxSampleMessages) summary.sample.push(message);
}
