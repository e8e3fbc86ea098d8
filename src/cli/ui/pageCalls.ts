/** The calls that the browser host has started in one page, and whose results it waits for. */
import type {
  BrowserRequest,
  BrowserUpdate,
  CallChange,
  CallResult,
  HostCall,
} from '../../views/dashboard/host/browserProtocol.ts';

export interface PageCall {
  readonly id: number;
  /** Undefined if the page has closed. Never rejects. */
  readonly result: Promise<CallResult | undefined>;
  /** Does nothing after the call has ended. */
  change(change: CallChange): void;
  /** Ends the call from the host's side. */
  end(): void;
}

type TextListener = (text: string, isSubmit: boolean) => void;

interface PendingCall {
  resolve(result: CallResult | undefined): void;
  readonly onText: TextListener | undefined;
}

export class PageCalls {
  readonly #send: (message: BrowserUpdate) => void;
  readonly #pending = new Map<number, PendingCall>();
  #nextId = 0;
  #isClosed = false;

  constructor(send: (message: BrowserUpdate) => void) {
    this.#send = send;
  }

  start(call: HostCall, onText?: TextListener): PageCall {
    const id = this.#nextId++;
    const result = new Promise<CallResult | undefined>((resolve) => {
      if (this.#isClosed) return resolve(undefined);
      this.#pending.set(id, { resolve, onText });
      this.#send({ type: 'startCall', id, call });
    });
    return {
      id,
      result,
      change: (change) => {
        if (this.#pending.has(id)) this.#send({ type: 'changeCall', id, change });
      },
      end: () => {
        if (this.#settle(id, {})) this.#send({ type: 'endCall', id });
      },
    };
  }

  /** Messages for a call that has ended are ignored. */
  receive(request: Extract<BrowserRequest, { readonly id: number }>): void {
    if (request.type === 'callResult') this.#settle(request.id, request.result);
    else this.#pending.get(request.id)?.onText?.(request.text, request.isSubmit);
  }

  close(): void {
    this.#isClosed = true;
    for (const id of this.#pending.keys()) this.#settle(id, undefined);
  }

  #settle(id: number, result: CallResult | undefined): boolean {
    this.#pending.get(id)?.resolve(result);
    return this.#pending.delete(id);
  }
}
