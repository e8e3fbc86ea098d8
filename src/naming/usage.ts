/**
 * Remarks on how files use a topic, whatever it is called: nothing reads it, nothing publishes to it, or code
 * and configuration name two. Silent wherever the files may not tell all: a wrong remark is worse than none.
 */
import type { Convention, Finding, FindingCode } from './convention.ts';
import { english, type Sentence, sentence } from './sentence.ts';
import { isConfiguration, isTest, type UsedTopic } from './topicMap.ts';

export type OneSided = 'never-read' | 'never-written';

/** What is known of a topic's use where its name stands. */
export interface Usage {
  readonly oneSided?: OneSided | undefined;
  /** What the configuration has in place of this default, and where. */
  readonly configured?: { readonly name: string; readonly path: string } | undefined;
}

/** Dead letters wait for a person. */
const waiting = /(?:^|[._-])(?:dlq|dlt|dead-?letters?|retry|retries|errors?|failed|poison)(?:[._-]|$)/i;

/**
 * Topics that the application only publishes to, or only reads. Unless most have both sides, the other one is
 * in another repository, and nothing is said. Nor is it of a topic of which something unknown is done, such
 * as by configuration.
 */
export function oneSidedTopics(uses: readonly UsedTopic[]): ReadonlyMap<string, OneSided> {
  const roles = new Map<string, Set<UsedTopic['role']>>();
  for (const { name, role, path } of uses) {
    if (!isTest(path)) roles.set(name, (roles.get(name) ?? new Set()).add(role));
  }
  // Some topic is read, or published to, that only the running program knows.
  const unknown = roles.get('') ?? new Set();
  const known = [...roles].filter(([name, did]) => name !== '' && !did.has(undefined));
  const found = known.flatMap(([name, did]): readonly (readonly [string, OneSided])[] => {
    if (did.size > 1) return [];
    return [[name, did.has('writes') ? 'never-read' : 'never-written']];
  });
  if (found.length * 2 >= known.length || unknown.has(undefined)) return new Map();
  return new Map(
    found.filter(
      ([name, side]) => !unknown.has(side === 'never-read' ? 'reads' : 'writes') && !waiting.test(name),
    ),
  );
}

/** What there is to say of a topic's use where its name stands. */
export function usageFindings(
  { name, path, oneSided, configured }: Usage & { readonly name: string; readonly path: string },
  { unusedTopics = true, differentDefaults = true }: Convention,
): readonly Finding[] {
  return [
    // The remark is shown in code. Repeating it in the configuration adds nothing.
    ...(oneSided === undefined || !unusedTopics || isConfiguration(path)
      ? []
      : [
          remark(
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
            ...remark(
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

function remark(name: string, code: FindingCode, said: Sentence): Finding {
  const place = { start: 0, end: name.length };
  return {
    code,
    level: 'convention',
    severity: 'information',
    ...place,
    message: english(said),
    sentence: said,
  };
}
