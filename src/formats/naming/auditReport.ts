/**
 * Formats a naming audit as Markdown that is readable as source in a narrow editor, so it has no tables. The
 * caller provides the localizer. See `auditExport.ts` for CSV and JSON.
 */

import { type Completeness, explainIncompleteList } from '../../base/kafka/completeness.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { AuditedName, NamingAudit } from './audit.ts';
import type { NameVerdict } from './check.ts';
import type { FindingCode, NamingFinding } from './convention.ts';

interface ReportLocalizer extends Localizer {
  count(value: number): string;
}

export interface AuditReportHeader {
  readonly cluster: string;
  /** The time of the audit, formatted for the user's locale. */
  readonly time: string;
  readonly template: string;
  readonly completeness: Completeness;
}

/** The row limit of the report. The CSV export has all rows. */
const maxRows = 1_000;
/** The limit for plain lists of names. */
const maxListedNames = 50;
/** Findings that only occur on conforming names. */
const hintCodes: ReadonlySet<FindingCode> = new Set(['event-imperative', 'command-past-tense']);
/** Findings that have their own sections. */
const similarNameCodes: ReadonlySet<FindingCode> = new Set(['near-duplicate', 'several-versions']);

export function formatAuditReport(
  audit: NamingAudit,
  header: AuditReportHeader,
  l10n: ReportLocalizer,
): string {
  const { collisions, versions, nearDuplicates, names } = audit;
  const ignoredNames = names.filter(({ verdict }) => verdict === 'ignored').map(({ name }) => name);
  const sections = [
    summarySection(audit, header, l10n),
    findingsSection(names, l10n),
    section(l10n.t('Colliding names'), groupLines(collisions, l10n), [
      l10n.t(
        'Kafka replaces "." with "_" in metric names, so it does not allow topics that differ only in these characters.',
      ),
    ]),
    section(l10n.t('Topics with several versions'), groupLines(versions, l10n)),
    section(l10n.t('Names that are almost the same'), groupLines(nearDuplicates, l10n)),
    section(l10n.t('Names not checked'), nameListLines(ignoredNames, l10n), [
      l10n.t(
        'Kafka or a framework created these names, or your team excluded them from the naming convention.',
      ),
    ]),
  ];
  return sections.filter((text) => text !== '').join('\n');
}

function summarySection(
  { counts, names }: NamingAudit,
  { cluster, time, template, completeness }: AuditReportHeader,
  l10n: ReportLocalizer,
): string {
  const rows: readonly (readonly [NameVerdict, string])[] = [
    ['illegal', l10n.t('Invalid in Kafka')],
    ['collision', l10n.t('Colliding')],
    ['convention', l10n.t('Against the naming convention')],
    ['conforming', l10n.t('Following the naming convention')],
    ['ignored', l10n.t('Not checked')],
  ];
  const lines = [
    `- ${l10n.t('Topics')}: ${l10n.count(names.length)}`,
    ...rows
      .filter(([verdict]) => counts[verdict] > 0)
      .map(([verdict, text]) => `- ${text}: ${l10n.count(counts[verdict])}`),
  ];
  const convention = l10n.t('Naming convention: {0}.', inlineCode(template));
  const gap = explainIncompleteList('topics', completeness, l10n);
  const introduction = `${time}.\n${convention}\n${gap ?? ''}`.trim();
  return [`# ${l10n.t('Topic Names on {0}', cluster)}`, '', introduction, '', ...lines, ''].join('\n');
}

function findingsSection(names: readonly AuditedName[], l10n: ReportLocalizer): string {
  const rows = names.flatMap(({ name, findings }) =>
    findings
      .filter(({ code: findingCode }) => !similarNameCodes.has(findingCode))
      .map((finding) => ({ name, finding })),
  );
  const overflowLines =
    rows.length > maxRows
      ? [
          '',
          l10n.t(
            '{0} more problems are not shown. Save the report as CSV or JSON to see them all.',
            l10n.count(rows.length - maxRows),
          ),
        ]
      : [];
  if (rows.length === 0) return `## ${l10n.t('Problems')}\n\n${l10n.t('No problems found.')}\n`;
  const lines: string[] = [];
  for (const [index, { name, finding }] of rows.slice(0, maxRows).entries()) {
    if (name !== rows[index - 1]?.name) lines.push('', `### ${inlineCode(name)}`);
    lines.push(...findingLines(finding, l10n));
  }
  return [`## ${l10n.t('Problems')}`, ...lines, ...overflowLines, ''].join('\n');
}

function findingLines(finding: NamingFinding, l10n: ReportLocalizer): readonly string[] {
  const { code, segment, suggestion } = finding;
  // The reason already lists the missing segments.
  const location = segment === undefined || code === 'missing-segment' ? '' : ` (${segment})`;
  const problem = `- ${verdictText(finding, l10n)}${location}: ${formatReason(finding, l10n)}`;
  if (suggestion === undefined) return [problem];
  return [problem, `  - ${l10n.t('Suggested: {0}', inlineCode(suggestion))}`];
}

function verdictText({ level, code: findingCode }: NamingFinding, l10n: ReportLocalizer): string {
  switch (level) {
    case 'illegal':
      return l10n.t('invalid');
    case 'collision':
      return l10n.t('collision');
    case 'convention':
      return hintCodes.has(findingCode) ? l10n.t('info') : l10n.t('violation');
  }
}

/**
 * Formats the message of a finding, with quoted values as inline code. The most common message is shortened,
 * because the report already shows the name and the convention.
 */
function formatReason(
  { code: findingCode, sentence: { template, values } }: NamingFinding,
  l10n: ReportLocalizer,
): string {
  if (findingCode === 'missing-segment') return l10n.t('missing {0}', values[1] ?? '');
  return l10n.t(template, ...values.map(inlineCode)).replace(/"(`+[^`]+`+)"/g, '$1');
}

function section(title: string, lines: readonly string[], introLines: readonly string[] = []): string {
  const intro = introLines.flatMap((line) => [line, '']);
  return lines.length === 0 ? '' : [`## ${title}`, '', ...intro, ...lines, ''].join('\n');
}

function groupLines(groups: readonly (readonly string[])[], l10n: ReportLocalizer): readonly string[] {
  const lines = groups.slice(0, maxRows).map((names) => `- ${names.map(inlineCode).join(' · ')}`);
  return [...lines, ...overflowNote(groups.length - lines.length, l10n).map((text) => `- ${text}`)];
}

function nameListLines(names: readonly string[], l10n: ReportLocalizer): readonly string[] {
  if (names.length === 0) return [];
  const listedNames = names.slice(0, maxListedNames);
  return [
    [...listedNames.map(inlineCode), ...overflowNote(names.length - listedNames.length, l10n)].join(', '),
  ];
}

function overflowNote(count: number, l10n: ReportLocalizer): readonly string[] {
  return count > 0 ? [l10n.t('and {0} more', l10n.count(count))] : [];
}

function inlineCode(text: string): string {
  if (text === '') return '';
  return text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``;
}
