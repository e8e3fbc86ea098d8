/**
 * Defines and parses `.eddy/services.json`. The file identifies a service by its folder, because the
 * name of a service depends on the name of the checkout and on the other open folders.
 */
import { lineNumberAt } from '../../base/lineIndex.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { getMember, type JsonNode, parseJsonWithComments } from '../../schema/exactJson.ts';
import { annotated, described, either, mapOf, objectOf, problemAt, string } from '../../schema/jsonRules.ts';
import type { AssignmentFile, AssignmentTarget } from './assignment.ts';

const maxProblems = 10;

const serviceFolder = described(
  string(() => 'the folder of a service'),
  'The folder of the service, relative to the folder that contains .eddy. That folder itself is ".".',
);
const serviceFolders = either(serviceFolder, mapOf(serviceFolder, '{ "orders": "apps/shop" }'));

export const assignmentFileRule = annotated(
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
    },
    '{ "groups": { "invoices": "apps/billing" } }',
  ),
  { title: 'Services of Kafka groups and clients' },
);

/** Reports invalid entries, and returns the others. */
export function parseAssignmentFile(text: string): AssignmentFile {
  const { node, problem } = parseJsonWithComments(text.trim() === '' ? '{}' : text);
  const found =
    problem === undefined ? assignmentFileRule.check(node, '') : problemAt(problem, () => problem.message);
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
  return { entries: [...listEntries('group'), ...listEntries('client')], problems };
}

function listMembers(node: JsonNode | undefined): readonly (readonly [string, JsonNode])[] {
  return node?.type === 'object' ? node.members.map(({ name, value }) => [name.value, value]) : [];
}

function normalizeFolder(folder: string): string {
  return folder.replaceAll('\\', '/').replace(/^\.\/|\/$/g, '') || '.';
}
