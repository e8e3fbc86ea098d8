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
import { isDeparture, type JudgedName, type Report } from './judgedName.ts';
import { type ListedName, nameLines, type Style } from './nameLines.ts';
import { skippedLines } from './textReport.ts';

export interface Terminal {
  readonly columns: number;
  readonly isColoured: boolean;
}

export interface TerminalContext {
  readonly terminal: Terminal;
  /** Names that nothing is said of are listed, too. */
  readonly all: boolean;
  /** Remarks make `lint` fail, too: all are told. */
  readonly areRemarksGrave: boolean;
  /** How long it took. */
  readonly seconds: number;
}

type Group = Severity | 'conforming' | 'ignored' | 'off';

/** In the order of the report. */
const groups: Readonly<Record<Group, { readonly title: string; readonly style: Style }>> = {
  error: { title: 'Errors', style: 'red' },
  warning: { title: 'Warnings', style: 'yellow' },
  information: { title: 'Information', style: 'cyan' },
  hint: { title: 'Hints', style: 'cyan' },
  off: { title: 'Not reported', style: undefined },
  conforming: { title: 'Conforming', style: 'green' },
  ignored: { title: 'Not checked', style: undefined },
};
const order = Object.keys(groups) as Group[];
const levels: readonly (Level | undefined)[] = ['illegal', 'collision', 'convention'];

/** A name, and the places where the same is to be said of it. */
interface Entry {
  readonly name: string;
  readonly group: Group;
  readonly findings: readonly Finding[];
  readonly places: readonly JudgedName[];
}

export function terminalReport(
  report: Report,
  { terminal, all, areRemarksGrave, seconds }: TerminalContext,
): string {
  const paint = (style: Style, text: string): string =>
    terminal.isColoured && style !== undefined ? styleText(style, text, { validateStream: false }) : text;
  const isOpen = !areRemarksGrave && isConventionOpen(report);
  const entries = entriesOf(isOpen ? report.names.map(withoutConvention) : report.names);
  const shown = entries.filter(
    ({ findings, places }) => all || findings.length > 0 || (isOpen && places.some((one) => !one.isAgreed)),
  );
  const shortPath = shortPathsOf(report);
  const sections = order.flatMap((group) => {
    const members = shown.filter((entry) => entry.group === group);
    if (members.length === 0) return [];
    const { title, style } = groups[group];
    const layout = { columns: terminal.columns, paint, style, shortPath };
    return [paint('bold', `${title}: ${members.length}`), ...nameLines(members.map(listed), layout), ''];
  });
  const lines = [
    ...sections,
    ...summary(entries, report, seconds),
    ...skippedLines(report).map(escapeUnprintable),
    ...conventionNote(report, isOpen),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

/**
 * True where no team's config holds, and no name follows the default convention either: there is none to
 * depart from.
 */
function isConventionOpen({ names }: Report): boolean {
  const unagreed = names.filter(({ isAgreed }) => !isAgreed);
  return (
    unagreed.length > 0 && !unagreed.some(({ verdict, place }) => verdict === 'conforming' && !place.mention)
  );
}

const ofConvention: ReadonlySet<FindingCode> = new Set([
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
function withoutConvention(judged: JudgedName): JudgedName {
  if (judged.isAgreed) return judged;
  const findings = judged.findings.filter(
    ({ code, severity }) => !ofConvention.has(code) || severity === 'warning' || severity === 'error',
  );
  return findings.length === judged.findings.length ? judged : { ...judged, findings, verdict: 'ignored' };
}

/** Of files that the report knows: as much of the path as tells them apart. */
function shortPathsOf({ names, topics }: Report): (file: string) => string {
  const files = [...names, ...topics].map(({ file }) => file);
  const paths = shortPaths([...new Set([...files, ...names.flatMap(({ through }) => through?.file ?? [])])]);
  return (file) => paths.get(file) ?? file;
}

/** Which convention the names were held against, and how a team sets its own. */
function conventionNote({ names }: Report, isOpen: boolean): readonly string[] {
  if (names.every(({ isAgreed }) => isAgreed)) return [];
  return [
    '',
    `Naming convention: ${defaultConvention.template} (default)`,
    ...(isOpen ? ['No name follows it, so names are only listed.'] : []),
    'To set your own, run "Eddy: Adopt Naming Convention…" in VS Code, which leaves',
    `existing names alone, or create ${teamConfigPath}, for example:`,
    '{ "template": "{domain}.{entity}.{event}" }',
  ];
}

function entriesOf(names: readonly JudgedName[]): readonly Entry[] {
  const byName = new Map<string, JudgedName[]>();
  for (const judged of names) {
    const same = byName.get(judged.place.name);
    if (same === undefined) byName.set(judged.place.name, [judged]);
    else same.push(judged);
  }
  const entries = [...byName].map(([name, uses]) => {
    const group = order.find((one) => uses.some((judged) => groupOf(judged) === one)) ?? 'ignored';
    const findings = uses.find((judged) => groupOf(judged) === group)?.findings ?? [];
    const places = findings.length === 0 ? uses : uses.filter((judged) => judged.findings.length > 0);
    return { name, group, findings, places };
  });
  const rank = ({ findings }: Entry): number => levels.indexOf(findings[0]?.level);
  return entries.sort(
    (a, b) => rank(a) - rank(b) || b.places.length - a.places.length || (a.name < b.name ? -1 : 1),
  );
}

function groupOf({ findings, verdict }: JudgedName): Group {
  const worst = order.find((group) => findings.some(({ severity }) => severity === group));
  return worst ?? (verdict === 'conforming' || verdict === 'ignored' ? verdict : 'off');
}

function listed({ name, findings, places }: Entry): ListedName {
  const better = findings.find(
    ({ code, suggestion }) => code !== 'near-duplicate' && suggestion !== undefined,
  );
  const reasons = findings.map((finding) => ({
    text: escapeUnprintable(shortly(finding)),
    isPlain: finding.code === 'missing-segment' && better !== undefined,
  }));
  return { name, reasons, suggestion: better?.suggestion, places };
}

/** What is said beside the name: without the name, and without what to do, which the suggestion shows. */
const short: Partial<Record<FindingCode, (values: readonly string[]) => string>> = {
  collision: ([, other]) => `collides with ${other}`,
  'missing-segment': ([, segments]) => `lacks ${segments}`,
  'segment-order': () => 'has its segments in another order',
  'near-duplicate': ([, other]) => `almost the same as ${other}`,
  'never-read': () => 'never read',
  'never-written': () => 'never published to',
  'other-default': ([, other, file]) => `a default that is ${other} in ${file}`,
  'several-versions': ([other]) => `also in use: ${other}`,
};

function shortly({ code, message, sentence: { template, values } }: Finding): string {
  // There is no suggestion to show what to do.
  if (code === 'derived-name') return message;
  const first = template.replace(/\.(?:\s.*)?$/, '').replace(/^[A-Z]/, (letter) => letter.toLowerCase());
  return short[code]?.(values) ?? english({ template: first, values });
}

function summary(entries: readonly Entry[], { looked }: Report, seconds: number): readonly string[] {
  const number = (count: number): string => count.toLocaleString('en');
  const departing = entries.filter(({ places }) => places.some(isDeparture)).length;
  const conforming = entries.filter(({ places }) =>
    places.every(({ verdict }) => verdict === 'conforming'),
  ).length;
  const others = entries.length - departing - conforming;
  return [
    `Topic names: ${number(entries.length)}. Conforming: ${number(conforming)}, not conforming: ${number(departing)}, not checked: ${number(others)}.`,
    `Files read: ${number(looked)} in ${seconds.toFixed(1)} s.`,
  ];
}
