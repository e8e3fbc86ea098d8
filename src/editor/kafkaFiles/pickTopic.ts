/**
 * A quick pick of the cluster's topics that also accepts a new name. The name is validated as the user types,
 * and a name that follows the convention is suggested. The caller creates the topic.
 */
import * as vscode from 'vscode';
import { isUserTopic } from '../../formats/naming/derivedTopics.ts';
import { findPlaceholder } from '../../formats/naming/validity.ts';
import type { PickItem } from '../../views/dashboard/host/dashboardHost.ts';
import { completeName } from '../../views/dashboard/topics/completeName.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { Conventions } from '../naming/conventions.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { findingText } from '../naming/settings.ts';

export interface PickedTopic {
  readonly topic: string;
  readonly isNew: boolean;
}

type TopicItem = PickItem<PickedTopic>;

/** Preselects `lastTopic`. Returns undefined if the user cancels. */
export async function pickTopic(
  topics: KnownTopics,
  conventions: Conventions,
  title: string,
  lastTopic?: string,
): Promise<PickedTopic | undefined> {
  const picked = await showPicker(topics, conventions, title, lastTopic);
  if (picked === undefined || findPlaceholder(picked.topic) === undefined) return picked;
  const result = await completeName(vsCodeDialogs, picked.topic, { title, step: 1, total: 1 }, (name) =>
    conventions.validateNewName(name, topics.current),
  );
  if (result.kind !== 'next') return undefined;
  return { topic: result.value, isNew: !topics.current.includes(result.value) };
}

async function showPicker(
  topics: KnownTopics,
  conventions: Conventions,
  title: string,
  lastTopic: string | undefined,
): Promise<PickedTopic | undefined> {
  if (!(await loadForPrompt(topics.refresh(true).then(() => true)))) return undefined;
  const existing = existingItems(topics).toSorted(
    (a, b) => Number(b.label === lastTopic) - Number(a.label === lastTopic),
  );
  // If the last topic is missing, Enter must create it and not select an unrelated topic.
  const missing = newItems(lastTopic ?? '', topics, conventions).filter(
    ({ value }) => value === undefined || value.topic === lastTopic,
  );
  return await pick(existing, {
    title,
    placeholder: vscode.l10n.t('Select a topic or enter a new topic name'),
    itemsWithoutText: missing.map((item) => ({ ...item, isSelected: true })),
    itemsForText: (text) => newItems(text, topics, conventions),
  });
}

function existingItems(topics: KnownTopics): readonly TopicItem[] {
  return topics.current.flatMap((name) => {
    const topic = topics.topic(name);
    if (!isUserTopic({ name, internal: topic?.internal === true })) return [];
    const count = topic?.partitions.length ?? 0;
    const description = count === 1 ? vscode.l10n.t('1 partition') : vscode.l10n.t('{0} partitions', count);
    return { label: name, description, value: { topic: name, isNew: false } };
  });
}

function newItems(name: string, topics: KnownTopics, conventions: Conventions): readonly TopicItem[] {
  if (name === '' || topics.current.includes(name)) {
    return [];
  }
  const findings = conventions.check(name, topics.current);
  const nameError = conventions.validateNewName(name, topics.current);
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
  const isNew = !topics.current.includes(suggestion);
  const label = isNew ? vscode.l10n.t('Create topic {0}', suggestion) : vscode.l10n.t('Use {0}', suggestion);
  const description =
    finding?.existingName === undefined
      ? vscode.l10n.t('follows the naming convention')
      : vscode.l10n.t('existing name');
  const value = { topic: suggestion, isNew };
  const suggestedItem = { label, icon: 'lightbulb', description, alwaysShow: true, isFallback: isNew, value };
  return isNew ? [typedItem, suggestedItem] : [suggestedItem, typedItem];
}
