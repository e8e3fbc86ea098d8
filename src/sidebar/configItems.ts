/**
 * The configs of a topic or a broker as rows: those that were changed first, each with what holds and what
 * the default is. Pure.
 */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { ConfigEntry } from '../client/adminService.ts';
import { KafkaError } from '../client/errors.ts';
import type { ConfigOwner } from './configOwner.ts';
import { joined } from './labels.ts';
import type { TreeNode } from './tree.ts';

/** What is known of somebody's configs: those they have, or why they could not be read. */
export type KnownConfigs = readonly ConfigEntry[] | KafkaError;

/** The row that the configs are below: they are read when it is opened. */
export function configsId({ id }: ConfigOwner): string {
  return `configs ${id}`;
}

/** undefined = not read yet. */
export function configsNode(
  owner: ConfigOwner,
  known: KnownConfigs | undefined,
  l10n: FormattingLocalizer,
): TreeNode {
  const label = l10n.t('Configs');
  const failure = known instanceof KafkaError ? known : undefined;
  const configs = known instanceof KafkaError ? undefined : known;
  const isChanged = ({ source }: ConfigEntry): boolean => owner.changed.includes(source);
  const changed = configs?.filter(isChanged).length;
  const description =
    changed === undefined
      ? failure && l10n.t('cannot be read')
      : changed === 0
        ? l10n.t('all defaults')
        : l10n.t('{0} changed', changed);
  const sorted = configs?.toSorted(
    (one, other) => Number(isChanged(other)) - Number(isChanged(one)) || (one.name < other.name ? -1 : 1),
  );
  return {
    id: configsId(owner),
    target: owner.target,
    view: {
      label,
      ...(description === undefined ? {} : { description }),
      icon: 'settings-gear',
      context: `${contextOf(owner)}s`,
      collapsible: 'collapsed',
      spoken: joined([label, description]),
    },
    children:
      sorted?.map((entry) => configNode(owner, entry, l10n)) ??
      (failure === undefined ? [readingNode(owner, l10n)] : [failureNode(owner, failure, l10n)]),
  };
}

/** What menus look at. */
function contextOf({ target }: ConfigOwner): string {
  return target.topic === undefined ? 'brokerConfig' : 'config';
}

function configNode(owner: ConfigOwner, entry: ConfigEntry, l10n: FormattingLocalizer): TreeNode {
  const isChanged = owner.changed.includes(entry.source);
  const before = entry.synonyms.find(({ source }) => !owner.changed.includes(source))?.value;
  const value = entry.sensitive ? l10n.t('hidden') : (entry.value ?? '');
  const description = isChanged ? l10n.t('{0} (default: {1})', value, before ?? l10n.t('none')) : value;
  return {
    id: `config ${owner.id} ${entry.name}`,
    target: owner.target,
    view: {
      label: entry.name,
      description,
      icon: isChanged ? 'circle-filled' : 'circle-outline',
      context: contextOf(owner),
      collapsible: 'none',
      spoken: joined([entry.name, description]),
    },
    children: [],
  };
}

function failureNode(owner: ConfigOwner, { name, message }: KafkaError, l10n: FormattingLocalizer): TreeNode {
  const label =
    name === 'TOPIC_AUTHORIZATION_FAILED' ? l10n.t('needs DescribeConfigs on {0}', owner.id) : message;
  return {
    id: `${configsId(owner)} failure`,
    target: {},
    view: { label, icon: 'warning', context: 'notice', collapsible: 'none', spoken: label },
    children: [],
  };
}

function readingNode(owner: ConfigOwner, l10n: FormattingLocalizer): TreeNode {
  const label = l10n.t('Loading configs…');
  return {
    id: `${configsId(owner)} reading`,
    target: {},
    view: { label, icon: 'loading~spin', context: 'notice', collapsible: 'none', spoken: label },
    children: [],
  };
}
