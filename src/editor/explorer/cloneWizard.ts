/**
 * The Clone Topic command. It prompts for the target cluster and name, and then copies the topic and its
 * messages.
 */
import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { type CloneResult, cloneTopic } from '../../client/admin/cloneTopic.ts';
import { describeClonePlan, describeCloneResult } from '../../client/admin/describeClone.ts';
import { type CloneOptions, type ClonePlan, planClone } from '../../client/admin/planClone.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import {
  addMessageCounts,
  messagesText,
  sumMessages,
  upperBound,
} from '../../views/sidebar/messageCounts.ts';
import { type BorrowedService, type ClusterAccess, embeddedId } from '../clusters/clusterAccess.ts';
import { withProgress } from '../common/progress.ts';
import { showNotice } from '../common/showNotice.ts';
import { promptChoice, promptText } from '../common/wizard.ts';

interface CloneSource {
  readonly service: ClusterService;
  readonly topic: string;
  readonly l10n: FormattingLocalizer;
}

/** @throws if the source cannot be read, or the target rejects the topic. Nothing has changed then. */
export async function runCloneWizard(clusters: ClusterAccess, source: CloneSource): Promise<void> {
  const { service, l10n, topic } = source;
  const registry = clusters.current?.registry;
  const id = await pickTargetCluster(clusters, source);
  if (id === undefined) return;
  const target = await connectToTarget(clusters, source, id);
  if (target === undefined) {
    void showNotice('warning', l10n.t('The embedded cluster is not running. Start it first.'));
    return;
  }
  try {
    const name = await promptForName(target.service, source, id === clusters.choices.selected);
    if (name === undefined) return;
    const options: CloneOptions = {
      source: { service, registry, topic },
      target: { service: target.service, registry: target.registry, topic: name },
      l10n,
    };
    const plan = await planWithProgress(options);
    if (plan === undefined || !(await confirmPlan(plan, l10n))) return;
    const { severity, text } = describeCloneResult(await copyWithProgress(plan, options, l10n), name, l10n);
    void showNotice(severity, text);
  } finally {
    await target.close();
  }
}

/** Read-only clusters are not offered. Skips the prompt if the selected cluster is the only option. */
async function pickTargetCluster(
  clusters: ClusterAccess,
  { topic, l10n }: CloneSource,
): Promise<string | undefined> {
  const { choices } = clusters;
  const writableClusters = choices.all.filter(({ readOnly }) => !readOnly);
  if (writableClusters.length < 2 && writableClusters[0]?.id === choices.selected) return choices.selected;
  const items = writableClusters.map(({ id, name }) => ({
    label: name,
    value: id,
    ...(id === choices.selected ? { description: l10n.t('same cluster') } : {}),
  }));
  const position = { title: l10n.t('Clone {0}', topic), step: 1, total: 2 };
  const defaultId = await findDefaultTarget(clusters);
  const result = await promptChoice(l10n.t('Select the target cluster'), items, defaultId, position);
  return result.kind === 'next' ? result.value : undefined;
}

/** Prefers the embedded cluster if it runs, because a copy there affects no other user. */
async function findDefaultTarget(clusters: ClusterAccess): Promise<string> {
  const embedded = await clusters.borrow(embeddedId);
  if (embedded === undefined) return clusters.choices.selected;
  await embedded.close();
  return embeddedId;
}

async function connectToTarget(
  clusters: ClusterAccess,
  { service }: CloneSource,
  id: string,
): Promise<BorrowedService | undefined> {
  if (id !== clusters.choices.selected) return await clusters.borrow(id);
  // The connection to the selected cluster is shared, so it stays open.
  return { service, registry: clusters.current?.registry, close: async () => {} };
}

async function promptForName(
  target: ClusterService,
  { service, topic, l10n }: CloneSource,
  isSameCluster: boolean,
): Promise<string | undefined> {
  const existingTopics = new Set((await target.metadata()).topics.map(({ name }) => name));
  const ranges = await service.offsets([topic], { isolation: 'read_committed' });
  const counts = await new ProgressReader(service).countMessages(ranges).catch(() => []);
  const messageCount = sumMessages(addMessageCounts(ranges, counts));
  const result = await promptText(
    {
      prompt: l10n.t(
        'Name of the copy on {0}. It gets the same partitions and changed configs, and {1}.',
        target.profile.name,
        messagesText(messageCount, l10n),
      ),
      value: isSameCluster ? `${topic}.copy` : topic,
      validate: (text) =>
        text === '' || existingTopics.has(text)
          ? l10n.t('Enter a topic name that does not exist yet.')
          : undefined,
    },
    { title: l10n.t('Clone {0}', topic), step: isSameCluster ? 1 : 2, total: isSameCluster ? 1 : 2 },
  );
  return result.kind === 'next' ? result.value : undefined;
}

/** Returns undefined if the user cancels. */
function planWithProgress(options: CloneOptions): Promise<ClonePlan | undefined> {
  const { source, l10n } = options;
  return withProgress(l10n.t('Checking the messages of {0}', source.topic), async (signal) => {
    const plan = await planClone({ ...options, signal });
    return signal.aborted ? undefined : plan;
  });
}

async function confirmPlan(plan: ClonePlan, l10n: FormattingLocalizer): Promise<boolean> {
  const detail = describeClonePlan(plan, l10n).join('\n\n');
  if (detail === '') return true;
  const question = l10n.t('Create the copy {0} on {1}?', plan.newTopic.name, plan.clusterName);
  const action = l10n.t('Clone');
  return (await vscode.window.showWarningMessage(question, { modal: true, detail }, action)) === action;
}

function copyWithProgress(
  plan: ClonePlan,
  options: CloneOptions,
  l10n: FormattingLocalizer,
): Promise<CloneResult> {
  const total = plan.ranges.reduce((sum, { offset, until }) => sum + until - offset, 0);
  return withProgress(l10n.t('Copying {0}', options.source.topic), (signal, progress) => {
    let reported = 0;
    const onProgress = (copied: number): void => {
      progress.report({
        message: l10n.t('{0} of {1}', l10n.count(copied), messagesText(upperBound(total), l10n)),
        increment: ((copied - reported) / total) * 100,
      });
      reported = copied;
    };
    return cloneTopic(plan, { ...options, signal, onProgress });
  });
}
