/**
 * Reports problems in how a topic is used: the topic is never read, it is never published to, or its default
 * name in the code differs from the configuration. Nothing is reported if the scan may be incomplete, because
 * a false finding is worse than a missing one.
 */

import { isConfigPath } from '../../base/files/projectPaths.ts';
import type { FindingCode, NamingConvention, NamingFinding, TopicCounterpart } from './convention.ts';
import { isIgnored } from './ignored.ts';
import { type Sentence, sentence, toEnglish } from './sentence.ts';

export type OneSidedUsage = 'never-read' | 'never-written';

/** The usage information for one occurrence of a topic name. */
export interface TopicUsage {
  /** The side that the topic lacks, or the use of a similar topic that was probably meant as that side. */
  readonly oneSided?: OneSidedUsage | TopicCounterpart | undefined;
  /** The name that the configuration sets instead of this default, and the file that sets it. */
  readonly configured?: { readonly name: string; readonly path: string } | undefined;
}

/** Returns the usage findings for one occurrence of a topic name. */
export function usageFindings(
  { name, path, oneSided, configured }: TopicUsage & { readonly name: string; readonly path: string },
  convention: NamingConvention,
): readonly NamingFinding[] {
  const { unusedTopics = true, differentDefaults = true } = convention;
  return [
    ...(oneSided === undefined || !unusedTopics ? [] : oneSidedFindings(name, path, oneSided, convention)),
    ...(configured === undefined || !differentDefaults
      ? []
      : [
          {
            ...createNote(
              name,
              'other-default',
              sentence(
                'The default "{0}" differs from "{1}" in {2}. Use one name.',
                name,
                configured.name,
                configured.path.slice(configured.path.lastIndexOf('/') + 1),
              ),
            ),
            existingName: configured.name,
          },
        ]),
  ];
}

/** Returns true if the team has turned off the findings about a missing side of this topic. */
export function acceptsOneSidedTopic(name: string, convention: NamingConvention): boolean {
  return (
    convention.severity === 'off' || convention.unusedTopics === false || isIgnored(name, convention, {})
  );
}

function oneSidedFindings(
  name: string,
  path: string,
  oneSided: OneSidedUsage | TopicCounterpart,
  convention: NamingConvention,
): readonly NamingFinding[] {
  if (typeof oneSided !== 'string') {
    return isIgnored(oneSided.name, convention, {}) ? [] : [mismatchFinding(name, oneSided)];
  }
  // Skip configuration files, because the finding is already shown in the code.
  if (isConfigPath(path)) return [];
  const text =
    oneSided === 'never-read'
      ? sentence('"{0}" is published to, but never read in this workspace.', name)
      : sentence('"{0}" is read, but never published to in this workspace.', name);
  return [createNote(name, oneSided, text)];
}

/** The finding has no suggestion, because either name may be the wrong one. */
function mismatchFinding(name: string, counterpart: TopicCounterpart): NamingFinding {
  const values = [name, counterpart.name, `${counterpart.file}:${counterpart.line + 1}`];
  const text =
    counterpart.act === 'reads'
      ? sentence(
          '"{0}" is never read, and the similar "{1}" is read at {2} but never published to. If they are one topic, use one name.',
          ...values,
        )
      : sentence(
          '"{0}" is never published to, and the similar "{1}" is published to at {2} but never read. If they are one topic, use one name.',
          ...values,
        );
  return { ...createNote(name, 'mismatched-topics', text), counterpart };
}

/** Creates a finding about the whole name, with the severity `information`. */
export function createNote(name: string, code: FindingCode, text: Sentence): NamingFinding {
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
