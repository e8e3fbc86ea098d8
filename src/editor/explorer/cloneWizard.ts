/**
 * The Clone Topic command. It prompts for the target cluster and name, and then copies the topic and its
 * messages.
 */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { type CloneResult, cloneTopic } from '../../client/admin/cloneTopic.ts';
import { describeClonePlan, describeCloneResult } from '../../client/admin/describeClone.ts';
import { type CloneOptions, type ClonePlan, planClone } from '../../client/admin/planClone.ts';
import { getClusterName, prefixClusterName } from '../../client/clusterName.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { ProgressReader } from '../../client/diagnosis/progressReader.ts';
import {
  addMessageCounts,
  messagesText,
  sumMessages,
  upperBound,
} from '../../views/sidebar/messageCounts.ts';
import type { NameRules } from '../../views/sidebar/nameChoices.ts';
import { type BorrowedService, embeddedId } from '../commands/clusterConnection.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import { withProgress } from '../common/progress.ts';
import { loadForPrompt } from '../common/quickInputs.ts';
import { showDialog, showNotice } from '../common/showNotice.ts';
import { promptChoice, promptText, type StepHeader, type StepResult } from '../common/wizard.ts';

interface CloneSource extends Pick<BorrowedService, 'service' | 'registry'> {
  readonly topic: string;
  readonly rules: Pick<NameRules, 'check'>;
  readonly l10n: FormattingLocalizer;
}

/** @throws if the source cannot be read, or the target rejects the topic. Nothing has changed then. */
export async function runCloneWizard(cluster: CommandCluster, source: CloneSource): Promise<void> {
  const { service, registry, l10n, topic } = source;
  const { all, id: sourceId } = cluster;
  const title = l10n.t('Clone {0}', topic);
  const items = all
    .filter(({ readOnly }) => !readOnly)
    .map(({ id, name }) => ({
      label: name,
      value: id,
      ...(id === sourceId ? { description: l10n.t('same cluster') } : {}),
    }));
  // The connection to the source cluster is shared, so it stays open.
  const current: BorrowedService = { service, registry, close: async () => {} };
  if (items.length === 1 && items[0]?.value === sourceId) {
    await cloneTo(current, source, { title, step: 1, total: 1 });
    return;
  }
  let id = await findDefaultTarget(cluster);
  for (;;) {
    const choice = await promptChoice(l10n.t('Select the target cluster'), items, id, {
      title,
      step: 1,
      total: 2,
    });
    if (choice.kind !== 'next') return;
    id = choice.value;
    const target = id === sourceId ? current : await cluster.borrow(id);
    if (target === undefined) {
      void showNotice('warning', l10n.t('The embedded cluster is not running. Start it first.'));
      return;
    }
    if ((await cloneTo(target, source, { title, step: 2, total: 2 })) !== 'back') return;
  }
}

/** Prompts for the name, copies the topic, and closes the target. */
async function cloneTo(
  target: BorrowedService,
  source: CloneSource,
  position: StepHeader,
): Promise<'done' | 'back' | 'cancel'> {
  const { service, registry, topic, l10n } = source;
  try {
    const name = await promptForName(target.service, source, position);
    if (name.kind !== 'next') return name.kind;
    const options: CloneOptions = {
      source: { service, registry, topic },
      target: { service: target.service, registry: target.registry, topic: name.value },
      l10n,
    };
    const plan = await planWithProgress(options);
    if (plan === undefined || !(await confirmPlan(plan, l10n))) return 'cancel';
    const result = await copyWithProgress(plan, options, l10n);
    const { severity, text } = describeCloneResult(result, name.value, l10n);
    void showNotice(severity, prefixClusterName(text, target.service.profile));
    return 'done';
  } finally {
    await target.close();
  }
}

/** Prefers the embedded cluster if it runs, because a copy there affects no other user. */
async function findDefaultTarget(cluster: CommandCluster): Promise<string> {
  const embedded = await cluster.borrow(embeddedId);
  if (embedded === undefined) return cluster.id;
  await embedded.close();
  return embeddedId;
}

async function promptForName(
  target: ClusterService,
  { service, topic, rules, l10n }: CloneSource,
  position: StepHeader,
): Promise<StepResult<string>> {
  const offsets = service.offsets([topic], { isolation: 'read_committed' });
  const counting = offsets
    .then((ranges) => new ProgressReader(service).countMessages(ranges))
    .catch(() => []);
  const loaded = await loadForPrompt(Promise.all([target.metadata(), offsets, counting]));
  if (loaded === undefined) return { kind: 'cancel' };
  const [{ topics }, ranges, counts] = loaded;
  const existingTopics = new Set(topics.map(({ name }) => name));
  // The copy ends at an open transaction, but the counts include the messages behind it.
  const messageCount = sumMessages(
    addMessageCounts(ranges, counts).map(({ low, high, ...counted }) =>
      counted.count > high - low ? upperBound(high - low) : counted,
    ),
  );
  return await promptText(
    {
      prompt: l10n.t(
        'Name of the copy on {0}. It gets the same partitions and changed configs, and {1}.',
        getClusterName(target.profile),
        messagesText(messageCount, l10n),
      ),
      value: target === service ? suggestCopyName(topic, rules) : topic,
      validate: (text) =>
        text === '' || existingTopics.has(text)
          ? l10n.t('Enter a topic name that does not exist yet.')
          : undefined,
    },
    position,
  );
}

/** Adds the word "copy" at the last position where the naming convention allows it, or else at the end. */
function suggestCopyName(topic: string, rules: CloneSource['rules']): string {
  const segmentEnds = [...topic.matchAll(/[._-]|$/g)].map(({ index }) => index).reverse();
  const candidates = segmentEnds.flatMap((end) =>
    ['.copy', '_copy', '-copy'].map((word) => topic.slice(0, end) + word + topic.slice(end)),
  );
  return candidates.find((name) => rules.check(name, []).length === 0) ?? `${topic}.copy`;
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
  return (await showDialog('warning', question, detail, action)) === action;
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
