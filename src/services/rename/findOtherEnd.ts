/** Finds the evidence that a publisher or a reader of a topic is in another repository. */
import { isTestPath } from '../../base/projectPaths.ts';
import type { OtherEnd, RenameInput } from './renamePlan.ts';

export function findOtherEnd(
  name: string,
  family: readonly string[],
  { folders, outsideClients = [] }: RenameInput,
): OtherEnd | undefined {
  const roles = folders
    .flatMap(({ uses }) => uses.filter((use) => use.name === name))
    // Tests and `.kafka` files often stand in for the other service.
    .filter(
      ({ path, isAdministrative }) => !isAdministrative && !isTestPath(path) && !path.endsWith('.kafka'),
    )
    .map(({ role }) => role);
  const clients = outsideClients.filter(({ topic }) => family.includes(topic));
  const clientIds = [...new Set(clients.map(({ id }) => id))];
  const isRead = roles.includes('reads');
  if (isRead !== roles.includes('writes'))
    return { name, family, missing: isRead ? 'publisher' : 'reader', clientIds };
  return clientIds.length === 0 ? undefined : { name, family, missing: undefined, clientIds };
}
