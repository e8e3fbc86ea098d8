/**
 * Blocks of open `.kafka` files by a key that survives editing: what runs is found again after its text has
 * changed. Parses each version of a document once; imports types of vscode only.
 */
import type { TextDocument } from 'vscode';
import { parseKafkaFile } from '../../kafkaFile/parse.ts';
import type { KafkaFile, PositionedBlock } from '../../kafkaFile/syntax.ts';

export const languageId = 'kafka';

export function isKafkaFile(document: TextDocument): boolean {
  return document.languageId === languageId;
}

/** Which block of which file; travels as an argument of commands. */
export interface BlockReference {
  readonly uri: string;
  /** Kind, label, and which of several with the same label, e.g. `consumer my-group 1`. */
  readonly key: string;
}

export interface KeyedBlock extends PositionedBlock {
  readonly key: string;
}

const parseCache = new WeakMap<TextDocument, { readonly version: number; readonly file: KafkaFile }>();

/** The parse of a document's present text; what an edit has not touched is not read again. */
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
    const number = (countByName.get(name) ?? 0) + 1;
    countByName.set(name, number);
    return { key: `${name} ${number}`, start, end, block };
  });
  keyedBlocksCache.set(file, keyed);
  return keyed;
}

/** The reference as one string, for maps. */
export function blockId(reference: BlockReference): string {
  return `${reference.uri}\n${reference.key}`;
}

/** Commands may be called by anybody with anything: a reference, if the argument is one. */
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
