/**
 * Formats the report as SARIF 2.1.0 (OASIS Standard, 2020), which code hosts and editors show next to the
 * code.
 */

import { relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { containsPath } from '../../../base/files/containsPath.ts';
import { isCompleteSuggestion } from '../../../formats/naming/check.ts';
import type { FindingCode, FindingSeverity, NamingFinding } from '../../../formats/naming/convention.ts';
import type { CheckedName, LintReport } from './lintReport.ts';
import { incompleteWarning } from './textReport.ts';

interface SarifRule {
  readonly name: string;
  readonly shortDescription: string;
  readonly help: string;
  /** A link to more information. Convention rules have none, because each team defines its own convention. */
  readonly helpUri?: string;
}

const rules: Readonly<Record<FindingCode, SarifRule>> = {
  illegal: {
    name: 'IllegalTopicName',
    shortDescription: 'Invalid topic name.',
    help: 'Topic names must have 1 to 249 characters. They can contain a-z, A-Z, 0-9, ".", "_", and "-", but cannot be "." or "..".',
    helpUri: 'https://kafka.apache.org/documentation/#basic_ops_add_topic',
  },
  collision: {
    name: 'CollidingTopicNames',
    shortDescription: 'Topic name collides with another topic.',
    help: 'Kafka replaces "." with "_" in metric names, so it does not allow topics that differ only in these characters.',
  },
  'missing-segment': {
    name: 'MissingSegment',
    shortDescription: 'Topic name is missing a segment.',
    help: 'Add the missing segment. The naming convention defines the segments of all topic names, for example service, domain, type, description and version.',
  },
  'wrong-segment': {
    name: 'WrongSegment',
    shortDescription: 'Segment has an invalid value.',
    help: 'Segments must be lowercase. Types and domains must be in the list of your team. Versions must be v1, v2, and so on.',
  },
  'segment-order': {
    name: 'SegmentOrder',
    shortDescription: 'Segments are in the wrong order.',
    help: 'Put the segments in the order that the naming convention defines.',
  },
  environment: {
    name: 'EnvironmentInName',
    shortDescription: 'Topic name contains an environment.',
    help: 'Remove the environment, so that the topic has the same name in every environment.',
  },
  'near-duplicate': {
    name: 'NearDuplicate',
    shortDescription: 'Topic name is almost the same as another.',
    help: 'Names that differ by one character, in separators or in case often mean the same topic. Use one spelling.',
  },
  'several-versions': {
    name: 'SeveralVersions',
    shortDescription: 'Several versions of the topic are in use.',
    help: 'Two versions are normal during a migration. Remove the old version afterward.',
  },
  'event-imperative': {
    name: 'EventInTheImperative',
    shortDescription: 'Event name reads like a command.',
    help: 'Use the past tense for events, for example created instead of create.',
  },
  'command-past-tense': {
    name: 'CommandInThePastTense',
    shortDescription: 'Command name reads like an event.',
    help: 'Use the base form of the verb for commands, for example create instead of created.',
  },
  'never-read': {
    name: 'TopicNeverRead',
    shortDescription: 'Topic is never read.',
    help: 'The code publishes to this topic, but never reads it. Set "unusedTopics" to false if other programs do.',
  },
  'never-written': {
    name: 'TopicNeverPublishedTo',
    shortDescription: 'Topic is never published to.',
    help: 'The code reads this topic, but never publishes to it. Set "unusedTopics" to false if other programs do.',
  },
  'other-default': {
    name: 'DifferentDefault',
    shortDescription: 'Default topic name differs from the configuration.',
    help: 'Use the name from the configuration as the default, so that the same topic is used if the setting is missing.',
  },
  'derived-name': {
    name: 'DerivedName',
    shortDescription: 'Topic name is derived by a tool and does not follow the convention.',
    help: 'A tool such as Debezium derives this name from its configuration. Change that configuration first, or ignore the name.',
  },
  'mismatched-topics': {
    name: 'MismatchedTopics',
    shortDescription: 'Publisher and listener use similar but different topics.',
    help: 'One topic is never read, and a topic with a similar name is never published to. If they are one topic, use one name.',
  },
};
const codes = Object.keys(rules) as FindingCode[];
const levels: Readonly<Record<FindingSeverity, 'error' | 'warning' | 'note'>> = {
  error: 'error',
  warning: 'warning',
  information: 'note',
  hint: 'note',
};

/** GitHub rejects a SARIF run with more results than this. It displays only 5,000 results. */
export const maxSarifResults = 25_000;

/** The tool version and the directories that a SARIF report needs. */
export interface SarifContext {
  readonly version: string;
  /** The directory that the paths in the lint report are relative to. */
  readonly directory: string;
  /** The directory that the SARIF paths are relative to. Code hosts expect the repository root. */
  readonly root: string;
}

export function formatSarifReport(report: LintReport, { version, directory, root }: SarifContext): string {
  const { skipped, unreadableTargets } = report;
  const truncationWarning = getSarifTruncationWarning(report);
  const toUri = (file: string) => toArtifactUri(resolve(directory, file), root);
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'Eddy', version, semanticVersion: version, rules: codes.map(toSarifRule) } },
        columnKind: 'utf16CodeUnits',
        invocations: [
          {
            executionSuccessful: unreadableTargets.length === 0,
            toolExecutionNotifications: [
              ...(truncationWarning === undefined
                ? []
                : [{ level: 'warning', message: toSarifMessage(truncationWarning) }]),
              ...[...unreadableTargets, ...skipped].map(({ path, reason, detail }) => ({
                level:
                  reason === 'failed' || reason === 'unreadable' || reason === 'incomplete'
                    ? 'warning'
                    : 'note',
                message: toSarifMessage(
                  `${reason === 'incomplete' ? incompleteWarning : `skipped, ${reason}`}: ${path}${detail === undefined ? '' : ` (${detail})`}`,
                ),
              })),
            ],
          },
        ],
        results: sortBySeverity(report)
          .slice(0, maxSarifResults)
          .map(({ checked, finding }) => toSarifResult(checked, finding, toUri)),
      },
    ],
  };
  return `${JSON.stringify(log, undefined, 2)}\n`;
}

/** Returns a warning if the report has more results than fit in one run. */
export function getSarifTruncationWarning(report: LintReport): string | undefined {
  const omitted = sortBySeverity(report).slice(maxSarifResults);
  if (omitted.length === 0) return undefined;
  const counts = ['error', 'warning', 'note'].flatMap((level) => {
    const count = omitted.filter(({ finding }) => levels[finding.severity] === level).length;
    return count === 0 ? [] : [`${level}: ${count}`];
  });
  return `left out ${omitted.length} results (${counts.join(', ')}), because GitHub accepts at most ${maxSarifResults} in a run. Check fewer folders at once.`;
}

interface SarifFinding {
  readonly checked: CheckedName;
  readonly finding: NamingFinding;
}

function sortBySeverity({ names }: LintReport): readonly SarifFinding[] {
  const results = names.flatMap((checked) => checked.findings.map((finding) => ({ checked, finding })));
  const order = Object.keys(levels);
  return results.sort((a, b) => order.indexOf(a.finding.severity) - order.indexOf(b.finding.severity));
}

/** Doubles the braces, because single braces mark placeholders in SARIF (section 3.11.5). */
function toSarifMessage(text: string): { readonly text: string } {
  return { text: text.replace(/[{}]/g, '$&$&') };
}

function toSarifRule(code: FindingCode): object {
  const { name, shortDescription, help, helpUri } = rules[code];
  const section = `docs/reference/naming-rules.md#${code}`;
  return {
    id: code,
    name,
    shortDescription: { text: shortDescription },
    fullDescription: { text: help },
    help: { text: `${help} See ${section} in the Eddy manual.` },
    ...(helpUri === undefined ? {} : { helpUri }),
  };
}

/** Returns a relative URI, as code hosts require. A file outside the root gets an absolute file URL. */
function toArtifactUri(file: string, root: string): string {
  if (!containsPath(root, file)) return pathToFileURL(file).href;
  return relative(root, file).split(sep).map(encodeURIComponent).join('/');
}

function toSarifResult(
  { file, location, findings }: CheckedName,
  finding: NamingFinding,
  toUri: (file: string) => string,
): object {
  const { code, severity, message, suggestion, counterpart } = finding;
  const artifactLocation = { uri: toUri(file) };
  const region = {
    startLine: location.line + 1,
    startColumn: location.start + 1,
    endLine: location.line + 1,
    endColumn: location.end + 1,
  };
  const isReplaceable =
    suggestion !== undefined &&
    isCompleteSuggestion(suggestion) &&
    location.isVerbatim &&
    finding === findings[0];
  const fix = isReplaceable
    ? [
        {
          description: toSarifMessage(`Rename to ${suggestion}`),
          artifactChanges: [
            {
              artifactLocation,
              replacements: [{ deletedRegion: region, insertedContent: { text: suggestion } }],
            },
          ],
        },
      ]
    : [];
  return {
    ruleId: code,
    ruleIndex: codes.indexOf(code),
    level: levels[severity],
    message: toSarifMessage(message),
    locations: [{ physicalLocation: { artifactLocation, region } }],
    relatedLocations: counterpart && [
      {
        message: toSarifMessage(counterpart.name),
        physicalLocation: {
          artifactLocation: { uri: toUri(counterpart.file) },
          region: { startLine: counterpart.line + 1 },
        },
      },
    ],
    ...(fix.length === 0 ? {} : { fixes: fix }),
  };
}
