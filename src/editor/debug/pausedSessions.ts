/** Reports whether any debug session of this window is paused. */
import type * as vscode from 'vscode';
import { type DebugMessage, StoppedThreads } from './stoppedThreads.ts';

type Session = Pick<vscode.DebugSession, 'id'>;

export class PausedSessions implements vscode.DebugAdapterTrackerFactory {
  readonly #sessions = new Map<string, StoppedThreads>();
  readonly #onChange: () => void;
  #isAnyPaused = false;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get isAnyPaused(): boolean {
    return this.#isAnyPaused;
  }

  createDebugAdapterTracker(session: Session): vscode.DebugAdapterTracker {
    const threads = new StoppedThreads();
    this.#sessions.set(session.id, threads);
    const onEnd = (): void => {
      // A restarted session keeps its ID, and the previous adapter can exit after the new one has started.
      if (this.#sessions.get(session.id) === threads) this.remove(session);
    };
    this.#update();
    return {
      onWillReceiveMessage: (message: DebugMessage) => threads.observeFromEditor(message),
      onDidSendMessage: (message: DebugMessage) => {
        threads.observeFromAdapter(message);
        this.#update();
      },
      onWillStopSession: onEnd,
      onError: onEnd,
      onExit: onEnd,
    };
  }

  remove({ id }: Session): void {
    this.#sessions.delete(id);
    this.#update();
  }

  #update(): void {
    const isAnyPaused = [...this.#sessions.values()].some(({ isPaused }) => isPaused);
    if (isAnyPaused === this.#isAnyPaused) return;
    this.#isAnyPaused = isAnyPaused;
    this.#onChange();
  }
}
