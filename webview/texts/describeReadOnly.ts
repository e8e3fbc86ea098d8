/** Explains why a read-only cluster accepts no change. */
import * as l10n from '@vscode/l10n';
import { hostCan } from '../state/state.ts';

/** Outside the editor, the text names the flag of `eddy ui` that allows changes. */
export function describeReadOnly(editorText: string): string {
  if (hostCan('editorCommands')) return editorText;
  return l10n.t('This cluster is read-only. To change it, start "eddy ui" with --allow-writes.');
}
