/** Rows of a schema registry: subjects, their versions, and what those refer to. Pure. */

import { addTo } from '../base/multimap.ts';
import type { Words } from '../base/words.ts';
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

export function schemasNode(known: KnownRegistry, { filter, most }: Arrangement, words: Words): TreeNode {
  const { url, list, failure } = known;
  const { subjects = [], deleted = [], level } = list ?? {};
  const matching = subjects.filter(matcher(filter));
  const names = [...matching, ...deleted.filter(matcher(filter))];
  const rows = names
    .slice(0, most)
    .map((subject, index) =>
      index < matching.length
        ? subjectNode(subject, known, words)
        : deletedNode(`subject ${subject}`, { subject }, subject, words),
    );
  const count =
    matching.length === subjects.length
      ? words.count(subjects.length)
      : words.t('{0} of {1}, filtered', words.count(matching.length), words.count(subjects.length));
  const view = {
    label: words.t('Schemas'),
    description: joined([list && count, url.replace(/^https?:\/\//, '')]),
    tooltip: lines(
      words.t('Schema registry: {0}', url),
      level && words.t('Default compatibility level: {0}', level),
      failure?.message,
    ),
    icon: 'symbol-structure',
    context: 'schemas',
  };
  if (failure !== undefined) {
    const children = [failureNode(schemasId, failure, words), ...rows.map((one) => muted(one))];
    return row(schemasId, {}, { ...view, ...warns, description: words.t('cannot be read') }, children);
  }
  if (list === undefined) return row(schemasId, {}, view, [loadingNode(schemasId, words)]);
  return row(schemasId, {}, view, [
    ...(subjects.length === 0 ? firstSteps(words) : []),
    ...rows,
    ...(names.length > most ? [moreNode(names.length - most, words)] : []),
  ]);
}

export function takenPortNode(port: number, words: Words): TreeNode {
  return notice('registry port', {
    label: words.t('Schemas'),
    description: words.t('port {0} is in use', port),
    tooltip: words.t(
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
  words: Words,
): (topic: string) => readonly TreeNode[] {
  const byTopic = new Map<string, string[]>();
  for (const subject of known?.list?.subjects ?? []) {
    const topic = topicOfSubject(subject);
    if (topic !== undefined) addTo(byTopic, topic, subject);
  }
  return (topic) =>
    (byTopic.get(topic) ?? []).map((subject) => {
      const rest = subject.slice(topic.length + 1);
      const label =
        rest === 'value' ? words.t('Value schema') : rest === 'key' ? words.t('Key schema') : rest;
      const view = { label, tooltip: subject, icon: 'symbol-structure', context: 'subject', ...opens };
      return row(`schema of topic ${subject}`, { subject }, view);
    });
}

function subjectNode(subject: string, { details, list }: KnownRegistry, words: Words): TreeNode {
  const id = `subject ${subject}`;
  const view = { label: subject, icon: 'json', context: 'subject' };
  const detail = details.get(subject);
  if (detail === undefined) return row(id, { subject }, view, [loadingNode(id, words)]);
  if (detail instanceof Error)
    return row(id, { subject }, { ...view, ...warns }, [failureNode(id, detail, words)]);
  const present = detail.versions.filter(({ isDeleted }) => !isDeleted);
  const latest = present[0]?.schema;
  const summary = latest && joined([kindNames[latest.kind], words.t('version {0}', latest.version)]);
  const level =
    detail.level === undefined
      ? list?.level && words.t('Default compatibility level: {0}', list.level)
      : words.t('Compatibility level: {0}', detail.level);
  return row(
    id,
    { subject },
    { ...view, description: joined([summary, detail.level]), tooltip: lines(subject, summary, level) },
    detail.versions.map((one) => versionNode(subject, one, one === present.at(-1), words)),
  );
}

function versionNode(
  subject: string,
  { version, isDeleted, schema }: KnownVersion,
  isFirst: boolean,
  words: Words,
): TreeNode {
  const id = `version ${version} ${subject}`;
  const label = words.t('Version {0}', version);
  if (isDeleted) return deletedNode(id, { subject, version }, label, words);
  const description = schema === undefined ? '' : `ID ${schema.id}`;
  return row(
    id,
    { subject, version },
    { label, description, icon: 'file-code', context: isFirst ? 'version' : 'version.later', ...opens },
    schema?.references.map((one, index) => referenceNode(`reference ${index} ${id}`, one, words)),
  );
}

function referenceNode(id: string, { name, subject, version }: SubjectReference, words: Words): TreeNode {
  const description = joined([subject === name ? undefined : subject, words.t('version {0}', version)]);
  return row(
    id,
    { subject, version },
    { label: name, description, icon: 'references', context: 'reference', ...opens },
  );
}

function deletedNode(id: string, target: Target, label: string, words: Words): TreeNode {
  const tooltip = words.t('Soft-deleted. Messages that use its schema can still be read.');
  return muted(
    row(id, target, {
      label,
      description: words.t('deleted'),
      tooltip,
      icon: 'circle-slash',
      context: 'deletedSchema',
      ...opens,
    }),
  );
}

function firstSteps(words: Words): readonly TreeNode[] {
  return [
    notice('register', { label: words.t('Register a schema…'), icon: 'add', command: 'eddy.schemas.add' }),
    notice('registry', {
      label: words.t('Copy the registry URL'),
      icon: 'copy',
      command: 'eddy.schemas.copyUrl',
    }),
  ];
}

function moreNode(left: number, words: Words): TreeNode {
  return notice('more subjects', {
    label: words.t('More subjects: {0}', words.count(left)),
    description: words.t('select to show more, or use the filter'),
    icon: 'ellipsis',
    command: 'eddy.explorer.showMore',
  });
}

function loadingNode(parent: string, words: Words): TreeNode {
  return notice(parent, { label: words.t('Loading…'), icon: 'loading~spin' });
}

function failureNode(parent: string, { message }: Error, words: Words): TreeNode {
  return notice(parent, {
    label: words.t('Try again'),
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
