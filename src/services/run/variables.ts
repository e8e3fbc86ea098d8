/** Creates the initial variables of a run. */
import type { RunVariables } from '../../formats/kafkaFile/variables/scope.ts';
import { findEnvironmentCredentials } from '../../formats/kafkaFile/variables/secrets.ts';
import type { Environment } from './environments.ts';

export interface VariableSources extends Partial<Pick<RunVariables, 'overrides' | 'functions' | 'results'>> {
  readonly environment?: Environment | undefined;
  /** The environment variables, and the text of the file that reads them. Undefined in Restricted Mode. */
  readonly process?:
    | { readonly env: RunVariables['processEnvironment']; readonly fileText: string }
    | undefined;
  /**
   * The secrets from the editor's storage. If omitted, each secret is read from the environment variable with
   * the same name.
   */
  readonly storedSecrets?: ReadonlyMap<string, string>;
}

/** Creates the variables. Each run of a file needs its own instance. */
export function createRunVariables(sources: VariableSources = {}): RunVariables {
  const { environment, storedSecrets, overrides = new Map<string, string>() } = sources;
  const { env: processEnvironment, fileText = '' } = sources.process ?? {};
  const secrets = storedSecrets ?? new Map(Object.entries(processEnvironment ?? {}));
  const declared = new Map(
    environment?.secrets.map((name) => [name, overrides.get(name) ?? secrets.get(name)]),
  );
  return {
    overrides,
    environment: environment?.values ?? new Map(),
    secrets: new Map([...declared, ...findEnvironmentCredentials(fileText, processEnvironment)]),
    names: new Set(),
    processEnvironment,
    results: sources.results ?? new Map(),
    generated: new Map(),
    functions: sources.functions,
    seed: randomSeed(),
    now: Date.now(),
  };
}

export function randomSeed(): number {
  return Math.floor(Math.random() * 2 ** 31);
}
