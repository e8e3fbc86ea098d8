/** The variables that a run begins with. */
import type { RunVariables } from '../kafkaFile/variables/scope.ts';
import type { Environment } from './environments.ts';

export interface VariableSources
  extends Partial<Pick<RunVariables, 'overrides' | 'processEnvironment' | 'functions' | 'results'>> {
  readonly environment?: Environment | undefined;
  /** The editor's. Without it, a secret is the environment variable of its name. */
  readonly storedSecrets?: ReadonlyMap<string, string>;
}

/** One for each run of a file. */
export function createRunVariables(sources: VariableSources = {}): RunVariables {
  const { environment, processEnvironment, storedSecrets, overrides = new Map<string, string>() } = sources;
  const secrets = storedSecrets ?? new Map(Object.entries(processEnvironment ?? {}));
  return {
    overrides,
    environment: environment?.values ?? new Map(),
    secrets: new Map(environment?.secrets.map((name) => [name, overrides.get(name) ?? secrets.get(name)])),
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
