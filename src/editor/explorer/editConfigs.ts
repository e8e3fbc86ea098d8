/**
 * A quick pick that lists the configs of a topic or broker, marks those that differ from the default, and
 * lets the user edit them.
 */
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { AdminService, ConfigChange, ConfigEntry } from '../../client/adminService.ts';
import { appendClusterName, describeClusterResult } from '../../client/clusterName.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { appendErrorName, toKafkaError } from '../../client/errors.ts';
import {
  executeConfigChange,
  planConfigChange,
  validateConfigChange,
} from '../../services/admin/configChange.ts';
import { explainUnknownDefault } from '../../services/admin/inheritedValue.ts';
import type { PickEntry, PickItem } from '../../views/dashboard/host/dashboardHost.ts';
import type { ConfigOwner } from '../../views/sidebar/configOwner.ts';
import { describeConfig, describeDefault } from '../../views/sidebar/describeConfig.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { showDialog, showNotice } from '../common/showNotice.ts';
import { promptChoice, promptText } from '../common/wizard.ts';

/** Repeats until the user closes the list. */
export async function editConfigs(
  { admin, profile }: ClusterService,
  owner: ConfigOwner,
  title: string,
  l10n: FormattingLocalizer,
): Promise<void> {
  const fullTitle = appendClusterName(title, profile, l10n);
  for (let lastName: string | undefined; ;) {
    const entries = await loadForPrompt(owner.read(admin, { documentation: true }));
    if (entries === undefined) return;
    const selected = await pickConfig(entries, owner, { title: fullTitle, last: lastName }, l10n);
    if (selected === undefined) return;
    lastName = selected.name;
    const change = await promptForChange(admin, owner, selected, l10n);
    if (change === undefined) continue;
    const plan = planConfigChange(owner.resource, entries, change);
    const reason = change.delete === undefined ? undefined : explainUnknownDefault(selected, l10n);
    const name = appendClusterName(selected.name, profile, l10n);
    if (plan.canDeleteMessages && !(await confirmDeletion(name, reason, l10n))) continue;
    await runAndShowError(async () => {
      void showNotice(...describeClusterResult(await executeConfigChange(admin, plan), profile, l10n));
    });
  }
}

function pickConfig(
  entries: readonly ConfigEntry[],
  owner: ConfigOwner,
  { title, last }: { readonly title: string; readonly last: string | undefined },
  l10n: FormattingLocalizer,
): Promise<ConfigEntry | undefined> {
  const changed = entries.filter(({ source }) => owner.overrideSources.includes(source));
  const unchanged = entries.filter(({ source }) => !owner.overrideSources.includes(source));
  const toEntry = (entry: ConfigEntry) => ({
    ...toItem(entry, owner, l10n),
    isSelected: entry.name === last,
  });
  const items: readonly PickEntry<ConfigEntry>[] = [
    ...(changed.length === 0 ? [] : [{ separator: l10n.t('changed from default') }]),
    ...changed.map(toEntry),
    { separator: l10n.t('default') },
    ...unchanged.map(toEntry),
  ];
  const placeholder = l10n.t('Select a config to change');
  return pick(items, { title, placeholder, matchOnDescription: true, matchOnDetail: true });
}

function toItem(entry: ConfigEntry, owner: ConfigOwner, l10n: FormattingLocalizer): PickItem<ConfigEntry> {
  const isChanged = owner.overrideSources.includes(entry.source);
  const icon = entry.readOnly ? 'lock' : isChanged ? 'circle-filled' : 'circle-outline';
  return {
    label: entry.name,
    icon,
    description: describeConfig(entry, owner.overrideSources, l10n),
    detail: explainUnknownDefault(entry, l10n) ?? firstSentence(entry),
    value: entry,
  };
}

/** Returns undefined if the user cancels. */
async function promptForChange(
  admin: AdminService,
  owner: ConfigOwner,
  entry: ConfigEntry,
  l10n: FormattingLocalizer,
): Promise<ConfigChange | undefined> {
  if (entry.readOnly) {
    const message = l10n.t('{0} cannot be changed while the broker runs.', entry.name);
    return void showNotice('info', message);
  }
  const position = { title: entry.name, step: 1, total: 1 };
  if (entry.source === owner.resource.source) {
    const choices = [
      { label: l10n.t('Change value…'), value: false },
      { label: l10n.t('Reset to default: {0}', describeDefault(entry, [entry.source], l10n)), value: true },
    ];
    const reset = await promptChoice(entry.value ?? '', choices, false, position);
    if (reset.kind !== 'next') return undefined;
    if (reset.value) return { delete: [entry.name] };
  }
  const value = await promptForValue(admin, owner, entry, l10n);
  return value === undefined ? undefined : { set: { [entry.name]: value } };
}

async function confirmDeletion(
  name: string,
  detail: string | undefined,
  l10n: FormattingLocalizer,
): Promise<boolean> {
  const question = l10n.t('This change of {0} can delete messages permanently.', name);
  return (await showDialog('warning', question, detail, l10n.t('Apply Anyway'))) !== undefined;
}

async function promptForValue(
  admin: AdminService,
  owner: ConfigOwner,
  entry: ConfigEntry,
  l10n: FormattingLocalizer,
): Promise<string | undefined> {
  const position = { title: entry.name, step: 1, total: 1 };
  const currentValue = entry.value ?? '';
  const booleanChoices = ['true', 'false'].map((text) => ({ label: text, value: text }));
  const result =
    entry.type === 'boolean'
      ? await promptChoice(l10n.t('Value of {0}', entry.name), booleanChoices, currentValue, position)
      : await promptText({ prompt: firstSentence(entry), value: currentValue, validateAsync }, position);
  return result.kind === 'next' ? result.value : undefined;

  /**
   * Sends the value to the cluster for validation. If the cluster rejects the value, the input stays open and
   * shows the error.
   */
  function validateAsync(value: string): Promise<string | undefined> {
    const validation = validateConfigChange(admin, owner.resource, { set: { [entry.name]: value } });
    return validation.then(
      () => undefined,
      (error: unknown) => toKafkaError(error).message,
    );
  }
}

function firstSentence({ documentation = '' }: ConfigEntry): string {
  return documentation.replaceAll(/<[^>]*>/g, '').split('. ')[0] ?? '';
}

async function runAndShowError(work: () => Promise<void>): Promise<void> {
  await work().catch((error: unknown) => {
    const { name, message } = toKafkaError(error);
    void showNotice('error', appendErrorName(message, name));
  });
}
