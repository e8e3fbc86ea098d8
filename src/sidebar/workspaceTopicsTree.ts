/**
 * The rows of Topics in This Workspace: below each topic who publishes to it and who reads it, by service and
 * file. Pure.
 */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import {
  type MappedTopic,
  servicesOf,
  type TopicPlace,
  topicMap,
  unknownTopics,
} from '../naming/topicMap.ts';
import { joined, list } from './labels.ts';
import type { ItemView, TreeNode } from './tree.ts';

/** A place that can be opened. */
export interface ShownPlace extends TopicPlace {
  readonly uri: { toString(): string };
  readonly service: string;
  /** Relative to the service's folder. */
  readonly pathInService: string;
}

type Topic = MappedTopic<ShownPlace>;

/**
 * @param isOnCluster whether the connected cluster has a topic; nobody knows of any while none is connected
 */
export function workspaceTopicsTree(
  places: readonly ShownPlace[],
  isOnCluster: (topic: string) => boolean,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  const unknown = unknownTopics(places);
  return [
    ...topicMap(places).map((topic) => topicNode(topic, isOnCluster(topic.name), l10n)),
    ...(unknown === undefined ? [] : [unknownTopicsNode(unknown, l10n)]),
  ];
}

function topicNode(topic: Topic, isOnCluster: boolean, l10n: FormattingLocalizer): TreeNode {
  const { name } = topic;
  const details = [
    ...usageTexts(topic, l10n),
    ...(isOnCluster ? [l10n.t('Exists on the connected cluster')] : []),
  ];
  return {
    id: `topic ${name}`,
    target: { topic: name },
    view: {
      label: name,
      description: joined([flowText(topic, l10n), isOnCluster ? l10n.t('on the cluster') : undefined]),
      tooltip: [name, ...details].join('\n'),
      icon: 'layers',
      context: 'workspaceTopic',
      collapsible: 'collapsed',
      spoken: joined([name, ...details]),
    },
    children: [...serviceNodes(topic, l10n), ...referenceNodes(topic, l10n)],
  };
}

function unknownTopicsNode(topic: Topic, l10n: FormattingLocalizer): TreeNode {
  const label = l10n.t('Unknown topics');
  const details = usageTexts(topic, l10n);
  const reason = l10n.t('The topic names are set at run time, or Eddy could not determine them.');
  return groupNode('unknown topics', serviceNodes(topic, l10n), {
    label,
    description: list(servicesOf([...topic.writes, ...topic.reads])),
    tooltip: [reason, ...details].join('\n'),
    icon: 'question',
    collapsible: 'collapsed',
    spoken: joined([label, ...details]),
  });
}

function flowText({ writes, reads, unknown }: Topic, l10n: FormattingLocalizer): string {
  const arrow = `${list(servicesOf(writes))} → ${list(servicesOf(reads))}`.trim();
  return joined([
    writes.length + reads.length === 0 ? undefined : arrow,
    unknown.length === 0 ? undefined : l10n.t('direction unknown: {0}', list(servicesOf(unknown))),
  ]);
}

function usageTexts({ writes, reads, unknown }: Topic, l10n: FormattingLocalizer): readonly string[] {
  return [
    ...(writes.length === 0 ? [] : [l10n.t('Published by {0}', list(servicesOf(writes)))]),
    ...(reads.length === 0 ? [] : [l10n.t('Read by {0}', list(servicesOf(reads)))]),
    ...(unknown.length === 0 ? [] : [l10n.t('Used by {0}, direction unknown', list(servicesOf(unknown)))]),
  ];
}

function serviceNodes(topic: Topic, l10n: FormattingLocalizer): readonly TreeNode[] {
  const groups = [
    { act: 'writes', description: l10n.t('publishes'), icon: 'send' },
    { act: 'reads', description: l10n.t('reads'), icon: 'eye' },
    { act: 'unknown', description: l10n.t('direction unknown'), icon: 'question' },
  ] as const;
  return groups.flatMap(({ act, ...view }) =>
    servicesOf(topic[act]).map((service) =>
      groupNode(`${topic.name} ${act} ${service}`, placesOf(service, topic[act]), {
        label: service,
        ...view,
      }),
    ),
  );
}

/** Omits the files that are already listed with an unknown direction. */
function referenceNodes({ name, named, unknown }: Topic, l10n: FormattingLocalizer): readonly TreeNode[] {
  const listed = new Set(unknown.map(({ uri }) => uri.toString()));
  const nodes = named
    .filter(({ uri }) => !listed.has(uri.toString()))
    .map((place) => placeNode(place, place.path));
  const view = { label: l10n.t('Other references'), icon: 'references' };
  return nodes.length === 0 ? [] : [groupNode(`${name} named`, nodes, view)];
}

function groupNode(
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
      spoken: joined([view.label, view.description]),
      ...view,
    },
    children,
  };
}

/** @param shown its path as far as the rows above do not say it */
function placeNode({ name, act, path, line, uri }: ShownPlace, shown: string): TreeNode {
  const cut = shown.lastIndexOf('/');
  const label = `${shown.slice(cut + 1)}:${line + 1}`;
  const folder = shown.slice(0, Math.max(cut, 0));
  const place = `${uri}#${line}`;
  return {
    id: `${name} ${act} ${place}`,
    target: {},
    view: {
      label,
      description: folder,
      tooltip: `${path}:${line + 1}`,
      icon: 'go-to-file',
      context: 'workspaceTopicPlace',
      collapsible: 'none',
      spoken: joined([label, folder]),
      command: 'eddy.workspaceTopics.open',
      argument: place,
    },
    children: [],
  };
}

function placesOf(service: string, places: readonly ShownPlace[]): readonly TreeNode[] {
  return places
    .filter((place) => place.service === service)
    .map((place) => placeNode(place, place.pathInService));
}
