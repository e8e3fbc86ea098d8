/**
 * Follows the Debug Adapter Protocol messages of one session, to determine whether it is paused. An adapter
 * need not send `continued` after a request that resumes, so the responses to these requests count too.
 */

/** The fields of a request, response or event that affect the state. */
export interface DebugMessage {
  readonly type: string;
  readonly seq?: number;
  readonly request_seq?: number;
  readonly success?: boolean;
  readonly command?: string;
  readonly event?: string;
  readonly arguments?: { readonly threadId?: number; readonly singleThread?: boolean };
  readonly body?: {
    readonly threadId?: number;
    readonly reason?: string;
    readonly allThreadsStopped?: boolean;
    readonly allThreadsContinued?: boolean;
  };
}

interface Stop {
  readonly threadId: number | undefined;
  readonly affectsAllThreads: boolean;
}

interface PendingResume {
  readonly request: DebugMessage;
  /** The stops at the time of the request. The next `stopped` event can arrive before the response. */
  readonly stops: readonly Stop[];
}

const stepCommands = new Set(['next', 'stepIn', 'stepOut', 'stepBack', 'reverseContinue']);
const resumeCommands = new Set([...stepCommands, 'continue', 'restart', 'disconnect']);

export class StoppedThreads {
  #stops: readonly Stop[] = [];
  readonly #pendingResumes = new Map<number | undefined, PendingResume>();

  get isPaused(): boolean {
    return this.#stops.length > 0;
  }

  observeFromEditor(request: DebugMessage): void {
    if (request.type === 'request' && resumeCommands.has(request.command ?? ''))
      this.#pendingResumes.set(request.seq, { request, stops: this.#stops });
  }

  observeFromAdapter(message: DebugMessage): void {
    if (message.type === 'event') this.#stops = applyEvent(this.#stops, message);
    if (message.type !== 'response') return;
    const pending = this.#pendingResumes.get(message.request_seq);
    this.#pendingResumes.delete(message.request_seq);
    if (pending === undefined || message.success !== true) return;
    const resumed = pending.stops.filter((stop) => isResumed(stop, pending.request, message));
    this.#stops = this.#stops.filter((stop) => !resumed.includes(stop));
  }
}

function applyEvent(stops: readonly Stop[], { event, body }: DebugMessage): readonly Stop[] {
  const threadId = body?.threadId;
  const otherStops = stops.filter((stop) => stop.threadId !== threadId);
  switch (event) {
    case 'stopped': {
      const affectsAllThreads = body?.allThreadsStopped === true || threadId === undefined;
      return [...otherStops, { threadId, affectsAllThreads }];
    }
    case 'continued':
      return body?.allThreadsContinued === false ? otherStops : [];
    case 'thread':
      return body?.reason === 'exited' ? otherStops : stops;
    case 'exited':
    case 'terminated':
      return [];
    default:
      return stops;
  }
}

function isResumed(stop: Stop, request: DebugMessage, response: DebugMessage): boolean {
  if (stop.threadId === request.arguments?.threadId) return true;
  if (!stepCommands.has(request.command ?? '')) return response.body?.allThreadsContinued !== false;
  // Java's debugger stops and steps each thread separately, without `singleThread`.
  return stop.affectsAllThreads && request.arguments?.singleThread !== true;
}
