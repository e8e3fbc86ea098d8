/** Parses `.eddy/naming.json`, and reports its problems. `teamConfigRule.ts` defines the keys and values. */

import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import { dropDuplicateKeys } from '../schema/dropDuplicateKeys.ts';
import { parseJsonWithComments, toPlainValue } from '../schema/exactJson.ts';
import { type JsonProblem, problemAt } from '../schema/jsonRules.ts';
import type { NamingConvention } from './convention.ts';
import { getNameTemplate } from './nameTemplate.ts';
import type { NamingConfigKeys } from './teamConfig.ts';
import { teamConfigRule } from './teamConfigRule.ts';

export function parseNamingConfig(text: string): {
  readonly keys: NamingConfigKeys;
  readonly problems: readonly JsonProblem[];
} {
  const { node, problem } = parseJsonWithComments(text);
  if (problem !== undefined) {
    // An empty file needs a range too.
    const range = { start: problem.start, end: Math.max(problem.end, problem.start + 1) };
    const problems = problemAt(range, (l10n) =>
      l10n.t('Invalid JSON. Write an object in braces, with commas between its properties.'),
    );
    return { keys: {}, problems };
  }
  // Only the last duplicate of a key is read, so the earlier ones are not validated.
  const problems = teamConfigRule.check(dropDuplicateKeys(node), '');
  return { keys: problems.length > 0 ? {} : (toPlainValue(node) as NamingConfigKeys), problems };
}

/**
 * Reports configured segments that appear in no template. They have no effect and are probably typos.
 * `conventions` must include every convention that the file defines.
 */
export function unknownSegmentProblems(
  text: string,
  conventions: readonly NamingConvention[],
): readonly JsonProblem[] {
  const rules = conventions.flatMap((convention) => getNameTemplate(convention)?.segments ?? []);
  const knownNames = [...new Set(rules.filter(({ kind }) => kind !== 'fixed').map(({ name }) => name))];
  const root = parseTree(text);
  const overrides = root === undefined ? undefined : findNodeAtLocation(root, ['overrides']);
  return [root, ...(overrides?.children ?? [])].flatMap((object) => {
    const content = object === undefined ? undefined : findNodeAtLocation(object, ['segments']);
    return (content?.children ?? []).flatMap(({ children }) => {
      const key = children?.[0];
      if (key === undefined || knownNames.includes(key.value)) return [];
      return problemAt({ start: key.offset, end: key.offset + key.length }, (l10n) =>
        l10n.t(
          'The template has no segment "{0}". Available segments: {1}.',
          key.value,
          knownNames.join(', '),
        ),
      );
    });
  });
}
