/**
 * Detects that the host has stopped responding. VS Code does not notify a page when the extension host ends,
 * and the socket of a suspended `eddy ui` stays open. An idle host sends nothing, so the page pings it.
 */
import { signal } from '@preact/signals-core';

const tickMs = 2_000;
const ticksUntilPing = 2;
const ticksUntilUnresponsive = 5;

export class HostMonitor {
  /** The time of the host's last message. Undefined before the first one. */
  lastMessageAt: number | undefined;
  /** Ticks are counted instead of time, so that a sleeping machine or a busy page causes no warning. */
  readonly #silentTicks = signal(0);

  get isUnresponsive(): boolean {
    return this.#silentTicks.value >= ticksUntilUnresponsive;
  }

  start(ping: () => void): void {
    setInterval(() => {
      this.#silentTicks.value++;
      // Both transports queue their messages, so a host that recovers responds to this one ping.
      if (this.#silentTicks.value === ticksUntilPing) ping();
    }, tickMs);
  }

  recordMessage(): void {
    this.lastMessageAt = Date.now();
    this.#silentTicks.value = 0;
  }
}

export const hostMonitor = new HostMonitor();
