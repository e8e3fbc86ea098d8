/** Determines which secrets a text uses. */
import { isCredentialName } from '../../../base/settings/credentialNames.ts';
import { referencesIn } from './reference.ts';
import type { RunVariables, VariableScope } from './scope.ts';

/** Shorter values occur in ordinary messages by chance. */
export const minSecretLength = 6;

/** Returns the values of the `{{env.NAME}}` references that are named like a credential, by reference. */
export function findEnvironmentCredentials(
  text: string,
  processEnvironment: RunVariables['processEnvironment'],
): ReadonlyMap<string, string> {
  const credentials = new Map<string, string>();
  for (const { name, path } of referencesIn(text)) {
    const variable = path.join();
    if (name !== 'env' || !isCredentialName(variable)) continue;
    const value = processEnvironment?.[variable] ?? '';
    if (value.length >= minSecretLength) credentials.set(`{{env.${variable}}}`, value);
  }
  return credentials;
}

/** Returns the declared secrets that a text refers to, directly or through variables. */
export function referencedSecrets(
  text: string,
  { definitions, variables }: VariableScope,
): readonly string[] {
  const namesIn = (part: string) => referencesIn(part).map((reference) => reference.source);
  const required = new Set(namesIn(text));
  for (const { name, value } of definitions.toReversed()) {
    if (variables.overrides.has(name.text) || !required.delete(name.text)) continue;
    for (const inner of namesIn(value.text)) required.add(inner);
  }
  return [...required].filter((name) => variables.secrets.has(name));
}
