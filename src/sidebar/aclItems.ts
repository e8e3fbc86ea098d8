/** Rows of access rights, resource by resource: who may do what, and who may not. Pure. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import { addTo } from '../base/multimap.ts';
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

export function aclsNodes(known: KnownAcls, l10n: FormattingLocalizer): readonly TreeNode[] {
  if (known === undefined) return [];
  const label = l10n.t('ACLs');
  const refused = known instanceof KafkaError;
  const description = refused
    ? l10n.t('cannot be read')
    : l10n.count(known.reduce((sum, { rules }) => sum + rules.length, 0));
  return [
    {
      id: 'acls',
      target: {},
      view: {
        label,
        description,
        tooltip: refused ? known.message : l10n.t('Access rights that the cluster checks, by resource.'),
        icon: 'shield',
        context: 'acls',
        collapsible: 'collapsed',
        spoken: joined([label, description]),
      },
      children: refused
        ? [notice('acls', { label: known.message, icon: 'warning' })]
        : known.map((resource) => resourceNode(resource, l10n)),
    },
  ];
}

function resourceNode(resource: AclResource, l10n: FormattingLocalizer): TreeNode {
  const { name, isPrefix, rules } = resource;
  const id = `acl ${resource.type} ${isPrefix} ${name}`;
  const label = isPrefix ? `${name}*` : name;
  const { word, icon } = kindOf(resource, l10n);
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
    children: [...holders].map(([key, own]) => holderNode(`${id} ${key}`, resource, own, l10n)),
  };
}

function holderNode(
  id: string,
  resource: AclResource,
  rules: readonly AclRule[],
  l10n: FormattingLocalizer,
): TreeNode {
  const [{ principal, host, isDenied }] = rules as readonly [AclRule, ...AclRule[]];
  const operations = list(rules.map(({ operation }) => operation));
  const described = [
    isDenied ? l10n.t('denied: {0}', operations) : operations,
    host === '*' ? undefined : l10n.t('from {0}', host),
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

function kindOf(
  { type }: AclResource,
  l10n: FormattingLocalizer,
): { readonly word: string; readonly icon: string } {
  switch (type) {
    case 'topic':
      return { word: l10n.t('topic'), icon: 'layers' };
    case 'group':
      return { word: l10n.t('consumer group'), icon: 'organization' };
    case 'cluster':
      return { word: l10n.t('cluster'), icon: 'server-environment' };
    default:
      // Kafka's own words, which whoever uses them knows.
      return { word: type, icon: 'key' };
  }
}
