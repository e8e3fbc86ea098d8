/** Changes V8's flags in a running process, without spoiling the code cache. */
import { setFlagsFromString } from 'node:v8';
import { flagsWillChange } from './codeCache.ts';

export function setV8Flags(flags: string): void {
  (process as NodeJS.EventEmitter).emit(flagsWillChange);
  setFlagsFromString(flags);
}
