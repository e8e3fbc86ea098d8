/**
 * An audit of a cluster's names as Markdown: to be read as a text, and in the preview. Pure: the language
 * comes in. CSV and JSON are `auditExport.ts`'s matter.
 */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { Audit, AuditedName } from './audit.ts';
import type { Verdict } from './check.ts';
import type { Finding, FindingCode } from './convention.ts';

export interface AuditHead {
  readonly cluster: string;
  /** In the reader's words. */
  readonly time: string;
  readonly template: string;
}

/** More rows than anybody reads: the others are in the CSV. */
const mostRows = 1_000;
/** Names that are only listed. */
const mostListed = 50;
/** Columns are as wide as their texts up to here. */
const widest = 40;
/** On names that conform. */
const remarks: ReadonlySet<FindingCode> = new Set(['event-imperative', 'command-past-tense']);
/** Said in sections of their own. */
const ofNeighbours: ReadonlySet<FindingCode> = new Set(['near-duplicate', 'several-versions']);

export function auditReport(audit: Audit, head: AuditHead, words: FormattingLocalizer): string {
  const { collisions, versions, nearDuplicates, names } = audit;
  const ignored = names.filter(({ verdict }) => verdict === 'ignored').map(({ name }) => name);
  const sections = [
    summary(audit, head, words),
    findings(names, words),
    section(words.t('Colliding names'), groups(collisions, words), [
      words.t(
        'Kafka replaces "." with "_" in metric names, so it does not allow topics that differ only in these characters.',
      ),
    ]),
    section(words.t('Topics with several versions'), groups(versions, words)),
    section(words.t('Names that are almost the same'), groups(nearDuplicates, words)),
    section(words.t('Names not checked'), listed(ignored, words), [
      words.t(
        'Kafka or a framework created these names, or your team excluded them from the naming convention.',
      ),
    ]),
  ];
  return sections.filter((text) => text !== '').join('\n');
}

function summary(
  { counts, names }: Audit,
  { cluster, time, template }: AuditHead,
  words: FormattingLocalizer,
): string {
  const rows: readonly (readonly [Verdict, string])[] = [
    ['illegal', words.t('Invalid in Kafka')],
    ['collision', words.t('Colliding')],
    ['convention', words.t('Against the naming convention')],
    ['conforming', words.t('Following the naming convention')],
    ['ignored', words.t('Not checked')],
  ];
  const lines = table([
    [words.t('Topics'), words.count(names.length)],
    ...rows
      .filter(([verdict]) => counts[verdict] > 0)
      .map(([verdict, text]) => [text, words.count(counts[verdict])]),
  ]);
  const convention = words.t('Naming convention: {0}.', code(template));
  return [`# ${words.t('Topic Names on {0}', cluster)}`, '', `${time}. ${convention}`, '', ...lines, ''].join(
    '\n',
  );
}

function findings(names: readonly AuditedName[], words: FormattingLocalizer): string {
  const rows = names.flatMap(({ name, findings: said }) =>
    said
      .filter(({ code: about }) => !ofNeighbours.has(about))
      .map((finding) => [
        code(name),
        verdictText(finding, words),
        finding.segment ?? '',
        finding.suggestion === undefined ? '' : code(finding.suggestion),
        sentenceOf(finding, words),
      ]),
  );
  const header = [
    words.t('Name'),
    words.t('Result'),
    words.t('Segment'),
    words.t('Suggestion'),
    words.t('Reason'),
  ];
  const more =
    rows.length > mostRows
      ? [
          '',
          words.t(
            '{0} more problems are not shown. Save the report as CSV or JSON to see them all.',
            words.count(rows.length - mostRows),
          ),
        ]
      : [];
  if (rows.length === 0) return `## ${words.t('Problems')}\n\n${words.t('No problems found.')}\n`;
  return section(words.t('Problems'), [...table([header, ...rows.slice(0, mostRows)]), ...more]);
}

function verdictText({ level, code: about }: Finding, words: FormattingLocalizer): string {
  switch (level) {
    case 'illegal':
      return words.t('invalid');
    case 'collision':
      return words.t('collision');
    case 'convention':
      return remarks.has(about) ? words.t('info') : words.t('violation');
  }
}

/**
 * The finding's sentence; what stands in quotes in it stands as code here. What most findings are is said
 * shorter: the name stands beside it, the convention above.
 */
function sentenceOf(
  { code: about, sentence: { template, values } }: Finding,
  words: FormattingLocalizer,
): string {
  if (about === 'missing-segment') return words.t('missing {0}', values[1] ?? '');
  return words.t(template, ...values.map(code)).replace(/"(`+[^`]+`+)"/g, '$1');
}

function section(title: string, lines: readonly string[], before: readonly string[] = []): string {
  const intro = before.flatMap((line) => [line, '']);
  return lines.length === 0 ? '' : [`## ${title}`, '', ...intro, ...lines, ''].join('\n');
}

function groups(all: readonly (readonly string[])[], words: FormattingLocalizer): readonly string[] {
  const shown = all.slice(0, mostRows).map((names) => `- ${names.map(code).join(' · ')}`);
  return [...shown, ...rest(all.length - shown.length, words).map((text) => `- ${text}`)];
}

function listed(names: readonly string[], words: FormattingLocalizer): readonly string[] {
  if (names.length === 0) return [];
  const shown = names.slice(0, mostListed);
  return [[...shown.map(code), ...rest(names.length - shown.length, words)].join(', ')];
}

function rest(count: number, words: FormattingLocalizer): readonly string[] {
  return count > 0 ? [words.t('and {0} more', words.count(count))] : [];
}

/** The first row is the header. The last column is as wide as it comes. */
function table(rows: readonly (readonly string[])[]): readonly string[] {
  const cells = rows.map((row) => row.map((text) => text.replaceAll('|', '\\|')));
  const [header = []] = cells;
  const widths = header.map((_, column) =>
    column === header.length - 1
      ? 3
      : Math.max(3, ...cells.map((row) => Math.min(widest, widthOf(row[column] ?? '')))),
  );
  const line = (row: readonly string[]): string =>
    `| ${row.map((text, column) => text + ' '.repeat(Math.max(0, (widths[column] ?? 0) - widthOf(text)))).join(' | ')} |`;
  const rule = `| ${widths.map((width) => '-'.repeat(width)).join(' | ')} |`;
  const [first = '', ...others] = cells.map(line);
  return [first, rule, ...others];
}

/** In columns of an editor: Hangul and Han take two. */
function widthOf(text: string): number {
  return (
    text.length +
    (text.match(/[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]/g)?.length ?? 0)
  );
}

function code(text: string): string {
  if (text === '') return '';
  return text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``;
}
