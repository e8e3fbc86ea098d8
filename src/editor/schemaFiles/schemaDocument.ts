/** Reads the schema in a text document, loads its references from disk and validates it. */
import { dirname } from 'node:path';
import * as vscode from 'vscode';
import { readSchemaFile } from '../../client/schemas/schemaFile.ts';
import type { TopicChoices } from '../../client/schemas/topicChoices.ts';
import type { SchemaProblem, SchemaSource } from '../../formats/schema/schema.ts';

export const schemaPattern = '**/*.{avsc,proto,json}';

export interface DocumentSchema {
  readonly source: SchemaSource;
  readonly problems: readonly SchemaProblem[];
  /** Whether all referenced files were found. */
  readonly isComplete: boolean;
}

export function mayBeSchemaFile({ uri }: vscode.TextDocument): boolean {
  return uri.scheme === 'file' && /\.(avsc|proto|json)$/.test(uri.path);
}

export function hasSchemaExtension({ uri }: vscode.TextDocument): boolean {
  return uri.scheme === 'file' && /\.(avsc|proto|schema\.json)$/.test(uri.path);
}

/** @throws {SchemaError} If a referenced file cannot be read. */
export async function readDocumentSchema(
  document: vscode.TextDocument,
  { protoPaths }: TopicChoices,
): Promise<DocumentSchema> {
  const { uri } = document;
  const folder = vscode.workspace.getWorkspaceFolder(uri)?.uri.fsPath ?? dirname(uri.fsPath);
  const root = vscode.workspace.isTrusted ? undefined : folder;
  const source = await readSchemaFile(uri.fsPath, { protoPaths, root, text: document.getText() });
  const { findSchemaProblems, referencedNames } = await import('../../formats/schema/kinds.ts');
  const resolvedNames = new Set(source.references.map(({ name }) => name));
  const requiredNames = [source, ...source.references].flatMap(({ text }) =>
    referencedNames(source.kind, text),
  );
  // An unknown Avro type in lower case is more likely a misspelled primitive than a type from another file.
  const isTypo = (name: string) => source.kind === 'AVRO' && /(^|\.)[a-z]\w*$/.test(name);
  return {
    source,
    problems: findSchemaProblems(source),
    isComplete: requiredNames.every((name) => resolvedNames.has(name) || isTypo(name)),
  };
}
