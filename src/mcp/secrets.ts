/** Collects the secrets that the server knows, so that they can be masked in every result and error. */
import { maskSecrets } from '../kafkaFile/variables/scope.ts';

const secretFields = /^(?:password|passphrase|key|token|clientSecret|secretAccessKey|sessionToken)$/;
const secretVariables = /PASSW|SECRET|CREDENTIAL|(?:TOKEN|_KEY|_PASS)$/i;
/** Shorter values occur in ordinary names and addresses, which masking would make unusable. */
const minSecretLength = 6;

export class Secrets {
  readonly #secrets = new Map<string, string>();

  add(values: readonly (string | undefined)[]): void {
    for (const value of values)
      if (value !== undefined && value.length >= minSecretLength) this.#secrets.set(value, value);
  }

  /** Adds the credentials at any depth of a connection's settings. */
  addSettings(settings: object): void {
    for (const [field, value] of Object.entries(settings)) {
      if (typeof value === 'object' && value !== null) this.addSettings(value);
      else if (typeof value === 'string' && secretFields.test(field)) this.add([value]);
    }
  }

  /** Adds the environment variables that are declared as secrets, or are named like one. */
  addVariables(declaredNames: readonly string[]): void {
    const names = Object.keys(process.env).filter((name) => secretVariables.test(name));
    this.add([...declaredNames, ...names].map((name) => process.env[name]));
  }

  mask(text: string): string {
    return maskSecrets(text, { secrets: this.#secrets });
  }
}
