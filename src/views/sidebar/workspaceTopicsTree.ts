/**
 * Builds the rows of the Topics in This Workspace view. Each topic lists its producers and consumers by
 * service and file.
 */

import {
  buildTopicMap,
  type MappedTopic,
  serviceNamesIn,
  type TopicLocation,
  unknownTopics,
} from '../../analysis/workspace/model/topicMap.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { commaList, joinLabels } from './labels.ts';
import type { ItemView, TreeNode } from './tree.ts';

/** An occurrence of a topic name in a workspace file. */
export interface TopicReference extends TopicLocation {
  readonly uri: { toString(): string };
  readonly service: string;
  /** The path relative to the service's folder. */
  readonly pathInService: string;
}

type Topic = MappedTopic<TopicReference>;

/**
 * @param isOnCluster Tests whether the connected cluster has a topic. Always false if no cluster is
 * connected.
 */
export function workspaceTopicsTree(
  references: readonly TopicReference[],
  isOnCluster: (topic: string) => boolean,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const unresolvedTopic = unknownTopics(references);
  return [
    ...buildTopicMap(references).map((topic) => topicNode(topic, isOnCluster(topic.name), l10n)),
    ...(unresolvedTopic === undefined ? [] : [unknownTopicsNode(unresolvedTopic, l10n)]),
  ];
}

function topicNode(topic: Topic, isOnCluster: boolean, l10n: FormattingLocalizer): TreeNode {
  const { name } = topic;
  const known = selectUses(topic, 'known');
  const details = [
    ...usageTexts(known, l10n),
    ...(isOnCluster ? [l10n.t('Exists on the connected cluster')] : []),
  ];
  return {
    id: `topic ${name}`,
    target: { topic: name },
    view: {
      label: name,
      description: joinLabels([flowText(known, l10n), isOnCluster ? l10n.t('on the cluster') : undefined]),
      tooltip: [name, ...details].join('\n'),
      icon: 'layers',
      context: 'workspaceTopic',
      collapsible: 'collapsed',
      accessibilityLabel: joinLabels([name, ...details]),
    },
    children: [
      ...serviceNodes(known, l10n),
      ...inferredNodes(topic, l10n),
      ...otherReferenceNodes(topic, l10n),
    ],
  };
}

function unknownTopicsNode(topic: Topic, l10n: FormattingLocalizer): TreeNode {
  const label = l10n.t('Unknown topics');
  const known = selectUses(topic, 'known');
  const details = usageTexts(known, l10n);
  const reason = l10n.t('The topic names are set at run time, or Eddy could not determine them.');
  return folderNode('unknown topics', [...serviceNodes(known, l10n), ...inferredNodes(topic, l10n)], {
    label,
    description: commaList(serviceNamesIn([...known.writes, ...known.reads])),
    tooltip: [reason, ...details].join('\n'),
    icon: 'question',
    collapsible: 'collapsed',
    accessibilityLabel: joinLabels([label, ...details]),
  });
}

/** A service is inferred if all its uses in one direction are in library code that it may not run. */
function selectUses(topic: Topic, evidence: 'known' | 'inferred'): Topic {
  const select = (uses: readonly TopicReference[]): readonly TopicReference[] => {
    const known = new Set(serviceNamesIn(uses.filter(({ isServiceInferred }) => !isServiceInferred)));
    return uses.filter(({ service }) => known.has(service) === (evidence === 'known'));
  };
  return {
    ...topic,
    writes: select(topic.writes),
    reads: select(topic.reads),
    unknown: select(topic.unknown),
  };
}

function inferredNodes(topic: Topic, l10n: FormattingLocalizer): readonly TreeNode[] {
  const nodes = serviceNodes(selectUses(topic, 'inferred'), l10n);
  if (nodes.length === 0) return [];
  return [
    folderNode(`${topic.name} inferred`, nodes, {
      label: l10n.t('Possible uses through a library'),
      description: l10n.count(nodes.length),
      tooltip: l10n.t('The code is in a library, and Eddy could not determine which services run it.'),
      icon: 'library',
      collapsible: 'collapsed',
    }),
  ];
}

function flowText({ writes, reads, unknown }: Topic, l10n: FormattingLocalizer): string {
  const arrow = `${commaList(serviceNamesIn(writes))} → ${commaList(serviceNamesIn(reads))}`.trim();
  return joinLabels([
    writes.length + reads.length === 0 ? undefined : arrow,
    unknown.length === 0 ? undefined : l10n.t('direction unknown: {0}', commaList(serviceNamesIn(unknown))),
  ]);
}

function usageTexts({ writes, reads, unknown }: Topic, l10n: FormattingLocalizer): readonly string[] {
  return [
    ...(writes.length === 0 ? [] : [l10n.t('Published by {0}', commaList(serviceNamesIn(writes)))]),
    ...(reads.length === 0 ? [] : [l10n.t('Read by {0}', commaList(serviceNamesIn(reads)))]),
    ...(unknown.length === 0
      ? []
      : [l10n.t('Used by {0}, direction unknown', commaList(serviceNamesIn(unknown)))]),
  ];
}

function serviceNodes(topic: Topic, l10n: FormattingLocalizer): readonly TreeNode[] {
  const groups = [
    { act: 'writes', description: l10n.t('publishes'), icon: 'send' },
    { act: 'reads', description: l10n.t('reads'), icon: 'eye' },
    { act: 'unknown', description: l10n.t('direction unknown'), icon: 'question' },
  ] as const;
  return groups.flatMap(({ act, description, icon }) =>
    serviceNamesIn(topic[act]).map((service) => {
      const references = topic[act].filter((reference) => reference.service === service);
      const lines = references.map((reference) => referenceNode(reference, reference.pathInService));
      const node = folderNode(`${topic.name} ${act} ${service}`, lines, {
        label: service,
        description,
        icon,
        context: 'workspaceTopicService',
      });
      return { ...node, target: { topic: topic.name, serviceName: service, role: act } };
    }),
  );
}

/** Builds the Other references row. It omits files that already appear under "direction unknown". */
function otherReferenceNodes(
  { name, named, unknown }: Topic,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const listedUris = new Set(unknown.map(({ uri }) => uri.toString()));
  const nodes = named
    .filter(({ uri }) => !listedUris.has(uri.toString()))
    .map((reference) => referenceNode(reference, reference.path));
  const view = { label: l10n.t('Other references'), icon: 'references' };
  return nodes.length === 0 ? [] : [folderNode(`${name} named`, nodes, view)];
}

function folderNode(
  id: string,
  children: readonly TreeNode[],
  view: Pick<ItemView, 'label' | 'icon'> & Partial<ItemView>,
): TreeNode {
  return {
    id,
    target: {},
    view: {
      context: 'workspaceTopicPlaces',
      collapsible: 'expanded',
      accessibilityLabel: joinLabels([view.label, view.description]),
      ...view,
    },
    children,
  };
}

/** @param displayPath The part of the path that the parent rows do not already show. */
function referenceNode(
  { name, act, service, path, line, uri }: TopicReference,
  displayPath: string,
): TreeNode {
  const lastSlash = displayPath.lastIndexOf('/');
  const label = `${displayPath.slice(lastSlash + 1)}:${line + 1}`;
  const folder = displayPath.slice(0, Math.max(lastSlash, 0));
  const location = `${uri}#${line}`;
  return {
    id: `${name} ${act} ${service} ${location}`,
    target: {},
    view: {
      label,
      description: folder,
      tooltip: `${path}:${line + 1}`,
      icon: 'go-to-file',
      context: 'workspaceTopicPlace',
      collapsible: 'none',
      accessibilityLabel: joinLabels([label, folder]),
      command: 'eddy.workspaceTopics.open',
      argument: location,
    },
    children: [],
  };
}
