/** The node to which a group or client belongs, and the rules that groups and clients share to find it. */

import { containsServiceWords, splitIdWords } from '../../analysis/workspace/model/idWords.ts';
import type { CodeIndex, CodeService } from './codeIndex.ts';
import type { ServiceMatch, ServiceNode } from './flowGraph.ts';
import type { InferredId } from './listInferences.ts';

export interface Owner extends Pick<ServiceNode, 'id' | 'name' | 'origin'> {
  readonly isEddy?: boolean;
  readonly service?: CodeService;
  readonly match?: ServiceMatch | undefined;
}

/** The default IDs of command-line tools. They never belong to a service. */
const toolId = /^(?:console-(?:share-)?(?:consumer|producer)|perf-(?:consumer|producer)|kcat|kafkacat|rpk)\b/;
const roleWords: ReadonlySet<string> = new Set(['group', 'consumer', 'producer', 'client', 'server']);

export function isToolId(id: string): boolean {
  return toolId.test(id);
}

export function toOwner(service: CodeService, match?: ServiceMatch): Owner {
  return { id: `service:${service.name}`, name: service.name, origin: 'code', service, match };
}

export function findOnly<Item>(items: readonly Item[]): Item | undefined {
  return items.length === 1 ? items[0] : undefined;
}

/** Several services can declare the same ID. The one that uses the topic is then meant. */
export function selectDeclaring(
  declaring: readonly CodeService[],
  users: readonly CodeService[],
  seenIds: readonly Omit<InferredId, 'reason'>[] = [],
): Owner | undefined {
  const service = findOnly(declaring) ?? findOnly(declaring.filter((candidate) => users.includes(candidate)));
  return service && toOwner(service, findReason(service, seenIds) ?? 'declaredId');
}

/** Frameworks append suffixes, so an observed ID matches its longest declared prefix. */
function findReason(
  { ids }: CodeService,
  seenIds: readonly Omit<InferredId, 'reason'>[],
): ServiceMatch | undefined {
  for (const { kind, id } of seenIds) {
    const prefixes = (ids?.[`${kind}Ids`] ?? []).filter((declared) => id.startsWith(declared));
    const longest = prefixes.sort().at(-1);
    if (longest !== undefined)
      return ids?.inferences.find((inferred) => inferred.kind === kind && inferred.id === longest)?.reason;
  }
  return undefined;
}

/** An ID with additional words, such as `order-audit`, matches only a service that may use the topic. */
export function findSimilarName(
  code: CodeIndex,
  id: string,
  users: readonly CodeService[],
): Owner | undefined {
  const words = splitIdWords(id);
  const equal = code.byWords.get(words.filter((word) => !roleWords.has(word)).join(' ')) ?? [];
  const service =
    findOnly(equal) ?? findOnly(users.filter((user) => containsServiceWords(words, user.words)));
  return service && toOwner(service, 'similarName');
}
