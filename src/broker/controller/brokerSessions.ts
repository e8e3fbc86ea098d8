/**
 * When the controller last heard of each broker, in lived time. Lost with the controller: the next one starts
 * its own.
 */

export class BrokerSessions {
  readonly #timeoutMs: number;
  readonly #lastContact = new Map<number, number>();

  /** @param timeoutMs `broker.session.timeout.ms` */
  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  touch(brokerId: number, now: number): void {
    this.#lastContact.set(brokerId, now);
  }

  remove(brokerId: number): void {
    this.#lastContact.delete(brokerId);
  }

  isAlive(brokerId: number, now: number): boolean {
    const contact = this.#lastContact.get(brokerId);
    return contact !== undefined && now - contact < this.#timeoutMs;
  }

  /** Milliseconds until the first session ends, unless its broker is heard of before. */
  msUntilNextExpiry(now: number): number {
    const remainingMs = Array.from(this.#lastContact.values(), (contact) => contact + this.#timeoutMs - now);
    return Math.max(0, Math.min(this.#timeoutMs, ...remainingMs));
  }

  /** The brokers whose session has ended; each is told once. */
  removeExpired(now: number): number[] {
    const expired = [...this.#lastContact.keys()].filter((brokerId) => !this.isAlive(brokerId, now));
    for (const brokerId of expired) this.#lastContact.delete(brokerId);
    return expired;
  }
}
