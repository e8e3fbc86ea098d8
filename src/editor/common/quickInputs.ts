/** The pickers and the text input of `HostDialogs`, built on VS Code's quick picks and input boxes. */
import * as vscode from 'vscode';
import type {
  InputMessage,
  InputOptions,
  PickEntry,
  PickItem,
  PickOptions,
  PromptOptions,
} from '../../views/dashboard/host/dashboardHost.ts';
import { createInputBox, createQuickPick } from './prompts.ts';

interface Item<Value> extends vscode.QuickPickItem {
  readonly value?: Value | undefined;
  readonly buttons?: readonly (vscode.QuickInputButton & { readonly value: Value })[];
}

/**
 * The time for which a finished prompt stays open, so that the next prompt can replace it. Closing it would
 * return the focus to the dashboard after a delay, and the next prompt would not receive the user's keys.
 */
const closeDelayMs = 200;

export async function pick<Value>(
  entries: readonly PickEntry<Value>[],
  options: PickOptions<Value>,
): Promise<Value | undefined> {
  const picker = createQuickPick<Item<Value>>();
  const items = entries.map(toItem);
  let text = options.value?.trim() ?? '';
  let typed: readonly PickItem<Value>[] = [];
  const showItems = (): void => {
    typed = (text === '' ? options.itemsWithoutText : options.itemsForText?.(text)) ?? [];
    picker.items = [...items, ...typed.map(toItem)];
  };
  picker.value = options.value ?? '';
  showItems();
  const active = items.filter(({ picked }) => picked);
  if (active.length > 0) picker.activeItems = active;
  picker.matchOnDescription = options.matchOnDescription ?? false;
  picker.busy = options.moreEntries !== undefined;
  void options.moreEntries?.then((more) => {
    picker.busy = false;
    if (more.length === 0) return;
    for (const entry of more) items.push(toItem(entry));
    showItems();
  });
  if (options.itemsForText !== undefined) {
    picker.onDidChangeValue((value) => {
      text = value.trim();
      showItems();
    });
  }
  return await show<Value>(picker, options, (accept) => {
    picker.onDidAccept(() => {
      // After a paste or fast typing, Enter can arrive before VS Code shows the item for the text.
      const item = picker.selectedItems[0] ?? typed.find(({ label }) => label === text);
      if (item?.value !== undefined) accept(item.value);
    });
    picker.onDidTriggerItemButton(({ item, button }) =>
      accept(item.buttons?.find((own) => own === button)?.value),
    );
  });
}

export function pickMany<Value>(
  entries: readonly PickEntry<Value>[],
  options: PromptOptions,
): Promise<readonly Value[] | undefined> {
  const picker = createQuickPick<Item<Value>>();
  picker.canSelectMany = true;
  picker.items = entries.map(toItem);
  picker.selectedItems = picker.items.filter(({ picked }) => picked);
  return show<readonly Value[]>(picker, options, (accept) => {
    picker.onDidAccept(() =>
      accept(picker.selectedItems.flatMap(({ value }) => (value === undefined ? [] : [value]))),
    );
  });
}

export function input(options: InputOptions): Promise<string | undefined> {
  const box = createInputBox();
  box.prompt = options.prompt;
  box.value = options.value ?? '';
  if (options.selection !== undefined) box.valueSelection = [options.selection.start, options.selection.end];
  /** Returns true if the text can be accepted. A result for text that has changed since is discarded. */
  const validate = async (text: string): Promise<boolean> => {
    const result = await options.validate?.(text);
    if (text !== box.value) return false;
    box.validationMessage = result && toValidationMessage(result);
    return result?.severity !== 'error';
  };
  const canAccept = async (text: string): Promise<boolean> => {
    if (!(await validate(text))) return false;
    if (options.validateOnAccept === undefined) return true;
    [box.busy, box.enabled] = [true, false];
    const error = await options.validateOnAccept(text);
    [box.busy, box.enabled] = [false, true];
    box.validationMessage = error;
    return error === undefined;
  };
  return show<string>(box, options, (accept, reject) => {
    box.onDidChangeValue((text) => validate(text).catch(reject));
    box.onDidAccept(() => canAccept(box.value).then((isValid) => isValid && accept(box.value), reject));
  });
}

/** Resolves with the accepted value, or with undefined after Back or Escape. */
function show<Value>(
  quickInput: vscode.InputBox | vscode.QuickPick<vscode.QuickPickItem>,
  { title, placeholder, step }: PromptOptions,
  listen: (accept: (value: Value | undefined) => void, reject: (error: unknown) => void) => void,
): Promise<Value | undefined> {
  quickInput.title = title;
  quickInput.placeholder = placeholder;
  if (step !== undefined && step.total > 1) {
    quickInput.step = step.number;
    quickInput.totalSteps = step.total;
    quickInput.buttons = step.number > 1 ? [vscode.QuickInputButtons.Back] : [];
  }
  return new Promise<Value | undefined>((resolve, reject) => {
    listen(resolve, reject);
    quickInput.onDidTriggerButton(() => {
      step?.onBack();
      resolve(undefined);
    });
    quickInput.onDidHide(() => resolve(undefined));
    quickInput.show();
  }).finally(() => setTimeout(() => quickInput.dispose(), closeDelayMs));
}

function toItem<Value>(entry: PickEntry<Value>): Item<Value> {
  if ('separator' in entry) return { label: entry.separator, kind: vscode.QuickPickItemKind.Separator };
  const { icon, label, isSelected = false, buttons = [], ...rest } = entry;
  return {
    ...rest,
    label: icon === undefined ? label : `$(${icon}) ${label}`,
    picked: isSelected,
    buttons: buttons.map((button) => ({ ...button, iconPath: new vscode.ThemeIcon(button.icon) })),
  };
}

function toValidationMessage({ severity, message }: InputMessage): vscode.InputBoxValidationMessage {
  const { Info, Warning, Error: Blocking } = vscode.InputBoxValidationSeverity;
  return { message, severity: { info: Info, warning: Warning, error: Blocking }[severity] };
}
