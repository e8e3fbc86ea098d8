/**
 * Remarks on how files use a topic, whatever it is called: nothing reads it, nothing publishes to it, or code
 * and configuration name two. Silent wherever the files may not tell all: a wrong remark is worse than none.
 */
import type { FindingCode, NamingConvention, NamingFinding } from './convention.ts';
import { type Sentence, sentence, toEnglish } from './sentence.ts';
import { isConfigPath, isTestPath, type UsedTopic } from './topicMap.ts';

export type OneSidedUsage = 'never-read' | 'never-written';

/** What is known of a topic's use where its name stands. */
export interface TopicUsage {
  readonly oneSided?: OneSidedUsage | undefined;
  /** What the configuration has in place of this default, and where. */
  readonly configured?: { readonly name: string; readonly path: string } | undefined;
}

/** Dead letters wait for a person. */
const failureTopicPattern =
  /(?:^|[._-])(?:dlq|dlt|dead-?letters?|retry|retries|errors?|failed|poison)(?:[._-]|$)/i;

/**
 * Topics that the application only publishes to, or only reads. Unless most have both sides, the other one is
 * in another repository, and nothing is said. Nor is it of a topic of which something unknown is done, such
 * as by configuration.
 */
export function oneSidedTopics(uses: readonly UsedTopic[]): ReadonlyMap<string, OneSidedUsage> {
  const roles = new Map<string, Set<UsedTopic['role']>>();
  for (const { name, role, path } of uses) {
    if (!isTestPath(path)) roles.set(name, (roles.get(name) ?? new Set()).add(role));
  }
  // Some topic is read, or published to, that only the running program knows.
  const unknown = roles.get('') ?? new Set();
  const known = [...roles].filter(([name, topicRoles]) => name !== '' && !topicRoles.has(undefined));
  const oneSided = known.flatMap(([name, topicRoles]): readonly (readonly [string, OneSidedUsage])[] => {
    if (topicRoles.size > 1) return [];
    return [[name, topicRoles.has('writes') ? 'never-read' : 'never-written']];
  });
  if (oneSided.length * 2 >= known.length || unknown.has(undefined)) return new Map();
  return new Map(
    oneSided.filter(
      ([name, side]) =>
        !unknown.has(side === 'never-read' ? 'reads' : 'writes') && !failureTopicPattern.test(name),
    ),
  );
}

/** What there is to say of a topic's use where its name stands. */
export function usageFindings(
  { name, path, oneSided, configured }: TopicUsage & { readonly name: string; readonly path: string },
  { unusedTopics = true, differentDefaults = true }: NamingConvention,
): readonly NamingFinding[] {
  return [
    // The remark is shown in code. Repeating it in the configuration adds nothing.
    ...(oneSided === undefined || !unusedTopics || isConfigPath(path)
      ? []
      : [
          usageFinding(
            name,
            oneSided,
            oneSided === 'never-read'
              ? sentence('"{0}" is published to, but never read in this workspace.', name)
              : sentence('"{0}" is read, but never published to in this workspace.', name),
          ),
        ]),
    ...(configured === undefined || !differentDefaults
      ? []
      : [
          {
            ...usageFinding(
              name,
              'other-default',
              sentence(
                'The default "{0}" differs from "{1}" in {2}. Use one name.',
                name,
                configured.name,
                configured.path.slice(configured.path.lastIndexOf('/') + 1),
              ),
            ),
            suggestion: configured.name,
          },
        ]),
  ];
}

function usageFinding(name: string, code: FindingCode, text: Sentence): NamingFinding {
  const span = { start: 0, end: name.length };
  return {
    code,
    level: 'convention',
    severity: 'information',
    ...span,
    message: toEnglish(text),
    sentence: text,
  };
}
