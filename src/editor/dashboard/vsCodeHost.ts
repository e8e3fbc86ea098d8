/** VS Code as the host of the dashboard. */
import * as vscode from 'vscode';
import type { DashboardHost } from '../../views/dashboard/host/dashboardHost.ts';
import { showLocations } from '../code/findInCode.ts';
import { openResource, showTextDocument } from '../common/openEditor.ts';
import { setWindowZone } from '../common/timeZone.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { openCodeLocation } from '../naming/workspacePayloads.ts';
import type { MessageDiffDocuments } from './messageDiffDocuments.ts';

export function createVsCodeHost(state: vscode.Memento, diffs: MessageDiffDocuments): DashboardHost {
  return {
    ...vsCodeDialogs,
    language: vscode.env.language,
    translations: vscode.l10n.bundle ?? {},
    setPageZone: setWindowZone,
    showDiff: (diff) => diffs.show(diff),
    state,
    readClipboard: async () => await vscode.env.clipboard.readText(),
    code: {
      openLocation: openCodeLocation,
      async openOneOf(title, lines) {
        const locations = lines.map(
          ({ file, line }) => new vscode.Location(vscode.Uri.file(file), new vscode.Position(line, 0)),
        );
        await showLocations(title, locations);
      },
      openPath: (file) => openResource(vscode.Uri.file(file)),
    },
    async openDocument(language, content) {
      await showTextDocument(await vscode.workspace.openTextDocument({ language, content }));
    },
    runCommand: async (command, argument) => await vscode.commands.executeCommand(command, argument),
  };
}
