/**
 * A quick pick of the cluster's topics that also accepts a new name. The name is validated as the user types,
 * and a name that follows the convention is suggested. The caller creates the topic.
 */
import * as vscode from 'vscode';
import type { ClusterService } from '../../client/clusterService.ts';
import type { TopicInfo } from '../../client/model.ts';
import { isUserTopic } from '../../formats/naming/derivedTopics.ts';
import { findPlaceholder } from '../../formats/naming/validity.ts';
import type { PickItem } from '../../views/dashboard/host/dashboardHost.ts';
import { completeName } from '../../views/dashboard/topics/completeName.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { Conventions } from '../naming/conventions.ts';
import { findingText } from '../naming/settings.ts';

export interface PickedTopic {
  readonly topic: string;
  readonly isNew: boolean;
}

type TopicItem = PickItem<PickedTopic>;

/** Preselects `lastTopic`. Returns undefined if the user cancels. */
export async function pickTopic(
  service: ClusterService,
  conventions: Conventions,
  title: string,
  lastTopic?: string,
): Promise<PickedTopic | undefined> {
  // The list is read once, because the user can switch the cluster while the picker is open.
  const cluster = await loadForPrompt(service.metadata());
  if (cluster === undefined) return undefined;
  const names = cluster.topics.map(({ name }) => name);
  const existing = existingItems(cluster.topics).toSorted(
    (a, b) => Number(b.label === lastTopic) - Number(a.label === lastTopic),
  );
  // If the last topic is missing, Enter must create it and not select an unrelated topic.
  const missing = newItems(lastTopic ?? '', names, conventions).filter(
    ({ value }) => value === undefined || value.topic === lastTopic,
  );
  const picked = await pick(existing, {
    title,
    placeholder: vscode.l10n.t('Select a topic or enter a new topic name'),
    itemsWithoutText: missing.map((item) => ({ ...item, isSelected: true })),
    itemsForText: (text) => newItems(text, names, conventions),
  });
  if (picked === undefined || findPlaceholder(picked.topic) === undefined) return picked;
  const result = await completeName(vsCodeDialogs, picked.topic, { title, step: 1, total: 1 }, (name) =>
    conventions.validateNewName(name, names),
  );
  if (result.kind !== 'next') return undefined;
  return { topic: result.value, isNew: !names.includes(result.value) };
}

function existingItems(topics: readonly TopicInfo[]): readonly TopicItem[] {
  return topics.filter(isUserTopic).map(({ name, partitions }) => {
    const count = partitions.length;
    const description = count === 1 ? vscode.l10n.t('1 partition') : vscode.l10n.t('{0} partitions', count);
    return { label: name, description, value: { topic: name, isNew: false } };
  });
}

function newItems(name: string, names: readonly string[], conventions: Conventions): readonly TopicItem[] {
  if (name === '' || names.includes(name)) {
    return [];
  }
  const findings = conventions.check(name, names);
  const nameError = conventions.validateNewName(name, names);
  const [finding] = findings;
  const detail = nameError ?? (finding === undefined ? undefined : findingText(finding));
  let typedItem: TopicItem = {
    label: vscode.l10n.t('Create topic {0}', name),
    icon: 'add',
    ...(detail === undefined ? {} : { detail }),
    alwaysShow: true,
    isFallback: true,
    value: { topic: name, isNew: true },
  };
  if (nameError !== undefined) typedItem = { ...typedItem, label: name, icon: 'error', value: undefined };
  const suggestion = finding?.existingName ?? finding?.suggestion;
  if (suggestion === undefined) {
    return [typedItem];
  }
  const isNew = !names.includes(suggestion);
  const label = isNew ? vscode.l10n.t('Create topic {0}', suggestion) : vscode.l10n.t('Use {0}', suggestion);
  const description =
    finding?.existingName === undefined
      ? vscode.l10n.t('follows the naming convention')
      : vscode.l10n.t('existing name');
  const value = { topic: suggestion, isNew };
  const suggestedItem = { label, icon: 'lightbulb', description, alwaysShow: true, isFallback: isNew, value };
  return isNew ? [typedItem, suggestedItem] : [suggestedItem, typedItem];
}
