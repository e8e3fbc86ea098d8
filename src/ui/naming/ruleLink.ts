/**
 * Links a diagnostic to its rule in the manual. The link runs a command, because a file link would open the
 * Markdown source. The argument is the rule's code, because a remote window does not translate file URIs in
 * link arguments.
 */
import * as vscode from 'vscode';
import type { FindingCode } from '../../naming/convention.ts';

export function ruleLink(code: FindingCode): vscode.Uri {
  return vscode.Uri.from({ scheme: 'command', path: 'eddy.naming.openRule', query: JSON.stringify([code]) });
}

export async function openRule(extensionUri: vscode.Uri, pageName: string, code: unknown): Promise<void> {
  const page = vscode.Uri.joinPath(extensionUri, 'docs', pageName);
  const fragment = typeof code === 'string' ? code : '';
  await vscode.commands.executeCommand('markdown.showPreview', page.with({ fragment }));
}
