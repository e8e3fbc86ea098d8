/** Runs one of the extension's own commands. The compiler checks the ID. */
import * as vscode from 'vscode';
import type { CommandId } from '../../views/commands/table.ts';

export async function runCommand(id: CommandId, ...args: readonly unknown[]): Promise<void> {
  await vscode.commands.executeCommand(id, ...args);
}
