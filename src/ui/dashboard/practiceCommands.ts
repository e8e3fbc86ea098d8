/** Kills a practice consumer from its row in the tree, as the Groups view does. */
import * as vscode from 'vscode';
import type { PracticePool } from '../../dashboard/groups/practicePool.ts';
import type { Target } from '../../sidebar/tree.ts';

export function registerPracticeCommands(practice: PracticePool): vscode.Disposable {
  return vscode.commands.registerCommand(
    'eddy.practice.kill',
    async ({ member }: Required<Pick<Target, 'member'>>) => {
      const name = practice.nameOf(member);
      if (name !== undefined) return await practice.kill(name);
      await vscode.window.showWarningMessage(
        vscode.l10n.t('This window did not start the consumer. Kill it where it runs.'),
      );
    },
  );
}
