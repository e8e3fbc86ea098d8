/** The preview of a file: its format, its first messages and its warnings. */

import { getClusterName } from '../../../client/clusterName.ts';
import { formatPreviewRows, maxPreviewRows } from '../../../client/produce/input/fileMessages.ts';
import type { MessageFile } from '../../../client/produce/input/messageFile.ts';
import type { FileSettings, FileSummary, FileTarget } from './checkFile.ts';
import { appendFileRemedies, describeFileOptions } from './fileOptions.ts';
import { describeEncoders, getUnencodedLabel } from './topicEncoding.ts';

export type FileChoice =
  'publish' | 'keepPartitions' | 'keepAfterError' | 'unencoded' | 'currentTime' | 'options';

/** Returns undefined if the user cancels. */
export async function confirmFile(
  { host, service, topic }: FileTarget,
  file: MessageFile,
  { messageCount, tombstoneCount, maxPartition, sample, warnings }: FileSummary,
  { options, encoders, limits: { partitionCount = 0 } }: FileSettings,
): Promise<FileChoice | undefined> {
  const { l10n } = host;
  const { format, isComplete } = file;
  const preview = encoders.size === 0 ? sample : await file.readUnencoded(maxPreviewRows + 1);
  const canKeepPartitions =
    partitionCount > 1 && options.partition === undefined && maxPartition < partitionCount;
  const choices = new Map<string, FileChoice>();
  if (warnings.some(({ kind }) => kind === 'timestamp'))
    choices.set(l10n.t('Use Current Time'), 'currentTime');
  choices.set(l10n.t('Publish'), 'publish');
  if (canKeepPartitions) choices.set(l10n.t('Publish, Keep Partitions'), 'keepPartitions');
  if (encoders.size > 0) choices.set(getUnencodedLabel(l10n), 'unencoded');
  choices.set(l10n.t('Options…'), 'options');
  let question =
    messageCount === 1
      ? l10n.t('Publish 1 message to {0} on {1}?', topic, getClusterName(service.profile))
      : l10n.t(
          'Publish {0} messages to {1} on {2}?',
          l10n.count(messageCount),
          topic,
          getClusterName(service.profile),
        );
  const summary = [...describeFileOptions({ host, options, format, partitionCount })];
  if (!isComplete) {
    question = l10n.t(
      'Publish all messages of the file to {0} on {1}?',
      topic,
      getClusterName(service.profile),
    );
    summary.push(
      l10n.t('Messages checked: {0}. Eddy checks the rest before it sends any.', l10n.count(messageCount)),
    );
  }
  if (tombstoneCount > 0) summary.push(l10n.t('Tombstones: {0}', l10n.count(tombstoneCount)));
  const paragraphs = [
    summary.join('\n'),
    formatPreviewRows(preview, l10n),
    ...describeEncoders(encoders, l10n),
    ...warnings.map(({ line, text }) => l10n.t('Line {0}: {1}', line, text)),
    ...[...file.warnings].map(([text, remedies]) => appendFileRemedies(text, remedies, l10n)),
  ];
  const label = await host.confirm({
    severity: warnings.length > 0 ? 'warning' : 'info',
    message: question,
    detail: paragraphs.join('\n\n'),
    actions: [...choices.keys()],
  });
  return label === undefined ? undefined : choices.get(label);
}
