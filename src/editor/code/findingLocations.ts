/** Finds the code of a finding in the workspace, including unsaved changes. */

import * as vscode from 'vscode';
import { readSmallFile } from '../../base/files/readSmallFile.ts';
import type { Subject } from '../../cluster/diagnosis/rule.ts';
import type { FlowOwners } from '../../services/flow/flowOwners.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';

const maxLocations = 200;

export interface ServiceCodeLocation extends vscode.Location {
  readonly service: string;
}

/** Returns a function that locates findings among the topic references that are known now. */
export function createFindingLocator(
  names: WorkspaceNames,
  owners: FlowOwners,
): (subject: Subject) => Promise<readonly ServiceCodeLocation[]> {
  const code = { ...names.index.model, references: names.topicReferences };
  return async (subject) => {
    const locations: ServiceCodeLocation[] = [];
    for (const { uri, line, service, name } of owners.locate(subject, code).slice(0, maxLocations)) {
      const literal = names.namesIn(uri).find((other) => other.line === line && other.name === name);
      const { start, end } = literal ?? (await findTextColumns(uri.fsPath, line));
      locations.push({ uri, service, range: new vscode.Range(line, start, line, end) });
    }
    return locations;
  };
}

async function findTextColumns(file: string, line: number): Promise<{ start: number; end: number }> {
  const text = (await readText(file)).split('\n')[line]?.trimEnd() ?? '';
  return { start: text.length - text.trimStart().length, end: text.length };
}

/** Returns the text of a file, with its unsaved changes. */
export async function readText(file: string): Promise<string> {
  const document = vscode.workspace.textDocuments.find(({ uri, isDirty }) => isDirty && uri.fsPath === file);
  return document?.getText() ?? (await readSmallFile(file));
}
