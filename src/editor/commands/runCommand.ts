/** Runs one of the extension's own commands. The compiler checks the ID. */
import * as vscode from 'vscode';
import type { CommandId, commandTable } from '../../views/commands/table.ts';

/** A command that writes must run through `CommandCluster`, so that it cannot reach another cluster. */
export type NonWritingCommandId = {
  [Id in CommandId]: (typeof commandTable)[Id] extends { writes: true } ? never : Id;
}[CommandId];

export async function runCommand(id: NonWritingCommandId, ...args: readonly unknown[]): Promise<void> {
  await vscode.commands.executeCommand(id, ...args);
}
