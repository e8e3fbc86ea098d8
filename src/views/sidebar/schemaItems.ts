/** Builds the schema registry rows: subjects, their versions, and the references of each version. */

import { addTo } from '../../base/collections/multimap.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { describePortDenial, type PortDenial } from '../../base/process/describePortDenial.ts';
import type { SubjectReference } from '../../client/schemas/registryService.ts';
import { topicForSubject } from '../../client/schemas/schemaNames.ts';
import { schemaKindNames } from '../../formats/schema/schema.ts';
import type { RegistrySnapshot, VersionSnapshot } from '../../services/clusters/live/registryWatcher.ts';
import { joinLabels } from './labels.ts';
import { dimNode, noticeNode } from './notices.ts';
import { shortenRows } from './shortenRows.ts';
import { type ItemView, type Target, type TreeNode, withView } from './tree.ts';
import { createNameFilter, type TreeViewOptions } from './viewOptions.ts';

export const schemasNodeId = 'schemas';

const openOnSelect = { command: 'eddy.schemas.open', passesTarget: true } as const;
const loadOnExpand = { collapsible: 'collapsed' } as const;
const warningIcon = { icon: 'warning', color: 'list.warningForeground' } as const;

export function schemasNode(
  registry: RegistrySnapshot,
  { filter, maxRows, layout }: TreeViewOptions,
  l10n: FormattingLocalizer,
): TreeNode {
  const { url, list, failure } = registry;
  const { subjects = [], deleted = [], level } = list ?? {};
  const matchingSubjects = subjects.filter(createNameFilter(filter));
  const names = [...matchingSubjects, ...deleted.filter(createNameFilter(filter))];
  const subjectRows = names
    .slice(0, maxRows)
    .map((subject, index) =>
      index < matchingSubjects.length
        ? subjectNode(subject, registry, l10n)
        : deletedNode(`subject ${subject}`, { subject }, subject, l10n),
    );
  const rows = shortenRows(subjectRows, layout);
  const countText =
    matchingSubjects.length === subjects.length
      ? l10n.count(subjects.length)
      : l10n.t('{0} of {1}, filtered', l10n.count(matchingSubjects.length), l10n.count(subjects.length));
  const view = {
    label: l10n.t('Schemas'),
    description: joinLabels([list && countText, url.replace(/^https?:\/\//, '')]),
    tooltip: joinLines(
      l10n.t('Schema registry: {0}', url),
      level && l10n.t('Default compatibility level: {0}', level),
      failure?.message,
    ),
    icon: 'symbol-structure',
    context: 'schemas',
  };
  if (failure !== undefined) {
    const children = [failureNode(schemasNodeId, failure, l10n), ...rows.map((node) => dimNode(node))];
    return createNode(
      schemasNodeId,
      {},
      { ...view, ...warningIcon, description: l10n.t('cannot be read') },
      children,
    );
  }
  if (list === undefined) return withView(createNode(schemasNodeId, {}, view), loadOnExpand);
  return createNode(schemasNodeId, {}, view, [
    ...(subjects.length === 0 ? emptyRegistryNodes(l10n) : []),
    ...rows,
    ...(names.length > maxRows ? [showMoreNode(names.length - maxRows, l10n)] : []),
  ]);
}

export function unavailablePortNode(
  port: number,
  denial: PortDenial | undefined,
  l10n: FormattingLocalizer,
): TreeNode {
  return noticeNode('registry port', {
    label: l10n.t('Schemas'),
    description:
      denial === undefined ? l10n.t('port {0} is in use', port) : l10n.t('port {0} is not available', port),
    tooltip:
      denial !== undefined
        ? `${describePortDenial(port, denial, l10n)} ${l10n.t('Select to change the port.')}`
        : l10n.t(
            'The schema registry did not start because another program uses port {0}. Select to change the port.',
            port,
          ),
    ...warningIcon,
    command: 'workbench.action.openSettings',
    argument: 'eddy.cluster.schemaRegistry.port',
  });
}

/** Returns a function that builds the rows for a topic's subjects. Subjects are matched to topics by name. */
export function topicSubjectNodes(
  registry: RegistrySnapshot | undefined,
  l10n: FormattingLocalizer,
): (topic: string) => readonly TreeNode[] {
  const byTopic = new Map<string, string[]>();
  for (const subject of registry?.list?.subjects ?? []) {
    const topic = topicForSubject(subject);
    if (topic !== undefined) addTo(byTopic, topic, subject);
  }
  return (topic) =>
    (byTopic.get(topic) ?? []).map((subject) => {
      const suffix = subject.slice(topic.length + 1);
      const label =
        suffix === 'value' ? l10n.t('Value schema') : suffix === 'key' ? l10n.t('Key schema') : suffix;
      const view = { label, tooltip: subject, icon: 'symbol-structure', context: 'subject', ...openOnSelect };
      return createNode(`schema of topic ${subject}`, { subject }, view);
    });
}

function subjectNode(
  subject: string,
  { details, list }: RegistrySnapshot,
  l10n: FormattingLocalizer,
): TreeNode {
  const id = `subject ${subject}`;
  const view = { label: subject, icon: 'json', context: 'subject' };
  const detail = details.get(subject);
  if (detail === undefined) return withView(createNode(id, { subject }, view), loadOnExpand);
  if (detail instanceof Error)
    return createNode(id, { subject }, { ...view, ...warningIcon }, [failureNode(id, detail, l10n)]);
  const activeVersions = detail.versions.filter(({ isDeleted }) => !isDeleted);
  const latest = activeVersions[0]?.schema;
  const summary = latest && joinLabels([schemaKindNames[latest.kind], l10n.t('version {0}', latest.version)]);
  const level =
    detail.level === undefined
      ? list?.level && l10n.t('Default compatibility level: {0}', list.level)
      : l10n.t('Compatibility level: {0}', detail.level);
  return createNode(
    id,
    { subject },
    {
      ...view,
      description: joinLabels([summary, detail.level]),
      tooltip: joinLines(subject, summary, level),
    },
    detail.versions.map((version) => versionNode(subject, version, version === activeVersions.at(-1), l10n)),
  );
}

function versionNode(
  subject: string,
  { version, isDeleted, schema }: VersionSnapshot,
  isOldestVersion: boolean,
  l10n: FormattingLocalizer,
): TreeNode {
  const id = `version ${version} ${subject}`;
  const label = l10n.t('Version {0}', version);
  if (isDeleted) return deletedNode(id, { subject, version }, label, l10n);
  const description = schema === undefined ? '' : `ID ${schema.id}`;
  return createNode(
    id,
    { subject, version },
    {
      label,
      description,
      icon: 'file-code',
      context: isOldestVersion ? 'version' : 'version.later',
      ...openOnSelect,
    },
    schema?.references.map((reference, index) => referenceNode(`reference ${index} ${id}`, reference, l10n)),
  );
}

function referenceNode(
  id: string,
  { name, subject, version }: SubjectReference,
  l10n: FormattingLocalizer,
): TreeNode {
  const description = joinLabels([subject === name ? undefined : subject, l10n.t('version {0}', version)]);
  return createNode(
    id,
    { subject, version },
    { label: name, description, icon: 'references', context: 'reference', ...openOnSelect },
  );
}

function deletedNode(id: string, target: Target, label: string, l10n: FormattingLocalizer): TreeNode {
  const tooltip = l10n.t('Soft-deleted. Messages that use its schema can still be read.');
  return dimNode(
    createNode(id, target, {
      label,
      description: l10n.t('deleted'),
      tooltip,
      icon: 'circle-slash',
      context: 'deletedSchema',
      ...openOnSelect,
    }),
  );
}

function emptyRegistryNodes(l10n: FormattingLocalizer): readonly TreeNode[] {
  return [
    noticeNode('register', { label: l10n.t('Register a schema…'), icon: 'add', command: 'eddy.schemas.add' }),
    noticeNode('registry', {
      label: l10n.t('Copy the registry URL'),
      icon: 'copy',
      command: 'eddy.schemas.copyUrl',
    }),
  ];
}

function showMoreNode(omittedCount: number, l10n: FormattingLocalizer): TreeNode {
  return noticeNode('more subjects', {
    label: l10n.t('More subjects: {0}', l10n.count(omittedCount)),
    description: l10n.t('select to show more, or use the filter'),
    icon: 'ellipsis',
    command: 'eddy.explorer.showMore',
  });
}

function failureNode(parent: string, { message }: Error, l10n: FormattingLocalizer): TreeNode {
  return noticeNode(parent, {
    label: l10n.t('Try again'),
    description: message,
    tooltip: message,
    icon: 'refresh',
    command: 'eddy.schemas.retry',
  });
}

function createNode(
  id: string,
  target: Target,
  view: Omit<ItemView, 'collapsible' | 'accessibilityLabel'>,
  children: readonly TreeNode[] = [],
): TreeNode {
  const collapsible = children.length === 0 ? 'none' : 'collapsed';
  return {
    id,
    target,
    view: { ...view, collapsible, accessibilityLabel: joinLabels([view.label, view.description]) },
    children,
  };
}

function joinLines(...parts: readonly (string | undefined)[]): string {
  return parts.filter(Boolean).join('\n');
}
