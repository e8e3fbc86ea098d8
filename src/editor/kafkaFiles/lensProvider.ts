/** Provides the code lenses of `.kafka` files, and refreshes them when their state changes. */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { type KafkaFile, shiftSpan } from '../../formats/kafkaFile/syntax.ts';
import { clusterAt } from '../../formats/kafkaFile/variables/definitions.ts';
import { findRowFile } from '../../formats/kafkaFile/variables/rows.ts';
import { findClusters } from '../../services/run/preconditions.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { isKafkaFile, type KeyedBlock, keyedBlocks, parseDocument } from '../common/blocks.ts';
import type { LensSource } from '../common/lensPacer.ts';
import { spanToRange } from '../common/openBlock.ts';
import type { Consumers } from './consumers.ts';
import { variablesLens } from './fileVariables.ts';
import { createBlockLenses, type Lens } from './lenses.ts';
import type { LensOwner } from './lensOwner.ts';
import { blocksAround, maxBlocksWithLenses } from './lensWindow.ts';
import type { Producers } from './producers.ts';
import type { ExternalFiles } from './variableChecks.ts';

export class LensProvider implements LensSource, vscode.Disposable {
  readonly #clusters: ClusterAccess;
  readonly #producers: Producers;
  readonly #consumers: Consumers;
  readonly #lensOwner: LensOwner;
  readonly #files: ExternalFiles;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();

  readonly onDidChange = this.#changed.event;

  constructor(
    clusters: ClusterAccess,
    producers: Producers,
    consumers: Consumers,
    lensOwner: LensOwner,
    files: ExternalFiles,
  ) {
    this.#files = files;
    this.#clusters = clusters;
    this.#producers = producers;
    this.#consumers = consumers;
    this.#lensOwner = lensOwner;
    const fire = () => this.#changed.fire();
    this.#disposables.addAll(
      clusters.onDidChange(fire),
      producers.onDidChange(fire),
      consumers.onDidChange(fire),
      lensOwner.onDidChange(fire),
      files.environments.onDidChange(fire),
      files.rowFiles.onDidChange(fire),
      vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor }) =>
        this.#onScroll(textEditor.document),
      ),
      this.#changed,
    );
  }

  async provideCodeLenses(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
    if (!this.#lensOwner.isEddy) {
      return [];
    }
    const file = parseDocument(document);
    const blockLenses = this.#visibleBlocks(document).map((block) =>
      this.#blockLenses(document, file, block),
    );
    const environment = await this.#files.environments.load(document.uri);
    const fileLenses = variablesLens(file, document.uri.toString(), environment, vscode.l10n);
    return [
      ...toCodeLenses(new vscode.Range(0, 0, 0, 0), fileLenses),
      ...(await Promise.all(blockLenses)).flat(),
    ];
  }

  async #blockLenses(
    document: vscode.TextDocument,
    file: KafkaFile,
    entry: KeyedBlock,
  ): Promise<vscode.CodeLens[]> {
    const { key, start, block } = entry;
    const range = spanToRange(document, shiftSpan(block.keyword, start));
    const path = findRowFile(block);
    const rows = path && (await this.#files.rowFiles.getSummary(document.uri, path.text));
    const reference = { uri: document.uri.toString(), key };
    const profile = this.#clusters.current?.service.profile;
    const requiredCluster = clusterAt(file, entry);
    // If several clusters have the name, the block keeps its lenses, and a click reports that.
    const isForOtherCluster =
      profile && requiredCluster && findClusters(requiredCluster, [profile]).length === 0;
    const state = {
      producer: this.#producers.state(reference),
      consumer: this.#consumers.state(reference),
      cluster: profile?.name,
      remoteName: profile?.isRemote ? profile.name : undefined,
      otherCluster: isForOtherCluster ? requiredCluster : undefined,
      rowsInFile: rows && 'count' in rows ? rows.count : undefined,
    };
    return toCodeLenses(range, createBlockLenses(block, reference, state, vscode.l10n));
  }

  /** Returns all blocks, or in a large file only those near the visible ranges. */
  #visibleBlocks(document: vscode.TextDocument): readonly KeyedBlock[] {
    const blocks = keyedBlocks(parseDocument(document));
    if (blocks.length <= maxBlocksWithLenses) return blocks;
    const visibleOffsets = vscode.window.visibleTextEditors
      .filter((editor) => editor.document === document)
      .flatMap(({ visibleRanges }) => visibleRanges.map(({ start }) => document.offsetAt(start)));
    // VS Code requests the lenses of a document that is being opened before its editor is visible.
    return blocksAround(blocks, visibleOffsets.length === 0 ? [0] : visibleOffsets);
  }

  /** Refreshes the lenses of a large file, where scrolling changes which blocks have them. */
  #onScroll(document: vscode.TextDocument): void {
    if (!isKafkaFile(document) || keyedBlocks(parseDocument(document)).length <= maxBlocksWithLenses) return;
    this.#changed.fire();
  }

  dispose(): void {
    this.#disposables.dispose();
  }
}

function toCodeLenses(range: vscode.Range, lenses: readonly Lens[]): vscode.CodeLens[] {
  return lenses.map((lens) => new vscode.CodeLens(range, { ...lens, arguments: [...lens.arguments] }));
}
