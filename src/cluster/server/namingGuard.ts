/**
 * Enforces the naming convention as the cluster's create-topic policy. The convention can change at any time,
 * without a restart.
 */
import { findViolation, type NamingPolicy } from '../../formats/naming/policy.ts';

export class NamingGuard {
  readonly #log: (message: string) => void;
  #policy: NamingPolicy | undefined;
  #lastLine: string | undefined;

  /**
   * @param log receives a line for each rejection, because a client that relies on auto-creation never sees
   * the reason
   */
  constructor(log: (message: string) => void) {
    this.#log = log;
  }

  /** Replaces the policy. Undefined allows every name. */
  enforce(policy: NamingPolicy | undefined): void {
    this.#policy = policy;
    this.#lastLine = undefined;
  }

  /** Returns the reason why the topic must not be created, or undefined if the name is allowed. */
  validate(name: string): string | undefined {
    const reason = this.#policy === undefined ? undefined : findViolation(name, this.#policy)?.message;
    if (reason !== undefined) this.#logOnce(`topic ${name} was not created: ${reason}`);
    return reason;
  }

  /** Skips repeated lines, because a rejected client keeps retrying. */
  #logOnce(line: string): void {
    if (line === this.#lastLine) return;
    this.#lastLine = line;
    this.#log(line);
  }
}
