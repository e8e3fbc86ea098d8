/**
 * Injects a bug into the sources as this thread loads them, without changing any files. The text to replace
 * must occur exactly once, or the mutation would prove nothing.
 */
import { registerHooks } from 'node:module';
import type { WorkloadExtras } from '../clients/workload.ts';

export interface Mutation {
  /** Describes the bug. */
  readonly name: string;
  /** The path relative to `src/`. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
  /** The optional clients that a history needs to catch the bug. */
  readonly extras?: WorkloadExtras;
  /** True if only a history with power cuts can catch the bug. The search then skips the other seeds. */
  readonly needsPowerCuts?: boolean;
  /** The file in `scenarios/` that catches a bug which random histories rarely reach, and its wrong output. */
  readonly scenario?: { readonly file: string; readonly symptom: RegExp };
}

/** Applies a mutation to modules that are imported from now on. */
export function installMutation(mutation: Mutation): void {
  const pathSuffix = `/src/${mutation.file}`;
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      if (!new URL(url).pathname.endsWith(pathSuffix)) return loaded;
      return { ...loaded, source: mutate(String(loaded.source), mutation) };
    },
  });
}

/**
 * Returns the mutated source.
 * @throws If the text to replace does not occur exactly once.
 */
export function mutate(source: string, { file, find, replace }: Mutation): string {
  const parts = source.split(find);
  if (parts.length !== 2) throw new Error(`${file} has ${parts.length - 1} occurrences of: ${find}`);
  return parts.join(replace);
}
