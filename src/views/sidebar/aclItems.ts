/** Builds the ACL rows: one for each resource, with the allowed and denied principals below it. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { AclResource, AclRule } from '../../client/adminService.ts';
import { KafkaError } from '../../client/errors.ts';
import { commaList, joinLabels } from './labels.ts';
import { noticeNode, retryNode } from './notices.ts';
import { shortenRows } from './shortenRows.ts';
import type { TreeNode } from './tree.ts';

/** The ACLs of a cluster, or the read error. Undefined if they are not loaded or there is no authorizer. */
export type AclsState = readonly AclResource[] | KafkaError | undefined;

export function aclsNodes(acls: AclsState, l10n: FormattingLocalizer): readonly TreeNode[] {
  if (acls === undefined) return [];
  const label = l10n.t('ACLs');
  const hasFailed = acls instanceof KafkaError;
  const description = hasFailed
    ? l10n.t('cannot be read')
    : l10n.count(acls.reduce((sum, { rules }) => sum + rules.length, 0));
  return [
    {
      id: 'acls',
      target: {},
      view: {
        label,
        description,
        tooltip: hasFailed
          ? acls.message
          : l10n.t('Permissions that the cluster enforces, grouped by resource.'),
        icon: 'shield',
        context: 'acls',
        collapsible: 'collapsed',
        accessibilityLabel: joinLabels([label, description]),
      },
      children: hasFailed
        ? [noticeNode('acls', { label: acls.message, icon: 'warning' }), retryNode('acls', l10n)]
        : shortenRows(
            acls.map((resource) => resourceNode(resource, l10n)),
            'tree',
          ),
    },
  ];
}

export function deniedTopicNodes(topics: readonly string[], l10n: FormattingLocalizer): readonly TreeNode[] {
  if (topics.length === 0) return [];
  const row = noticeNode('denied topics', {
    label: l10n.t('Denied topics: {0}', l10n.count(topics.length)),
    description: l10n.t('no Describe permission'),
    tooltip: l10n.t(
      'These topics are in your focus. Without the Describe permission, Eddy cannot check whether they exist.',
    ),
    icon: 'lock',
    collapsible: 'collapsed',
  });
  const topicRows = topics.map((label) => noticeNode(`denied topic ${label}`, { label, icon: 'layers' }));
  return [{ ...row, children: [...shortenRows(topicRows, 'tree'), retryNode('denied topics', l10n)] }];
}

function resourceNode(resource: AclResource, l10n: FormattingLocalizer): TreeNode {
  const { name, isPrefix, rules } = resource;
  const id = `acl ${resource.type} ${isPrefix} ${name}`;
  const label = isPrefix ? `${name}*` : name;
  const { typeLabel, icon } = describeResourceType(resource, l10n);
  // Rules that differ only in their operation share one row.
  const rulesByPrincipal = Map.groupBy(rules, (rule) => `${rule.principal} ${rule.host} ${rule.isDenied}`);
  return {
    id,
    target: {},
    view: {
      label,
      description: typeLabel,
      icon,
      context: 'acl',
      collapsible: 'collapsed',
      accessibilityLabel: joinLabels([typeLabel, label]),
    },
    children: [...rulesByPrincipal].map(([key, principalRules]) =>
      principalNode(`${id} ${key}`, resource, principalRules, l10n),
    ),
  };
}

function principalNode(
  id: string,
  resource: AclResource,
  rules: readonly AclRule[],
  l10n: FormattingLocalizer,
): TreeNode {
  const [{ principal, host, isDenied }] = rules as readonly [AclRule, ...AclRule[]];
  const operations = commaList(rules.map(({ operation }) => operation));
  const descriptionParts = [
    isDenied ? l10n.t('denied: {0}', operations) : operations,
    host === '*' ? undefined : l10n.t('from {0}', host),
  ];
  const { type, name, isPrefix } = resource;
  return {
    id,
    target: { acl: { type, name, isPrefix, principal, host, isDenied } },
    view: {
      label: principal,
      description: joinLabels(descriptionParts),
      icon: isDenied ? 'circle-slash' : 'person',
      context: 'acl.rule',
      collapsible: 'none',
      accessibilityLabel: joinLabels([principal, ...descriptionParts]),
    },
    children: [],
  };
}

function describeResourceType(
  { type }: AclResource,
  l10n: FormattingLocalizer,
): { readonly typeLabel: string; readonly icon: string } {
  switch (type) {
    case 'topic':
      return { typeLabel: l10n.t('topic'), icon: 'layers' };
    case 'group':
      return { typeLabel: l10n.t('consumer group'), icon: 'organization' };
    case 'cluster':
      return { typeLabel: l10n.t('cluster'), icon: 'server-environment' };
    default:
      // The other resource types keep Kafka's names, untranslated.
      return { typeLabel: type, icon: 'key' };
  }
}
