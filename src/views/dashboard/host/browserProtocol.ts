/**
 * The messages with which `eddy ui` implements `DashboardHost` in a browser. They share a WebSocket with the
 * messages of the views. The host starts a call, such as a dialog, and the page ends it with a result.
 */
import * as z from 'zod/mini';
import { anyObject, type Infer, integer, request, requestUnion, text } from '../requestSchema.ts';
import type {
  ConfirmOptions,
  InputMessage,
  InputOptions,
  MessageDiff,
  NoticeSeverity,
} from './dashboardHost.ts';

export const maxResultLength = 16 * 1024 * 1024;
const maxTypedLength = 64 * 1024;

/** The fields that a call does not use are absent. A cancelled call has none. */
export type CallResult = Infer<typeof callResult>;
const callResult = z.object({
  /** The selected actions or entries. With `text`, they refer to the items for that text. */
  indexes: z.optional(z.array(integer(0))),
  /** The index of the selected entry's button. */
  button: z.optional(integer(0)),
  /** A picker's typed text, a file's name, a chunk in Base64, or the clipboard's content. */
  text: z.optional(text(maxResultLength)),
  sizeBytes: z.optional(integer(0)),
  isBack: z.optional(z.boolean()),
  error: z.optional(text(maxTypedLength)),
});

/** A message from the page to the browser host. */
export type BrowserRequest = Infer<typeof browserRequest>;
export const browserRequest = requestUnion(() => [
  // The first message of a connection. The host responds with `welcome`.
  request('hello', {}),
  request('ping', {}),
  request('visibility', { isVisible: z.boolean() }),
  // The values of `DashboardHost.state`. The browser stores them for all of its tabs.
  request('storedState', { values: anyObject }),
  request('callResult', { id: integer(0), result: callResult }),
  // The text of an input or a picker has changed, or the user has submitted an input.
  request('callText', { id: integer(0), text: text(maxTypedLength), isSubmit: z.boolean() }),
]);

/** A message from the browser host to the page. */
export type BrowserUpdate =
  | { readonly type: 'welcome' }
  | { readonly type: 'pong' }
  | { readonly type: 'store'; readonly key: string; readonly value: unknown }
  | { readonly type: 'startCall'; readonly id: number; readonly call: HostCall }
  | { readonly type: 'changeCall'; readonly id: number; readonly change: CallChange }
  | { readonly type: 'endCall'; readonly id: number };

export type HostCall = DialogCall | NoticeCall | TransferCall;

export type DialogCall =
  | ({ readonly kind: 'confirm' } & ConfirmOptions)
  | DiffCall
  | PickCall
  | InputCall
  | { readonly kind: 'openFile'; readonly title: string; readonly extensions: readonly string[] };

export interface DiffCall extends Omit<MessageDiff, 'texts'> {
  readonly kind: 'diff';
}

export interface NoticeCall {
  readonly kind: 'notice';
  readonly severity: NoticeSeverity;
  readonly message: string;
  readonly actions: readonly string[];
  /** The notice has a progress bar, and closing it cancels the work. */
  readonly hasProgress: boolean;
  readonly progress?: { readonly message: string; readonly percent: number };
}

export type TransferCall =
  /** `file` is the ID of the `openFile` call. */
  | { readonly kind: 'readFile'; readonly file: number; readonly from: number; readonly to: number }
  | { readonly kind: 'writeFile'; readonly file: number; readonly text: string }
  | { readonly kind: 'download'; readonly file: number; readonly name: string }
  | { readonly kind: 'copyText'; readonly text: string }
  | { readonly kind: 'readClipboard'; readonly maxLength: number };

interface PromptCall {
  readonly title: string | undefined;
  readonly placeholder: string | undefined;
  readonly step: { readonly number: number; readonly total: number } | undefined;
  /** The initial text. */
  readonly value: string;
}

export interface InputCall extends PromptCall {
  readonly kind: 'input';
  readonly prompt: string | undefined;
  readonly selection: InputOptions['selection'];
  readonly isBusy: boolean;
  readonly message?: InputMessage | null;
}

export interface PickCall extends PromptCall {
  readonly kind: 'pick';
  readonly rows: readonly PickRow[];
  readonly isMultiple: boolean;
  readonly isBusy: boolean;
  readonly matchOnDescription: boolean;
  /** The host responds to each `callText` with `typed`. */
  readonly acceptsText: boolean;
  readonly typed: { readonly text: string; readonly rows: readonly PickRow[] };
}

/** A `PickEntry` without its values, which stay in the host. */
export interface PickRow {
  readonly kind: 'item' | 'information' | 'separator';
  readonly label: string;
  readonly description: string;
  readonly detail: string;
  readonly icon: string;
  readonly isSelected: boolean;
  readonly isFallback?: boolean | undefined;
  readonly buttons: readonly { readonly icon: string; readonly tooltip: string }[];
}

/** The fields of a running call that the host can replace. */
export type CallChange =
  | Pick<PickCall, 'rows' | 'isBusy'>
  | Pick<PickCall, 'typed'>
  | Pick<InputCall, 'message' | 'isBusy'>
  | Pick<NoticeCall, 'severity'>
  | Pick<NoticeCall, 'progress'>;
