/**
 * All pickers and text inputs of the editor, including those of `HostDialogs`. They stay open when the focus
 * moves, because the user may copy a value from a file.
 */
import * as vscode from 'vscode';
import type {
  InputMessage,
  InputOptions,
  PickEntry,
  PickItem,
  PickOptions,
  PromptOptions,
} from '../../views/dashboard/host/dashboardHost.ts';
import { joinLabels } from '../../views/sidebar/labels.ts';
import { escapeLinksAndIcons } from './escapeLinksAndIcons.ts';

interface EditorPromptOptions extends PromptOptions {
  /** A click elsewhere closes the prompt. */
  readonly isMenu?: boolean;
  /** Closes the prompt without a delay, because the user's next keys belong to a text editor. */
  readonly returnsToEditor?: boolean;
}

interface EditorPickOptions<Value> extends PickOptions<Value>, EditorPromptOptions {
  readonly matchOnDetail?: boolean;
  /** Receives the value of each item that becomes active. */
  preview?(value: Value): void;
}

interface PickManyOptions extends PromptOptions {
  readonly matchOnDescription?: boolean;
  /** The picker stays open until at least one item is checked. */
  readonly isRequired?: boolean;
}

interface EditorInputOptions extends InputOptions, EditorPromptOptions {
  readonly password?: boolean;
  /** Receives the text after every change. */
  preview?(text: string): void;
}

interface Item<Value> extends vscode.QuickPickItem {
  readonly value?: Value | undefined;
  readonly buttons?: readonly (vscode.QuickInputButton & { readonly value: Value })[];
}

/**
 * The time for which a finished prompt stays open, so that the next prompt can replace it. Closing it would
 * return the focus to the dashboard after a delay, and the next prompt would not receive the user's keys.
 */
const closeDelayMs = 200;

/** The picker of a load that has just ended. It contains the text that the user has typed meanwhile. */
let loadedPicker: vscode.QuickPick<vscode.QuickPickItem> | undefined;

/**
 * Shows a busy picker during the load, so that the user's keys do not reach a text editor. It ignores Enter.
 * A prompt that follows without further I/O continues with its text. Returns undefined after Escape.
 */
export function loadForPrompt<Data>(load: PromiseLike<Data>): Promise<Data | undefined> {
  const picker = takePicker();
  picker.busy = true;
  picker.ignoreFocusOut = true;
  picker.placeholder = vscode.l10n.t('Loading…');
  return new Promise<Data | undefined>((resolve, reject) => {
    load.then(resolve, reject);
    picker.onDidHide(() => resolve(undefined));
    picker.show();
  }).finally(() => {
    loadedPicker?.dispose();
    loadedPicker = picker;
    setImmediate(() => {
      if (loadedPicker === picker) closeAfterDelay(takePicker());
    });
  });
}

/** Reuses the picker of a load. A new picker would lose the keys that VS Code has not reported yet. */
function takePicker<Value>(): vscode.QuickPick<Item<Value>> {
  const picker = loadedPicker ?? vscode.window.createQuickPick();
  loadedPicker = undefined;
  return picker as vscode.QuickPick<Item<Value>>;
}

export async function pick<Value>(
  entries: readonly PickEntry<Value>[],
  options: EditorPickOptions<Value>,
): Promise<Value | undefined> {
  const initialText = options.value || (loadedPicker?.value ?? '');
  // VS Code selects a preset text only in a new picker.
  const picker = options.value ? vscode.window.createQuickPick<Item<Value>>() : takePicker<Value>();
  let listed = entries;
  let text = initialText.trim();
  let typed: readonly PickItem<Value>[] = [];
  const showItems = (): void => {
    typed = (text === '' ? options.itemsWithoutText : options.itemsForText?.(text)) ?? [];
    const rank = (entry: PickEntry<Value>) => (text === '' ? entry : demoteFallback(entry, text));
    // A listed name that the user has typed in full is not a search term.
    const ranked = listed
      .map(requireMatch)
      .map((entry) => ('label' in entry && entry.label === text ? entry : rank(entry)));
    if (text !== '') ranked.sort((a, b) => Number(isFallback(a)) - Number(isFallback(b)));
    picker.items = [...ranked, ...typed.map(rank)].map(toItem);
  };
  if (options.value) picker.value = options.value;
  picker.matchOnDescription = options.matchOnDescription ?? false;
  picker.matchOnDetail = options.matchOnDetail ?? false;
  showItems();
  const active = picker.items.filter(({ picked }) => picked);
  const hasTyped = !options.value && text !== '';
  if (active.length > 0 && !hasTyped) picker.activeItems = active;
  picker.busy = options.moreEntries !== undefined;
  void options.moreEntries?.then((more) => {
    picker.busy = false;
    if (more.length === 0) return;
    listed = [...entries, ...more];
    showItems();
  });
  if (options.itemsForText !== undefined || entries.some(isFallback)) {
    picker.onDidChangeValue((value) => {
      text = value.trim();
      showItems();
    });
  }
  picker.onDidChangeActive(([item]) => {
    if (item?.value !== undefined) options.preview?.(item.value);
  });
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

/** Never reuses the picker of a load, where an early Enter could accept the preselected entries. */
export function pickMany<Value>(
  entries: readonly PickEntry<Value>[],
  options: PickManyOptions,
): Promise<readonly Value[] | undefined> {
  const picker = vscode.window.createQuickPick<Item<Value>>();
  picker.canSelectMany = true;
  picker.matchOnDescription = options.matchOnDescription ?? false;
  picker.items = entries.map(toItem);
  picker.selectedItems = picker.items.filter(({ picked }) => picked);
  return show<readonly Value[]>(picker, options, (accept) => {
    picker.onDidAccept(() => {
      // Enter must not accept checked items while the text matches nothing. The full list is shown instead.
      if (
        picker.value !== '' &&
        !entries.some((entry) => containsText(entry, picker.value, picker.matchOnDescription))
      ) {
        picker.value = '';
        return;
      }
      if (options.isRequired && picker.selectedItems.length === 0) return;
      accept(picker.selectedItems.flatMap(({ value }) => (value === undefined ? [] : [value])));
    });
  });
}

export function input(options: EditorInputOptions): Promise<string | undefined> {
  const box = vscode.window.createInputBox();
  box.prompt = options.prompt && escapeLinksAndIcons(options.prompt);
  box.password = options.password ?? false;
  box.value = options.value ?? '';
  if (options.selection !== undefined) box.valueSelection = [options.selection.start, options.selection.end];
  if (loadedPicker?.value) {
    const { start, end } = options.selection ?? { start: 0, end: box.value.length };
    const cursor = start + loadedPicker.value.length;
    box.value = box.value.slice(0, start) + loadedPicker.value + box.value.slice(end);
    box.valueSelection = [cursor, cursor];
  }
  /** Returns true if the text can be accepted. A result for text that has changed since is discarded. */
  const validate = async (text: string): Promise<boolean> => {
    const result = await options.validate?.(text);
    if (text !== box.value) return false;
    box.validationMessage = result && toValidationMessage(result);
    return result?.severity !== 'error';
  };
  const canAccept = async (text: string): Promise<boolean> => {
    if (!box.enabled || !(await validate(text))) return false;
    if (options.validateOnAccept === undefined) return true;
    [box.busy, box.enabled] = [true, false];
    const error = await options.validateOnAccept(text);
    [box.busy, box.enabled] = [false, true];
    box.validationMessage = error && escapeLinksAndIcons(error);
    return error === undefined;
  };
  return show<string>(box, options, (accept, reject) => {
    box.onDidChangeValue((text) => options.preview?.(text));
    box.onDidChangeValue((text) => validate(text).catch(reject));
    box.onDidAccept(() => canAccept(box.value).then((isValid) => isValid && accept(box.value), reject));
  });
}

/** Converts an optional error text to the result of `validate`. */
export function toInputError(message: string | undefined): InputMessage | undefined {
  return message === undefined ? undefined : { severity: 'error', message };
}

/** Resolves with the accepted value, or with undefined after Back or Escape. */
function show<Value>(
  quickInput: vscode.InputBox | vscode.QuickPick<vscode.QuickPickItem>,
  { title, placeholder, step, isMenu = false, returnsToEditor = false }: EditorPromptOptions,
  listen: (accept: (value: Value | undefined) => void, reject: (error: unknown) => void) => void,
): Promise<Value | undefined> {
  quickInput.ignoreFocusOut = !isMenu;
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
  }).finally(() => (returnsToEditor ? quickInput.dispose() : closeAfterDelay(quickInput)));
}

function closeAfterDelay(quickInput: vscode.QuickInput): void {
  quickInput.enabled = false;
  setTimeout(() => quickInput.dispose(), closeDelayMs);
}

/** An entry that stayed visible would become active after a mistyped filter, and Enter would select it. */
function requireMatch<Value>(entry: PickEntry<Value>): PickEntry<Value> {
  return 'label' in entry && entry.alwaysShow ? { ...entry, alwaysShow: false } : entry;
}

function containsText(entry: PickEntry<unknown>, text: string, matchOnDescription = false): boolean {
  if ('separator' in entry) return false;
  const searched = matchOnDescription ? `${entry.label} ${entry.description ?? ''}` : entry.label;
  return searched.toLowerCase().includes(text.trim().toLowerCase());
}

function isFallback(entry: PickEntry<unknown>): boolean {
  return 'label' in entry && entry.isFallback === true;
}

/**
 * VS Code sorts the items whose label matches the typed text, and its stable API cannot turn that off. The
 * other items follow in their original order, so a fallback shows its label in the description.
 */
function demoteFallback<Value>(entry: PickEntry<Value>, text: string): PickEntry<Value> {
  if ('separator' in entry || !entry.isFallback) return entry;
  const { label, description = '', icon = 'add' } = entry;
  const alwaysShow = entry.alwaysShow || containsText(entry, text);
  return { ...entry, icon, alwaysShow, label: '', description: joinLabels([label, description]) };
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
  return {
    message: escapeLinksAndIcons(message),
    severity: { info: Info, warning: Warning, error: Blocking }[severity],
  };
}
