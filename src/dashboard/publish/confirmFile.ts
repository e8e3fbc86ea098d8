/** The preview of a file: its format, its first messages and its warnings. */
import { type FileMessages, formatPreviewRows } from '../../client/produce/fileMessages.ts';
import type { PayloadEncoders } from '../../client/produce/payloadEncoders.ts';
import { createTimestampWarner } from '../../client/produce/timestampWarner.ts';
import type { TopicLimits } from '../../client/produce/topicLimits.ts';
import { describeFileOptions, type FileOptions, toOptionNames } from './fileOptions.ts';
import type { FileTarget } from './sendFile.ts';
import { describeEncoders, getUnencodedLabel } from './topicEncoding.ts';

export interface FileSettings {
  readonly options: FileOptions;
  readonly encoders: PayloadEncoders;
  readonly limits: TopicLimits;
}

export type FileChoice = 'publish' | 'keepPartitions' | 'unencoded' | 'currentTime' | 'options';

/** Returns undefined if the user cancels. */
export async function confirmFile(
  { host, service, topic }: FileTarget,
  { messages, preview, format, warnings }: FileMessages,
  { options, encoders, limits: { partitionCount = 0, retentionMs } }: FileSettings,
): Promise<FileChoice | undefined> {
  const { l10n } = host;
  const timeWarnings: string[] = [];
  const onWarning = (line: number, text: string) => timeWarnings.push(l10n.t('Line {0}: {1}', line, text));
  if (!options.usesCurrentTime)
    createTimestampWarner({ retentionMs, nowMs: Date.now(), l10n, onWarning })(messages);
  const canKeepPartitions =
    partitionCount > 1 &&
    options.partition === undefined &&
    messages.every(({ partition }) => partition !== undefined && partition < partitionCount);
  const choices = new Map<string, FileChoice>();
  if (timeWarnings.length > 0) choices.set(l10n.t('Use Current Time'), 'currentTime');
  choices.set(l10n.t('Publish'), 'publish');
  if (canKeepPartitions) choices.set(l10n.t('Publish, Keep Partitions'), 'keepPartitions');
  if (encoders.size > 0) choices.set(getUnencodedLabel(l10n), 'unencoded');
  choices.set(l10n.t('Options…'), 'options');
  const question =
    messages.length === 1
      ? l10n.t('Publish 1 message to {0} on {1}?', topic, service.profile.name)
      : l10n.t(
          'Publish {0} messages to {1} on {2}?',
          l10n.count(messages.length),
          topic,
          service.profile.name,
        );
  const summary = [...describeFileOptions({ host, options, format, partitionCount })];
  const tombstoneCount = messages.filter(({ value }) => value === null).length;
  if (tombstoneCount > 0) summary.push(l10n.t('Tombstones: {0}', l10n.count(tombstoneCount)));
  const paragraphs = [
    summary.join('\n'),
    formatPreviewRows(preview, l10n),
    ...describeEncoders(encoders, l10n),
    ...timeWarnings,
    ...warnings.map((warning) => toOptionNames(warning, l10n)),
  ];
  const label = await host.confirm({
    severity: timeWarnings.length > 0 ? 'warning' : 'info',
    message: question,
    detail: paragraphs.join('\n\n'),
    actions: [...choices.keys()],
  });
  return label === undefined ? undefined : choices.get(label);
}
