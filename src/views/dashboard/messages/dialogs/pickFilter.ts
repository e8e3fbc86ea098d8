/** A picker in which the user applies, saves, renames and deletes the filters of a topic. */

import type { Localizer } from '../../../../base/localizer.ts';
import type { HostDialogs, PickEntry } from '../../host/dashboardHost.ts';
import type { MessageFilter } from '../messagesProtocol.ts';
import {
  isSameFilter,
  maxFilterNameLength,
  maxNamedFilters,
  type SavedFilter,
  type SavedFilters,
} from '../savedFilters.ts';

interface FilterSelection {
  readonly action: 'use' | 'save' | 'rename' | 'delete';
  readonly saved: SavedFilter;
}

/** Returns undefined if the user cancels. */
export async function pickFilter(
  host: HostDialogs,
  topic: string,
  filters: SavedFilters,
  current: MessageFilter,
): Promise<MessageFilter | undefined> {
  const { l10n } = host;
  for (;;) {
    const entries = filterEntries(filters.all, current, l10n);
    const choice = await host.pick(entries, {
      title: l10n.t('Filters of {0}', topic),
      placeholder:
        entries.length === 0
          ? l10n.t('No filters yet. Filters that you enter in the Messages view appear here.')
          : l10n.t('Select a filter'),
      matchOnDescription: true,
    });
    if (choice === undefined || choice.action === 'use') return choice?.saved.filter;
    await applyAction(host, choice, filters);
  }
}

async function applyAction(
  host: HostDialogs,
  { action, saved }: FilterSelection,
  filters: SavedFilters,
): Promise<void> {
  if (action === 'delete') {
    if (await confirmRemoval(host, saved)) await filters.remove(saved);
    return;
  }
  const name = await promptForName(host, saved, filters);
  if (name === undefined) return;
  const replaced = filters.all.find((other) => other.name === name);
  if (replaced !== undefined && name !== saved.name) {
    const message = host.l10n.t('Replace the saved filter "{0}"?', name);
    const actions = [host.l10n.t('Replace')];
    if (!(await host.confirm({ severity: 'warning', message, detail: replaced.filter.text, actions })))
      return;
  }
  if (action === 'rename') await filters.rename(saved, name);
  else await filters.save(name, saved.filter);
}

/** A recent filter needs no confirmation, because Eddy has stored it by itself. */
async function confirmRemoval(host: HostDialogs, { name, filter }: SavedFilter): Promise<boolean> {
  if (name === null) return true;
  const message = host.l10n.t('Delete the saved filter "{0}"?', name);
  const actions = [host.l10n.t('Delete')];
  return (await host.confirm({ severity: 'warning', message, detail: filter.text, actions })) !== undefined;
}

async function promptForName(
  host: HostDialogs,
  saved: SavedFilter,
  filters: SavedFilters,
): Promise<string | undefined> {
  const { l10n } = host;
  const otherNames = filters.all.flatMap(({ name }) => (name === null || name === saved.name ? [] : [name]));
  const name = await host.input({
    title: l10n.t('Filter Name'),
    prompt: saved.filter.text,
    value: saved.name ?? '',
    validate(text) {
      if (otherNames.length >= maxNamedFilters && !otherNames.includes(text.trim())) {
        const message = l10n.t('A topic can have {0} saved filters. Delete one first.', maxNamedFilters);
        return { severity: 'error', message };
      }
      if (text.trim() !== '' && text.length <= maxFilterNameLength) return undefined;
      return {
        severity: 'error',
        message: l10n.t('Enter a name of up to {0} characters.', maxFilterNameLength),
      };
    },
  });
  return name?.trim();
}

function filterEntries(
  filters: readonly SavedFilter[],
  current: MessageFilter,
  l10n: Localizer,
): readonly PickEntry<FilterSelection>[] {
  const named = filters.filter(({ name }) => name !== null);
  const recent = filters.filter(({ name }) => name === null);
  const entries: PickEntry<FilterSelection>[] = [];
  const deleteButton = (saved: SavedFilter) =>
    ({ icon: 'trash', tooltip: l10n.t('Delete'), value: { action: 'delete', saved } }) as const;
  if (current.text.trim() !== '' && !named.some(({ filter }) => isSameFilter(filter, current))) {
    entries.push({
      icon: 'save',
      label: l10n.t('Save the Current Filter…'),
      description: current.text,
      isFallback: true,
      value: { action: 'save', saved: { name: null, filter: current } },
    });
  }
  if (named.length > 0) entries.push({ separator: l10n.t('Saved') });
  for (const saved of named) {
    entries.push({
      label: saved.name ?? '',
      description: saved.filter.text,
      value: { action: 'use', saved },
      buttons: [
        { icon: 'edit', tooltip: l10n.t('Rename…'), value: { action: 'rename', saved } },
        deleteButton(saved),
      ],
    });
  }
  if (recent.length > 0) entries.push({ separator: l10n.t('Recent') });
  for (const saved of recent) {
    entries.push({
      label: saved.filter.text,
      value: { action: 'use', saved },
      buttons: [
        { icon: 'save', tooltip: l10n.t('Save…'), value: { action: 'save', saved } },
        deleteButton(saved),
      ],
    });
  }
  return entries;
}
