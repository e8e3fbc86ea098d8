/**
 * Finds the topic names in `.eddy/cluster.json`: the keys of `topics`, and the topics of ACLs without `*`.
 */
import type { RecogniserInput } from '../recogniserInput.ts';
import type { RecogniserResult } from '../recogniserResult.ts';
import { getEntry, getText } from './configTree.ts';
import { parseJsonTree } from './jsonTree.ts';
import { toOccurrence } from './names.ts';

export function findInClusterFile({ text }: RecogniserInput): RecogniserResult {
  const file = parseJsonTree(text);
  const [topics, acls] = [getEntry(file, 'topics'), getEntry(file, 'acls')];
  // Every key is a topic name, even if it would be implausible in another file.
  const declared = (topics?.kind === 'map' ? topics.entries : [])
    .filter(({ key }) => key !== '')
    .map(({ key, keyStart }) => ({ name: key, start: keyStart, end: keyStart + key.length }));
  const inAcls = (acls?.kind === 'list' ? acls.items : []).flatMap((acl) => getText(acl, 'topic') ?? []);
  return { names: [...declared, ...inAcls.flatMap(toOccurrence)].sort((a, b) => a.start - b.start) };
}
