/**
 * Commands for the configs, partitions, leaders and messages of a topic, and for copying its definition as
 * code.
 */

import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { TopicPartition } from '../../base/topicPartition.ts';
import {
  clientProperties,
  kafkaTopicsCommand,
  strimziTopic,
  type TopicDefinition,
  terraformTopic,
} from '../../client/admin/topicAsCode.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { PublishedFiles } from '../../views/dashboard/publish/publishedFiles.ts';
import { publishFile } from '../../views/dashboard/publish/publishFile.ts';
import { topicConfigOwner } from '../../views/sidebar/configOwner.ts';
import { electionSummary } from '../../views/sidebar/electionSummary.ts';
import { offsetRangeText } from '../../views/sidebar/labels.ts';
import { messagesText, upperBound } from '../../views/sidebar/messageCounts.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import type { TargetOf } from '../commands/targets.ts';
import { withViewProgress } from '../common/progress.ts';
import { showNotice } from '../common/showNotice.ts';
import { promptChoice, promptText } from '../common/wizard.ts';
import type { WorkspacePayloads } from '../naming/workspacePayloads.ts';
import { createWorkspaceScope } from '../schemas/encoders.ts';
import { editBrokerConfigs } from './brokerConfigs.ts';
import { cancelMoves } from './cancelMoves.ts';
import { runCloneWizard } from './cloneWizard.ts';
import { editConfigs } from './editConfigs.ts';

type TopicTarget = TargetOf<'topic'>;

export function topicActions(
  clusters: ClusterAccess,
  publishedFiles: PublishedFiles,
  payloads: WorkspacePayloads,
) {
  return {
    'eddy.topic.editConfigs': ({ service, topic, l10n }) =>
      editConfigs(service.admin, topicConfigOwner(topic), l10n.t('Configs of {0}', topic), l10n),
    'eddy.topic.addPartitions': addPartitions,
    'eddy.topic.deleteRecords': deleteRecords,
    'eddy.topic.publishFile': (target) =>
      publishFile({
        ...target,
        ...createWorkspaceScope(),
        registry: clusters.current?.registry,
        showMessages: (topic) => runCommand('eddy.topic.messages', { topic }),
        findPayloads: (topic) => payloads.find(topic),
        openLine,
        publishedFiles,
      }),
    'eddy.topic.clone': (target) => runCloneWizard(clusters, target),
    async 'eddy.topic.copyAsCommand'(target) {
      const { profile } = target.service;
      const definition = await readDefinition(target);
      await copyText(kafkaTopicsCommand(definition, profile), target.l10n);
      notifyCommandLimitations(definition, clientProperties(profile.security ?? {}), target.l10n);
    },
    'eddy.topic.copyAsStrimzi': async (target) =>
      copyText(strimziTopic(await readDefinition(target), target.service.profile.name), target.l10n),
    'eddy.topic.copyAsTerraform': async (target) =>
      copyText(terraformTopic(await readDefinition(target)), target.l10n),
    'eddy.topic.cancelMoves': cancelMoves,
    'eddy.broker.editConfigs': editBrokerConfigs,
    'eddy.cluster.electLeaders': electLeaders,
  } satisfies Handlers;
}

/** Without a topic, the election covers all partitions. */
async function electLeaders({ service, topic, l10n }: TargetOf<'cluster'>): Promise<void> {
  const results = await withViewProgress(() => service.admin.electPreferredLeaders(topic));
  const { text, isWarning } = electionSummary(results, l10n);
  if (isWarning) void showNotice('warning', text);
  else void showNotice('info', text);
}

async function addPartitions({ service, topic, l10n }: TopicTarget): Promise<void> {
  const count = (await readPartitions(service, topic)).length;
  const result = await promptText(
    {
      prompt: l10n.t(
        'New number of partitions (now {0}). Existing keys may go to other partitions, and you cannot reduce the number later.',
        count,
      ),
      value: String(count + 1),
      validate: (text) =>
        /^\d+$/.test(text) && Number(text) > count
          ? undefined
          : l10n.t('Enter a whole number above {0}.', count),
    },
    { title: l10n.t('Add Partitions to {0}', topic), step: 1, total: 1 },
  );
  if (result.kind === 'next') await service.admin.createPartitions(topic, Number(result.value));
}

async function deleteRecords({
  service,
  topic,
  partition: clickedPartition,
  l10n,
}: TopicTarget): Promise<void> {
  const ranges = (await service.offsets([topic])).toSorted((a, b) => a.partition - b.partition);
  const title = l10n.t('Delete Messages from {0}', topic);
  // The exact count would understate the loss, because it omits the messages of open and aborted
  // transactions.
  const messageCount = upperBound(ranges.reduce((sum, { low, high }) => sum + high - low, 0));
  const detail = l10n.t('No consumer can read them afterwards. This cannot be undone.');
  if (clickedPartition === undefined) {
    const [all, some] = [l10n.t('Delete All'), l10n.t('Select Partition and Offset…')];
    const message = l10n.t('Delete {0} of {1}?', messagesText(messageCount, l10n), topic);
    const choice = await vscode.window.showWarningMessage(message, { modal: true, detail }, all, some);
    if (choice === all) await deleteBefore(service, ranges, -1);
    if (choice !== some) return;
  }
  const selection = await promptChoice<number | 'all'>(
    l10n.t('Select a partition. The oldest messages are deleted first.'),
    [
      { label: l10n.t('All partitions: {0}', messagesText(messageCount, l10n)), value: 'all' as const },
      ...ranges.map(({ partition, low, high }) => ({
        label: l10n.t('Partition {0}', partition),
        description: offsetRangeText(low, high, l10n),
        value: partition,
      })),
    ],
    clickedPartition ?? 'all',
    { title, step: 1, total: 2 },
  );
  if (selection.kind !== 'next') return;
  const range = ranges.find(({ partition }) => partition === selection.value);
  const beforeOffset = range === undefined ? -1 : await promptForOffset(range.low, range.high, title, l10n);
  if (beforeOffset === undefined) return;
  const selectedRanges = ranges.filter(
    ({ partition }) => selection.value === 'all' || partition === selection.value,
  );
  const deletedCount = selectedRanges.reduce(
    (sum, { low, high }) => sum + (beforeOffset < 0 ? high : beforeOffset) - low,
    0,
  );
  const action = l10n.t('Delete');
  const question = l10n.t('Delete {0} of {1}?', messagesText(upperBound(deletedCount), l10n), topic);
  if ((await vscode.window.showWarningMessage(question, { modal: true, detail }, action)) !== action) return;
  await deleteBefore(service, selectedRanges, beforeOffset);
}

/** The offset -1 deletes all messages. */
async function deleteBefore(
  service: ClusterService,
  partitions: readonly TopicPartition[],
  offset: number,
): Promise<void> {
  const offsets = partitions.map(({ topic, partition }) => ({ topic, partition, offset }));
  const { failures } = await service.admin.deleteRecords(offsets);
  if (failures[0] !== undefined) throw failures[0].error;
}

async function promptForOffset(
  low: number,
  high: number,
  title: string,
  l10n: FormattingLocalizer,
): Promise<number | undefined> {
  const result = await promptText(
    {
      prompt: l10n.t('Delete all messages before this offset ({0} to {1})', String(low), String(high)),
      value: String(high),
      validate: (text) =>
        /^\d+$/.test(text) && Number(text) >= low && Number(text) <= high
          ? undefined
          : l10n.t('Enter a whole number from {0} to {1}.', String(low), String(high)),
    },
    { title, step: 2, total: 2 },
  );
  return result.kind === 'next' ? Number(result.value) : undefined;
}

async function readDefinition({ service, topic }: TopicTarget): Promise<TopicDefinition> {
  const [partitions, { values }] = await Promise.all([
    readPartitions(service, topic),
    service.admin.describeTopicConfigs([topic]),
  ]);
  const overrides = (values.get(topic) ?? []).filter(({ source }) => source === 'dynamic-topic');
  return {
    name: topic,
    partitions: partitions.length,
    replicationFactor: partitions[0]?.replicas.length ?? 1,
    configs: Object.fromEntries(overrides.map(({ name, value }) => [name, value ?? ''])),
  };
}

async function readPartitions(service: ClusterService, topic: string) {
  return (await service.metadata()).topics.find(({ name }) => name === topic)?.partitions ?? [];
}

async function copyText(text: string, l10n: FormattingLocalizer): Promise<void> {
  await vscode.env.clipboard.writeText(text);
  vscode.window.setStatusBarMessage(l10n.t('Copied {0}', text.split('\n')[0] ?? ''), 3_000);
}

/** Lists the settings that the user must add by hand to make the copied command work. */
function notifyCommandLimitations(
  topic: TopicDefinition,
  settings: readonly string[],
  l10n: FormattingLocalizer,
): void {
  const emptyConfigs = Object.keys(topic.configs).filter((name) => topic.configs[name] === '');
  const messages = [
    ...(settings.length === 0
      ? []
      : [l10n.t('The command reads client.properties. Put these settings there: {0}', settings.join(', '))]),
    ...(emptyConfigs.length === 0
      ? []
      : [
          l10n.t(
            'kafka-topics.sh does not accept empty values. Omitted configs: {0}',
            emptyConfigs.join(', '),
          ),
        ]),
  ];
  for (const message of messages) void showNotice('info', message);
}

async function openLine(file: string, line: number): Promise<void> {
  const start = new vscode.Position(line, 0);
  await vscode.window.showTextDocument(vscode.Uri.file(file), { selection: new vscode.Range(start, start) });
}
