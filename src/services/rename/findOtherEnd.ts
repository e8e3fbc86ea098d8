/** Finds the evidence that a publisher or a reader of a topic is in another repository. */
import { isTestPath } from '../../base/files/projectPaths.ts';
import type { NameMatch } from './findNameMatches.ts';
import { findPipelineRoles } from './findPipelineRoles.ts';
import type { OtherEnd, RenameInput } from './renamePlan.ts';

export function findOtherEnd(
  name: string,
  family: readonly string[],
  input: RenameInput,
  matches: readonly NameMatch[],
): OtherEnd | undefined {
  const clients = input.outsideClients?.filter(({ topic }) => family.includes(topic)) ?? [];
  const clientIds = [...new Set(clients.map(({ id }) => id))];
  const missing = findMissingEnd(name, input, matches);
  if (missing === undefined && clientIds.length === 0) return undefined;
  return { name, family, missing, clientIds };
}

function findMissingEnd(
  name: string,
  { folders, renames }: RenameInput,
  matches: readonly NameMatch[],
): OtherEnd['missing'] {
  const applicationUses = folders.flatMap(({ uses }) => uses).filter(isInApplication);
  const uses = applicationUses.filter((use) => use.name === name);
  // A test that changes to a topic of this application affects no other repository.
  if (uses.length === 0 && applicationUses.some((use) => use.name === renames.get(name))) return undefined;
  const roles = uses.filter(({ isAdministrative }) => !isAdministrative).map(({ role }) => role);
  for (const { edit, kind, isProse } of matches) {
    if (edit.oldName === name && kind === 'topic' && !isProse && isInApplication(edit.file))
      roles.push(...findPipelineRoles(edit));
  }
  if (roles.includes('reads')) return roles.includes('writes') ? undefined : 'publisher';
  return roles.includes('writes') ? 'reader' : 'both';
}

/** Tests and `.kafka` files often stand in for the other service. */
function isInApplication({ path }: { readonly path: string }): boolean {
  return !isTestPath(path) && !path.endsWith('.kafka');
}
