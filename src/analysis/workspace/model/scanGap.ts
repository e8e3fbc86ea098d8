/** Describes the files that a scan could not analyze. A result without a match names them. */
import { englishLocalizer, type Localizer } from '../../../base/localizer.ts';
import { mayHideNames } from '../../../formats/naming/baseline.ts';

export interface SkippedEntry {
  readonly path: string;
  readonly reason: string;
}

const maxListedPaths = 3;
/** Above the size limit, such a file is test data or a lock file. */
const dataPath = /\.json$|-lock\.yaml$/;

/** Omits dependencies and generated files, which are not the user's code. */
export function listUnanalyzedPaths(skipped: readonly SkippedEntry[]): readonly string[] {
  return skipped.filter(mayHideCode).map(({ path }) => path || '.');
}

/** Returns undefined if there are no paths. */
export function describeScanGap(
  paths: readonly string[],
  l10n: Localizer = englishLocalizer,
): string | undefined {
  const [note] = listScanGapNotes(paths);
  return note && l10n.t(note.template, ...note.values);
}

/** Like `describeScanGap`, for a thread that has no localizer. */
export function listScanGapNotes(
  paths: readonly string[],
): readonly { readonly template: string; readonly values: readonly string[] }[] {
  if (paths.length === 0) return [];
  const listed = paths.slice(0, maxListedPaths).join(', ');
  const values = [listed, String(paths.length - maxListedPaths)];
  if (paths.length <= maxListedPaths) return [{ template: 'Eddy could not fully analyze {0}.', values }];
  return [{ template: 'Eddy could not fully analyze {0} and {1} more.', values }];
}

function mayHideCode(file: SkippedEntry): boolean {
  if (file.reason === 'large') return !dataPath.test(file.path);
  return file.reason === 'binary' || mayHideNames(file);
}
