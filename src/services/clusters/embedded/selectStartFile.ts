/**
 * Selects the cluster file for a start. The file of a cluster that has data may have changed since it was
 * applied, for example in an unfinished edit or a checkout, so the user must accept its new settings.
 */
import { dirname } from 'node:path';
import type { Localizer } from '../../../base/localizer.ts';
import type { AppliedFile } from '../../project/appliedFile.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { listSettingChanges, type PendingChange } from './pendingChanges.ts';
import { countBrokers, findRestartReason, type StartSources } from './startPlan.ts';

export interface FileSelection {
  /** Undefined starts the cluster without a cluster file. */
  readonly file: LoadedClusterFile | undefined;
  /** Overrides the number of brokers of `file`. */
  readonly brokerCount?: number | undefined;
}

export interface StartFileOptions {
  /** Undefined if the cluster has no data, or if its applied file is unknown. */
  readonly applied: AppliedFile | undefined;
  /** True for Reload Window and for restarts with data, which ignore the file on disk. */
  readonly continuesRun: boolean;
  readonly l10n: Localizer;
  /** Reads the file on disk. Returns undefined if the workspace has none. */
  loadFile(): Promise<LoadedClusterFile | undefined>;
  /** Called if `loadFile` fails, and the cluster starts with the applied file instead. */
  reportInvalidFile(error: unknown): void;
  /** Returns undefined if the user cancels the start. */
  confirmChanges(changes: readonly PendingChange[]): Promise<'apply' | 'skip' | undefined>;
}

/** Returns undefined if the user cancels the start. */
export async function selectStartFile(
  sources: Omit<StartSources, 'file'>,
  { applied, continuesRun, l10n, loadFile, reportInvalidFile, confirmChanges }: StartFileOptions,
): Promise<FileSelection | undefined> {
  if (applied === undefined) return { file: await loadFile() };
  const previous = toLoadedFile(applied);
  if (continuesRun) return { file: previous };
  const current = await loadFile().catch((error: unknown) => {
    reportInvalidFile(error);
    return previous;
  });
  const restart = findRestartReason({ ...sources, file: previous }, current);
  // The project may have moved.
  const unchanged = previous && { ...(current ?? previous), content: previous.content };
  if (restart === undefined) {
    // A rule that is turned off is never pending, because its findings are hidden immediately.
    const { disabledRules } = current?.content ?? {};
    if (unchanged === undefined || disabledRules === undefined) return { file: unchanged };
    return { file: { ...unchanged, content: { ...unchanged.content, disabledRules } } };
  }
  // The start prompts if the data does not fit this number. Only a cluster without data gets the whole file.
  if (restart === 'brokers')
    return { file: unchanged, brokerCount: countBrokers({ ...sources, file: current }) };
  const changes = listSettingChanges(previous?.content ?? {}, current?.content ?? {}, restart, l10n);
  const choice = await confirmChanges(changes);
  if (choice === undefined) return undefined;
  return { file: choice === 'apply' ? current : unchanged };
}

function toLoadedFile({ path, content }: AppliedFile): LoadedClusterFile | undefined {
  return path === undefined ? undefined : { path, root: dirname(dirname(path)), content };
}
