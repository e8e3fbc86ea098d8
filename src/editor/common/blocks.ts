/**
 * Identifies the blocks of open `.kafka` files by a key that is stable across edits. A running block can
 * therefore be found after its text changes. Each document version is parsed once. This file imports only
 * types from VS Code.
 */
import type { TextDocument } from 'vscode';
import { parseKafkaFile } from '../../formats/kafkaFile/parse.ts';
import type { KafkaFile, PositionedBlock } from '../../formats/kafkaFile/syntax.ts';

export const languageId = 'kafka';

export function isKafkaFile(document: TextDocument): boolean {
  return document.languageId === languageId;
}

/** Identifies a block in a file. It is passed as a command argument. */
export interface BlockReference {
  readonly uri: string;
  /**
   * The block's kind, its label, and its number among blocks with the same label, such as
   * `consumer my-group 1`.
   */
  readonly key: string;
}

export interface KeyedBlock extends PositionedBlock {
  readonly key: string;
}

const parseCache = new WeakMap<TextDocument, { readonly version: number; readonly file: KafkaFile }>();

/** Parses the current text of a document. Blocks that an edit did not touch are reused. */
export function parseDocument(document: TextDocument): KafkaFile {
  const cached = parseCache.get(document);
  if (cached?.version === document.version) {
    return cached.file;
  }
  const file = parseKafkaFile(document.getText(), cached?.file);
  parseCache.set(document, { version: document.version, file });
  return file;
}

const keyedBlocksCache = new WeakMap<KafkaFile, readonly KeyedBlock[]>();

export function keyedBlocks(file: KafkaFile): readonly KeyedBlock[] {
  const cached = keyedBlocksCache.get(file);
  if (cached !== undefined) {
    return cached;
  }
  const countByName = new Map<string, number>();
  const keyed = file.blocks.map(({ start, end, block }) => {
    const name = `${block.kind} ${block.label.text}`;
    const occurrence = (countByName.get(name) ?? 0) + 1;
    countByName.set(name, occurrence);
    return { key: `${name} ${occurrence}`, start, end, block };
  });
  keyedBlocksCache.set(file, keyed);
  return keyed;
}

/** Returns the reference as one string, for use as a map key. */
export function blockId(reference: BlockReference): string {
  return `${reference.uri}\n${reference.key}`;
}

/**
 * Returns undefined if the argument is not a block reference. Any extension can call a command with any
 * arguments.
 */
export function toBlockReference(argument: unknown): BlockReference | undefined {
  const isReference =
    typeof argument === 'object' &&
    argument !== null &&
    'uri' in argument &&
    'key' in argument &&
    typeof argument.uri === 'string' &&
    typeof argument.key === 'string';
  return isReference ? { uri: String(argument.uri), key: String(argument.key) } : undefined;
}
