/** Copies the subjects of a renamed topic. Messages to the new topic would otherwise have no schema. */
import { isAmbiguousLevel, type RegistryAdmin } from '../../client/schemas/registryService.ts';

export interface SubjectCopy {
  readonly from: string;
  readonly to: string;
}

/**
 * Lists the subjects that exist only under the old name of their topic.
 * @param renames the new name of each topic, by its old name
 * @param declared the subjects of the cluster file, which Apply registers
 */
export async function planSubjectCopies(
  registry: RegistryAdmin,
  renames: ReadonlyMap<string, string>,
  declared: readonly string[],
): Promise<readonly SubjectCopy[]> {
  const subjects = new Set(await registry.subjects());
  return [...renames]
    .flatMap(([oldName, newName]) =>
      ['-key', '-value'].map((suffix) => ({ from: oldName + suffix, to: newName + suffix })),
    )
    .filter(({ from, to }) => subjects.has(from) && !subjects.has(to) && !declared.includes(to));
}

/** Copies the latest version and the subject's own level. It skips a target that exists by now. */
export async function executeSubjectCopy(registry: RegistryAdmin, { from, to }: SubjectCopy): Promise<void> {
  if ((await registry.versions(to)).length > 0) return;
  const latest = await registry.version(from, 'latest');
  if (latest === undefined) throw new Error(`The subject ${from} no longer exists.`);
  const level = await registry.level(from);
  const { kind, text, references, metadata, ruleSet } = latest;
  await registry.register(to, { kind, text, references, metadata, ruleSet });
  if (level !== undefined && !isAmbiguousLevel(registry.url, level)) await registry.setLevel(to, level);
}
