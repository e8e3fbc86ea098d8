/**
 * The interface between the dashboard and the program that shows it: VS Code, or a browser. Every dialog is
 * written once against this interface. A prompt resolves to undefined if the user cancels it, or if its page
 * closes.
 */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { CodeLocation } from '../../../formats/messages/shape/declaredPayload.ts';
import type { Translations } from '../dashboardProtocol.ts';

/** The part of a host that dialogs need. The editor's commands use it without a dashboard. */
export interface HostDialogs {
  /** True if the host shows the newest send of the publish history, so that a send needs no status text. */
  readonly showsSendOutcome?: boolean;
  readonly l10n: FormattingLocalizer;
  /** Shows a modal dialog with a Cancel button. Returns the action that the user selects. */
  confirm(options: ConfirmOptions): Promise<string | undefined>;
  /** Shows a result. Returns the action that the user selects, so it may never resolve. */
  notify(
    severity: NoticeSeverity,
    message: string,
    ...actions: readonly string[]
  ): Promise<string | undefined>;
  /** Shows a status line, and after `longWorkMs` a notification whose Cancel button aborts the signal. */
  withProgress<Result>(
    title: string,
    work: (signal: AbortSignal, progress: Progress) => Promise<Result>,
  ): Promise<Result>;
  /** Awaits the data of the next prompt, which the host may already show. Returns undefined after Escape. */
  loadForPrompt<Data>(load: Promise<Data>): Promise<Data | undefined>;
  /** Returns the value of the selected item, or of the item's button. */
  pick<Value>(entries: readonly PickEntry<Value>[], options: PickOptions<Value>): Promise<Value | undefined>;
  pickMany<Value>(
    entries: readonly PickEntry<Value>[],
    options: PromptOptions,
  ): Promise<readonly Value[] | undefined>;
  /** Returns the text as it was entered, without trimming it. */
  input(options: InputOptions): Promise<string | undefined>;

  openFile(options: FileDialogOptions): Promise<OpenedFile | undefined>;
  /** Prompts for a file, or starts a download. The caller must close the writer. */
  saveFile(options: FileDialogOptions & { readonly name: string }): Promise<FileWriter | undefined>;
  copyText(text: string): Promise<void>;
}

export interface DashboardHost extends HostDialogs {
  /** The BCP 47 tag for number formatting. */
  readonly language: string;
  readonly translations: Translations;
  /** Receives the zone of a page that has loaded. Absent if the host knows that zone from the start. */
  setPageZone?(name: string): void;
  /** VS Code shows the texts in its diff editor, and a browser lists the fields. */
  showDiff(diff: MessageDiff): Promise<void>;
  /** Stores JSON values across restarts, such as saved filters and columns. */
  readonly state: UntypedStorage;

  // The page hides the controls that need a member which is absent. See `HostCapability`.
  readClipboard?(): Promise<string>;
  readonly code?: CodeOpener;
  /** Opens the text as an untitled document. */
  openDocument?(language: 'json' | 'kafka', text: string): Promise<void>;
  /** Runs a command of the editor, and resolves when it has finished. */
  runCommand?(command: EditorCommand, argument?: unknown): Promise<unknown>;
}

/**
 * An optional member of the host. The `init` message lists those that are present.
 * - `readClipboard`: pasting a PRODUCER block with a button.
 * - `openCode`: links to listeners, publishers, payload types and schemas.
 * - `openDocument`: opening a form as a `.kafka` file, or data as JSON.
 * - `editorCommands`: starting and selecting a cluster, the example, and the naming settings.
 */
export type HostCapability = 'readClipboard' | 'openCode' | 'openDocument' | 'editorCommands';

/** The ID of a command in `commands/table.ts`. */
export type EditorCommand = `eddy.${string}`;

export interface CodeOpener {
  openLocation(location: CodeLocation): Promise<void>;
  /** Opens one of the lines. Prompts for it, with a preview, if there are several. */
  openOneOf(title: string, lines: readonly FileLine[]): Promise<void>;
  /** Opens a file by its absolute path. */
  openPath(file: string): Promise<void>;
}

export interface FileLine {
  /** The absolute path. */
  readonly file: string;
  /** The zero-based line. */
  readonly line: number;
}

export interface MessageDiff {
  readonly titles: { readonly left: string; readonly right: string };
  readonly texts: { readonly left: string; readonly right: string };
  readonly fields: readonly FieldDifference[];
  /** The number of differing fields beyond the limit of the list. */
  readonly omittedCount: number;
}

/** A side is null if its message does not have the field. */
export interface FieldDifference {
  readonly path: string;
  readonly left: string | null;
  readonly right: string | null;
}

export type Severity = 'info' | 'warning' | 'error';

/**
 * `status` is for a complete success, or the outcome of a send. It is a transient line without buttons. The
 * other severities show a notification.
 */
export type NoticeSeverity = Severity | 'status';

export interface ConfirmOptions {
  readonly severity: Severity;
  readonly message: string;
  /** Plain text, which can have several lines. */
  readonly detail?: string;
  /** The labels of the buttons. The first one is the default. */
  readonly actions: readonly string[];
}

export interface Progress {
  /** `increment` is the percentage of the work that was done since the last report. */
  report(step: { readonly message: string; readonly increment: number }): void;
}

export interface PromptOptions {
  readonly title?: string;
  readonly placeholder?: string;
  /**
   * The position in a wizard. Every step except the first has a Back button, which calls `onBack` and then
   * cancels the prompt.
   */
  readonly step?: { readonly number: number; readonly total: number; onBack(): void };
}

export interface PickOptions<Value> extends PromptOptions {
  /** The typed text filters by description, in addition to the label. */
  readonly matchOnDescription?: boolean;
  /** Entries that are appended when they have loaded. The picker is busy until then. Must not reject. */
  readonly moreEntries?: Promise<readonly PickEntry<Value>[]>;
  /** The initial text. */
  readonly value?: string;
  /** Returns the items for the typed text, which is trimmed and not empty. They are shown last. */
  itemsForText?(text: string): readonly PickItem<Value>[];
  /** Replaces the result of `itemsForText` while the text is empty. */
  readonly itemsWithoutText?: readonly PickItem<Value>[];
}

export type PickEntry<Value> = PickItem<Value> | { readonly separator: string };

export interface PickItem<Value> {
  readonly label: string;
  readonly description?: string;
  readonly detail?: string;
  /** The name of a codicon, such as `check`. `blank` aligns the label with those that have an icon. */
  readonly icon?: string;
  /** Undefined for an item that only shows information. Such an item cannot be selected. */
  readonly value: Value | undefined;
  /** The item is initially active in `pick`, or checked in `pickMany`. */
  readonly isSelected?: boolean;
  /** The typed text does not hide this result of `itemsForText`. A listed entry must match the text. */
  readonly alwaysShow?: boolean;
  /** Moves the item below the matches of the typed text. Set it if the item creates something. */
  readonly isFallback?: boolean;
  readonly buttons?: readonly { readonly icon: string; readonly tooltip: string; readonly value: Value }[];
}

export interface InputOptions extends PromptOptions {
  /** The text below the input. */
  readonly prompt?: string;
  readonly value?: string;
  /** Runs after every change. An error blocks the input, and other severities are only shown. */
  validate?(text: string): InputMessage | undefined | Promise<InputMessage | undefined>;
  /** The part of `value` that is initially selected. */
  readonly selection?: { readonly start: number; readonly end: number };
  /**
   * Runs when the user accepts the text. If it returns an error message, the input stays open and shows it.
   * Must not reject.
   */
  validateOnAccept?(text: string): Promise<string | undefined>;
}

export interface InputMessage {
  readonly severity: Severity;
  readonly message: string;
}

export interface FileDialogOptions {
  readonly title: string;
  /** The extensions, without a dot, by the name of the file type. */
  readonly filters: Readonly<Record<string, readonly string[]>>;
}

export interface OpenedFile {
  /** The base name, with its extension. */
  readonly name: string;
  /** The absolute path. Undefined for an upload. */
  readonly path: string | undefined;
  readonly sizeBytes: number;
  /** Reads the file from its start. It can be called more than once. */
  read(): AsyncIterable<Uint8Array>;
}

export interface FileWriter {
  /** The name to show to the user. */
  readonly name: string;
  /** Resolves when the file is ready for more data. */
  write(text: string): Promise<void>;
  close(): Promise<void>;
}
