/** Creates the initial variables of a run. */
import type { RunVariables } from '../../formats/kafkaFile/variables/scope.ts';
import type { Environment } from './environments.ts';

export interface VariableSources
  extends Partial<Pick<RunVariables, 'overrides' | 'processEnvironment' | 'functions' | 'results'>> {
  readonly environment?: Environment | undefined;
  /**
   * The secrets from the editor's storage. If omitted, each secret is read from the environment variable with
   * the same name.
   */
  readonly storedSecrets?: ReadonlyMap<string, string>;
}

/** Creates the variables. Each run of a file needs its own instance. */
export function createRunVariables(sources: VariableSources = {}): RunVariables {
  const { environment, processEnvironment, storedSecrets, overrides = new Map<string, string>() } = sources;
  const secrets = storedSecrets ?? new Map(Object.entries(processEnvironment ?? {}));
  return {
    overrides,
    environment: environment?.values ?? new Map(),
    secrets: new Map(environment?.secrets.map((name) => [name, overrides.get(name) ?? secrets.get(name)])),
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
