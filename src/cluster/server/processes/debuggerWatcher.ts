/** Repeats the debugger check of each running process, and reports its first result and every change. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { ClientProcess } from '../../diagnosis/connections/clientProcess.ts';
import type { DebuggerCheck } from './processSource.ts';

/** A third of Kafka's minimum session timeout, so that a debugger is known before its client times out. */
const intervalMs = 2_000;
/** With more processes, each one is checked less often. */
const maxChecksPerInterval = 50;

type DebuggerListener = (process: ClientProcess, mayHaveDebugger: boolean) => void;

interface Watch {
  readonly check: DebuggerCheck;
  readonly reported?: boolean | undefined;
}

export class DebuggerWatcher {
  readonly #onChange: DebuggerListener;
  /** The process with the oldest check is first. */
  readonly #watches: BoundedMap<ClientProcess, Watch>;
  #timer: NodeJS.Timeout | undefined;

  constructor(maxProcesses: number, onChange: DebuggerListener) {
    this.#watches = new BoundedMap(maxProcesses);
    this.#onChange = onChange;
  }

  add(process: ClientProcess, check: DebuggerCheck): void {
    if (this.#watches.has(process)) return;
    this.#timer ??= setInterval(() => this.#checkOldest(), intervalMs).unref();
    this.#check(process, { check });
  }

  remove(process: ClientProcess): void {
    this.#watches.delete(process);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #checkOldest(): void {
    for (const [process, watch] of [...this.#watches].slice(0, maxChecksPerInterval))
      this.#check(process, watch);
  }

  #check(process: ClientProcess, { check, reported }: Watch): void {
    const result = check() ?? reported;
    this.#watches.delete(process);
    this.#watches.set(process, { check, reported: result });
    if (result !== undefined && result !== reported) this.#onChange(process, result);
  }
}
