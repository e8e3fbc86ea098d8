/**
 * Checks keys and values of `.kafka` files against their schemas while one types, with quick fixes and links
 * to the schemas. Its diagnostics are apart from the others, which never wait for a registry.
 */

import { resolve } from 'node:path';
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/disposable.ts';
import type { EncoderFailure, TopicEncoder, ToRegister } from '../../client/schemas/encoder.ts';
import { RecentEncoders } from '../../client/schemas/recentEncoders.ts';
import { callsFunctions } from '../../kafkaFile/diagnose.ts';
import { schemaExampleText } from '../../kafkaFile/schemaExample.ts';
import { findSchemaUses, type SchemaUse, tryEncoding, usesSchemas } from '../../kafkaFile/schemaUses.ts';
import { isVerbatim, type PositionedBlock, type Span, shiftSpan } from '../../kafkaFile/syntax.ts';
import type { TemplateFunctions } from '../../kafkaFile/template.ts';
import { clusterAt } from '../../kafkaFile/variables/definitions.ts';
import { inlineRows } from '../../kafkaFile/variables/rows.ts';
import { insistsOnAnother } from '../../run/preconditions.ts';
import type { ClusterConnection } from '../clusters/clusterAccess.ts';
import type { Handlers } from '../commands/register.ts';
import { isKafkaFile, languageId, parseDocument } from '../common/blocks.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { spanToRange } from '../common/openBlock.ts';
import {
  folderOf,
  openSchemaOf,
  register,
  registerCommand,
  registerTitle,
  workspaceEncoder,
} from '../schemas/encoders.ts';
import { openSchema } from '../schemas/openSchema.ts';
import type { KafkaFileDependencies } from './dependencies.ts';
import type { LensOwner } from './lensOwner.ts';

/** Those below are checked when they are run. */
const mostBlocks = 1000;
const openCommand = 'eddy.kafkaFile.openSchema';

interface Found {
  readonly at: PositionedBlock;
  readonly use: SchemaUse;
  readonly encoder: TopicEncoder | undefined;
  readonly failure: EncoderFailure | undefined;
}

export class SchemaChecks
  implements vscode.CodeActionProvider, vscode.DocumentLinkProvider, vscode.Disposable
{
  readonly #dependencies: KafkaFileDependencies;
  readonly #owner: LensOwner;
  readonly #collection = vscode.languages.createDiagnosticCollection('eddy.kafkaFile.schemas');
  readonly #recent = new RecentEncoders();
  /** The last look at each document: an earlier one may end after it. */
  readonly #looks = new WeakMap<vscode.TextDocument, symbol>();
  readonly #disposables = new DisposableStore();

  readonly commands: Required<Pick<Handlers, typeof registerCommand | typeof openCommand>>;

  constructor(dependencies: KafkaFileDependencies, owner: LensOwner) {
    this.#dependencies = dependencies;
    this.#owner = owner;
    const watch = new DocumentWatch({
      appliesTo: isKafkaFile,
      check: (document) => void this.#look(document),
      onClose: (document) => this.#collection.delete(document.uri),
    });
    const lookAnew = (): void => {
      this.#recent.clear();
      watch.checkAll();
    };
    this.commands = {
      [registerCommand]: (schema) => register(schema as ToRegister).finally(lookAnew),
      [openCommand]: (start, side) => this.#open(start, side),
    };
    const language = { language: languageId };
    this.#disposables.addAll(
      watch,
      this.#collection,
      owner.onDidChange(lookAnew),
      dependencies.clusters.onDidChange(lookAnew),
      vscode.workspace.onDidSaveTextDocument(
        ({ fileName }) => /\.(avsc|proto|json)$/i.test(fileName) && lookAnew(),
      ),
      // A registry does not announce new schemas: it is asked again when one comes back to the file.
      vscode.window.onDidChangeActiveTextEditor(
        (editor) => editor && isKafkaFile(editor.document) && lookAnew(),
      ),
      vscode.window.onDidChangeTextEditorSelection(({ kind, textEditor: { document } }) => {
        const hasProblems = Boolean(this.#collection.get(document.uri)?.length);
        if (hasProblems && kind === vscode.TextEditorSelectionChangeKind.Mouse) void this.#look(document);
      }),
      vscode.languages.registerDocumentLinkProvider(language, this),
      vscode.languages.registerCodeActionsProvider(language, this, {
        providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
      }),
    );
  }

  async provideCodeActions(document: vscode.TextDocument, range: vscode.Range): Promise<vscode.CodeAction[]> {
    const offset = document.offsetAt(range.start);
    const blocks = this.#blocks(document).filter(({ start, end }) => start <= offset && offset <= end);
    const found = await this.#find(document, blocks);
    return found.flatMap((one) => [...registerActions(one), ...exampleActions(document, one, offset)]);
  }

  /**
   * Where a link leads is found at the click: that changes with the registry, and links are made only when
   * the text changes.
   */
  provideDocumentLinks(document: vscode.TextDocument): vscode.DocumentLink[] {
    return this.#blocks(document).flatMap(({ block, start }) =>
      findSchemaUses(block).map(({ span, side }) => {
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

  async #open(start: unknown, side: unknown): Promise<void> {
    const document = vscode.window.activeTextEditor?.document;
    const at = document && this.#blocks(document).find((one) => one.start === start);
    const use = at && findSchemaUses(at.block).find((one) => one.side === side);
    if (document === undefined || at === undefined || use === undefined) return;
    const { origin } = use.format;
    // Also a file with mistakes.
    if (origin.type !== 'subject')
      return await openSchema({ file: resolve(folderOf(document.uri), origin.path) });
    if ((await this.#dependencies.clusters.ensureConnection()) === undefined) return;
    const { encoder, failure } = await this.#load(document, at, use, Date.now());
    if (encoder !== undefined) await openSchemaOf(encoder);
    else if (failure !== undefined) void vscode.window.showErrorMessage(failure.message);
  }

  async #look(document: vscode.TextDocument): Promise<void> {
    const look = Symbol();
    this.#looks.set(document, look);
    const { version } = document;
    const found = await this.#find(document, this.#blocks(document));
    const needsFunctions = found.length > 0 && callsFunctions(parseDocument(document));
    const functions = needsFunctions ? await this.#dependencies.templates.load() : undefined;
    if (document.isClosed || document.version !== version || this.#looks.get(document) !== look) return;
    this.#collection.set(
      document.uri,
      found.flatMap((one) => diagnosticsOf(document, one, functions)),
    );
  }

  #blocks(document: vscode.TextDocument): readonly PositionedBlock[] {
    const file = parseDocument(document);
    return this.#owner.isOurs && usesSchemas(file) ? file.blocks.slice(0, mostBlocks) : [];
  }

  /** One request at a time, and none for a text that has changed since. */
  async #find(document: vscode.TextDocument, blocks: readonly PositionedBlock[]): Promise<readonly Found[]> {
    const { version } = document;
    const now = Date.now();
    const found: Found[] = [];
    for (const at of blocks) {
      for (const use of findSchemaUses(at.block)) {
        if (document.isClosed || document.version !== version) return [];
        const one = await this.#load(document, at, use, now);
        found.push(this.#matters(document, one) ? one : { ...one, failure: undefined });
      }
    }
    return found;
  }

  async #load(
    document: vscode.TextDocument,
    at: PositionedBlock,
    use: SchemaUse,
    now: number,
  ): Promise<Found> {
    const { uri } = document;
    const registry = this.#connection(document, at)?.registry;
    const request = { ...use.format, topic: use.topic, side: use.side };
    const key = [request, registry?.url, uri.toString()];
    const loaded = await this.#recent.get(key, now, () => workspaceEncoder(request, registry, uri));
    return { at, use, failure: loaded.failure, encoder: loaded.failure ? loaded.local : loaded.encoder };
  }

  /**
   * A consumer does with a file, or with the schema that each message names. A cluster that is not connected
   * may have a registry.
   */
  #matters(document: vscode.TextDocument, { at, use, failure, encoder }: Found): boolean {
    const { origin } = use.format;
    const isOfMessages = origin.type === 'subject' && origin.subject === undefined;
    // The subject of a topic with variables is known only when the block runs.
    const needsNoSubject = at.block.kind === 'consumer' || use.topic.includes('{{');
    if (needsNoSubject && (isOfMessages || encoder !== undefined)) return false;
    return failure?.cause !== 'noRegistry' || this.#connection(document, at) !== undefined;
  }

  #connection(document: vscode.TextDocument, at: PositionedBlock): ClusterConnection | undefined {
    const { current } = this.#dependencies.clusters;
    const wanted = clusterAt(parseDocument(document), at);
    return current && insistsOnAnother(wanted, current.service.profile, vscode.l10n) === undefined
      ? current
      : undefined;
  }
}

function diagnosticsOf(
  document: vscode.TextDocument,
  { at, use, encoder, failure }: Found,
  functions: TemplateFunctions | undefined,
): readonly vscode.Diagnostic[] {
  const said = (span: Span, message: string, code: string, isCertain = true): vscode.Diagnostic => {
    const severity = isCertain ? vscode.DiagnosticSeverity.Error : vscode.DiagnosticSeverity.Warning;
    const diagnostic = new vscode.Diagnostic(
      spanToRange(document, shiftSpan(span, at.start)),
      message,
      severity,
    );
    return Object.assign(diagnostic, { source: 'Eddy', code });
  };
  const ofSchema = failure ? [said(use.span, failure.message, 'schema', failure.cause !== 'registry')] : [];
  const { text } = use;
  if (text === undefined || encoder === undefined) return ofSchema;
  const texts = (use.side === 'value' ? inlineRows(at.block) : undefined) ?? [text];
  const ofTexts = texts.flatMap((each) =>
    (tryEncoding(each.text, encoder, Date.now(), functions)?.problems ?? []).map((one) =>
      said(isVerbatim(each) ? shiftSpan(one, each.start) : each, one.message, 'schema-value'),
    ),
  );
  return [...ofSchema, ...ofTexts];
}

function registerActions({ failure }: Found): readonly vscode.CodeAction[] {
  if (failure?.toRegister === undefined) return [];
  const title = registerTitle(failure.toRegister);
  const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
  action.command = { title, command: registerCommand, arguments: [failure.toRegister] };
  return [action];
}

/** Anywhere in a block that lacks the key or value; else on that text. */
function exampleActions(
  document: vscode.TextDocument,
  { at, use, encoder }: Found,
  offset: number,
): readonly vscode.CodeAction[] {
  const { side } = use;
  const text = use.text && shiftSpan(use.text, at.start);
  if (encoder === undefined || at.block.kind === 'consumer') return [];
  if (text !== undefined && (offset < text.start || offset > text.end || !isVerbatim(text))) return [];
  const above = side === 'key' ? use.span.end : document.getText(spanToRange(document, at)).trimEnd().length;
  const span = text ?? shiftSpan({ start: above, end: above }, at.start);
  const before = text !== undefined ? '' : side === 'key' ? '\nkey: ' : '\n';
  const titles =
    side === 'key'
      ? [vscode.l10n.t('Use an example key'), vscode.l10n.t('Use an example key with random data')]
      : [vscode.l10n.t('Use an example value'), vscode.l10n.t('Use an example value with random data')];
  const examples = new Set([schemaExampleText(encoder, side, false), schemaExampleText(encoder, side, true)]);
  return [...examples].map((example, index) => {
    const action = new vscode.CodeAction(titles[index] ?? '', vscode.CodeActionKind.QuickFix);
    action.edit = new vscode.WorkspaceEdit();
    action.edit.replace(document.uri, spanToRange(document, span), before + example);
    return action;
  });
}
