/**
 * Tracks the last heartbeat of each broker, measured in `Timers.activeMs`. The sessions are not persisted, so
 * a new controller starts new ones.
 */

export class BrokerSessions {
  readonly #timeoutMs: number;
  readonly #lastHeartbeatMs = new Map<number, number>();

  /** @param timeoutMs `broker.session.timeout.ms` */
  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  touch(brokerId: number, now: number): void {
    this.#lastHeartbeatMs.set(brokerId, now);
  }

  remove(brokerId: number): void {
    this.#lastHeartbeatMs.delete(brokerId);
  }

  isAlive(brokerId: number, now: number): boolean {
    const heartbeatMs = this.#lastHeartbeatMs.get(brokerId);
    return heartbeatMs !== undefined && now - heartbeatMs < this.#timeoutMs;
  }

  /** Returns the time until the first session expires if no more heartbeats arrive. */
  msUntilNextExpiry(now: number): number {
    const remainingMs = Array.from(
      this.#lastHeartbeatMs.values(),
      (heartbeatMs) => heartbeatMs + this.#timeoutMs - now,
    );
    return Math.max(0, Math.min(this.#timeoutMs, ...remainingMs));
  }

  /** Removes the expired sessions and returns their broker IDs. */
  removeExpired(now: number): number[] {
    const expired = [...this.#lastHeartbeatMs.keys()].filter((brokerId) => !this.isAlive(brokerId, now));
    for (const brokerId of expired) this.#lastHeartbeatMs.delete(brokerId);
    return expired;
  }
}
