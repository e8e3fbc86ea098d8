/** Selects the process look-up of the current platform. */
import { lsofSource } from './lsofSource.ts';
import { createNetstatSource } from './netstatSource.ts';
import type { ProcessSource } from './processSource.ts';
import { procSource } from './procSource.ts';

export function selectProcessSource(): ProcessSource {
  if (process.platform === 'linux') return procSource;
  return process.platform === 'win32' ? createNetstatSource() : lsofSource;
}
