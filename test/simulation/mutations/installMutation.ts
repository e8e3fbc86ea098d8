/**
 * Makes a deliberate mistake in the sources that this thread is about to load; the files stay as they are. A
 * mutation whose text is no longer there, or there twice, is an error: it would prove nothing.
 */
import { registerHooks } from 'node:module';
import type { WorkloadExtras } from '../clients/workload.ts';

export interface Mutation {
  /** What the mistaken code does. */
  readonly name: string;
  /** Below `src/`. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
  /** What a history must have to find it. */
  readonly extras?: WorkloadExtras;
}

/** For modules that are imported from now on. */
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

/** @throws when the text to replace is not there exactly once */
export function mutate(source: string, { file, find, replace }: Mutation): string {
  const parts = source.split(find);
  if (parts.length !== 2) throw new Error(`${file} has ${parts.length - 1} occurrences of: ${find}`);
  return parts.join(replace);
}
