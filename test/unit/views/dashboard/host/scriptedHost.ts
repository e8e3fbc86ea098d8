/** A dashboard host without optional members. It records its dialogs, and a test scripts the user's input. */
import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../../src/base/formattingLocalizer.ts';
import type * as Host from '../../../../../src/views/dashboard/host/dashboardHost.ts';

/**
 * A label or a text. `button` is the tooltip of an item's button, and `types` is typed into a picker first.
 */
export type UserInput =
  string | { readonly label: string; readonly button?: string; readonly types?: string };

export class ScriptedHost implements Host.DashboardHost {
  readonly language = 'en';
  readonly translations = {};
  readonly l10n = englishFormatter;
  readonly stored = new Map<string, unknown>();
  readonly state = {
    get: (key: string) => this.stored.get(key),
    update: async (key: string, value: unknown) => void this.stored.set(key, value),
  };
  /** The labels of each picker. A separator starts with `--`. */
  readonly pickers: (readonly string[])[] = [];
  readonly confirmations: Host.ConfirmOptions[] = [];
  /** The notifications and validation messages, such as `error: No such topic.` */
  readonly messages: string[] = [];
  /** The text of each file that was saved and closed, by name. */
  readonly savedFiles = new Map<string, string>();
  readonly #inputs: UserInput[];

  /** Each prompt takes one input. The user cancels all further prompts. */
  constructor(...inputs: readonly UserInput[]) {
    this.#inputs = [...inputs];
  }

  showDiff = async () => {};
  copyText = async () => undefined;
  openFile: Host.DashboardHost['openFile'] = async () => undefined;

  loadForPrompt<Data>(load: Promise<Data>): Promise<Data> {
    return load;
  }

  /** `OK` accepts the initial selection. The rows are recorded with their descriptions. */
  async pickMany<Value>(entries: readonly Host.PickEntry<Value>[]): Promise<readonly Value[] | undefined> {
    const items = entries.filter((entry) => 'label' in entry);
    this.pickers.push(items.map(({ label, description }) => `${label}: ${description}`));
    if (this.#next()?.label !== 'OK') return undefined;
    return items.flatMap(({ isSelected, value }) => (isSelected && value !== undefined ? [value] : []));
  }

  async confirm(options: Host.ConfirmOptions): Promise<string | undefined> {
    this.confirmations.push(options);
    const label = this.#next()?.label;
    assert.ok(label === undefined || options.actions.includes(label), `no button ${label}`);
    return label;
  }

  async notify(severity: Host.NoticeSeverity, message: string): Promise<string | undefined> {
    this.messages.push(`${severity}: ${message}`);
    return undefined;
  }

  withProgress: Host.DashboardHost['withProgress'] = (_title, work) =>
    work(new AbortController().signal, { report: () => undefined });

  async pick<Value>(
    entries: readonly Host.PickEntry<Value>[],
    options: Host.PickOptions<Value>,
  ): Promise<Value | undefined> {
    const input = this.#next();
    const typed =
      (input?.types === undefined ? options.itemsWithoutText : options.itemsForText?.(input.types)) ?? [];
    const all = [...entries, ...((await options.moreEntries) ?? []), ...typed];
    this.pickers.push(all.map((entry) => ('separator' in entry ? `-- ${entry.separator}` : entry.label)));
    if (input === undefined) return undefined;
    const item = all.find((entry) => 'label' in entry && entry.label === input.label);
    assert.ok(item !== undefined && 'label' in item, `no item ${input.label}`);
    return (item.buttons?.find(({ tooltip }) => tooltip === input.button) ?? item).value;
  }

  /** A text that is rejected takes the next input. The text `Back` selects a wizard's Back button. */
  async input(options: Host.InputOptions): Promise<string | undefined> {
    const text = this.#next()?.label;
    if (text === undefined) return undefined;
    if (text === 'Back') return void options.step?.onBack();
    const result = await options.validate?.(text);
    const error = result?.severity === 'error' ? result.message : await options.validateOnAccept?.(text);
    if (error === undefined) return text;
    this.messages.push(`error: ${error}`);
    return await this.input(options);
  }

  async saveFile({ name }: { readonly name: string }): Promise<Host.FileWriter> {
    const chunks: string[] = [];
    return {
      name,
      write: async (text) => void chunks.push(text),
      close: async () => void this.savedFiles.set(name, chunks.join('')),
    };
  }

  #next(): Exclude<UserInput, string> | undefined {
    const input = this.#inputs.shift();
    return typeof input === 'string' ? { label: input } : input;
  }
}
