/** The report for people: a line a finding, as compilers write them, and a summary. */
import type { Severity } from '../../naming/convention.ts';
import type { Skipped, SkipReason } from '../walk.ts';
import type { JudgedName, Report } from './judgedName.ts';

const reasons: Readonly<Record<Exclude<SkipReason, 'incomplete'>, string>> = {
  binary: 'binary',
  failed: 'could not be parsed',
  generated: 'minified, bundled or compiled',
  large: 'too large (limit: 2 MB, or 512 kB for YAML and JSON)',
  unreadable: 'unreadable',
  vendored: 'third-party code',
};
export const incompleteWarning = 'topic names may be missing, because the analysis reached a limit';
const plurals: Readonly<Record<Severity, readonly [one: string, many: string]>> = {
  error: ['error', 'errors'],
  warning: ['warning', 'warnings'],
  information: ['info', 'infos'],
  hint: ['hint', 'hints'],
};

/** With `all`, names that nothing is said of have a line, too. */
export function textReport(report: Report, all: boolean): string {
  const lines = report.names.flatMap((judged) => linesOf(judged, all));
  return [...lines, summary(report), ...skippedLines(report)].map((line) => `${line}\n`).join('');
}

/** What was not looked at, a line a reason; nothing is left out silently. */
export function skippedLines({ skipped }: Report): readonly string[] {
  return Object.entries(reasons).flatMap(([reason, words]) => {
    const of = skipped.filter((one) => one.reason === reason);
    return of.length === 0 ? [] : [`skipped, ${words}: ${fileList(of)}`];
  });
}

/** The warning about files whose analysis reached a limit, if there are any. */
export function incompleteLines({ skipped }: Report): readonly string[] {
  const files = skipped.filter(({ reason }) => reason === 'incomplete');
  return files.length === 0 ? [] : [`${incompleteWarning}: ${fileList(files)}`];
}

function fileList(files: readonly Skipped[]): string {
  const shown = files
    .slice(0, 5)
    .map(({ path, detail }) => (detail === undefined ? path : `${path} (${detail})`));
  const more = files.length > shown.length ? `, and ${files.length - shown.length} more` : '';
  return shown.join(', ') + more;
}

function linesOf({ file, place, findings, verdict }: JudgedName, all: boolean): readonly string[] {
  const at = `${file}:${place.line + 1}:${place.start + 1}`;
  if (findings.length === 0) return all ? [`${at}: ${verdict}: ${place.name}`] : [];
  return findings.map(({ severity, message, code, suggestion }) => {
    const better = suggestion === undefined ? '' : ` Suggested name: ${suggestion}`;
    return `${at}: ${severity}: ${message}${better} [${code}]`;
  });
}

function summary({ names, looked }: Report): string {
  const files = new Set(names.map(({ file }) => file)).size;
  const findings = names.flatMap((judged) => judged.findings);
  const counts = Object.entries(plurals).flatMap(([severity, [one, many]]) => {
    const count = findings.filter((finding) => finding.severity === severity).length;
    return count === 0 ? [] : [`${count} ${count === 1 ? one : many}`];
  });
  const said = counts.length === 0 ? 'no problems' : counts.join(', ');
  return `${names.length} topic names in ${files} of ${looked} files: ${said}`;
}
