/**
 * A small fake of the `vscode` module. It records commands, messages and prompts, and everything else is a
 * stub that does nothing. Importing this file installs it; load the code under test afterwards, with
 * `await import()`.
 */
import assert from 'node:assert/strict';
import { registerHooks } from 'node:module';

registerHooks({
  resolve: (specifier, context, next) =>
    specifier === 'vscode' ? { url: import.meta.url, shortCircuit: true } : next(specifier, context),
});

export interface PickItem {
  readonly label: string;
  readonly detail?: string;
  readonly picked?: boolean;
}

/** The messages and prompts shown since the last `resetUser`, and the scripted user input. */
export const user = {
  /** For example `error: No such topic.` */
  messages: [] as string[],
  quickPicks: [] as (readonly PickItem[])[],
  /**
   * The label to select in a quick pick, or the button to select in a message. Without one, the user cancels.
   */
  selects: undefined as string | undefined,
  /** The text to enter in an input box. Without one, the user cancels. */
  types: undefined as string | undefined,
  /** The settings that differ from their defaults, by full name. */
  settings: {} as Readonly<Record<string, unknown>>,
  /** Applies to the tree views that are created afterwards. */
  hasSideBarOpen: false,
};

export function resetUser(): void {
  Object.assign(user, { messages: [], quickPicks: [], selects: undefined, types: undefined });
  Object.assign(user, { settings: {}, hasSideBarOpen: false });
}

export const registeredCommands = new Map<string, (...args: unknown[]) => unknown>();

/** Can be called, constructed and iterated, and has every property. */
export const stub: never = new Proxy(function stubbed() {}, {
  get(_, key) {
    if (key === 'then') return undefined;
    if (key === Symbol.toPrimitive) return () => '';
    return key === Symbol.iterator ? () => [].values() : stub;
  },
  set: () => true,
  apply: () => stub,
  construct: () => stub,
}) as never;

export function withStubs<Members extends object>(members: Members): Members {
  return new Proxy(members, { get: (target, key) => (key in target ? Reflect.get(target, key) : stub) });
}

export const commands = {
  registerCommand(id: string, run: (...args: unknown[]) => unknown): Disposable {
    assert.ok(!registeredCommands.has(id), `${id} is registered twice`);
    registeredCommands.set(id, run);
    return new Disposable(() => registeredCommands.delete(id));
  },
  getCommands: async () => [...registeredCommands.keys()],
  executeCommand: async (id: string, ...args: unknown[]) => await registeredCommands.get(id)?.(...args),
};

/** The data provider of each tree view, by view ID. */
export const treeProviders = new Map<string, TreeProvider>();

interface TreeProvider {
  getChildren(row?: unknown): readonly unknown[];
  getTreeItem(row: unknown): TreeItem;
}

export const window = withStubs({
  activeTextEditor: undefined,
  visibleTextEditors: [],
  tabGroups: withStubs({ all: [] }),
  createOutputChannel: (): object => stub,
  createTreeView(id: string, options: { readonly treeDataProvider: TreeProvider }) {
    treeProviders.set(id, options.treeDataProvider);
    return withStubs({ visible: user.hasSideBarOpen });
  },
  withProgress: (_options: unknown, run: (progress: never, token: never) => unknown) => run(stub, stub),
  setStatusBarMessage(text: string): void {
    if (text.startsWith('$(check)')) user.messages.push(text.replace('$(check)', 'status:'));
  },
  showErrorMessage: showMessage('error'),
  showWarningMessage: showMessage('warning'),
  showInformationMessage: showMessage('information'),
  createQuickPick() {
    const [accepted, hidden] = [new EventEmitter<void>(), new EventEmitter<void>()];
    const picker = withStubs({
      items: [] as readonly PickItem[],
      selectedItems: [] as readonly PickItem[],
      value: '',
      busy: false,
      isOpen: false,
      onDidAccept: accepted.event,
      onDidHide: hidden.event,
      show(): void {
        picker.isOpen = true;
        if (picker.busy && picker.items.length === 0) return;
        user.quickPicks.push(picker.items);
        picker.selectedItems = picker.items.filter(({ label }) => label === user.selects);
        (picker.selectedItems.length === 0 ? hidden : accepted).fire();
      },
      dispose(): void {
        picker.isOpen = false;
      },
    });
    return picker;
  },
  createInputBox() {
    const [accepted, hidden] = [new EventEmitter<void>(), new EventEmitter<void>()];
    const input = withStubs({
      value: '',
      onDidAccept: accepted.event,
      onDidHide: hidden.event,
      show(): void {
        input.value = user.types ?? input.value;
        (user.types === undefined ? hidden : accepted).fire();
      },
    });
    return input;
  },
});

export const workspace = withStubs({
  workspaceFile: undefined,
  workspaceFolders: undefined,
  textDocuments: [],
  findFiles: async () => [],
  asRelativePath: (): string => stub,
  fs: stub as object,
  openTextDocument: async (): Promise<object> => stub,
  getConfiguration: (section: string) =>
    withStubs({ get: (key: string, fallback: unknown) => user.settings[`${section}.${key}`] ?? fallback }),
});

export const l10n = {
  t: (text: string, ...values: unknown[]) => text.replace(/\{(\d+)\}/g, (_, index) => String(values[index])),
};

let clipboardText = '';
const clipboard = {
  readText: async () => clipboardText,
  async writeText(text: string): Promise<void> {
    clipboardText = text;
  },
};

export const UIKind = { Desktop: 1, Web: 2 };
export const env = withStubs({ language: 'en', remoteName: undefined, clipboard });
export const debug = withStubs({
  registerDebugConfigurationProvider: (_type: string, _provider: object): Disposable => stub,
});
export const languages = withStubs({});
export const tests = withStubs({ createTestController: (): object => stub });
export const extensions = withStubs({ getExtension: () => undefined });

export const Uri = withStubs({
  [Symbol.hasInstance]: (value: unknown) => Object(value).fsPath !== undefined,
  joinPath: (base: { readonly fsPath: string }, ...names: readonly string[]) =>
    withStubs({ fsPath: [base.fsPath, ...names].join('/') }),
});

export const ViewColumn = { Active: -1, Beside: -2, One: 1 };
export class TabInputText {}
export class TabInputWebview {}

export const TreeItemCollapsibleState = { None: 0, Collapsed: 1, Expanded: 2 };

export class TreeItem {
  readonly collapsibleState: number | undefined;
  readonly label: string;
  description: string | undefined;

  constructor(label: string, collapsibleState?: number) {
    this.collapsibleState = collapsibleState;
    this.label = label;
  }
}

export class RelativePattern {
  readonly pattern: string;

  constructor(_base: object, pattern: string) {
    this.pattern = pattern;
  }
}

export class CodeLens {
  readonly range: object;
  readonly command: { readonly title: string } | undefined;

  constructor(range: object, command?: { readonly title: string }) {
    this.range = range;
    this.command = command;
  }
}

export class Disposable {
  readonly dispose: () => unknown;

  constructor(dispose: () => unknown) {
    this.dispose = dispose;
  }

  static from(...disposables: readonly Disposable[]): Disposable {
    return new Disposable(() => disposables.map((disposable) => disposable.dispose()));
  }
}

export class EventEmitter<Value> {
  readonly #listeners = new Set<(value: Value) => unknown>();

  readonly event = (listener: (value: Value) => unknown): Disposable => {
    this.#listeners.add(listener);
    return new Disposable(() => this.#listeners.delete(listener));
  };

  fire(value: Value): void {
    for (const listener of [...this.#listeners]) listener(value);
  }

  dispose(): void {
    this.#listeners.clear();
  }
}

export {
  stub as CodeActionKind,
  stub as InputBoxValidationSeverity,
  stub as lm,
  stub as ProgressLocation,
  stub as QuickInputButtons,
  stub as QuickPickItemKind,
  stub as Range,
  stub as StatusBarAlignment,
  stub as TestRunProfileKind,
  stub as ThemeColor,
  stub as ThemeIcon,
  stub as WorkspaceEdit,
};

function showMessage(severity: string) {
  return async (message: string, ...buttons: unknown[]) => {
    user.messages.push(`${severity}: ${message}`);
    return buttons.find((button) => button === user.selects);
  };
}
