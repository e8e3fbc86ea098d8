/**
 * Defines and parses `.eddy/services.json`. The file identifies a service by its folder, because the
 * name of a service depends on the name of the checkout and on the other open folders.
 */

import { englishLocalizer } from '../../../base/localizer.ts';
import { LineIndex, lineNumberAt } from '../../../base/text/lineIndex.ts';
import { getMember, type JsonNode, parseJsonWithComments } from '../../../formats/schema/exactJson.ts';
import {
  annotated,
  described,
  either,
  listOf,
  mapOf,
  matching,
  objectOf,
  problemAt,
  string,
} from '../../../formats/schema/jsonRules.ts';
import type { AssignmentTarget } from './assignment.ts';
import type { Denial } from './denial.ts';
import type { ServicesFile, StatedService } from './servicesFile.ts';

const maxProblems = 10;
const maxProfiles = 32;
const roles = ['writes', 'reads'] as const;
/** The key of each role in the file. */
export const roleKeys = { writes: 'publishes', reads: 'reads' } as const;
const topicName = /^[\w.-]{1,249}$/;

const serviceFolder = described(
  string(() => 'the folder of a service'),
  'The folder of the service, relative to the folder that contains .eddy. That folder itself is ".".',
);
const serviceFolders = either(serviceFolder, mapOf(serviceFolder, '{ "orders": "apps/shop" }'));
const statedTopics = listOf(
  matching(topicName, () => 'a valid topic name', 'Use a valid topic name.'),
  '["orders"]',
);
/** A false name need not be a valid one. */
const deniedTopics = listOf(
  string(() => 'a topic name'),
  '["orders"]',
);
const deniedArrows = mapOf(deniedTopics, '{ "apps/shop": ["orders"] }');

const serviceRule = objectOf(
  {
    profiles: described(
      listOf(
        string(() => 'the name of a profile'),
        '["local"]',
        { maxItems: maxProfiles },
      ),
      'The Spring profiles with which you start the service. Eddy omits the topics of other profiles.',
    ),
    publishes: described(
      statedTopics,
      'Topics that the service publishes to, in addition to those found in its code.',
    ),
    reads: described(statedTopics, 'Topics that the service reads, in addition to those found in its code.'),
  },
  '{ "profiles": ["local"] }',
);

const denialsRule = objectOf(
  {
    topics: described(deniedTopics, 'Names that are not topics.'),
    services: described(listOf(serviceFolder, '["tools/demo"]'), 'Folders that are not services.'),
    publishes: described(
      deniedArrows,
      'Topics that a service does not publish to, by the folder of the service.',
    ),
    reads: described(deniedArrows, 'Topics that a service does not read, by the folder of the service.'),
  },
  '{ "topics": ["orders"] }',
);

export const servicesFileRule = annotated(
  objectOf(
    {
      $schema: string(() => 'the path or URL of a schema'),
      groups: described(
        mapOf(serviceFolders, '{ "invoices": "apps/billing" }'),
        'The service of each consumer group, by group ID. For an ID that several services share, the service by topic.',
      ),
      clients: described(
        mapOf(serviceFolders, '{ "web": "apps/shop" }'),
        'The service of each publisher, by client ID. For an ID that several services share, the service by topic.',
      ),
      services: described(
        mapOf(serviceRule, '{ "apps/shop": { "profiles": ["local"] } }'),
        'Services by folder, relative to the folder that contains .eddy. Any folder can be a service.',
      ),
      ignore: described(
        denialsRule,
        'False results of the code analysis. Flow, lenses, lint and init omit them.',
      ),
    },
    '{ "groups": { "invoices": "apps/billing" } }',
  ),
  { title: 'Corrections to the services and topics of a project' },
);

/** Reports invalid entries, and returns the others. */
export function parseServicesFile(text: string): ServicesFile {
  const { node, problem } = parseJsonWithComments(text.trim() === '' ? '{}' : text);
  const found =
    problem === undefined ? servicesFileRule.check(node, '') : problemAt(problem, () => problem.message);
  const problems = found
    .slice(0, maxProblems)
    .map(({ start, message }) => `${lineNumberAt(text, start)}: ${message(englishLocalizer)}`);
  const toEntry = (target: AssignmentTarget, value: JsonNode) =>
    value.type === 'string' && value.value !== ''
      ? [{ ...target, folder: normalizeFolder(value.value) }]
      : [];
  const listEntries = (kind: AssignmentTarget['kind']) =>
    listMembers(node && getMember(node, `${kind}s`)).flatMap(([id, value]) => [
      ...toEntry({ kind, id }, value),
      ...listMembers(value).flatMap(([topic, folder]) => toEntry({ kind, id, topic }, folder)),
    ]);
  return {
    entries: [...listEntries('group'), ...listEntries('client')],
    services: listServices(node && getMember(node, 'services'), new LineIndex(text)),
    denials: listDenials(node && getMember(node, 'ignore')),
    problems,
  };
}

function listServices(node: JsonNode | undefined, lines: LineIndex): readonly StatedService[] {
  return listMembers(node).flatMap(([folder, service]) => {
    if (service.type !== 'object') return [];
    const list = getMember(service, 'profiles');
    const hasProfiles = list?.type === 'array' && list.items.length <= maxProfiles;
    const profiles = hasProfiles ? listStrings(list).map(({ value }) => value) : undefined;
    const arrows = roles.flatMap((role) =>
      listStrings(getMember(service, roleKeys[role]))
        .filter(({ value }) => topicName.test(value))
        .map(({ value, start }) => ({ role, topic: value, line: lines.lineAt(start) })),
    );
    return { folder: normalizeFolder(folder), line: lines.lineAt(service.start), profiles, arrows };
  });
}

function listDenials(node: JsonNode | undefined): readonly Denial[] {
  if (node === undefined) return [];
  const denials: Denial[] = [];
  for (const { value } of listStrings(getMember(node, 'topics')))
    denials.push({ kind: 'topic', topic: value });
  for (const { value } of listStrings(getMember(node, 'services')))
    denials.push({ kind: 'service', folder: normalizeFolder(value) });
  for (const role of roles)
    for (const [folder, topics] of listMembers(getMember(node, roleKeys[role])))
      for (const { value } of listStrings(topics))
        denials.push({ kind: 'arrow', folder: normalizeFolder(folder), role, topic: value });
  return denials;
}

function listStrings(node: JsonNode | undefined): readonly Extract<JsonNode, { type: 'string' }>[] {
  if (node?.type !== 'array') return [];
  return node.items.filter((item) => item.type === 'string').filter(({ value }) => value !== '');
}

function listMembers(node: JsonNode | undefined): readonly (readonly [string, JsonNode])[] {
  return node?.type === 'object' ? node.members.map(({ name, value }) => [name.value, value]) : [];
}

export function normalizeFolder(folder: string): string {
  return folder.replaceAll('\\', '/').replace(/^\.\/|\/$/g, '') || '.';
}
