/** A quick pick in which the user applies, saves, renames and deletes the filters of a topic. */
import * as vscode from 'vscode';
import type { MessageFilter } from '../../dashboard/messages/messagesProtocol.ts';
import {
  isSameFilter,
  maxFilterNameLength,
  type SavedFilter,
  type SavedFilters,
} from '../../dashboard/messages/savedFilters.ts';

type FilterAction = 'use' | 'save' | 'rename' | 'delete';

interface FilterItem extends vscode.QuickPickItem {
  /** Undefined for separators. */
  readonly saved?: SavedFilter;
  readonly action?: FilterAction;
  readonly buttons?: readonly ActionButton[];
}

interface ActionButton extends vscode.QuickInputButton {
  readonly action: FilterAction;
}

/** Returns undefined if the user cancels. */
export async function pickFilter(
  topic: string,
  filters: SavedFilters,
  current: MessageFilter,
): Promise<MessageFilter | undefined> {
  for (;;) {
    const choice = await showPicker(topic, filterItems(filters.all, current));
    if (choice === undefined || choice.action === 'use') {
      return choice?.saved.filter;
    }
    await applyAction(choice, filters);
  }
}

interface FilterSelection {
  readonly action: FilterAction;
  readonly saved: SavedFilter;
}

async function applyAction({ action, saved }: FilterSelection, filters: SavedFilters): Promise<void> {
  if (action === 'delete') {
    return await filters.remove(saved);
  }
  const name = await promptForName(saved.name ?? '', saved.filter.text);
  if (name !== undefined && action === 'rename') {
    await filters.rename(saved, name);
  } else if (name !== undefined) {
    await filters.save(name, saved.filter);
  }
}

async function promptForName(value: string, text: string): Promise<string | undefined> {
  const name = await vscode.window.showInputBox({
    title: vscode.l10n.t('Filter Name'),
    prompt: text,
    value,
    validateInput: (input) =>
      input.trim() === '' || input.length > maxFilterNameLength
        ? vscode.l10n.t('Enter a name of up to {0} characters.', maxFilterNameLength)
        : undefined,
  });
  return name?.trim();
}

async function showPicker(topic: string, items: readonly FilterItem[]): Promise<FilterSelection | undefined> {
  const picker = vscode.window.createQuickPick<FilterItem>();
  picker.title = vscode.l10n.t('Filters of {0}', topic);
  picker.placeholder =
    items.length === 0
      ? vscode.l10n.t('No filters yet. Filters that you enter in the Messages view appear here.')
      : vscode.l10n.t('Select a filter');
  picker.matchOnDescription = true;
  picker.items = items;
  return await new Promise((resolve) => {
    const finish = (saved: SavedFilter | undefined, action: FilterAction = 'use'): void => {
      resolve(saved && { saved, action });
      picker.hide();
    };
    picker.onDidAccept(() => finish(picker.selectedItems[0]?.saved, picker.selectedItems[0]?.action));
    picker.onDidTriggerItemButton(({ item, button }) => finish(item.saved, (button as ActionButton).action));
    picker.onDidHide(() => {
      resolve(undefined);
      picker.dispose();
    });
    picker.show();
  });
}

function filterItems(filters: readonly SavedFilter[], current: MessageFilter): readonly FilterItem[] {
  const namedFilters = filters.filter(({ name }) => name !== null);
  const recentFilters = filters.filter(({ name }) => name === null);
  const heading = (label: string): FilterItem => ({ label, kind: vscode.QuickPickItemKind.Separator });
  const isSaved = namedFilters.some(({ filter }) => isSameFilter(filter, current));
  return [
    ...(current.text.trim() === '' || isSaved
      ? []
      : [
          {
            label: vscode.l10n.t('$(save) Save the Current Filter…'),
            description: current.text,
            saved: { name: null, filter: current },
            action: 'save' as const,
          },
        ]),
    ...(namedFilters.length === 0 ? [] : [heading(vscode.l10n.t('Saved'))]),
    ...namedFilters.map((saved) => ({
      label: saved.name ?? '',
      description: saved.filter.text,
      saved,
      buttons: [
        button('rename', 'edit', vscode.l10n.t('Rename…')),
        button('delete', 'trash', vscode.l10n.t('Delete')),
      ],
    })),
    ...(recentFilters.length === 0 ? [] : [heading(vscode.l10n.t('Recent'))]),
    ...recentFilters.map((saved) => ({
      label: saved.filter.text,
      saved,
      buttons: [
        button('save', 'save', vscode.l10n.t('Save…')),
        button('delete', 'trash', vscode.l10n.t('Delete')),
      ],
    })),
  ];
}

function button(action: FilterAction, icon: string, tooltip: string): ActionButton {
  return { action, tooltip, iconPath: new vscode.ThemeIcon(icon) };
}
