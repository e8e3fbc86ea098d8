/**
 * The problems of a `.kafka` file that depend on other files: variables that its environment lacks, and rows
 * that cannot be read.
 */
import * as vscode from 'vscode';
import { createProblem, type KafkaFile, type KafkaFileProblem, shiftSpan } from '../../kafkaFile/syntax.ts';
import { undefinedVariableProblems, unknownColumnProblems } from '../../kafkaFile/variables/problems.ts';
import { mayHaveVariables } from '../../kafkaFile/variables/reference.ts';
import { findRowFile } from '../../kafkaFile/variables/rows.ts';
import { problemText } from '../../run/recordText.ts';
import { isKafkaFile, languageId, parseDocument } from '../common/blocks.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { spanToRange } from '../common/openBlock.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import type { LensOwner } from './lensOwner.ts';
import type { RowFiles } from './rowFiles.ts';

export interface OtherFiles {
  readonly environments: WorkspaceEnvironments;
  readonly rowFiles: RowFiles;
}

/** The editor shows no more of one file. */
const mostShown = 1000;

export function registerVariableChecks(files: OtherFiles, owner: LensOwner): vscode.Disposable {
  const collection = vscode.languages.createDiagnosticCollection('eddy.kafkaFile.variables');
  const problemsOf = async (document: vscode.TextDocument): Promise<readonly KafkaFileProblem[]> =>
    owner.isOurs ? await problemsWithOtherFiles(parseDocument(document), document.uri, files) : [];
  const look = async (document: vscode.TextDocument): Promise<void> => {
    const { version, uri } = document;
    const problems = await problemsOf(document);
    if (!document.isClosed && document.version === version)
      collection.set(
        uri,
        problems.map((one) => diagnosticOf(document, one)),
      );
  };
  const watch = new DocumentWatch({
    appliesTo: isKafkaFile,
    check: (document) => void look(document),
    onClose: ({ uri }) => collection.delete(uri),
  });
  const fixes: vscode.CodeActionProvider = {
    provideCodeActions: async (document, range, { diagnostics }) =>
      diagnostics.some(({ code }) => code === 'variable')
        ? (await problemsOf(document)).flatMap((one) => fixesAt(document, range, one))
        : [],
  };
  return vscode.Disposable.from(
    watch,
    collection,
    ...[owner, files.environments, files.rowFiles].map((source) =>
      source.onDidChange(() => watch.checkAll()),
    ),
    vscode.languages.registerCodeActionsProvider({ language: languageId }, fixes),
  );
}

function diagnosticOf(document: vscode.TextDocument, found: KafkaFileProblem): vscode.Diagnostic {
  const severity = vscode.DiagnosticSeverity[found.severity === 'error' ? 'Error' : 'Warning'];
  const diagnostic = new vscode.Diagnostic(
    spanToRange(document, found),
    problemText(found, vscode.l10n),
    severity,
  );
  return Object.assign(diagnostic, { source: 'Eddy', code: found.code });
}

function fixesAt(
  document: vscode.TextDocument,
  range: vscode.Range,
  { fix }: KafkaFileProblem,
): vscode.CodeAction[] {
  if (fix === undefined || spanToRange(document, fix).intersection(range) === undefined) return [];
  const edit = new vscode.WorkspaceEdit();
  edit.replace(document.uri, spanToRange(document, fix), fix.newText);
  return [{ title: vscode.l10n.t(fix.title, ...fix.values), kind: vscode.CodeActionKind.QuickFix, edit }];
}

async function problemsWithOtherFiles(
  file: KafkaFile,
  uri: vscode.Uri,
  { environments, rowFiles }: OtherFiles,
): Promise<readonly KafkaFileProblem[]> {
  const found: (readonly KafkaFileProblem[])[] = [];
  if (mayHaveVariables(file.text)) {
    const { values, secrets } = await environments.of(uri);
    found.push(undefinedVariableProblems(file, [...values.keys(), ...secrets]));
  }
  for (const at of file.text.includes('@messages') ? file.blocks : []) {
    const path = findRowFile(at.block);
    if (path === undefined) continue;
    const rows = await rowFiles.summary(uri, path.text);
    found.push(
      'failure' in rows
        ? [createProblem('messages', 'error', shiftSpan(path, at.start), '{0}', rows.failure)]
        : unknownColumnProblems(at, rows.columns),
    );
  }
  return found.flat().slice(0, mostShown);
}
