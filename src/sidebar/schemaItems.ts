/** Rows of a schema registry: subjects, their versions, and what those refer to. Pure. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import { addTo } from '../base/multimap.ts';
import type { SubjectReference } from '../client/schemas/registryService.ts';
import { topicOfSubject } from '../client/schemas/schemaNames.ts';
import type { KnownRegistry, KnownVersion } from '../clusters/live/registryWatch.ts';
import { kindNames } from '../schema/schema.ts';
import { type Arrangement, matcher } from './arrangement.ts';
import { joined } from './labels.ts';
import { muted, notice } from './notices.ts';
import type { ItemView, Target, TreeNode } from './tree.ts';

export const schemasId = 'schemas';

const opens = { command: 'eddy.schemas.open', passesTarget: true } as const;
const warns = { icon: 'warning', color: 'list.warningForeground' } as const;

export function schemasNode(
  known: KnownRegistry,
  { filter, most }: Arrangement,
  l10n: FormattingLocalizer,
): TreeNode {
  const { url, list, failure } = known;
  const { subjects = [], deleted = [], level } = list ?? {};
  const matching = subjects.filter(matcher(filter));
  const names = [...matching, ...deleted.filter(matcher(filter))];
  const rows = names
    .slice(0, most)
    .map((subject, index) =>
      index < matching.length
        ? subjectNode(subject, known, l10n)
        : deletedNode(`subject ${subject}`, { subject }, subject, l10n),
    );
  const count =
    matching.length === subjects.length
      ? l10n.count(subjects.length)
      : l10n.t('{0} of {1}, filtered', l10n.count(matching.length), l10n.count(subjects.length));
  const view = {
    label: l10n.t('Schemas'),
    description: joined([list && count, url.replace(/^https?:\/\//, '')]),
    tooltip: lines(
      l10n.t('Schema registry: {0}', url),
      level && l10n.t('Default compatibility level: {0}', level),
      failure?.message,
    ),
    icon: 'symbol-structure',
    context: 'schemas',
  };
  if (failure !== undefined) {
    const children = [failureNode(schemasId, failure, l10n), ...rows.map((one) => muted(one))];
    return row(schemasId, {}, { ...view, ...warns, description: l10n.t('cannot be read') }, children);
  }
  if (list === undefined) return row(schemasId, {}, view, [loadingNode(schemasId, l10n)]);
  return row(schemasId, {}, view, [
    ...(subjects.length === 0 ? firstSteps(l10n) : []),
    ...rows,
    ...(names.length > most ? [moreNode(names.length - most, l10n)] : []),
  ]);
}

export function takenPortNode(port: number, l10n: FormattingLocalizer): TreeNode {
  return notice('registry port', {
    label: l10n.t('Schemas'),
    description: l10n.t('port {0} is in use', port),
    tooltip: l10n.t(
      'The schema registry did not start because another program uses port {0}. Select to change the port.',
      port,
    ),
    ...warns,
    command: 'workbench.action.openSettings',
    argument: 'eddy.cluster.schemaRegistry.port',
  });
}

/** The rows below a topic: the subjects that its name leads to. */
export function subjectsOfTopics(
  known: KnownRegistry | undefined,
  l10n: FormattingLocalizer,
): (topic: string) => readonly TreeNode[] {
  const byTopic = new Map<string, string[]>();
  for (const subject of known?.list?.subjects ?? []) {
    const topic = topicOfSubject(subject);
    if (topic !== undefined) addTo(byTopic, topic, subject);
  }
  return (topic) =>
    (byTopic.get(topic) ?? []).map((subject) => {
      const rest = subject.slice(topic.length + 1);
      const label = rest === 'value' ? l10n.t('Value schema') : rest === 'key' ? l10n.t('Key schema') : rest;
      const view = { label, tooltip: subject, icon: 'symbol-structure', context: 'subject', ...opens };
      return row(`schema of topic ${subject}`, { subject }, view);
    });
}

function subjectNode(subject: string, { details, list }: KnownRegistry, l10n: FormattingLocalizer): TreeNode {
  const id = `subject ${subject}`;
  const view = { label: subject, icon: 'json', context: 'subject' };
  const detail = details.get(subject);
  if (detail === undefined) return row(id, { subject }, view, [loadingNode(id, l10n)]);
  if (detail instanceof Error)
    return row(id, { subject }, { ...view, ...warns }, [failureNode(id, detail, l10n)]);
  const present = detail.versions.filter(({ isDeleted }) => !isDeleted);
  const latest = present[0]?.schema;
  const summary = latest && joined([kindNames[latest.kind], l10n.t('version {0}', latest.version)]);
  const level =
    detail.level === undefined
      ? list?.level && l10n.t('Default compatibility level: {0}', list.level)
      : l10n.t('Compatibility level: {0}', detail.level);
  return row(
    id,
    { subject },
    { ...view, description: joined([summary, detail.level]), tooltip: lines(subject, summary, level) },
    detail.versions.map((one) => versionNode(subject, one, one === present.at(-1), l10n)),
  );
}

function versionNode(
  subject: string,
  { version, isDeleted, schema }: KnownVersion,
  isFirst: boolean,
  l10n: FormattingLocalizer,
): TreeNode {
  const id = `version ${version} ${subject}`;
  const label = l10n.t('Version {0}', version);
  if (isDeleted) return deletedNode(id, { subject, version }, label, l10n);
  const description = schema === undefined ? '' : `ID ${schema.id}`;
  return row(
    id,
    { subject, version },
    { label, description, icon: 'file-code', context: isFirst ? 'version' : 'version.later', ...opens },
    schema?.references.map((one, index) => referenceNode(`reference ${index} ${id}`, one, l10n)),
  );
}

function referenceNode(
  id: string,
  { name, subject, version }: SubjectReference,
  l10n: FormattingLocalizer,
): TreeNode {
  const description = joined([subject === name ? undefined : subject, l10n.t('version {0}', version)]);
  return row(
    id,
    { subject, version },
    { label: name, description, icon: 'references', context: 'reference', ...opens },
  );
}

function deletedNode(id: string, target: Target, label: string, l10n: FormattingLocalizer): TreeNode {
  const tooltip = l10n.t('Soft-deleted. Messages that use its schema can still be read.');
  return muted(
    row(id, target, {
      label,
      description: l10n.t('deleted'),
      tooltip,
      icon: 'circle-slash',
      context: 'deletedSchema',
      ...opens,
    }),
  );
}

function firstSteps(l10n: FormattingLocalizer): readonly TreeNode[] {
  return [
    notice('register', { label: l10n.t('Register a schema…'), icon: 'add', command: 'eddy.schemas.add' }),
    notice('registry', {
      label: l10n.t('Copy the registry URL'),
      icon: 'copy',
      command: 'eddy.schemas.copyUrl',
    }),
  ];
}

function moreNode(left: number, l10n: FormattingLocalizer): TreeNode {
  return notice('more subjects', {
    label: l10n.t('More subjects: {0}', l10n.count(left)),
    description: l10n.t('select to show more, or use the filter'),
    icon: 'ellipsis',
    command: 'eddy.explorer.showMore',
  });
}

function loadingNode(parent: string, l10n: FormattingLocalizer): TreeNode {
  return notice(parent, { label: l10n.t('Loading…'), icon: 'loading~spin' });
}

function failureNode(parent: string, { message }: Error, l10n: FormattingLocalizer): TreeNode {
  return notice(parent, {
    label: l10n.t('Try again'),
    description: message,
    tooltip: message,
    icon: 'refresh',
    command: 'eddy.schemas.retry',
  });
}

function row(
  id: string,
  target: Target,
  view: Omit<ItemView, 'collapsible' | 'spoken'>,
  children: readonly TreeNode[] = [],
): TreeNode {
  const collapsible = children.length === 0 ? 'none' : 'collapsed';
  return {
    id,
    target,
    view: { ...view, collapsible, spoken: joined([view.label, view.description]) },
    children,
  };
}

function lines(...all: readonly (string | undefined)[]): string {
  return all.filter(Boolean).join('\n');
}
