/** The values of secret variables. A secret is stored separately for each environments file and cluster. */
import type { SecretStorage } from '../../base/storedData/stateStorage.ts';
import type { KafkaFile, PositionedBlock } from '../../formats/kafkaFile/syntax.ts';
import { createBlockScope } from '../../formats/kafkaFile/variables/scope.ts';
import { referencedSecrets } from '../../formats/kafkaFile/variables/secrets.ts';
import type { Environment, Environments } from './environments.ts';
import type { ClusterRef } from './findBlockCluster.ts';
import { createRunVariables } from './variables.ts';

export interface ClusterEnvironment extends Environment, Environments {
  readonly cluster: ClusterRef;
}

interface SecretRequest {
  readonly file: KafkaFile;
  /** The blocks that will run. */
  readonly blocks: readonly PositionedBlock[];
  /** Called for each secret that these blocks use and that is not stored. */
  prompt(name: string): Promise<string | undefined>;
}

/** Returns the values by name, or undefined if a required secret has no value. */
export async function loadSecrets(
  storage: SecretStorage,
  environment: ClusterEnvironment,
  { file, blocks, prompt }: SecretRequest,
): Promise<ReadonlyMap<string, string> | undefined> {
  const variables = createRunVariables({ environment });
  const required = blocks.flatMap((block) =>
    referencedSecrets(file.text.slice(block.start, block.end), createBlockScope(file, block, variables)),
  );
  const values = new Map<string, string>();
  for (const name of environment.secrets) {
    const isRequired = required.includes(name);
    const stored = await storage.get(toStorageKey(environment, name));
    const value = stored ?? (isRequired ? await prompt(name) : undefined);
    if (value !== undefined) values.set(name, value);
    else if (isRequired) return undefined;
  }
  return values;
}

/** An empty value deletes the secret. */
export async function saveSecret(
  storage: SecretStorage,
  environment: ClusterEnvironment,
  name: string,
  value: string,
): Promise<void> {
  const key = toStorageKey(environment, name);
  await (value === '' ? storage.delete(key) : storage.store(key, value));
}

function toStorageKey({ path, cluster }: ClusterEnvironment, name: string): string {
  return `eddy.variable ${JSON.stringify([path, cluster.id, name])}`;
}
