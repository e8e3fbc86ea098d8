/**
 * Commands that filter and sort the tree, create, delete and copy topics, and open the dashboard for a topic
 * or group.
 */

import * as vscode from 'vscode';
import type { WorkspaceModel } from '../../analysis/workspace/model/workspaceModel.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { describeClusterResult, prefixClusterName } from '../../client/clusterName.ts';
import { executeTopicDeletion, planTopicDeletion } from '../../services/admin/topicDeletion.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import { promptForTopic } from '../../views/dashboard/topics/promptForTopic.ts';
import { readEditedFile } from '../clusters/projectFile.ts';
import type { CommandCluster, CommandConnection } from '../commands/commandCluster.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { pickTopic, type TargetOf } from '../commands/targets.ts';
import { withViewProgress } from '../common/progress.ts';
import { input, loadForPrompt } from '../common/quickInputs.ts';
import { copyWithStatus, showDialog, showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { promptText } from '../common/wizard.ts';
import type { TopicNaming } from '../naming/topicNaming.ts';
import type { Explorer } from './explorer.ts';
import type { TopicRecreationNotice } from './topicRecreationNotice.ts';

export interface TopicCommandDependencies {
  readonly explorer: Explorer;
  readonly live: Pick<LiveCluster, 'retry'>;
  /** Receives the names of the topics that these commands delete. */
  readonly recreationNotice: Pick<TopicRecreationNotice, 'trackDeletion'>;
  readonly index: { readonly model: WorkspaceModel };
  readonly naming: Pick<TopicNaming, 'rules'>;
}

export function topicCommands(dependencies: TopicCommandDependencies) {
  const { explorer } = dependencies;
  const l10n = vsCodeDialogs.l10n;
  return {
    'eddy.refresh': () => dependencies.live.retry(),
    'eddy.explorer.showInternal': () => explorer.setShowInternal(true),
    'eddy.explorer.hideInternal': () => explorer.setShowInternal(false),
    'eddy.explorer.filter': () => promptForFilter(explorer, l10n),
    'eddy.explorer.clearFilter': () => explorer.setFilter(''),
    'eddy.explorer.viewAsTree': () => explorer.setLayout('tree'),
    'eddy.explorer.viewAsList': () => explorer.setLayout('list'),
    'eddy.explorer.sortByName': () => explorer.setSort('name'),
    'eddy.explorer.sortByRecords': () => explorer.setSort('records'),
    'eddy.explorer.showMore': (list) => explorer.showMore(list),
    'eddy.explorer.editFocus': () => explorer.editFocus(),
    'eddy.topic.pin': (topics) => explorer.setPinned(topics, true),
    'eddy.topic.unpin': (topics) => explorer.setPinned(topics, false),
    'eddy.topic.create': (target, name, partitions) =>
      createTopic(dependencies, target, typeof name === 'string' ? name : '', partitions),
    async 'eddy.topic.delete'(cluster, topics, row) {
      if (row === undefined) await pickAndDeleteTopic(dependencies, cluster, l10n);
      else if (cluster.connection !== undefined)
        await deleteTopics(dependencies, cluster.connection, topics, l10n);
    },
    'eddy.topic.reveal': (name) => (typeof name === 'string' ? explorer.showTopic(name) : undefined),
    'eddy.topic.copyName': copyNames,
    'eddy.topic.messages': ({ topic }) => runCommand('eddy.panel.open', { view: 'messages', topic }),
    'eddy.topic.publish': ({ topic }) => runCommand('eddy.panel.open', { view: 'publish', topic }),
    'eddy.group.watch': ({ group }) => runCommand('eddy.panel.open', { view: 'groups', group }),
  } satisfies Handlers;
}

/** The tree updates on every keystroke. Escape restores the previous filter. */
async function promptForFilter(explorer: Explorer, l10n: FormattingLocalizer): Promise<void> {
  const previousFilter = explorer.filter;
  const filter = await input({
    title: l10n.t('Filter Topics and Groups'),
    prompt: l10n.t('Enter parts of names, separated by spaces. Leave it empty to show all.'),
    value: previousFilter,
    preview: (text) => void explorer.setFilter(text.trim()),
  });
  if (filter === undefined) await explorer.setFilter(previousFilter);
}

/** Returns the name of the new topic, or undefined if the user cancels. */
async function createTopic(
  { explorer, index, naming }: TopicCommandDependencies,
  { service, signal, topicDefaults }: TargetOf<'cluster'>,
  name: string,
  partitions: unknown,
): Promise<string | undefined> {
  const defaults = { ...topicDefaults };
  if (typeof partitions === 'number') defaults.partitions = partitions;
  const options = { service, rules: naming.rules(), defaults, code: index.model, name };
  const topic = await promptForTopic(vsCodeDialogs, { ...options, readClusterFile: readEditedFile });
  if (topic === undefined) return undefined;
  await withViewProgress(() => service.createTopic(topic));
  if (signal.aborted) {
    // The tree shows another cluster by now.
    const text = vscode.l10n.t('Created topic {0}.', topic.name);
    void showNotice('info', prefixClusterName(text, service.profile));
    return topic.name;
  }
  // The tree must contain the topic before it can be revealed.
  await explorer.refresh();
  await explorer.revealTopic(topic.name);
  return topic.name;
}

async function pickAndDeleteTopic(
  dependencies: TopicCommandDependencies,
  cluster: CommandCluster,
  l10n: FormattingLocalizer,
): Promise<void> {
  const connection = await cluster.connect();
  if (connection === undefined) return;
  const topic = await pickTopic(connection.service);
  if (topic === undefined) return;
  connection.signal.throwIfAborted();
  await deleteTopics(dependencies, connection, [topic], l10n);
}

async function deleteTopics(
  { recreationNotice }: TopicCommandDependencies,
  connection: CommandConnection,
  names: readonly string[],
  l10n: FormattingLocalizer,
): Promise<void> {
  const [first, ...others] = names;
  if (first === undefined) return;
  const isEmbedded = !connection.service.profile.isRemote;
  const planning = withViewProgress(() => planTopicDeletion(connection.service, names));
  const plan = await (isEmbedded ? planning : loadForPrompt(planning));
  if (plan === undefined) return;
  const action = l10n.t('Delete');
  const question =
    others.length === 0 ? l10n.t('Delete topic {0}?', first) : l10n.t('Delete {0} topics?', names.length);
  const detail = [
    ...(others.length === 0 ? [] : [formatLimitedList(names, l10n, { separator: '\n' })]),
    l10n.t('All messages are deleted as well. This cannot be undone.'),
  ].join('\n\n');
  const message = prefixClusterName(question, connection.service.profile);
  const isConfirmed = isEmbedded
    ? (await showDialog('warning', message, detail, action)) === action
    : await confirmByTyping(message, others.length === 0 ? first : String(names.length), l10n);
  if (!isConfirmed) return;
  recreationNotice.trackDeletion(names);
  const result = await withViewProgress(() => executeTopicDeletion(connection.service, plan));
  void showNotice(...describeClusterResult(result, connection.service.profile, l10n));
}

/**
 * Requires the user to type a confirmation for a deletion. A click is not enough, because other people may
 * use a remote cluster.
 */
async function confirmByTyping(
  question: string,
  expected: string,
  l10n: FormattingLocalizer,
): Promise<boolean> {
  const prompt = l10n.t(
    'All messages are deleted for everyone who uses this cluster. Type {0} to confirm.',
    expected,
  );
  const validate = (text: string) =>
    text === expected ? undefined : l10n.t('Type {0} to confirm.', expected);
  const result = await promptText({ prompt, value: '', validate }, { title: question, step: 1, total: 1 });
  return result.kind === 'next';
}

async function copyNames(names: readonly string[]): Promise<void> {
  if (names.length > 0) await copyWithStatus(names.join('\n'));
}
