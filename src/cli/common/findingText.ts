/** Finds the code that findings concern, and formats them for `doctor` and `exec`. */
import { relative } from 'node:path';
import { locateFinding } from '../../analysis/workspace/model/locateFinding.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { type PlainFinding, toPlainFinding } from '../../cluster/diagnosis/plainFinding.ts';
import type { Finding } from '../../cluster/diagnosis/rule.ts';
import { getFolderIndex } from '../../services/lint/folderIndexes.ts';
import { findProjectFolder } from '../../services/project/findProjectFolder.ts';
import { printError } from './output.ts';
import type { ProjectNames } from './projectNames.ts';

export interface LocatedFinding extends PlainFinding {
  /** The places as `path:line`, relative to the current folder. Omitted if none was found. */
  readonly code?: readonly string[];
}

/** Scans the project of the cluster file, or else the current folder. */
export async function locateFindings(
  findings: readonly Finding[],
  clusterFile: string | undefined,
  names?: ProjectNames,
): Promise<readonly LocatedFinding[]> {
  if (findings.length === 0) return [];
  const model = await getFolderIndex(findProjectFolder(clusterFile)).read();
  if (model.problem !== undefined)
    printError(
      'the findings have no file and line, because the scan of the code failed or was too slow. Run "eddy lint ." to check it',
    );
  const programs = await names?.readPrograms();
  const located: LocatedFinding[] = [];
  for (const finding of findings) {
    const locations = locateFinding(finding.subject, model);
    const code = locations.map((reference) => `${relative('.', reference.file)}:${reference.line + 1}`);
    const plain = toPlainFinding(finding);
    const message = programs?.addToMessage(plain.message, finding, englishLocalizer) ?? plain.message;
    const explained = { ...plain, message };
    located.push(code.length === 0 ? explained : { ...explained, code: [...new Set(code)] });
  }
  return located;
}

/** The text ends with an empty line. */
export function formatFindingText(
  { severity, rule, message, fix, code = [] }: LocatedFinding,
  commands: readonly string[] = [],
): string {
  const lines = [
    `${severity} ${rule}`,
    `  ${message}`,
    ...code.map((place) => `  At: ${place}`),
    `  Fix: ${fix}`,
    ...commands.map((command) => `  ${command}`),
    '',
  ];
  return lines.map((line) => `${escapeUnprintable(line)}\n`).join('');
}
