/**
 * Reports the problems in `.kafka` files that depend on other files: undefined variables, and `-- @messages:`
 * data files that cannot be read.
 */

import * as vscode from 'vscode';
import {
  createProblem,
  type KafkaFile,
  type KafkaFileProblem,
  shiftSpan,
} from '../../formats/kafkaFile/syntax.ts';
import {
  undefinedVariableProblems,
  unknownColumnProblems,
} from '../../formats/kafkaFile/variables/problems.ts';
import { mayHaveVariables } from '../../formats/kafkaFile/variables/reference.ts';
import { findRowFile } from '../../formats/kafkaFile/variables/rows.ts';
import { localizeProblem } from '../../services/run/formatRecord.ts';
import { isKafkaFile, languageId, parseDocument } from '../common/blocks.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { FileDiagnostics } from '../common/fileDiagnostics.ts';
import { spanToRange } from '../common/openBlock.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import type { LensOwner } from './lensOwner.ts';
import type { RowFileCache } from './rowFileCache.ts';

export interface ExternalFiles {
  readonly environments: WorkspaceEnvironments;
  readonly rowFiles: RowFileCache;
}

/** VS Code shows at most this many diagnostics for one file. */
const maxDiagnostics = 1000;

export function registerVariableChecks(files: ExternalFiles, lensOwner: LensOwner): vscode.Disposable {
  const collection = new FileDiagnostics('eddy.kafkaFile.variables');
  const findProblems = async (document: vscode.TextDocument): Promise<readonly KafkaFileProblem[]> =>
    lensOwner.isEddy ? await findExternalProblems(parseDocument(document), document.uri, files) : [];
  const check = async (document: vscode.TextDocument): Promise<void> => {
    const { version, uri } = document;
    const problems = await findProblems(document);
    if (!document.isClosed && document.version === version)
      collection.set(
        uri,
        problems.map((problem) => toDiagnostic(document, problem)),
      );
  };
  const watch = new DocumentWatch({
    appliesTo: isKafkaFile,
    check: (document) => void check(document),
    onClose: ({ uri }) => collection.delete(uri),
  });
  const fixes: vscode.CodeActionProvider = {
    provideCodeActions: async (document, range, { diagnostics }) =>
      diagnostics.some(({ code }) => code === 'variable')
        ? (await findProblems(document)).flatMap((problem) => fixesAt(document, range, problem))
        : [],
  };
  return vscode.Disposable.from(
    watch,
    collection,
    ...[lensOwner, files.environments, files.rowFiles].map((source) =>
      source.onDidChange(() => watch.checkAll()),
    ),
    vscode.languages.registerCodeActionsProvider({ language: languageId }, fixes),
  );
}

function toDiagnostic(document: vscode.TextDocument, problem: KafkaFileProblem): vscode.Diagnostic {
  const severity = vscode.DiagnosticSeverity[problem.severity === 'error' ? 'Error' : 'Warning'];
  const diagnostic = new vscode.Diagnostic(
    spanToRange(document, problem),
    localizeProblem(problem, vscode.l10n),
    severity,
  );
  return Object.assign(diagnostic, { source: 'Eddy', code: problem.code });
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

async function findExternalProblems(
  file: KafkaFile,
  uri: vscode.Uri,
  { environments, rowFiles }: ExternalFiles,
): Promise<readonly KafkaFileProblem[]> {
  const problems: (readonly KafkaFileProblem[])[] = [];
  if (mayHaveVariables(file.text)) {
    const { values, secrets } = await environments.load(uri);
    problems.push(undefinedVariableProblems(file, [...values.keys(), ...secrets]));
  }
  for (const entry of file.text.includes('@messages') ? file.blocks : []) {
    const path = findRowFile(entry.block);
    if (path === undefined) continue;
    const rows = await rowFiles.getSummary(uri, path.text);
    problems.push(
      'failure' in rows
        ? [createProblem('messages', 'error', shiftSpan(path, entry.start), '{0}', rows.failure)]
        : unknownColumnProblems(entry, rows.columns),
    );
  }
  return problems.flat().slice(0, maxDiagnostics);
}
