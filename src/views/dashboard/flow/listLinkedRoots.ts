/** Finds the scanned folders whose path contains a symbolic link. */
import { realpathSync } from 'node:fs';
import type { LinkedRoot } from '../../../services/flow/flowInput.ts';

export function listLinkedRoots(roots: readonly string[]): readonly LinkedRoot[] {
  return [...new Set(roots)].flatMap((root) => {
    try {
      const realPath = realpathSync(root);
      return realPath === root ? [] : [{ root, realPath }];
    } catch {
      // The folder was deleted after the scan.
      return [];
    }
  });
}
