/** The parts of a trace in the Messages view that need VS Code. */
import * as vscode from 'vscode';
import { describeTraceGaps } from '../../client/trace/describeTraceGaps.ts';
import type { TraceDialogs } from '../../dashboard/messages/trace/messageTrace.ts';

export const traceDialogs: TraceDialogs = {
  async pickField(fields) {
    const items = fields.map((field) => ({ label: field.label, description: field.value, field }));
    const picked = await vscode.window.showQuickPick(items, {
      title: vscode.l10n.t('Trace'),
      placeHolder: vscode.l10n.t('Select the value to find in all topics'),
      matchOnDescription: true,
    });
    return picked?.field;
  },
  describeGaps: (gaps) => describeTraceGaps(gaps, vscode.l10n),
};
