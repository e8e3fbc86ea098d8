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
import { appendClusterName, describeClusterResult, prefixClusterName } from '../../client/clusterName.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { identifyTopic } from '../../services/admin/plannedTopics.ts';
import { executeTopicChange } from '../../services/admin/topicChange.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import { publishFile } from '../../views/dashboard/publish/publishFile.ts';
import type { PublishHistory } from '../../views/dashboard/publish/publishHistory.ts';
import { topicConfigOwner } from '../../views/sidebar/configOwner.ts';
import { electionSummary } from '../../views/sidebar/electionSummary.ts';
import type { Handlers } from '../commands/register.ts';
import type { TargetOf } from '../commands/targets.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { withViewProgress } from '../common/progress.ts';
import { loadForPrompt } from '../common/quickInputs.ts';
import { copyWithStatus, showNotice } from '../common/showNotice.ts';
import { promptText } from '../common/wizard.ts';
import type { TopicNaming } from '../naming/topicNaming.ts';
import type { WorkspacePayloads } from '../naming/workspacePayloads.ts';
import { createWorkspaceScope } from '../schemas/encoders.ts';
import { editBrokerConfigs } from './brokerConfigs.ts';
import { cancelMoves } from './cancelMoves.ts';
import { runCloneWizard } from './cloneWizard.ts';
import { deleteMessages } from './deleteMessages.ts';
import { editConfigs } from './editConfigs.ts';

type TopicTarget = TargetOf<'topic'>;

export function topicActions(
  publishHistory: PublishHistory,
  payloads: WorkspacePayloads,
  naming: Pick<TopicNaming, 'rules'>,
  live: LiveCluster,
) {
  return {
    'eddy.topic.editConfigs': ({ service, topic, l10n }) =>
      editConfigs(service, topicConfigOwner(topic), l10n.t('Configs of {0}', topic), l10n),
    'eddy.topic.addPartitions': addPartitions,
    'eddy.topic.deleteRecords': (target) => deleteMessages(target, live),
    async 'eddy.topic.publishFile'(target) {
      await publishFile({
        ...target,
        ...createWorkspaceScope(),
        findPayloads: (topic) => payloads.find(topic),
        openLine,
        publishHistory,
      });
    },
    'eddy.topic.clone': (cluster, target) => runCloneWizard(cluster, { ...target, rules: naming.rules() }),
    async 'eddy.topic.copyAsCommand'(target) {
      const { profile } = target.service;
      const definition = await readDefinition(target);
      await copyWithStatus(kafkaTopicsCommand(definition, profile));
      notifyCommandLimitations(definition, clientProperties(profile.security ?? {}), target.l10n);
    },
    'eddy.topic.copyAsStrimzi': async (target) =>
      copyWithStatus(strimziTopic(await readDefinition(target), target.service.profile.name)),
    'eddy.topic.copyAsTerraform': async (target) =>
      copyWithStatus(terraformTopic(await readDefinition(target))),
    'eddy.topic.cancelMoves': cancelMoves,
    'eddy.broker.editConfigs': editBrokerConfigs,
    'eddy.cluster.electLeaders': electLeaders,
  } satisfies Handlers;
}

/** Without a topic, the election covers all partitions. */
async function electLeaders({ service, topic, l10n }: TargetOf<'cluster'>): Promise<void> {
  const results = await withViewProgress(() => service.admin.electPreferredLeaders(topic));
  const { text, isWarning } = electionSummary(results, l10n);
  void showNotice(isWarning ? 'warning' : 'status', prefixClusterName(text, service.profile));
}

async function addPartitions({ service, topic, l10n }: TopicTarget): Promise<void> {
  const cluster = await loadForPrompt(service.metadata([topic]));
  if (cluster === undefined) return;
  const planned = identifyTopic(cluster, topic);
  const count = planned.partitions.length;
  const input = await promptText(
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
    {
      title: appendClusterName(l10n.t('Add Partitions to {0}', topic), service.profile, l10n),
      step: 1,
      total: 1,
    },
  );
  if (input.kind !== 'next') return;
  const plan = { topic: planned, partitionCount: Number(input.value) };
  const result = await withViewProgress(() => executeTopicChange(service, plan));
  const [severity, text] = describeClusterResult(result, service.profile, l10n);
  // Running clients may need a restart, and the status bar is too short to explain that.
  void showNotice(severity === 'status' ? 'info' : severity, text);
}

async function readDefinition({ service, topic, l10n }: TopicTarget): Promise<TopicDefinition> {
  const [partitions, { values, errors }] = await Promise.all([
    readPartitions(service, topic),
    service.admin.describeTopicConfigs([topic]),
  ]);
  const error = errors.get(topic);
  if (error !== undefined) {
    if (partitions.length === 0) throw error;
    void showNotice(
      'warning',
      l10n.t('The copy omits the configs of {0}, because Eddy cannot read them. {1}', topic, error.message),
    );
  }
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
  if (messages.length > 0) void showNotice('info', messages.join('. '));
}

async function openLine(file: string, line: number): Promise<void> {
  const start = new vscode.Position(line, 0);
  await showTextDocument(vscode.Uri.file(file), { selection: new vscode.Range(start, start) });
}
