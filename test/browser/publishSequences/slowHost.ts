/** Delays the host's updates to a page. Like the real channel, it preserves their order. */
import { setTimeout } from 'node:timers/promises';
import type { Page } from 'playwright-core';

const maxDelayMs = 60;

export class SlowHost {
  #hold: Promise<void> | undefined;
  #endHold: (() => void) | undefined;

  async attach(page: Page, random: () => number): Promise<void> {
    await page.routeWebSocket(/./, (socket) => {
      let delivered = Promise.resolve();
      socket.connectToServer().onMessage((text) => {
        const delays = [delivered, this.#hold, setTimeout(random() * maxDelayMs)];
        delivered = Promise.all(delays).then(() => socket.send(text));
      });
    });
  }

  /** Withholds all further updates until `release`. A race then occurs on a machine of any speed. */
  hold(): void {
    this.#hold ??= new Promise((resolve) => {
      this.#endHold = resolve;
    });
  }

  release(): void {
    this.#endHold?.();
    this.#hold = undefined;
  }
}
