/**
 * What a file defines for a block. `-- @var` and `-- @cluster:` above the first block hold for all; above or
 * inside any other block, for that one. Offsets count in the file.
 */
import { pragmasAbove } from '../outerPragmas.ts';
import {
  createProblem,
  type KafkaFile,
  type PositionedBlock,
  type Pragma,
  shiftSpan,
  type TextSpan,
  type ValueOrProblem,
} from '../syntax.ts';
import { isVariableName } from './reference.ts';

export interface VariableDefinition {
  readonly name: TextSpan;
  /** A template. */
  readonly value: TextSpan;
}

export const invalidNameMessage =
  '"{0}" is not a valid variable name. Start with a letter, and use letters, digits, _ and -. The names env and row are reserved.';

/** `-- @var region = eu` */
export function readDefinition(pragma: Pragma): ValueOrProblem<VariableDefinition> {
  const { text, start, end } = pragma.value;
  const equals = text.indexOf('=');
  if (equals < 1)
    return {
      problem: createProblem(
        'variable',
        'error',
        pragma,
        'Write a variable as "{0}".',
        '-- @var name = value',
      ),
    };
  const [left, right] = [text.slice(0, equals).trimEnd(), text.slice(equals + 1).trimStart()];
  const name = { text: left, start, end: start + left.length };
  return isVariableName(left)
    ? {
        value: { name, value: { text: right, start: end - right.length, end } },
      }
    : { problem: createProblem('variable', 'error', name, invalidNameMessage, left) };
}

/** In the order of the text; without a block, those of the file. */
export function definitionsAt(file: KafkaFile, block?: PositionedBlock): readonly VariableDefinition[] {
  return pragmasAt(file, block, 'var').flatMap((pragma) => {
    const result = readDefinition(pragma);
    return 'value' in result ? [result.value] : [];
  });
}

/** The cluster that a block insists on; without a block, that the file does. */
export function clusterAt(file: KafkaFile, block?: PositionedBlock): string | undefined {
  return pragmasAt(file, block, 'cluster').findLast(({ value }) => value.text !== '')?.value.text;
}

/** The pragmas of a name that hold for a block, those of the file first. */
export function pragmasAt(file: KafkaFile, at: PositionedBlock | undefined, name: string): readonly Pragma[] {
  const { top, indexes } = getFileIndex(file);
  const hasName = (pragma: Pragma): boolean => pragma.name.text === name;
  if (at === undefined) return top.filter(hasName);
  const { start, block } = at;
  const index = indexes.get(start) ?? 0;
  const inside = block.pragmas.filter(hasName).map((pragma) => ({
    ...shiftSpan(pragma, start),
    name: shiftSpan(pragma.name, start),
    value: shiftSpan(pragma.value, start),
  }));
  return [...top, ...(index === 0 ? [] : pragmasAbove(file, index)), ...inside].filter(hasName);
}

/** Where the first PRODUCER block of each name starts. */
export function producerOffsetsByName(file: KafkaFile): ReadonlyMap<string, number> {
  const fileIndex = getFileIndex(file);
  fileIndex.producers ??= new Map(
    file.blocks
      .flatMap(({ start, block }) => (block.kind === 'producer' ? [[block.label.text, start] as const] : []))
      .reverse(),
  );
  return fileIndex.producers;
}

/** What would else be looked for once for each block. */
interface FileIndex {
  readonly top: readonly Pragma[];
  /** Of the blocks, by where they start. */
  readonly indexes: ReadonlyMap<number, number>;
  producers?: ReadonlyMap<string, number>;
}

const fileIndexCache = new WeakMap<KafkaFile, FileIndex>();

function getFileIndex(file: KafkaFile): FileIndex {
  const fileIndex = fileIndexCache.get(file) ?? {
    top: pragmasAbove(file, 0),
    indexes: new Map(file.blocks.map(({ start }, index) => [start, index])),
  };
  fileIndexCache.set(file, fileIndex);
  return fileIndex;
}
