/**
 * The SCRAM credentials from the metadata log. Users that are given on the command line are not stored here
 * (see `ScramOptions.credential`).
 */
import type { userScramCredentialRecord } from '../../../formats/protocol/messages/userScramCredentialRecord.ts';
import type { Decoded } from '../../../formats/protocol/schema.ts';
import type { ScramMechanismName } from '../sasl/scram.ts';

/** A credential with the fields of its metadata record. */
export type ScramUser = Decoded<typeof userScramCredentialRecord>;

/** The codes of Kafka's ScramMechanism. */
export const scramMechanisms: ReadonlyMap<number, ScramMechanismName> = new Map([
  [1, 'SCRAM-SHA-256'],
  [2, 'SCRAM-SHA-512'],
]);

export class ScramUsers {
  /** The credentials by user name and then by mechanism. */
  readonly #users = new Map<string, Map<number, ScramUser>>();

  *all(): Generator<ScramUser, void, undefined> {
    for (const credentials of this.#users.values()) yield* credentials.values();
  }

  names(): Iterable<string> {
    return this.#users.keys();
  }

  forUser(name: string): readonly ScramUser[] {
    return [...(this.#users.get(name)?.values() ?? [])];
  }

  find(name: string, mechanism: ScramMechanismName): ScramUser | undefined {
    return this.forUser(name).find((user) => scramMechanisms.get(user.mechanism) === mechanism);
  }

  set(user: ScramUser): void {
    const credentials = this.#users.get(user.name) ?? new Map<number, ScramUser>();
    credentials.set(user.mechanism, user);
    this.#users.set(user.name, credentials);
  }

  remove(name: string, mechanism: number): void {
    const credentials = this.#users.get(name);
    credentials?.delete(mechanism);
    if (credentials?.size === 0) this.#users.delete(name);
  }

  clear(): void {
    this.#users.clear();
  }
}
