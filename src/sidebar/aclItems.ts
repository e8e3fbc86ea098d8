/** Rows of access rights, resource by resource: who may do what, and who may not. Pure. */

import { addTo } from '../base/multimap.ts';
import type { Words } from '../base/words.ts';
import type { AclResource, AclRule } from '../client/adminService.ts';
import { KafkaError } from '../client/errors.ts';
import { joined, list } from './labels.ts';
import { notice } from './notices.ts';
import type { TreeNode } from './tree.ts';

/**
 * What is known of a cluster's rights: those it has, or why they could not be read; undefined where nobody
 * looks at rights.
 */
export type KnownAcls = readonly AclResource[] | KafkaError | undefined;

export function aclsNodes(known: KnownAcls, words: Words): readonly TreeNode[] {
  if (known === undefined) return [];
  const label = words.t('ACLs');
  const refused = known instanceof KafkaError;
  const description = refused
    ? words.t('cannot be read')
    : words.count(known.reduce((sum, { rules }) => sum + rules.length, 0));
  return [
    {
      id: 'acls',
      target: {},
      view: {
        label,
        description,
        tooltip: refused ? known.message : words.t('Access rights that the cluster checks, by resource.'),
        icon: 'shield',
        context: 'acls',
        collapsible: 'collapsed',
        spoken: joined([label, description]),
      },
      children: refused
        ? [notice('acls', { label: known.message, icon: 'warning' })]
        : known.map((resource) => resourceNode(resource, words)),
    },
  ];
}

function resourceNode(resource: AclResource, words: Words): TreeNode {
  const { name, isPrefix, rules } = resource;
  const id = `acl ${resource.type} ${isPrefix} ${name}`;
  const label = isPrefix ? `${name}*` : name;
  const { word, icon } = kindOf(resource, words);
  // A user with five operations is one row.
  const holders = new Map<string, AclRule[]>();
  for (const rule of rules) {
    const key = `${rule.principal} ${rule.host} ${rule.isDenied}`;
    addTo(holders, key, rule);
  }
  return {
    id,
    target: {},
    view: {
      label,
      description: word,
      icon,
      context: 'acl',
      collapsible: 'collapsed',
      spoken: joined([word, label]),
    },
    children: [...holders].map(([key, own]) => holderNode(`${id} ${key}`, resource, own, words)),
  };
}

function holderNode(id: string, resource: AclResource, rules: readonly AclRule[], words: Words): TreeNode {
  const [{ principal, host, isDenied }] = rules as readonly [AclRule, ...AclRule[]];
  const operations = list(rules.map(({ operation }) => operation));
  const described = [
    isDenied ? words.t('denied: {0}', operations) : operations,
    host === '*' ? undefined : words.t('from {0}', host),
  ];
  const { type, name, isPrefix } = resource;
  return {
    id,
    target: { acl: { type, name, isPrefix, principal, host, isDenied } },
    view: {
      label: principal,
      description: joined(described),
      icon: isDenied ? 'circle-slash' : 'person',
      context: 'acl.rule',
      collapsible: 'none',
      spoken: joined([principal, ...described]),
    },
    children: [],
  };
}

function kindOf({ type }: AclResource, words: Words): { readonly word: string; readonly icon: string } {
  switch (type) {
    case 'topic':
      return { word: words.t('topic'), icon: 'layers' };
    case 'group':
      return { word: words.t('consumer group'), icon: 'organization' };
    case 'cluster':
      return { word: words.t('cluster'), icon: 'server-environment' };
    default:
      // Kafka's own words, which whoever uses them knows.
      return { word: type, icon: 'key' };
  }
}
