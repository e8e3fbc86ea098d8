/**
 * Warns about PRODUCER blocks whose message differs from the recent messages of their topic or from the types
 * in the code, and provides the quick fixes. It uses only a connection that is already open, and reads a
 * topic only when a document is checked, never on a timer.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { inBackground } from '../../client/connection/inBackground.ts';
import { TopicEncoders } from '../../client/produce/encoding/topicEncoders.ts';
import { RecentEncoders } from '../../client/schemas/recentEncoders.ts';
import { type BlockEdit, insertLine } from '../../formats/kafkaFile/editProducer.ts';
import { callsFunctions } from '../../formats/kafkaFile/findProblems.ts';
import { type PositionedBlock, type ProducerBlock, shiftSpan } from '../../formats/kafkaFile/syntax.ts';
import { createBlockScope } from '../../formats/kafkaFile/variables/scope.ts';
import type { ShapeFix, ShapeWarning } from '../../formats/messages/shape/compareShape.ts';
import type { DeclaredPayload } from '../../formats/messages/shape/declaredPayload.ts';
import { planShapeFixes } from '../../formats/messages/shape/planShapeFixes.ts';
import type { TopicShape } from '../../formats/messages/shape/topicShape.ts';
import {
  allowMismatchPragma,
  type BlockShapeWarning,
  checkBlockShape,
} from '../../services/run/checkBlockShape.ts';
import { checkClusterGuard } from '../../services/run/preconditions.ts';
import { createRunVariables } from '../../services/run/variables.ts';
import { createEncoderContext } from '../../views/dashboard/publish/publishScope.ts';
import { readTopicShape } from '../../views/dashboard/publish/readTopicShape.ts';
import type { ClusterConnection } from '../commands/clusterConnection.ts';
import { isKafkaFile, languageId, parseDocument } from '../common/blocks.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { FileDiagnostics } from '../common/fileDiagnostics.ts';
import { spanToRange } from '../common/openBlock.ts';
import { createWorkspaceScope, loadWorkspaceEncoder } from '../schemas/encoders.ts';
import type { KafkaFileDependencies } from './dependencies.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import type { LensOwner } from './lensOwner.ts';

const diagnosticCode = 'message-shape';
/** Later blocks and topics of a file are not checked. */
const maxCheckedBlocks = 200;
const maxCheckedTopics = 20;
const maxShapeAgeMs = 60_000;
/** A topic with few messages is cheap to read, and its next messages can change the result. */
const smallSample = { size: 10, maxAgeMs: 5_000 };
/** Saving a file discards the types sooner. */
const maxPayloadsAgeMs = 10_000;

interface CachedPayloads {
  readonly payloads: Promise<readonly DeclaredPayload[]>;
  readonly expiresAtMs: number;
}

interface CachedShape {
  readonly shape: Promise<TopicShape | undefined>;
  expiresAtMs: number;
}

interface CheckedBlock extends PositionedBlock {
  readonly block: ProducerBlock;
  readonly warnings: readonly BlockShapeWarning[];
}

export class ShapeChecks implements vscode.CodeActionProvider, vscode.Disposable {
  readonly #dependencies: KafkaFileDependencies;
  readonly #environments: WorkspaceEnvironments;
  readonly #lensOwner: LensOwner;
  readonly #collection = new FileDiagnostics('eddy.kafkaFile.shapes');
  readonly #encoders = new RecentEncoders();
  readonly #topicEncoders = new RecentEncoders<TopicEncoders>();
  readonly #shapes = new Map<string, CachedShape>();
  readonly #payloads = new Map<string, CachedPayloads>();
  /** The latest check of each document. The result of an earlier check that finishes later is discarded. */
  readonly #latestChecks = new WeakMap<vscode.TextDocument, Promise<readonly CheckedBlock[]>>();
  readonly #disposables = new DisposableStore();

  constructor(
    dependencies: KafkaFileDependencies,
    environments: WorkspaceEnvironments,
    lensOwner: LensOwner,
  ) {
    this.#dependencies = dependencies;
    this.#environments = environments;
    this.#lensOwner = lensOwner;
    const watch = new DocumentWatch({
      appliesTo: isKafkaFile,
      check: (document) => void this.#check(document),
      onClose: ({ uri }) => this.#collection.delete(uri),
    });
    this.#disposables.addAll(
      watch,
      this.#collection,
      ...[lensOwner, environments, dependencies.topics].map((source) =>
        source.onDidChange(() => watch.checkAll()),
      ),
      dependencies.clusters.onDidChange(() => {
        this.#shapes.clear();
        this.#encoders.clear();
        watch.checkAll();
      }),
      vscode.workspace.onDidSaveTextDocument((document) => {
        if (!isKafkaFile(document)) this.#payloads.clear();
      }),
      vscode.window.onDidChangeActiveTextEditor(
        (editor) => editor && isKafkaFile(editor.document) && void this.#check(editor.document),
      ),
      vscode.languages.registerCodeActionsProvider({ language: languageId }, this, {
        providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
      }),
    );
  }

  /** Checks the block again, because the offsets of the last check are outdated after an edit. */
  async provideCodeActions(
    document: vscode.TextDocument,
    range: vscode.Range,
    { diagnostics }: vscode.CodeActionContext,
  ): Promise<vscode.CodeAction[]> {
    if (!diagnostics.some(({ code }) => code === diagnosticCode)) return [];
    const offset = document.offsetAt(range.start);
    const blocks = parseDocument(document).blocks.filter(
      ({ start, end }) => start <= offset && offset <= end,
    );
    return (await this.#findWarnings(document, blocks)).flatMap((checked) =>
      createActions(document, checked),
    );
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  async #check(document: vscode.TextDocument): Promise<void> {
    const { version } = document;
    const check = this.#findWarnings(document, parseDocument(document).blocks.slice(0, maxCheckedBlocks));
    this.#latestChecks.set(document, check);
    const blocks = await check;
    if (document.isClosed || document.version !== version || this.#latestChecks.get(document) !== check)
      return;
    this.#collection.set(
      document.uri,
      blocks.flatMap(({ start, warnings }) =>
        warnings.map((warning) => toDiagnostic(document, warning, start)),
      ),
    );
  }

  /** Returns the blocks that have warnings. Stops if the document or the connection changes. */
  async #findWarnings(
    document: vscode.TextDocument,
    blocks: readonly PositionedBlock[],
  ): Promise<readonly CheckedBlock[]> {
    const { clusters, topics, templates } = this.#dependencies;
    const connection = clusters.current;
    if (!this.#lensOwner.isEddy) return [];
    const { uri, version } = document;
    const { registry, service } = connection ?? {};
    const file = parseDocument(document);
    const environment = await this.#environments.load(uri, service?.profile);
    const variables = createRunVariables({
      environment,
      functions: callsFunctions(file) ? await templates.load() : undefined,
    });
    const checkedTopics = new Set<string>();
    const isChecked = (topic: string): boolean => {
      if (checkedTopics.size < maxCheckedTopics) checkedTopics.add(topic);
      return checkedTopics.has(topic);
    };
    const checked: CheckedBlock[] = [];
    for (const entry of blocks) {
      if (document.version !== version || clusters.current?.service !== service) return [];
      const { block } = entry;
      if (block.kind !== 'producer') continue;
      const scope = createBlockScope(file, entry, variables);
      const isConnected =
        service && checkClusterGuard(scope.cluster, service.profile, vscode.l10n) === undefined;
      const warnings = await checkBlockShape(block, scope, {
        loadShape: async (topic) => {
          if (connection === undefined || !isConnected || topics.topic(topic) === undefined) return undefined;
          return isChecked(topic) ? await this.#getShape(connection, topic) : undefined;
        },
        loadPayloads: async (topic) => (isChecked(topic) ? await this.#getPayloads(topic) : []),
        loadEncoder: (request) =>
          this.#encoders.get([request, uri.toString(), isConnected], monotonicNow(), () =>
            inBackground(() => loadWorkspaceEncoder(request, isConnected ? registry : undefined, uri)),
          ),
        chooseEncoder: async (topic, side) => {
          // Without a registry, the recent messages cannot select a schema.
          const target = isConnected && registry ? { service, registry } : undefined;
          const encoders = await this.#topicEncoders.get(
            [topic, target?.service.profile.id],
            monotonicNow(),
            async () => {
              const context = await createEncoderContext(createWorkspaceScope(), target?.registry);
              return new TopicEncoders({ ...context, service: target?.service, topic, isPreview: true });
            },
          );
          return await inBackground(() => encoders.choose(side));
        },
      });
      if (warnings.length > 0) checked.push({ ...entry, block, warnings });
    }
    return checked;
  }

  #getPayloads(topic: string): Promise<readonly DeclaredPayload[]> {
    for (const [name, { expiresAtMs }] of this.#payloads)
      if (expiresAtMs <= monotonicNow()) this.#payloads.delete(name);
    const cached = this.#payloads.get(topic);
    if (cached !== undefined) return cached.payloads;
    const payloads = this.#dependencies.payloads.find(topic).then((found) => found?.payloads ?? []);
    this.#payloads.set(topic, { payloads, expiresAtMs: monotonicNow() + maxPayloadsAgeMs });
    return payloads;
  }

  #getShape(connection: ClusterConnection, topic: string): Promise<TopicShape | undefined> {
    for (const [name, { expiresAtMs }] of this.#shapes)
      if (expiresAtMs <= monotonicNow()) this.#shapes.delete(name);
    const cached = this.#shapes.get(topic);
    if (cached !== undefined) return cached.shape;
    const entry = {
      shape: readTopicShape(createWorkspaceScope(), connection, topic, { avoidsFailed: true }),
      expiresAtMs: monotonicNow() + maxShapeAgeMs,
    };
    this.#shapes.set(topic, entry);
    void entry.shape.then((shape) => {
      if ((shape?.sampleSize ?? 0) < smallSample.size)
        entry.expiresAtMs = monotonicNow() + smallSample.maxAgeMs;
    });
    return entry.shape;
  }
}

function localize({ template, values }: ShapeWarning | ShapeFix): string {
  return vscode.l10n.t(template, ...values);
}

function toDiagnostic(
  document: vscode.TextDocument,
  warning: BlockShapeWarning,
  blockStart: number,
): vscode.Diagnostic {
  const range = spanToRange(document, shiftSpan(warning.span, blockStart));
  const diagnostic = new vscode.Diagnostic(range, localize(warning), vscode.DiagnosticSeverity.Warning);
  return Object.assign(diagnostic, { source: 'Eddy', code: diagnosticCode });
}

/** Offers the fixes of the whole block, because a consumer fails unless all of them are applied. */
function createActions(
  document: vscode.TextDocument,
  { block, start, warnings }: CheckedBlock,
): readonly vscode.CodeAction[] {
  const createAction = (title: string, edits: readonly BlockEdit[]): vscode.CodeAction => {
    const edit = new vscode.WorkspaceEdit();
    for (const blockEdit of edits)
      edit.replace(document.uri, spanToRange(document, shiftSpan(blockEdit, start)), blockEdit.newText);
    return { title, kind: vscode.CodeActionKind.QuickFix, edit };
  };
  const { fixes, allEdits } = planShapeFixes(block, warnings);
  return [
    ...(fixes.length > 1 ? [createAction(vscode.l10n.t('Apply all fixes to the message'), allEdits)] : []),
    ...fixes.map(({ fix, edits }) => createAction(localize(fix), edits)),
    createAction(vscode.l10n.t('Allow this message to differ'), [
      insertLine(block, `-- @${allowMismatchPragma}`),
    ]),
  ];
}
