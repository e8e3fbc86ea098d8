/** Finds the tables, indexes and files that may be named after a renamed topic. */
import type { NameMatch } from './findNameMatches.ts';
import { isSinkTopic } from './findPipelineRoles.ts';
import type { RenameInput, RenameWarning } from './renamePlan.ts';

/** A schema or data file, which code can select by its topic or subject. */
const dataFileName = /^(.+?)(?:-key|-value)?\.(?:avsc|avro|proto|(?:schema\.)?json|jsonl|ndjson|csv|xsd)$/;

export function findSideEffects(
  { renames, listed = [] }: RenameInput,
  matches: readonly NameMatch[],
): readonly RenameWarning[] {
  const warnings: RenameWarning[] = [];
  for (const { edit, kind, isProse } of matches) {
    const { root, path } = edit.file;
    if (kind !== 'partial' && !isProse && isSinkTopic(edit))
      warnings.push({ kind: 'sink', root, path, line: edit.line, name: edit.oldName });
  }
  for (const { root, path } of listed) {
    const name = dataFileName.exec(path.slice(path.lastIndexOf('/') + 1))?.[1];
    if (name !== undefined && renames.has(name)) warnings.push({ kind: 'fileName', root, path, name });
  }
  return warnings;
}
