/** Opens a schema's file, or its registered version if it has no file. */

import * as vscode from 'vscode';
import type { SchemaInfo } from '../../formats/messages/decoded.ts';
import { runCommand } from '../commands/runCommand.ts';
import { openResource } from '../common/openEditor.ts';

export async function openSchema({ file, id, subject, version }: Partial<SchemaInfo>): Promise<void> {
  if (file !== undefined) return await openResource(vscode.Uri.file(file));
  await runCommand('eddy.schemas.open', subject && version ? { subject, version } : { id });
}
