/**
 * The Clone Topic command. It prompts for the target cluster and name, and then copies the topic and its
 * messages.
 */
import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { type CloneResult, cloneTopic } from '../../client/admin/cloneTopic.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import {
  addMessageCounts,
  messagesText,
  sumMessages,
  upperBound,
} from '../../views/sidebar/messageCounts.ts';
import type { BorrowedService, ClusterAccess } from '../clusters/clusterAccess.ts';
import { showNotice } from '../common/showNotice.ts';
import { promptChoice, promptText } from '../common/wizard.ts';

interface CloneSource {
  readonly service: ClusterService;
  readonly topic: string;
  readonly l10n: FormattingLocalizer;
}

/**
 * @throws {KafkaError} If the topic cannot be created, read or written. Messages that were already copied
 * remain.
 */
export async function runCloneWizard(clusters: ClusterAccess, source: CloneSource): Promise<void> {
  const { l10n, topic } = source;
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
    const { records, cancelled } = await copyWithProgress(source, { service: target.service, topic: name });
    const message = cancelled
      ? l10n.t('Stopped. Messages copied from {1} to {2}: {0}.', l10n.count(records), topic, name)
      : l10n.t('Messages copied to {1}: {0}.', l10n.count(records), name);
    void showNotice('info', message);
  } finally {
    await target.close();
  }
}

/** Read-only clusters are not offered. Skips the prompt if the selected cluster is the only option. */
async function pickTargetCluster(
  { choices }: ClusterAccess,
  { topic, l10n }: CloneSource,
): Promise<string | undefined> {
  const writableClusters = choices.all.filter(({ readOnly }) => !readOnly);
  if (writableClusters.length < 2 && writableClusters[0]?.id === choices.selected) return choices.selected;
  const items = writableClusters.map(({ id, name }) => ({
    label: name,
    value: id,
    ...(id === choices.selected ? { description: l10n.t('same cluster') } : {}),
  }));
  const position = { title: l10n.t('Clone {0}', topic), step: 1, total: 2 };
  const result = await promptChoice(l10n.t('Select the target cluster'), items, choices.selected, position);
  return result.kind === 'next' ? result.value : undefined;
}

async function connectToTarget(
  clusters: ClusterAccess,
  { service }: CloneSource,
  id: string,
): Promise<BorrowedService | undefined> {
  // The connection to the selected cluster is shared, so it stays open.
  return id === clusters.choices.selected ? { service, close: async () => {} } : await clusters.borrow(id);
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
        'Name of the copy. It gets the same partitions and changed configs, and {0}.',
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

async function copyWithProgress(
  { service, topic, l10n }: CloneSource,
  target: { readonly service: ClusterService; readonly topic: string },
): Promise<CloneResult> {
  const options = {
    location: vscode.ProgressLocation.Notification,
    title: l10n.t('Copying {0}', topic),
    cancellable: true,
  };
  return await vscode.window.withProgress(options, (progress, token) => {
    const controller = new AbortController();
    token.onCancellationRequested(() => controller.abort());
    let reportedPercent = 0;
    return cloneTopic({
      source: { service, topic },
      target,
      signal: controller.signal,
      onProgress: ({ records, total }) => {
        const percent = total === 0 ? 100 : (records / total) * 100;
        progress.report({
          message: l10n.t('{0} of {1}', l10n.count(records), messagesText(upperBound(total), l10n)),
          increment: percent - reportedPercent,
        });
        reportedPercent = percent;
      },
    });
  });
}
