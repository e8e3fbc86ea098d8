/**
 * Finds the block that a command refers to in the current text of its document, which may have been edited in
 * the meantime.
 */
import * as vscode from 'vscode';
import {
  type ConsumerBlock,
  type KafkaFile,
  type KafkaFileBlock,
  type KafkaFileProblem,
  type ProducerBlock,
  type Span,
  shiftProblem,
} from '../../formats/kafkaFile/syntax.ts';
import { type BlockReference, keyedBlocks, languageId, parseDocument } from './blocks.ts';
import { showTextDocument } from './openEditor.ts';
import { showNotice } from './showNotice.ts';

export interface OpenBlock<Block> {
  readonly document: vscode.TextDocument;
  readonly block: Block;
  /** The offset of the block in the document. Positions inside the block are relative to it. */
  readonly start: number;
  readonly end: number;
  /** The parsed file at the time the block was found. */
  readonly file: KafkaFile;
}

export async function openBlock(
  reference: BlockReference,
  kind: 'producer',
): Promise<OpenBlock<ProducerBlock> | undefined>;
export async function openBlock(
  reference: BlockReference,
  kind: 'consumer',
): Promise<OpenBlock<ConsumerBlock> | undefined>;
export async function openBlock(
  reference: BlockReference,
  kind: KafkaFileBlock['kind'],
): Promise<OpenBlock<KafkaFileBlock> | undefined> {
  const document = await vscode.workspace.openTextDocument(vscode.Uri.parse(reference.uri));
  const file = parseDocument(document);
  const match = keyedBlocks(file).find(({ key }) => key === reference.key);
  if (match === undefined) {
    void showNotice('warning', vscode.l10n.t('This block no longer exists in the file.'));
    return undefined;
  }
  if (match.block.kind !== kind) {
    const keyword = kind.toUpperCase();
    void showNotice(
      'info',
      vscode.l10n.t('This command needs a {0} block. Place the cursor in one.', keyword),
    );
    return undefined;
  }
  return { document, block: match.block, start: match.start, end: match.end, file };
}

/** The block at the cursor of the active `.kafka` editor. */
export function blockAtCursor():
  | { readonly reference: BlockReference; readonly block: KafkaFileBlock }
  | undefined {
  const editor = vscode.window.activeTextEditor;
  if (editor?.document.languageId !== languageId) {
    return undefined;
  }
  const offset = editor.document.offsetAt(editor.selection.active);
  const match = keyedBlocks(parseDocument(editor.document)).find(
    ({ start, end }) => start <= offset && offset <= end,
  );
  return match === undefined
    ? undefined
    : { reference: { uri: editor.document.uri.toString(), key: match.key }, block: match.block };
}

/** Selects the range of a problem in the editor. */
export async function revealProblem(
  problem: KafkaFileProblem,
  { document, start }: OpenBlock<KafkaFileBlock>,
): Promise<void> {
  await showTextDocument(document, {
    selection: spanToRange(document, shiftProblem(problem, start)),
  });
}

export function spanToRange(document: vscode.TextDocument, { start, end }: Span): vscode.Range {
  return new vscode.Range(document.positionAt(start), document.positionAt(end));
}
