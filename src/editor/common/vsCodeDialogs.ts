/** The dialogs of `HostDialogs` in VS Code. The dashboard and the editor's commands share them. */
import * as vscode from 'vscode';
import { createFormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { HostDialogs } from '../../views/dashboard/host/dashboardHost.ts';
import { openFile, saveFile } from './fileDialogs.ts';
import { withProgress } from './progress.ts';
import { input, loadForPrompt, pick, pickMany } from './quickInputs.ts';
import { showDialog, showNotice } from './showNotice.ts';
import { windowZones } from './timeZone.ts';

export const vsCodeDialogs: HostDialogs = {
  showsSendOutcome: true,
  l10n: createFormattingLocalizer(vscode.l10n, vscode.env.language, windowZones),
  confirm: ({ severity, message, detail, actions }) => showDialog(severity, message, detail, ...actions),
  notify: showNotice,
  withProgress,
  loadForPrompt,
  pick,
  pickMany,
  input,
  openFile,
  saveFile,
  copyText: async (text) => await vscode.env.clipboard.writeText(text),
};
