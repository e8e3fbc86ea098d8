/** Keeps the paths in tool arguments inside the workspace. */

import { resolve } from 'node:path';
import { containsPath } from '../base/files/containsPath.ts';
import { isInsideRoot } from '../client/schemas/schemaFile.ts';

/**
 * Returns the absolute path. A path outside the workspace gives the same error whether or not it exists.
 * @throws {Error} if the file is missing, or outside the workspace, even through a symbolic link
 */
export async function resolveWorkspacePath(root: string, path: string): Promise<string> {
  const absolutePath = resolve(root, path);
  const isInside = await isInsideRoot(absolutePath, root).catch(() => undefined);
  if (isInside) return absolutePath;
  const isMissing = isInside === undefined && containsPath(root, absolutePath);
  throw new Error(
    `${path} ${isMissing ? 'does not exist' : 'is outside the workspace'}. Use the path of a file in ${root}, relative to that folder.`,
  );
}
