/**
 * Formats the report for a terminal. Each name appears once, with its problems and locations, and the most
 * severe come first. `textReport.ts` prints one line per location instead, for other programs.
 */
import { styleText } from 'node:util';
import { uniquePathSuffixes } from '../../../analysis/workspace/model/services.ts';
import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import type {
  FindingCode,
  FindingLevel,
  FindingSeverity,
  NamingFinding,
} from '../../../formats/naming/convention.ts';
import { toEnglish } from '../../../formats/naming/sentence.ts';
import { formatConventionAdvice } from './conventionAdvice.ts';
import { type CheckedName, isViolation, type LintReport } from './lintReport.ts';
import { formatNameLines, type ListedName, type TextStyle } from './nameLines.ts';
import { formatSkippedLines } from './textReport.ts';
import { formatTopicLines } from './topicLines.ts';

export interface TerminalInfo {
  readonly columns: number;
  readonly isColoured: boolean;
}

export interface TerminalReportOptions {
  readonly terminal: TerminalInfo;
  /** True if names without findings are listed too. */
  readonly all: boolean;
  /** True if informational findings fail the command. Their details are then shown. */
  readonly failsOnInformation: boolean;
  /** The duration of the scan. */
  readonly elapsedSeconds: number;
}

type ReportSection = FindingSeverity | 'conforming' | 'ignored' | 'off';

/** The sections, in the order in which they are printed. */
const sectionHeadings: Readonly<
  Record<ReportSection, { readonly title: string; readonly style: TextStyle }>
> = {
  error: { title: 'Errors', style: 'red' },
  warning: { title: 'Warnings', style: 'yellow' },
  information: { title: 'Information', style: 'cyan' },
  hint: { title: 'Hints', style: 'cyan' },
  off: { title: 'Not reported', style: undefined },
  conforming: { title: 'Conforming', style: 'green' },
  ignored: { title: 'Not checked', style: undefined },
};
const sectionOrder = Object.keys(sectionHeadings) as ReportSection[];
const levelOrder: readonly (FindingLevel | undefined)[] = ['illegal', 'collision', 'convention'];

/** A name with its findings, and the occurrences that they apply to. */
interface NameEntry {
  readonly name: string;
  readonly section: ReportSection;
  readonly findings: readonly NamingFinding[];
  readonly occurrences: readonly CheckedName[];
}

export function formatTerminalReport(
  report: LintReport,
  { terminal, all, failsOnInformation, elapsedSeconds }: TerminalReportOptions,
): string {
  const paint = (style: TextStyle, text: string): string =>
    terminal.isColoured && style !== undefined ? styleText(style, text, { validateStream: false }) : text;
  const entries = groupByName(report.names);
  const listsTopics = report.topics.length > 0 && !report.names.some(({ hasTeamConfig }) => hasTeamConfig);
  const visibleEntries = entries.filter(({ findings }) => all || findings.length > 0);
  const topicNames = new Set(report.topics.map(({ name }) => name));
  const allowsBriefEntries = listsTopics && !all && !failsOnInformation;
  const listEntry = (entry: NameEntry): ListedName => {
    const listed = toListedName(entry);
    // The list of topics already shows where the name is used.
    const isBrief =
      allowsBriefEntries && topicNames.has(entry.name) && entry.findings.every(isOptionalRename);
    return isBrief ? { ...listed, problems: [], occurrences: [] } : listed;
  };
  const shortPath = createPathShortener(report);
  const sections = sectionOrder.flatMap((section) => {
    const members = visibleEntries.filter((entry) => entry.section === section);
    if (members.length === 0) return [];
    const { title, style } = sectionHeadings[section];
    const layout = { columns: terminal.columns, paint, style, shortPath };
    return [
      paint('bold', `${title}: ${members.length}`),
      ...members.flatMap((entry) => formatNameLines(listEntry(entry), layout)),
      '',
    ];
  });
  const topicLines = listsTopics ? formatTopicLines(report.topics, { paint, shortPath }) : [];
  const advice = formatConventionAdvice(report);
  const lines = [
    ...topicLines,
    ...sections,
    ...formatRenameAdvice(entries),
    ...formatServiceAdvice(visibleEntries),
    formatSummary(entries),
    `Files read: ${formatCount(report.fileCount)} in ${elapsedSeconds.toFixed(1)} s.`,
    ...formatSkippedLines(report).map(escapeUnprintable),
    ...(advice.length === 0 ? [] : ['', ...advice]),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

function formatServiceAdvice(entries: readonly NameEntry[]): readonly string[] {
  const findings = entries.flatMap((entry) => entry.findings);
  if (!findings.some(({ suggestion }) => suggestion?.includes('<service>'))) return [];
  return ['To replace <service>, pass --service with one word for the product.'];
}

const conventionCodes: ReadonlySet<FindingCode> = new Set([
  'missing-segment',
  'wrong-segment',
  'segment-order',
  'environment',
]);

/** Returns true if the finding causes no warning, and the suggested name is enough to explain it. */
function isOptionalRename({ code, severity, suggestion }: NamingFinding): boolean {
  return conventionCodes.has(code) && severity === 'information' && suggestion !== undefined;
}

/** Returns a function that shortens each path of the report to its shortest unique suffix. */
function createPathShortener({ names, topics }: LintReport): (file: string) => string {
  const files = [...names, ...topics].map(({ file }) => file);
  const paths = uniquePathSuffixes([
    ...new Set([...files, ...names.flatMap(({ through }) => through?.file ?? [])]),
  ]);
  return (file) => paths.get(file) ?? file;
}

function groupByName(names: readonly CheckedName[]): readonly NameEntry[] {
  const byName = Map.groupBy(names, (checked) => checked.location.name);
  const entries = [...byName].map(([name, uses]) => {
    const section =
      sectionOrder.find((candidate) => uses.some((checked) => getSection(checked) === candidate)) ??
      'ignored';
    const findings = uses.find((checked) => getSection(checked) === section)?.findings ?? [];
    const occurrences = findings.length === 0 ? uses : uses.filter((checked) => checked.findings.length > 0);
    return { name, section, findings, occurrences };
  });
  const getRank = ({ findings }: NameEntry): number => levelOrder.indexOf(findings[0]?.level);
  return entries.sort(
    (a, b) =>
      getRank(a) - getRank(b) || b.occurrences.length - a.occurrences.length || (a.name < b.name ? -1 : 1),
  );
}

function getSection({ findings, verdict }: CheckedName): ReportSection {
  const worst = sectionOrder.find((section) => findings.some(({ severity }) => severity === section));
  return worst ?? (verdict === 'conforming' || verdict === 'ignored' ? verdict : 'off');
}

function toListedName({ name, findings, occurrences }: NameEntry): ListedName {
  const findingWithSuggestion = findings.find(({ suggestion }) => suggestion !== undefined);
  const problems = findings.map((finding) => escapeUnprintable(formatShortMessage(finding)));
  return { name, problems, suggestion: findingWithSuggestion?.suggestion, occurrences };
}

/**
 * The short messages that are printed below a topic name. They do not repeat the name or describe the fix,
 * because the first line already shows the name and the suggested name.
 */
const shortMessages: Partial<Record<FindingCode, (values: readonly string[]) => string>> = {
  collision: ([, other]) => `collides with ${other}`,
  'missing-segment': ([, segments]) => `lacks ${segments}`,
  'segment-order': () => 'segments in the wrong order',
  'near-duplicate': ([, other]) => `almost the same as ${other}`,
  'mismatched-topics': ([, other, place]) => `probably meant to match ${other} (${place})`,
  'never-read': () => 'never read',
  'never-written': () => 'never published to',
  'other-default': ([, other, file]) => `default differs from ${other} in ${file}`,
  'several-versions': ([other]) => `also in use: ${other}`,
};

function formatShortMessage({ code, message, sentence: { template, values } }: NamingFinding): string {
  // This finding has no suggestion, so the full message is needed.
  if (code === 'derived-name') return message;
  const firstSentence = template
    .replace(/\.(?:\s.*)?$/, '')
    .replace(/^[A-Z]/, (letter) => letter.toLowerCase());
  return shortMessages[code]?.(values) ?? toEnglish({ template: firstSentence, values });
}

function formatRenameAdvice(entries: readonly NameEntry[]): readonly string[] {
  const findings = entries.flatMap((entry) => entry.findings);
  if (findings.every(({ suggestion }) => suggestion === undefined)) return [];
  return ['To preview a rename, run "eddy rename OLD" or "eddy rename --all".'];
}

function formatCount(count: number): string {
  return count.toLocaleString('en');
}

function formatSummary(entries: readonly NameEntry[]): string {
  const total = `Topic names: ${formatCount(entries.length)}.`;
  const violationCount = entries.filter(({ occurrences }) => occurrences.some(isViolation)).length;
  const conformingCount = entries.filter(({ occurrences }) =>
    occurrences.every(({ verdict }) => verdict === 'conforming'),
  ).length;
  const uncheckedCount = entries.length - violationCount - conformingCount;
  return `${total} Conforming: ${formatCount(conformingCount)}, not conforming: ${formatCount(violationCount)}, not checked: ${formatCount(uncheckedCount)}.`;
}
