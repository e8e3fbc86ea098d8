/** Implements `DashboardHost` for one browser tab. The other end is in `webview/browser/`. */
import { createFormattingLocalizer, type FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { UntypedStorage } from '../../base/storedData/stateStorage.ts';
import type { Zone } from '../../base/time/timeZone.ts';
import type { DashboardUpdate, Translations } from '../../views/dashboard/dashboardProtocol.ts';
import {
  type BrowserUpdate,
  browserRequest,
  type CallResult,
  maxResultLength,
  type TransferCall,
} from '../../views/dashboard/host/browserProtocol.ts';
import type {
  ConfirmOptions,
  DashboardHost,
  FileDialogOptions,
  FileWriter,
  InputOptions,
  MessageDiff,
  NoticeSeverity,
  OpenedFile,
  PickEntry,
  PickOptions,
  Progress,
  PromptOptions,
} from '../../views/dashboard/host/dashboardHost.ts';
import { longWorkMs } from '../../views/dashboard/host/progress.ts';
import { inputInPage, pickInPage } from './browserPrompts.ts';
import { PageCalls } from './pageCalls.ts';

interface BrowserHostOptions {
  send(message: BrowserUpdate | DashboardUpdate): void;
  readonly language: string;
  readonly l10n: Localizer;
  readonly zone: Zone;
  readonly translations: Translations;
  onVisibilityChange(isVisible: boolean): void;
}

const uploadChunkBytes = 1024 * 1024;
/** An export is sent in large chunks, because the page's responses count towards its rate limit. */
const downloadChunkLength = 1024 * 1024;

export class BrowserHost implements DashboardHost {
  readonly language: string;
  readonly translations: Translations;
  readonly l10n: FormattingLocalizer;
  readonly state: UntypedStorage = {
    get: (key) => this.#values.get(key),
    update: async (key, value) => {
      this.#values.set(key, value);
      this.#options.send({ type: 'store', key, value });
    },
  };
  readonly #options: BrowserHostOptions;
  readonly #calls: PageCalls;
  #values = new Map<string, unknown>();
  #nextDownload = 0;

  constructor(options: BrowserHostOptions) {
    this.#options = options;
    this.#calls = new PageCalls(options.send);
    this.language = options.language;
    this.translations = options.translations;
    const zones = { getLocalZone: () => options.zone, getShownZone: () => options.zone };
    this.l10n = createFormattingLocalizer(options.l10n, options.language, zones);
  }

  /** Returns false if the message is not a valid message for the host. The session may accept it. */
  receive(message: unknown): boolean {
    const request = browserRequest.safeParse(message).data;
    if (request === undefined) return false;
    switch (request.type) {
      case 'hello':
        this.#options.send({ type: 'welcome' });
        break;
      case 'ping':
        this.#options.send({ type: 'pong' });
        break;
      case 'visibility':
        this.#options.onVisibilityChange(request.isVisible);
        break;
      case 'storedState':
        this.#values = new Map(Object.entries(request.values));
        break;
      default:
        this.#calls.receive(request);
    }
    return true;
  }

  post(message: DashboardUpdate): void {
    this.#options.send(message);
  }

  /** Cancels the open dialogs and the work that shows its progress. */
  dispose(): void {
    this.#calls.close();
  }

  async showDiff({ titles, fields, omittedCount }: MessageDiff): Promise<void> {
    await this.#calls.start({ kind: 'diff', titles, fields, omittedCount }).result;
  }

  async confirm(options: ConfirmOptions): Promise<string | undefined> {
    return getAction(await this.#calls.start({ ...options, kind: 'confirm' }).result, options.actions);
  }

  async notify(
    severity: NoticeSeverity,
    message: string,
    ...actions: readonly string[]
  ): Promise<string | undefined> {
    const call = this.#calls.start({ kind: 'notice', severity, message, actions, hasProgress: false });
    return getAction(await call.result, actions);
  }

  async withProgress<Result>(
    title: string,
    work: (signal: AbortSignal, progress: Progress) => Promise<Result>,
  ): Promise<Result> {
    const call = this.#calls.start({
      kind: 'notice',
      severity: 'status',
      message: title,
      actions: [],
      hasProgress: true,
    });
    const timer = setTimeout(() => call.change({ severity: 'info' }), longWorkMs);
    const controller = new AbortController();
    let isRunning = true;
    let percent = 0;
    void call.result.then(() => isRunning && controller.abort());
    try {
      return await work(controller.signal, {
        report({ message, increment }) {
          percent += increment;
          call.change({ progress: { message, percent } });
        },
      });
    } finally {
      isRunning = false;
      clearTimeout(timer);
      call.end();
    }
  }

  async pick<Value>(
    entries: readonly PickEntry<Value>[],
    options: PickOptions<Value>,
  ): Promise<Value | undefined> {
    const [value] = (await pickInPage(this.#calls, entries, { ...options, isMultiple: false })) ?? [];
    return value;
  }

  loadForPrompt<Data>(load: Promise<Data>): Promise<Data> {
    return load;
  }

  pickMany<Value>(
    entries: readonly PickEntry<Value>[],
    options: PromptOptions,
  ): Promise<readonly Value[] | undefined> {
    return pickInPage(this.#calls, entries, { ...options, isMultiple: true });
  }

  input(options: InputOptions): Promise<string | undefined> {
    return inputInPage(this.#calls, options);
  }

  /** The file stays in the browser. Its chunks are transferred when the caller reads them. */
  async openFile({ title, filters }: FileDialogOptions): Promise<OpenedFile | undefined> {
    const call = this.#calls.start({ kind: 'openFile', title, extensions: Object.values(filters).flat() });
    const { text: name, sizeBytes } = (await call.result) ?? {};
    if (name === undefined || sizeBytes === undefined) return undefined;
    return { name, path: undefined, sizeBytes, read: () => this.#readUpload(call.id, sizeBytes) };
  }

  /** The download starts when the writer is closed. */
  async saveFile({ name }: { readonly name: string }): Promise<FileWriter> {
    const file = this.#nextDownload++;
    let buffered = '';
    const flush = async (): Promise<void> => {
      const text = buffered;
      buffered = '';
      await this.#transfer({ kind: 'writeFile', file, text });
    };
    return {
      name,
      async write(text) {
        buffered += text;
        if (buffered.length >= downloadChunkLength) await flush();
      },
      close: async () => {
        await flush();
        await this.#transfer({ kind: 'download', file, name });
      },
    };
  }

  async copyText(text: string): Promise<void> {
    await this.#transfer({ kind: 'copyText', text });
  }

  readClipboard(): Promise<string> {
    return this.#transfer({ kind: 'readClipboard', maxLength: maxResultLength });
  }

  async *#readUpload(file: number, sizeBytes: number): AsyncIterable<Uint8Array> {
    for (let from = 0; from < sizeBytes; from += uploadChunkBytes) {
      const to = Math.min(sizeBytes, from + uploadChunkBytes);
      const chunk = Buffer.from(await this.#transfer({ kind: 'readFile', file, from, to }), 'base64');
      if (chunk.length !== to - from) {
        throw new Error(this.l10n.t('The file changed while it was read. Select it again.'));
      }
      yield chunk;
    }
  }

  async #transfer(call: TransferCall): Promise<string> {
    const result = await this.#calls.start(call).result;
    if (result === undefined) throw new Error(this.l10n.t('The browser tab was closed.'));
    if (result.error !== undefined) throw new Error(result.error);
    return result.text ?? '';
  }
}

function getAction(result: CallResult | undefined, actions: readonly string[]): string | undefined {
  const [index] = result?.indexes ?? [];
  return index === undefined ? undefined : actions[index];
}
