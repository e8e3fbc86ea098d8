/** Gives the clusters that start in this process another host name and machine ID, as behind a tunnel. */
import childProcess from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

/** Returns a function that restores this machine's identity. */
export function imitateOtherMachine(name: string): () => void {
  const restoreActions = [
    replace(os, 'hostname', undefined),
    replace(fs, 'readlinkSync', '/proc/self/ns/net'),
    replace(childProcess, 'execFileSync', '/usr/sbin/sysctl'),
  ];
  syncBuiltinESMExports();
  return () => {
    for (const restore of restoreActions) restore();
    syncBuiltinESMExports();
  };

  /** Makes the function return the name for one argument. */
  function replace(module: object, key: string, argument: string | undefined): () => void {
    const original = Reflect.get(module, key);
    Reflect.set(module, key, (...args: unknown[]) => (args[0] === argument ? name : original(...args)));
    return () => void Reflect.set(module, key, original);
  }
}
