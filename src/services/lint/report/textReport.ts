/** Formats the report as plain text: one line per finding in the style of a compiler, and then a summary. */

import type { SkippedFile, SkipReason } from '../../../analysis/workspace/files/walk.ts';
import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import type { FindingSeverity } from '../../../formats/naming/convention.ts';
import type { CheckedName, LintReport } from './lintReport.ts';

const skipReasonLabels: Readonly<Record<Exclude<SkipReason, 'incomplete'>, string>> = {
  binary: 'binary',
  failed: 'could not be parsed',
  generated: 'minified, bundled or compiled',
  large: 'too large (limit: 2 MiB, or 512 KiB for YAML and JSON)',
  unreadable: 'unreadable',
  vendored: 'third-party code',
};
export const incompleteWarning = 'topic names may be missing, because the analysis reached a limit';
const plurals: Readonly<Record<FindingSeverity, readonly [one: string, many: string]>> = {
  error: ['error', 'errors'],
  warning: ['warning', 'warnings'],
  information: ['info', 'infos'],
  hint: ['hint', 'hints'],
};

/** Formats the report. If `all` is set, names without findings also get a line. */
export function formatTextReport(report: LintReport, all: boolean): string {
  const lines = report.names.flatMap((checked) => formatFindings(checked, all));
  return [...lines, formatSummary(report), ...formatSkippedLines(report)]
    .map((line) => `${escapeUnprintable(line)}\n`)
    .join('');
}

/** Lists the skipped files with one line per reason, so that no file is skipped silently. */
export function formatSkippedLines({ skipped }: LintReport): readonly string[] {
  return Object.entries(skipReasonLabels).flatMap(([reason, label]) => {
    const files = skipped.filter((file) => file.reason === reason);
    return files.length === 0 ? [] : [`skipped, ${label}: ${formatFileList(files)}`];
  });
}

/** Returns the warning about files whose analysis reached a limit, if there are any. */
export function formatIncompleteLines({ skipped }: LintReport): readonly string[] {
  const files = skipped.filter(({ reason }) => reason === 'incomplete');
  return files.length === 0 ? [] : [`${incompleteWarning}: ${formatFileList(files)}`];
}

/** Returns the findings about mismatched topics, for the formats that contain only the map. */
export function formatMismatchLines({ names }: LintReport): readonly string[] {
  return names.flatMap((checked) => {
    const findings = checked.findings.filter(({ code }) => code === 'mismatched-topics');
    return formatFindings({ ...checked, findings }, false);
  });
}

function formatFileList(files: readonly SkippedFile[]): string {
  const listedFiles = files
    .slice(0, 5)
    .map(({ path, detail }) => (detail === undefined ? path : `${path} (${detail})`));
  const moreLabel =
    files.length > listedFiles.length ? `, and ${files.length - listedFiles.length} more` : '';
  return listedFiles.join(', ') + moreLabel;
}

function formatFindings({ file, location, findings, verdict }: CheckedName, all: boolean): readonly string[] {
  const position = `${file}:${location.line + 1}:${location.start + 1}`;
  if (findings.length === 0) return all ? [`${position}: ${verdict}: ${location.name}`] : [];
  return findings.map(({ severity, message, code, suggestion }) => {
    const suggestionText = suggestion === undefined ? '' : ` Suggested name: ${suggestion}`;
    return `${position}: ${severity}: ${message}${suggestionText} [${code}]`;
  });
}

function formatSummary({ names, fileCount }: LintReport): string {
  const filesWithNames = new Set(names.map(({ file }) => file)).size;
  const findings = names.flatMap((checked) => checked.findings);
  const counts = Object.entries(plurals).flatMap(([severity, [singular, plural]]) => {
    const count = findings.filter((finding) => finding.severity === severity).length;
    return count === 0 ? [] : [`${count} ${count === 1 ? singular : plural}`];
  });
  const problemCounts = counts.length === 0 ? 'no problems' : counts.join(', ');
  const nameCount = names.length === 1 ? '1 topic name' : `${names.length} topic names`;
  return `${nameCount} in ${filesWithNames} of ${fileCount} ${fileCount === 1 ? 'file' : 'files'}: ${problemCounts}`;
}
