/** Collects the secrets that the server was given or has used, and no other environment variables. */
import { resolve } from 'node:path';
import { englishLocalizer } from '../base/localizer.ts';
import { maskSecrets } from '../formats/kafkaFile/variables/scope.ts';
import { minSecretLength } from '../formats/kafkaFile/variables/secrets.ts';
import type { LoadedClusterFile } from '../services/project/loadClusterFile.ts';
import { readEnvironments, selectEnvironment } from '../services/run/environments.ts';
import { readRunInput } from '../services/run/readRunInput.ts';

/** It differs from a plain `••••`, which also occurs in real messages, such as in card numbers. */
export const secretPlaceholder = '«••••»';

const secretFields = /^(?:password|passphrase|key|token|clientSecret|secretAccessKey|sessionToken)$/;

export class Secrets {
  readonly #secrets = new Map<string, string>();

  /** Adds the credentials at any depth of a connection's settings. */
  addSettings(settings: object): void {
    const fields = new Map(Object.entries(settings));
    for (const [field, value] of fields) {
      if (typeof value === 'object' && value !== null) this.addSettings(value);
      // A password that equals its user name is no secret.
      else if (secretFields.test(field) && value !== fields.get('username')) this.#add(value);
    }
    if (fields.get('mechanism') === 'AWS_MSK_IAM' && !fields.get('keys') && !fields.get('profile'))
      this.#addVariables(['AWS_SECRET_ACCESS_KEY', 'AWS_SESSION_TOKEN']);
  }

  /** Adds the passwords of the cluster file, the declared secrets, and the credentials in the seeds. */
  async addProject(root: string, file: LoadedClusterFile | undefined, environment: string): Promise<void> {
    const environments = await readEnvironments(root, englishLocalizer);
    this.#addVariables(selectEnvironment(environments, environment).secrets);
    if (file === undefined) return;
    for (const [username, password] of Object.entries(file.content.users ?? {}))
      this.addSettings({ username, password });
    for (const path of file.content.seed ?? []) {
      const seed = await readRunInput(resolve(file.root, path), environment);
      // An invalid seed file publishes nothing.
      if ('failure' in seed) continue;
      for (const value of seed.variables.secrets.values()) this.#add(value);
    }
  }

  /** @param names the names that stay intact, even if they contain a secret */
  mask(text: string, names: Iterable<string> = []): string {
    return maskSecrets(text, { secrets: this.#secrets, names }, secretPlaceholder);
  }

  #addVariables(names: readonly string[]): void {
    for (const name of names) this.#add(process.env[name]);
  }

  #add(value: unknown): void {
    if (typeof value === 'string' && value.length >= minSecretLength) this.#secrets.set(value, value);
  }
}

/**
 * Prevents an agent from publishing a message that it has read in masked form.
 * @param source the subject of the error's sentence
 */
export function rejectMaskedText(text: string, source: string): void {
  if (!text.includes(secretPlaceholder)) return;
  throw new Error(
    `Nothing was done. ${source} contains ${secretPlaceholder}, which replaces a secret in results and is not the original text. Use a test value instead, or ask the user to publish the original message.`,
  );
}
