/**
 * Builds the config rows of a topic or broker. Changed configs come first and also show their default value.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { ConfigEntry } from '../../client/adminService.ts';
import { KafkaError } from '../../client/errors.ts';
import { explainUnknownDefault } from '../../services/admin/inheritedValue.ts';
import type { ConfigOwner } from './configOwner.ts';
import { describeConfig } from './describeConfig.ts';
import { joinLabels } from './labels.ts';
import type { TreeNode } from './tree.ts';

/** The configs of a topic or broker, or the error from reading them. */
export type ConfigsResult = readonly ConfigEntry[] | KafkaError;

/** Returns the ID of the Configs row. The configs are loaded when that row is expanded. */
export function configsNodeId({ id }: ConfigOwner): string {
  return `configs ${id}`;
}

/** @param result Undefined if the configs have not been loaded yet. */
export function configsNode(
  owner: ConfigOwner,
  result: ConfigsResult | undefined,
  l10n: FormattingLocalizer,
): TreeNode {
  const label = l10n.t('Configs');
  const failure = result instanceof KafkaError ? result : undefined;
  const configs = result instanceof KafkaError ? undefined : result;
  const isChanged = ({ source }: ConfigEntry): boolean => owner.overrideSources.includes(source);
  const changedCount = configs?.filter(isChanged).length;
  const description =
    changedCount === undefined
      ? failure && l10n.t('cannot be read')
      : changedCount === 0
        ? l10n.t('all defaults')
        : l10n.t('{0} changed', changedCount);
  const sorted = configs?.toSorted(
    (a, b) => Number(isChanged(b)) - Number(isChanged(a)) || (a.name < b.name ? -1 : 1),
  );
  return {
    id: configsNodeId(owner),
    target: owner.target,
    view: {
      label,
      ...(description === undefined ? {} : { description }),
      icon: 'settings-gear',
      context: `${contextValue(owner)}s`,
      collapsible: 'collapsed',
      accessibilityLabel: joinLabels([label, description]),
    },
    children:
      sorted?.map((entry) => configNode(owner, entry, l10n)) ??
      (failure === undefined ? [] : [failureNode(owner, failure, l10n)]),
  };
}

/** Returns the context value that the `when` clauses of menus test. */
function contextValue({ target }: ConfigOwner): string {
  return target.topic === undefined ? 'brokerConfig' : 'config';
}

function configNode(owner: ConfigOwner, entry: ConfigEntry, l10n: FormattingLocalizer): TreeNode {
  const isChanged = owner.overrideSources.includes(entry.source);
  const description = describeConfig(entry, owner.overrideSources, l10n);
  // The side bar is usually too narrow for the default.
  const tooltip = explainUnknownDefault(entry, l10n) ?? joinLabels([entry.name, description]);
  return {
    id: `config ${owner.id} ${entry.name}`,
    target: owner.target,
    view: {
      label: entry.name,
      description,
      tooltip,
      icon: isChanged ? 'circle-filled' : 'circle-outline',
      context: contextValue(owner),
      collapsible: 'none',
      accessibilityLabel: joinLabels([entry.name, description]),
    },
    children: [],
  };
}

function failureNode(owner: ConfigOwner, { name, message }: KafkaError, l10n: FormattingLocalizer): TreeNode {
  const label =
    name === 'TOPIC_AUTHORIZATION_FAILED' ? l10n.t('needs DescribeConfigs on {0}', owner.id) : message;
  return {
    id: `${configsNodeId(owner)} failure`,
    target: {},
    view: { label, icon: 'warning', context: 'notice', collapsible: 'none', accessibilityLabel: label },
    children: [],
  };
}
