/**
 * The report for who reads it in a terminal: a name once, however often it is used, with what is wrong with
 * it and where it stands. The worst names come first. `textReport.ts` has a line a place, for programs.
 */
import { styleText } from 'node:util';
import { escapeUnprintable } from '../../base/textWidth.ts';
import {
  defaultConvention,
  type Finding,
  type FindingCode,
  type Level,
  type Severity,
} from '../../naming/convention.ts';
import { english } from '../../naming/sentence.ts';
import { shortPaths } from '../../naming/services.ts';
import { teamConfigPath } from '../../naming/teamConfig.ts';
import { type CheckedName, isViolation, type LintReport } from './judgedName.ts';
import { formatNameLines, type ListedName, type TextStyle } from './nameLines.ts';
import { formatSkippedLines } from './textReport.ts';

export interface TerminalInfo {
  readonly columns: number;
  readonly isColoured: boolean;
}

export interface TerminalReportOptions {
  readonly terminal: TerminalInfo;
  /** Names that nothing is said of are listed, too. */
  readonly all: boolean;
  /** Remarks make `lint` fail, too: all are told. */
  readonly failsOnInformation: boolean;
  /** How long it took. */
  readonly elapsedSeconds: number;
}

type ReportSection = Severity | 'conforming' | 'ignored' | 'off';

/** In the order of the report. */
const groups: Readonly<Record<ReportSection, { readonly title: string; readonly style: TextStyle }>> = {
  error: { title: 'Errors', style: 'red' },
  warning: { title: 'Warnings', style: 'yellow' },
  information: { title: 'Information', style: 'cyan' },
  hint: { title: 'Hints', style: 'cyan' },
  off: { title: 'Not reported', style: undefined },
  conforming: { title: 'Conforming', style: 'green' },
  ignored: { title: 'Not checked', style: undefined },
};
const order = Object.keys(groups) as ReportSection[];
const levels: readonly (Level | undefined)[] = ['illegal', 'collision', 'convention'];

/** A name, and the places where the same is to be said of it. */
interface NameEntry {
  readonly name: string;
  readonly group: ReportSection;
  readonly findings: readonly Finding[];
  readonly occurrences: readonly CheckedName[];
}

export function formatTerminalReport(
  report: LintReport,
  { terminal, all, failsOnInformation, elapsedSeconds }: TerminalReportOptions,
): string {
  const paint = (style: TextStyle, text: string): string =>
    terminal.isColoured && style !== undefined ? styleText(style, text, { validateStream: false }) : text;
  const skipsConvention = !failsOnInformation && hasNoConvention(report);
  const entries = groupByName(skipsConvention ? report.names.map(withoutConventionFindings) : report.names);
  const shown = entries.filter(
    ({ findings, occurrences }) =>
      all ||
      findings.length > 0 ||
      (skipsConvention && occurrences.some((occurrence) => !occurrence.hasTeamConfig)),
  );
  const shortPath = createPathShortener(report);
  const sections = order.flatMap((group) => {
    const members = shown.filter((entry) => entry.group === group);
    if (members.length === 0) return [];
    const { title, style } = groups[group];
    const layout = { columns: terminal.columns, paint, style, shortPath };
    return [
      paint('bold', `${title}: ${members.length}`),
      ...formatNameLines(members.map(toListedName), layout),
      '',
    ];
  });
  const lines = [
    ...sections,
    ...formatSummary(entries, report, elapsedSeconds),
    ...formatSkippedLines(report).map(escapeUnprintable),
    ...formatConventionNote(report, skipsConvention),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

/**
 * True where no team's config holds, and no name follows the default convention either: there is none to
 * depart from.
 */
function hasNoConvention({ names }: LintReport): boolean {
  const unconfigured = names.filter(({ hasTeamConfig }) => !hasTeamConfig);
  return (
    unconfigured.length > 0 &&
    !unconfigured.some(({ verdict, location }) => verdict === 'conforming' && !location.mention)
  );
}

const conventionCodes: ReadonlySet<FindingCode> = new Set([
  'missing-segment',
  'wrong-segment',
  'segment-order',
  'environment',
  'derived-name',
]);

/**
 * What is left to be said of a name where there is no convention to depart from. Warnings, as in `.kafka`
 * files, stay.
 */
function withoutConventionFindings(checked: CheckedName): CheckedName {
  if (checked.hasTeamConfig) return checked;
  const findings = checked.findings.filter(
    ({ code, severity }) => !conventionCodes.has(code) || severity === 'warning' || severity === 'error',
  );
  return findings.length === checked.findings.length ? checked : { ...checked, findings, verdict: 'ignored' };
}

/** Of files that the report knows: as much of the path as tells them apart. */
function createPathShortener({ names, topics }: LintReport): (file: string) => string {
  const files = [...names, ...topics].map(({ file }) => file);
  const paths = shortPaths([...new Set([...files, ...names.flatMap(({ through }) => through?.file ?? [])])]);
  return (file) => paths.get(file) ?? file;
}

/** Which convention the names were held against, and how a team sets its own. */
function formatConventionNote({ names }: LintReport, skipsConvention: boolean): readonly string[] {
  if (names.every(({ hasTeamConfig }) => hasTeamConfig)) return [];
  return [
    '',
    `Naming convention: ${defaultConvention.template} (default)`,
    ...(skipsConvention ? ['No name follows it, so names are only listed.'] : []),
    'To set your own, run "Eddy: Adopt Naming Convention…" in VS Code, which leaves',
    `existing names alone, or create ${teamConfigPath}, for example:`,
    '{ "template": "{domain}.{entity}.{event}" }',
  ];
}

function groupByName(names: readonly CheckedName[]): readonly NameEntry[] {
  const byName = new Map<string, CheckedName[]>();
  for (const checked of names) {
    const existing = byName.get(checked.location.name);
    if (existing === undefined) byName.set(checked.location.name, [checked]);
    else existing.push(checked);
  }
  const entries = [...byName].map(([name, uses]) => {
    const group =
      order.find((section) => uses.some((checked) => getSection(checked) === section)) ?? 'ignored';
    const findings = uses.find((checked) => getSection(checked) === group)?.findings ?? [];
    const occurrences = findings.length === 0 ? uses : uses.filter((checked) => checked.findings.length > 0);
    return { name, group, findings, places: occurrences };
  });
  const rank = ({ findings }: NameEntry): number => levels.indexOf(findings[0]?.level);
  return entries.sort(
    (a, b) => rank(a) - rank(b) || b.places.length - a.places.length || (a.name < b.name ? -1 : 1),
  );
}

function getSection({ findings, verdict }: CheckedName): ReportSection {
  const worst = order.find((group) => findings.some(({ severity }) => severity === group));
  return worst ?? (verdict === 'conforming' || verdict === 'ignored' ? verdict : 'off');
}

function toListedName({ name, findings, occurrences }: NameEntry): ListedName {
  const withSuggestion = findings.find(
    ({ code, suggestion }) => code !== 'near-duplicate' && suggestion !== undefined,
  );
  const problems = findings.map((finding) => ({
    text: escapeUnprintable(formatShortMessage(finding)),
    isPlain: finding.code === 'missing-segment' && withSuggestion !== undefined,
  }));
  return { name, problems, suggestion: withSuggestion?.suggestion, occurrences };
}

/** What is said beside the name: without the name, and without what to do, which the suggestion shows. */
const shortMessages: Partial<Record<FindingCode, (values: readonly string[]) => string>> = {
  collision: ([, other]) => `collides with ${other}`,
  'missing-segment': ([, segments]) => `lacks ${segments}`,
  'segment-order': () => 'has its segments in another order',
  'near-duplicate': ([, other]) => `almost the same as ${other}`,
  'never-read': () => 'never read',
  'never-written': () => 'never published to',
  'other-default': ([, other, file]) => `a default that is ${other} in ${file}`,
  'several-versions': ([other]) => `also in use: ${other}`,
};

function formatShortMessage({ code, message, sentence: { template, values } }: Finding): string {
  // There is no suggestion to show what to do.
  if (code === 'derived-name') return message;
  const first = template.replace(/\.(?:\s.*)?$/, '').replace(/^[A-Z]/, (letter) => letter.toLowerCase());
  return shortMessages[code]?.(values) ?? english({ template: first, values });
}

function formatSummary(
  entries: readonly NameEntry[],
  { fileCount }: LintReport,
  seconds: number,
): readonly string[] {
  const formatCount = (count: number): string => count.toLocaleString('en');
  const violating = entries.filter(({ occurrences }) => occurrences.some(isViolation)).length;
  const conforming = entries.filter(({ occurrences }) =>
    occurrences.every(({ verdict }) => verdict === 'conforming'),
  ).length;
  const others = entries.length - violating - conforming;
  return [
    `Topic names: ${formatCount(entries.length)}. Conforming: ${formatCount(conforming)}, not conforming: ${formatCount(violating)}, not checked: ${formatCount(others)}.`,
    `Files read: ${formatCount(fileCount)} in ${seconds.toFixed(1)} s.`,
  ];
}
