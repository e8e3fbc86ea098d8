/**
 * Commands for the configs, partitions, leaders and messages of a topic, and for copying its definition as
 * code.
 */

import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import {
  clientProperties,
  kafkaTopicsCommand,
  strimziTopic,
  type TopicDefinition,
  terraformTopic,
} from '../../client/admin/topicAsCode.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { topicConfigOwner } from '../../sidebar/configOwner.ts';
import { electionSummary } from '../../sidebar/electionSummary.ts';
import { messagesText } from '../../sidebar/labels.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { Handlers } from '../commands/register.ts';
import type { TargetOf } from '../commands/targets.ts';
import { withViewProgress } from '../common/progress.ts';
import { promptChoice, promptText } from '../common/wizard.ts';
import { editBrokerConfigs } from './brokerConfigs.ts';
import { cancelMoves } from './cancelMoves.ts';
import { cloneBySteps } from './cloneBySteps.ts';
import { editConfigs } from './editConfigs.ts';
import { publishFile } from './publishFile.ts';

type Chosen = TargetOf<'topic'>;

export function topicActions(clusters: ClusterAccess) {
  return {
    'eddy.topic.editConfigs': ({ service, topic, l10n }) =>
      editConfigs(service.admin, topicConfigOwner(topic), l10n.t('Configs of {0}', topic), l10n),
    'eddy.topic.addPartitions': addPartitions,
    'eddy.topic.deleteRecords': deleteRecords,
    'eddy.topic.publishFile': publishFile,
    'eddy.topic.clone': (chosen) => cloneBySteps(clusters, chosen),
    async 'eddy.topic.copyAsCommand'(chosen) {
      const { profile } = chosen.service;
      const shape = await shapeOf(chosen);
      await copyText(kafkaTopicsCommand(shape, profile), chosen.l10n);
      sayWhatIsMissing(shape, clientProperties(profile.security ?? {}), chosen.l10n);
    },
    'eddy.topic.copyAsStrimzi': async (chosen) =>
      copyText(strimziTopic(await shapeOf(chosen), chosen.service.profile.name), chosen.l10n),
    'eddy.topic.copyAsTerraform': async (chosen) =>
      copyText(terraformTopic(await shapeOf(chosen)), chosen.l10n),
    'eddy.topic.cancelMoves': cancelMoves,
    'eddy.broker.editConfigs': editBrokerConfigs,
    'eddy.cluster.electLeaders': electLeaders,
  } satisfies Handlers;
}

/** Without a topic, the election covers all partitions. */
async function electLeaders({ service, topic, l10n }: TargetOf<'cluster'>): Promise<void> {
  const elected = await withViewProgress(() => service.admin.electPreferredLeaders(topic));
  const { text, isWarning } = electionSummary(elected, l10n);
  if (isWarning) void vscode.window.showWarningMessage(text);
  else void vscode.window.showInformationMessage(text);
}

async function addPartitions({ service, topic, l10n }: Chosen): Promise<void> {
  const count = (await partitionsOf(service, topic)).length;
  const answer = await promptText(
    {
      prompt: l10n.t(
        'New number of partitions (now {0}). Existing keys may go to other partitions, and you cannot reduce the number later.',
        count,
      ),
      value: String(count + 1),
      problem: (text) =>
        /^\d+$/.test(text) && Number(text) > count
          ? undefined
          : l10n.t('Enter a whole number above {0}.', count),
    },
    { title: l10n.t('Add Partitions to {0}', topic), step: 1, total: 1 },
  );
  if (answer.kind === 'next') await service.admin.createPartitions(topic, Number(answer.value));
}

async function deleteRecords({ service, topic, partition: clicked, l10n }: Chosen): Promise<void> {
  const ranges = (await service.offsets([topic])).toSorted((one, other) => one.partition - other.partition);
  const title = l10n.t('Delete Messages from {0}', topic);
  const all = ranges.reduce((sum, { low, high }) => sum + high - low, 0);
  const which = await promptChoice<number | 'all'>(
    l10n.t('Select a partition. The oldest messages are deleted first.'),
    [
      { label: l10n.t('All partitions: {0}', messagesText(all, l10n)), value: 'all' as const },
      ...ranges.map(({ partition, low, high }) => ({
        label: l10n.t('Partition {0}', partition),
        description: l10n.t('offsets {0} to {1}', String(low), String(high)),
        value: partition,
      })),
    ],
    clicked ?? 'all',
    { title, step: 1, total: 2 },
  );
  if (which.kind !== 'next') return;
  const range = ranges.find(({ partition }) => partition === which.value);
  const before = range === undefined ? -1 : await askOffset(range.low, range.high, title, l10n);
  if (before === undefined) return;
  const chosen = ranges.filter(({ partition }) => which.value === 'all' || partition === which.value);
  const gone = chosen.reduce((sum, { low, high }) => sum + (before < 0 ? high : before) - low, 0);
  const action = l10n.t('Delete');
  const question = l10n.t('Delete {0} of {1}?', messagesText(gone, l10n), topic);
  const detail = l10n.t('No consumer can read them afterwards. This cannot be undone.');
  if ((await vscode.window.showWarningMessage(question, { modal: true, detail }, action)) !== action) return;
  const offsets = chosen.map(({ partition }) => ({ topic, partition, offset: before }));
  const { failures } = await service.admin.deleteRecords(offsets);
  if (failures[0] !== undefined) throw failures[0].error;
}

async function askOffset(
  low: number,
  high: number,
  title: string,
  l10n: FormattingLocalizer,
): Promise<number | undefined> {
  const answer = await promptText(
    {
      prompt: l10n.t('Delete all messages before this offset ({0} to {1})', String(low), String(high)),
      value: String(high),
      problem: (text) =>
        /^\d+$/.test(text) && Number(text) >= low && Number(text) <= high
          ? undefined
          : l10n.t('Enter a whole number from {0} to {1}.', String(low), String(high)),
    },
    { title, step: 2, total: 2 },
  );
  return answer.kind === 'next' ? Number(answer.value) : undefined;
}

async function shapeOf({ service, topic }: Chosen): Promise<TopicDefinition> {
  const [partitions, { values }] = await Promise.all([
    partitionsOf(service, topic),
    service.admin.describeTopicConfigs([topic]),
  ]);
  const set = (values.get(topic) ?? []).filter(({ source }) => source === 'dynamic-topic');
  return {
    name: topic,
    partitions: partitions.length,
    replicationFactor: partitions[0]?.replicas.length ?? 1,
    configs: Object.fromEntries(set.map(({ name, value }) => [name, value ?? ''])),
  };
}

async function partitionsOf(service: ClusterService, topic: string) {
  return (await service.metadata()).topics.find(({ name }) => name === topic)?.partitions ?? [];
}

async function copyText(text: string, l10n: FormattingLocalizer): Promise<void> {
  await vscode.env.clipboard.writeText(text);
  vscode.window.setStatusBarMessage(l10n.t('Copied {0}', text.split('\n')[0] ?? ''), 3_000);
}

/** What a copied command leaves to the one who runs it. */
function sayWhatIsMissing(
  topic: TopicDefinition,
  settings: readonly string[],
  l10n: FormattingLocalizer,
): void {
  const empty = Object.keys(topic.configs).filter((name) => topic.configs[name] === '');
  const sentences = [
    ...(settings.length === 0
      ? []
      : [l10n.t('The command reads client.properties. Put these settings there: {0}', settings.join(', '))]),
    ...(empty.length === 0
      ? []
      : [l10n.t('kafka-topics.sh accepts no empty values. Left out: {0}', empty.join(', '))]),
  ];
  for (const sentence of sentences) void vscode.window.showInformationMessage(sentence);
}
