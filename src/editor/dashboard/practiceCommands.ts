/**
 * The command that kills a practice consumer from its tree row. The dashboard's Groups view has the same
 * action.
 */

import * as vscode from 'vscode';
import type { PracticePool } from '../../views/dashboard/groups/practicePool.ts';
import type { Handlers } from '../commands/register.ts';
import { showNotice } from '../common/showNotice.ts';

export function practiceCommands(practice: PracticePool) {
  return {
    async 'eddy.practice.kill'({ member }) {
      const name = member === undefined ? undefined : practice.findName(member);
      if (name !== undefined) return await practice.kill(name);
      void showNotice(
        'warning',
        vscode.l10n.t('This window did not start the consumer. Kill it where it runs.'),
      );
    },
  } satisfies Handlers;
}
