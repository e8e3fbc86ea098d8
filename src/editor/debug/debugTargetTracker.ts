/** Identifies the processes that the debug sessions of this window are attached to. */
import type * as vscode from 'vscode';
import type { DebugTargets } from '../../cluster/server/control.ts';

type Session = Pick<vscode.DebugSession, 'id' | 'type'>;

interface AdapterMessage {
  readonly event?: string;
  readonly body?: {
    readonly systemProcessId?: number;
    readonly isLocalProcess?: boolean;
    readonly processId?: number;
  };
}

interface Target {
  readonly isNode: boolean;
  pid?: number;
}

const nodeSessionTypes: ReadonlySet<string> = new Set(['node', 'pwa-node']);

export class DebugTargetTracker implements vscode.DebugAdapterTrackerFactory {
  readonly #bySessionId = new Map<string, Target>();
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get targets(): DebugTargets {
    const targets = [...this.#bySessionId.values()];
    return {
      pids: targets.flatMap(({ pid }) => pid ?? []),
      includesNode: targets.some(({ isNode }) => isNode),
    };
  }

  createDebugAdapterTracker({ id, type }: Session): vscode.DebugAdapterTracker {
    const target: Target = { isNode: nodeSessionTypes.has(type) };
    this.#bySessionId.set(id, target);
    this.#onChange();
    return {
      onDidSendMessage: (message: AdapterMessage) => {
        const pid = findPid(message);
        if (pid === undefined) return;
        target.pid = pid;
        this.#onChange();
      },
      // A session that fails to start may have no termination event. A restarted one reuses its ID.
      onWillStopSession: () => {
        if (this.#bySessionId.get(id) === target) this.remove({ id, type });
      },
    };
  }

  remove({ id }: Session): void {
    if (this.#bySessionId.delete(id)) this.#onChange();
  }
}

function findPid({ event, body }: AdapterMessage): number | undefined {
  if (event === 'process' && body?.isLocalProcess !== false) return body?.systemProcessId;
  // Java's debugger has its own event.
  return event === 'processid' ? body?.processId : undefined;
}
