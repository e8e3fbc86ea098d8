/** Runs the calls of `src/cli/ui/browserHost.ts` in the page, and sends one result for each. */
import { type Signal, signal, untracked } from '@preact/signals-core';
import type {
  BrowserRequest,
  CallChange,
  CallResult,
  DialogCall,
  HostCall,
  NoticeCall,
} from '../../src/views/dashboard/host/browserProtocol.ts';
import { asFields } from '../page/saved.ts';
import { openDialog } from './dialogs.ts';
import type { DialogContext } from './modal.ts';
import { createNoticeArea, openNotice } from './notices.ts';
import { runTransfer, uploads } from './transfers.ts';

/** The host's IDs are not negative. */
const localNoticeId = -1;

export class HostCalls {
  readonly #send: (request: BrowserRequest) => void;
  readonly #noticeArea = createNoticeArea();
  readonly #open = new Map<number, { readonly call: Signal<object>; close(): void }>();

  constructor(send: (request: BrowserRequest) => void) {
    this.#send = send;
  }

  /** True while the host shows the progress of work, which ends with the connection. */
  get hasProgress(): boolean {
    return [...this.#open.values()].some(({ call }) => asFields(call.peek()).hasProgress === true);
  }

  start(id: number, call: HostCall): void {
    switch (call.kind) {
      case 'notice':
        this.#show(id, call, (context) => openNotice(this.#noticeArea, context));
        break;
      case 'confirm':
      case 'diff':
      case 'input':
      case 'pick':
      case 'openFile':
        this.#show(id, call, (context) => openDialog(context, (file) => uploads.value.set(id, file)));
        break;
      default:
        void runTransfer(call).then((result) => this.#send({ type: 'callResult', id, result }));
    }
  }

  /** Shows a warning that does not come from the host. */
  warn(message: string): void {
    this.end(localNoticeId);
    this.start(localNoticeId, {
      kind: 'notice',
      severity: 'warning',
      message,
      actions: [],
      hasProgress: false,
    });
  }

  change(id: number, change: CallChange): void {
    const call = this.#open.get(id)?.call;
    if (call !== undefined) call.value = { ...call.peek(), ...change };
  }

  /** Returns false if the call has already ended. */
  end(id: number): boolean {
    this.#open.get(id)?.close();
    return this.#open.delete(id);
  }

  endAll(): void {
    for (const id of this.#open.keys()) this.end(id);
  }

  #show<Call extends DialogCall | NoticeCall>(
    id: number,
    initial: Call,
    open: (context: DialogContext<Call>) => () => void,
  ): void {
    const call = signal(initial);
    const context: DialogContext<Call> = {
      id: `call${id}`,
      getCall: () => call.value,
      finish: (result: CallResult) => {
        if (this.end(id) && id !== localNoticeId) this.#send({ type: 'callResult', id, result });
      },
      sendText: (text, isSubmit) => this.#send({ type: 'callText', id, text, isSubmit }),
    };
    this.#open.set(id, { call, close: untracked(() => open(context)) });
  }
}
