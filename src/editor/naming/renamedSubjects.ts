/** Finds the subjects that a rename has left under the old name, and offers to copy them. */
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { prefixClusterName } from '../../client/clusterName.ts';
import { executeSubjectCopy, planSubjectCopies, type SubjectCopy } from '../../services/admin/subjectCopy.ts';
import type { Renames } from '../../services/rename/renamePlan.ts';
import { readEditedFile } from '../clusters/projectFile.ts';
import { checkWritable } from '../commands/checkWritable.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import { withViewProgress } from '../common/progress.ts';
import { showDialog, showNotice, showStatus } from '../common/showNotice.ts';

export interface RenamedSubjects {
  readonly copies: readonly SubjectCopy[];
  /** Undefined if there is nothing to report. */
  readonly sentence: string | undefined;
}

/** Never rejects. */
export async function findRenamedSubjects(
  { connection }: CommandCluster,
  renames: Renames,
): Promise<RenamedSubjects> {
  if (connection?.registry === undefined) return { copies: [], sentence: undefined };
  try {
    const file = connection.service.profile.isRemote ? {} : await readEditedFile();
    const copies = await planSubjectCopies(connection.registry, renames, Object.keys(file.schemas ?? {}));
    if (copies.length === 0) return { copies, sentence: undefined };
    const names = formatLimitedList(
      copies.map(({ from }) => from),
      vscode.l10n,
    );
    const sentence = vscode.l10n.t('New messages have no schema until you copy {0} to the new name.', names);
    return { copies, sentence };
  } catch (error) {
    const sentence = vscode.l10n.t(
      'Could not check whether the old name has subjects: {0}',
      errorMessage(error),
    );
    return { copies: [], sentence };
  }
}

/** Never rejects. */
export async function offerSubjectCopies(
  cluster: CommandCluster,
  copies: readonly SubjectCopy[],
): Promise<void> {
  if (copies.length === 0) return;
  const connection = await cluster.connect();
  if (connection?.registry === undefined || !checkWritable(connection.service)) return;
  const { registry, service, signal } = connection;
  const lines = copies.map(({ from, to }) => `${from} -> ${to}`);
  const question = prefixClusterName(vscode.l10n.t('Copy the subjects to the new name?'), service.profile);
  const effect = vscode.l10n.t(
    'A copy gets the latest schema and the compatibility level. The old subject remains.',
  );
  const detail = `${formatLimitedList(lines, vscode.l10n, { separator: '\n' })}\n\n${effect}`;
  const copy = vscode.l10n.t('Copy');
  if ((await showDialog('info', question, detail, copy)) !== copy) return;
  try {
    signal.throwIfAborted();
    for (const subjectCopy of copies) await withViewProgress(() => executeSubjectCopy(registry, subjectCopy));
    showStatus(prefixClusterName(vscode.l10n.t('Copied the subjects'), service.profile));
  } catch (error) {
    void showNotice('error', vscode.l10n.t('Could not copy the subjects: {0}', errorMessage(error)));
  }
  await cluster.runCommand('eddy.refresh');
}
