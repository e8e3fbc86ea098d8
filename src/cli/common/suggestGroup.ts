/** Suggests an existing consumer group for a name that does not exist. */
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import type { ClusterService } from '../../client/clusterService.ts';

export async function describeMissingGroup(service: ClusterService, name: string): Promise<string> {
  const suggestion = await suggestGroup(service, name);
  return `consumer group not found: ${name}${suggestion && `.${suggestion}`}`;
}

/** Returns a sentence that starts with a space, or an empty string. Never rejects. */
export async function suggestGroup(service: ClusterService, name: string): Promise<string> {
  const groups = await service.groups().catch(() => []);
  const groupIds = groups.map(({ groupId }) => groupId);
  if (groupIds.includes(name)) return '';
  // A framework can add a suffix to the ID in the code, as NestJS adds `-server`.
  const [extended] = groupIds
    .filter((groupId) => groupId.startsWith(name) && /[._-]/.test(groupId.charAt(name.length)))
    .sort((a, b) => rankSuffix(a) - rankSuffix(b) || a.localeCompare(b));
  const similar = extended ?? findSimilarName(name, groupIds.sort())?.name;
  return similar === undefined ? '' : ` Did you mean ${similar}?`;
}

/** The `-client` group of NestJS reads only replies. */
function rankSuffix(groupId: string): number {
  return groupId.endsWith('-server') ? 0 : groupId.length;
}
