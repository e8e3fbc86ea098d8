/** Selects ports on the host for Eddy that no service of the project uses. */
import { ComposeError } from './projectFolder.ts';

const firstUnprivilegedPort = 1024;
const maxPort = 65_535;

export class HostPortPool {
  readonly #taken: Set<number>;

  constructor(taken: Iterable<number>) {
    this.#taken = new Set(taken);
  }

  /** Takes the ports if all of them are free. */
  tryTake(ports: readonly number[]): boolean {
    if (ports.some((port) => this.#taken.has(port))) return false;
    for (const port of ports) this.#taken.add(port);
    return true;
  }

  /**
   * Takes the next free range, and returns its first port.
   * @throws {ComposeError}
   */
  take(preferred: number, count = 1): number {
    const range = (first: number) => Array.from({ length: count }, (_, index) => first + index);
    for (const start of [preferred, firstUnprivilegedPort]) {
      for (let first = start; first + count - 1 <= maxPort; first++)
        if (this.tryTake(range(first))) return first;
    }
    throw new ComposeError((l10n) => l10n.t('The Compose project publishes every port that Eddy could use.'));
  }
}
