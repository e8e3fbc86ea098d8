/** Merges a running cluster into an existing cluster file. It writes nothing. */
import type { Localizer } from '../../base/localizer.ts';
import type { Baseline, ComparedEntry } from './baseline.ts';
import type { ClusterFile } from './clusterFile.ts';
import { compareEntries } from './compareEntries.ts';
import {
  type ClusterDescription,
  type DescribedCluster,
  describeAsClusterFile,
} from './describeAsClusterFile.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { mergeDescription } from './mergeDescription.ts';
import { resolveEntries } from './resolveEntries.ts';
import { expandEntry } from './subjectEntry.ts';

/**
 * @param selected see `resolveEntries`
 * @throws {Error} if the file would lose a subject that one of its other subjects refers to
 */
export async function mergeCluster(
  cluster: DescribedCluster,
  file: LoadedClusterFile,
  { baseline, selected }: { readonly baseline: Baseline; readonly selected: readonly ComparedEntry[] },
  l10n: Localizer,
): Promise<ClusterDescription> {
  const resolution = resolveEntries(file.content, await compareEntries(cluster, file, baseline), selected);
  const { content, omittedTopics, conflicts } = resolution;
  requireReferencedSubjects(content, l10n);
  const description = await describeAsClusterFile(cluster, { ...file, content }, resolution);
  const notes = [...conflicts, ...description.notes];
  return mergeDescription(content, { ...description, notes }, omittedTopics);
}

function requireReferencedSubjects({ schemas = {} }: ClusterFile, l10n: Localizer): void {
  for (const [name, entry] of Object.entries(schemas)) {
    const references = expandEntry(entry).versions.flatMap((version) => version.references ?? []);
    const removed = references.find(({ subject }) => !Object.hasOwn(schemas, subject));
    if (removed === undefined) continue;
    throw new Error(
      l10n.t(
        'Nothing was saved, because subject {0} refers to {1}. Merge again, and remove both subjects or keep {1}.',
        name,
        removed.subject,
      ),
    );
  }
}
