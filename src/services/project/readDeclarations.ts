/** Reads the valid parts of a cluster file, for the commands that must work while it has an error. */
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { readTextFile } from '../run/textFile.ts';
import { getProjectRoot, type LoadedClusterFile } from './loadClusterFile.ts';
import { type FileDeclarations, parseDeclarations } from './parseDeclarations.ts';
import { recoverPorts } from './recoverPorts.ts';

/** Returns undefined without a path. After a syntax error, the content has the ports if they are clear. */
export async function readDeclarations(
  path: string | undefined,
  l10n: Localizer = englishLocalizer,
): Promise<(LoadedClusterFile & FileDeclarations) | undefined> {
  if (path === undefined) return undefined;
  const file = await readTextFile(path, undefined, l10n);
  const declarations = parseDeclarations(file, l10n);
  const ports = declarations.fatalProblem && 'text' in file ? recoverPorts(file.text) : undefined;
  return {
    ...declarations,
    path,
    root: getProjectRoot(path),
    content: { ...ports, ...declarations.content },
  };
}
