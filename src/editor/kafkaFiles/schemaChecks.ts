/**
 * Validates the keys and values in `.kafka` files against their schemas as the user types, and provides quick
 * fixes and links to the schemas. It has its own diagnostic collection, so that other diagnostics never wait
 * for a registry.
 */

import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import type { EncoderFailure, TopicEncoder } from '../../client/schemas/encoder.ts';
import { RecentEncoders } from '../../client/schemas/recentEncoders.ts';
import { callsFunctions } from '../../formats/kafkaFile/findProblems.ts';
import { planExampleEdits } from '../../formats/kafkaFile/planExampleEdits.ts';
import {
  findSchemaUses,
  isSchemaOptional,
  type SchemaUse,
  tryEncoding,
  usesSchemas,
} from '../../formats/kafkaFile/schemaUses.ts';
import { isVerbatim, type PositionedBlock, type Span, shiftSpan } from '../../formats/kafkaFile/syntax.ts';
import type { TemplateFunctions } from '../../formats/kafkaFile/template.ts';
import { clusterAt } from '../../formats/kafkaFile/variables/definitions.ts';
import { inlineRows } from '../../formats/kafkaFile/variables/rows.ts';
import { checkClusterGuard } from '../../services/run/preconditions.ts';
import type { ClusterConnection } from '../commands/clusterConnection.ts';
import { isKafkaFile, languageId, parseDocument } from '../common/blocks.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { FileDiagnostics } from '../common/fileDiagnostics.ts';
import { spanToRange } from '../common/openBlock.ts';
import { showNotice } from '../common/showNotice.ts';
import {
  getBaseFolder,
  loadWorkspaceEncoder,
  openEncoderSchema,
  registerSchemaCommand,
  registerSchemaTitle,
} from '../schemas/encoders.ts';
import { openSchema } from '../schemas/openSchema.ts';
import type { KafkaFileDependencies } from './dependencies.ts';
import type { LensOwner } from './lensOwner.ts';

/**
 * The maximum number of blocks per file that are checked in the editor. The remaining blocks are checked only
 * when they run.
 */
const maxCheckedBlocks = 1000;
const openCommand = 'eddy.kafkaFile.openSchema';

interface LoadedSchemaUse {
  readonly positionedBlock: PositionedBlock;
  readonly schemaUse: SchemaUse;
  readonly encoder: TopicEncoder | undefined;
  readonly failure: EncoderFailure | undefined;
}

export class SchemaChecks
  implements vscode.CodeActionProvider, vscode.DocumentLinkProvider, vscode.Disposable
{
  readonly #dependencies: KafkaFileDependencies;
  readonly #lensOwner: LensOwner;
  readonly #collection = new FileDiagnostics('eddy.kafkaFile.schemas');
  readonly #encoderCache = new RecentEncoders();
  /**
   * A token for the latest check of each document. An earlier check can finish later, and its result is then
   * discarded.
   */
  readonly #latestChecks = new WeakMap<vscode.TextDocument, symbol>();
  readonly #disposables = new DisposableStore();

  readonly recheckAll: () => void;

  constructor(dependencies: KafkaFileDependencies, lensOwner: LensOwner) {
    this.#dependencies = dependencies;
    this.#lensOwner = lensOwner;
    const watch = new DocumentWatch({
      appliesTo: isKafkaFile,
      check: (document) => void this.#check(document),
      onClose: (document) => this.#collection.delete(document.uri),
    });
    const recheckAll = (): void => {
      this.#encoderCache.clear();
      watch.checkAll();
    };
    this.recheckAll = recheckAll;
    const language = { language: languageId };
    this.#disposables.addAll(
      watch,
      this.#collection,
      lensOwner.onDidChange(recheckAll),
      dependencies.clusters.onDidChange(recheckAll),
      vscode.workspace.onDidSaveTextDocument(
        ({ fileName }) => /\.(avsc|proto|json)$/i.test(fileName) && recheckAll(),
      ),
      // A registry does not notify clients of new schemas, so check again when the user returns to the file.
      vscode.window.onDidChangeActiveTextEditor(
        (editor) => editor && isKafkaFile(editor.document) && recheckAll(),
      ),
      vscode.window.onDidChangeTextEditorSelection(({ kind, textEditor: { document } }) => {
        const hasProblems = this.#collection.has(document.uri);
        if (hasProblems && kind === vscode.TextEditorSelectionChangeKind.Mouse) void this.#check(document);
      }),
      vscode.languages.registerDocumentLinkProvider(language, this),
      vscode.languages.registerCodeActionsProvider(language, this, {
        providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
      }),
    );
  }

  async provideCodeActions(document: vscode.TextDocument, range: vscode.Range): Promise<vscode.CodeAction[]> {
    const offset = document.offsetAt(range.start);
    const blocks = this.#getCheckedBlocks(document).filter(
      ({ start, end }) => start <= offset && offset <= end,
    );
    const loadedUses = await this.#loadAll(document, blocks);
    return loadedUses.flatMap((loadedUse) => [
      ...createRegisterSchemaActions(loadedUse),
      ...createExampleActions(document, loadedUse, offset),
    ]);
  }

  /**
   * Each link runs a command that looks up the schema when the user clicks it. A fixed link target could
   * become outdated: the registry can change at any time, but VS Code requests links only when the text
   * changes.
   */
  provideDocumentLinks(document: vscode.TextDocument): vscode.DocumentLink[] {
    return this.#getCheckedBlocks(document).flatMap(({ block, start }) =>
      findSchemaUses(block)
        .filter(({ format }) => format.origin.type !== 'inline')
        .map(({ span, side }) => {
          const query = encodeURIComponent(JSON.stringify([start, side]));
          const target = vscode.Uri.parse(`command:${openCommand}?${query}`);
          const link = new vscode.DocumentLink(spanToRange(document, shiftSpan(span, start)), target);
          return Object.assign(link, { tooltip: vscode.l10n.t('Open schema') });
        }),
    );
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  /** @param connect returns undefined if the command must not continue */
  async openSchema(blockStart: unknown, side: unknown, connect: () => Promise<unknown>): Promise<void> {
    const document = vscode.window.activeTextEditor?.document;
    const positionedBlock =
      document && this.#getCheckedBlocks(document).find((candidate) => candidate.start === blockStart);
    const schemaUse =
      positionedBlock && findSchemaUses(positionedBlock.block).find((candidate) => candidate.side === side);
    if (document === undefined || positionedBlock === undefined || schemaUse === undefined) return;
    const { origin } = schemaUse.format;
    // Open a schema file without loading it, so that the link also works if the file has errors.
    if ('path' in origin)
      return await openSchema({ file: resolve(getBaseFolder(document.uri), origin.path) });
    if ((await connect()) === undefined) return;
    const { encoder, failure } = await this.#load(document, positionedBlock, schemaUse, Date.now());
    if (encoder !== undefined) await openEncoderSchema(encoder);
    else if (failure !== undefined) void showNotice('error', failure.message);
  }

  async #check(document: vscode.TextDocument): Promise<void> {
    const token = Symbol();
    this.#latestChecks.set(document, token);
    const { version } = document;
    const loadedUses = await this.#loadAll(document, this.#getCheckedBlocks(document));
    const needsFunctions = loadedUses.length > 0 && callsFunctions(parseDocument(document));
    const functions = needsFunctions ? await this.#dependencies.templates.load() : undefined;
    if (document.isClosed || document.version !== version || this.#latestChecks.get(document) !== token)
      return;
    this.#collection.set(
      document.uri,
      loadedUses.flatMap((loadedUse) => toDiagnostics(document, loadedUse, functions)),
    );
  }

  #getCheckedBlocks(document: vscode.TextDocument): readonly PositionedBlock[] {
    const file = parseDocument(document);
    return this.#lensOwner.isEddy && usesSchemas(file) ? file.blocks.slice(0, maxCheckedBlocks) : [];
  }

  /** Loads the schemas one at a time, and stops if the document changes. */
  async #loadAll(
    document: vscode.TextDocument,
    blocks: readonly PositionedBlock[],
  ): Promise<readonly LoadedSchemaUse[]> {
    const { version } = document;
    const now = Date.now();
    const loadedUses: LoadedSchemaUse[] = [];
    for (const positionedBlock of blocks) {
      for (const schemaUse of findSchemaUses(positionedBlock.block)) {
        if (document.isClosed || document.version !== version) return [];
        const loadedUse = await this.#load(document, positionedBlock, schemaUse, now);
        loadedUses.push(
          this.#shouldReportFailure(document, loadedUse) ? loadedUse : { ...loadedUse, failure: undefined },
        );
      }
    }
    return loadedUses;
  }

  async #load(
    document: vscode.TextDocument,
    positionedBlock: PositionedBlock,
    schemaUse: SchemaUse,
    now: number,
  ): Promise<LoadedSchemaUse> {
    const { uri } = document;
    const registry = this.#getConnection(document, positionedBlock)?.registry;
    const request = { ...schemaUse.format, topic: schemaUse.topic, side: schemaUse.side };
    const key = [request, registry?.url, uri.toString()];
    const loaded = await this.#encoderCache.get(key, now, () =>
      inBackground(() => loadWorkspaceEncoder(request, registry, uri)),
    );
    return {
      positionedBlock,
      schemaUse,
      failure: loaded.failure,
      encoder: loaded.failure ? loaded.local : loaded.encoder,
    };
  }

  /** A missing registry is reported only while the block's cluster is connected. */
  #shouldReportFailure(
    document: vscode.TextDocument,
    { positionedBlock, schemaUse, failure, encoder }: LoadedSchemaUse,
  ): boolean {
    if (isSchemaOptional(positionedBlock.block, schemaUse, encoder !== undefined)) return false;
    return failure?.cause !== 'noRegistry' || this.#getConnection(document, positionedBlock) !== undefined;
  }

  #getConnection(
    document: vscode.TextDocument,
    positionedBlock: PositionedBlock,
  ): ClusterConnection | undefined {
    const { current } = this.#dependencies.clusters;
    const requiredCluster = clusterAt(parseDocument(document), positionedBlock);
    return current && checkClusterGuard(requiredCluster, current.service.profile, vscode.l10n) === undefined
      ? current
      : undefined;
  }
}

function toDiagnostics(
  document: vscode.TextDocument,
  { positionedBlock, schemaUse, encoder, failure }: LoadedSchemaUse,
  functions: TemplateFunctions | undefined,
): readonly vscode.Diagnostic[] {
  const createDiagnostic = (span: Span, message: string, code: string, isError = true): vscode.Diagnostic => {
    const severity = isError ? vscode.DiagnosticSeverity.Error : vscode.DiagnosticSeverity.Warning;
    const diagnostic = new vscode.Diagnostic(
      spanToRange(document, shiftSpan(span, positionedBlock.start)),
      message,
      severity,
    );
    return Object.assign(diagnostic, { source: 'Eddy', code });
  };
  const schemaDiagnostics = failure
    ? [createDiagnostic(schemaUse.span, failure.message, 'schema', failure.cause !== 'registry')]
    : [];
  const { text } = schemaUse;
  if (text === undefined || encoder === undefined) return schemaDiagnostics;
  const texts = (schemaUse.side === 'value' ? inlineRows(positionedBlock.block) : undefined) ?? [text];
  const valueDiagnostics = texts.flatMap((source) =>
    (tryEncoding(source.text, encoder, Date.now(), functions)?.problems ?? []).map((problem) =>
      createDiagnostic(
        isVerbatim(source) ? shiftSpan(problem, source.start) : source,
        problem.message,
        'schema-value',
      ),
    ),
  );
  return [...schemaDiagnostics, ...valueDiagnostics];
}

function createRegisterSchemaActions({ failure }: LoadedSchemaUse): readonly vscode.CodeAction[] {
  if (failure?.toRegister === undefined) return [];
  const title = registerSchemaTitle(failure.toRegister);
  const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
  action.command = { title, command: registerSchemaCommand, arguments: [failure.toRegister] };
  return [action];
}

function createExampleActions(
  document: vscode.TextDocument,
  { positionedBlock, schemaUse, encoder }: LoadedSchemaUse,
  offset: number,
): readonly vscode.CodeAction[] {
  if (encoder === undefined) return [];
  const { side } = schemaUse;
  const edits = planExampleEdits(parseDocument(document), positionedBlock, schemaUse, encoder, offset);
  const titles =
    side === 'key'
      ? [vscode.l10n.t('Use an example key'), vscode.l10n.t('Use an example key with random data')]
      : [vscode.l10n.t('Use an example value'), vscode.l10n.t('Use an example value with random data')];
  return edits.map((edit, index) => {
    const action = new vscode.CodeAction(titles[index] ?? '', vscode.CodeActionKind.QuickFix);
    action.edit = new vscode.WorkspaceEdit();
    action.edit.replace(document.uri, spanToRange(document, edit), edit.newText);
    return action;
  });
}
