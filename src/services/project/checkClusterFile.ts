/** Finds the problems in the text of a cluster file, which may not be saved yet. */
import type { Localizer } from '../../base/localizer.ts';
import { type ConfigChecks, findInvalidConfigs, locateConfigs } from './checkFileConfigs.ts';
import { findPathProblems, getProjectRoot } from './loadClusterFile.ts';
import { type ClusterFileProblem, formatProblems, parseClusterFile } from './parseClusterFile.ts';

/** Configs and paths are checked only if the file's structure is valid. */
export async function checkClusterFile(
  { path, text }: { readonly path: string; readonly text: string },
  checks: ConfigChecks,
  l10n: Localizer,
): Promise<readonly ClusterFileProblem[]> {
  const { content, problems, paths } = parseClusterFile(text, l10n);
  if (content === undefined) return problems;
  return [
    ...locateConfigs(text, findInvalidConfigs(content, checks, l10n), l10n),
    ...formatProblems(text, await findPathProblems(paths, getProjectRoot(path)), l10n),
  ];
}
