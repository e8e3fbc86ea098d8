/**
 * Finds the variables (`-- @var`) and the required cluster (`-- @cluster:`) that apply to a block. Above the
 * first block, these pragmas apply to the whole file. Inside a block or above a later block, they apply only
 * to that block. Offsets are relative to the file.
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
  /** The value, which may contain templates. */
  readonly value: TextSpan;
}

export const invalidNameMessage =
  '"{0}" is not a valid variable name. Start with a letter, and use letters, digits, _ and -. The names env and row are reserved.';

/** Parses a definition such as `-- @var region = eu`. */
export function readDefinition(pragma: Pragma): ValueOrProblem<VariableDefinition> {
  const { text, start, end } = pragma.value;
  const equalsIndex = text.indexOf('=');
  if (equalsIndex < 1)
    return {
      problem: createProblem(
        'variable',
        'error',
        pragma,
        'Write a variable as "{0}".',
        '-- @var name = value',
      ),
    };
  const [left, right] = [text.slice(0, equalsIndex).trimEnd(), text.slice(equalsIndex + 1).trimStart()];
  const name = { text: left, start, end: start + left.length };
  return isVariableName(left)
    ? {
        value: { name, value: { text: right, start: end - right.length, end } },
      }
    : { problem: createProblem('variable', 'error', name, invalidNameMessage, left) };
}

/** Returns the definitions for a block in text order. Without a block, returns the file-level definitions. */
export function definitionsAt(file: KafkaFile, block?: PositionedBlock): readonly VariableDefinition[] {
  const fileIndex = getFileIndex(file);
  fileIndex.topDefinitions ??= ownDefinitions(file, undefined);
  return block === undefined
    ? fileIndex.topDefinitions
    : fileIndex.topDefinitions.concat(ownDefinitions(file, block));
}

/** Like `definitionsAt`, but without the definitions that a block inherits from the file. */
export function ownDefinitions(
  file: KafkaFile,
  block: PositionedBlock | undefined,
): readonly VariableDefinition[] {
  return ownPragmas(file, block, 'var').flatMap((pragma) => {
    const result = readDefinition(pragma);
    return 'value' in result ? [result.value] : [];
  });
}

/** Returns the cluster that a block requires. Without a block, returns the cluster that the file requires. */
export function clusterAt(file: KafkaFile, block?: PositionedBlock): string | undefined {
  const pragmas = [
    ...ownPragmas(file, undefined, 'cluster'),
    ...(block ? ownPragmas(file, block, 'cluster') : []),
  ];
  return pragmas.findLast(({ value }) => value.text !== '')?.value.text;
}

/** Returns the own pragmas of a block with this name. Without a block, returns the file-level ones. */
export function ownPragmas(
  file: KafkaFile,
  positionedBlock: PositionedBlock | undefined,
  name: string,
): readonly Pragma[] {
  const { topPragmas, blockIndexes } = getFileIndex(file);
  if (positionedBlock === undefined) return topPragmas.get(name) ?? [];
  const hasName = (pragma: Pragma): boolean => pragma.name.text === name;
  const { start, block } = positionedBlock;
  const index = blockIndexes.get(start) ?? 0;
  const blockPragmas = block.pragmas.filter(hasName).map((pragma) => ({
    ...shiftSpan(pragma, start),
    name: shiftSpan(pragma.name, start),
    value: shiftSpan(pragma.value, start),
  }));
  return [...(index === 0 ? [] : pragmasAbove(file, index).filter(hasName)), ...blockPragmas];
}

/** Maps each PRODUCER block name to the start offset of the first block with that name. */
export function producerBlockStartsByName(file: KafkaFile): ReadonlyMap<string, number> {
  const fileIndex = getFileIndex(file);
  fileIndex.producers ??= new Map(
    file.blocks
      .flatMap(({ start, block }) => (block.kind === 'producer' ? [[block.label.text, start] as const] : []))
      .reverse(),
  );
  return fileIndex.producers;
}

/** Data that is cached per file, so that it is not computed again for each block. */
interface FileIndex {
  /** The pragmas above the first block, by name. */
  readonly topPragmas: ReadonlyMap<string, readonly Pragma[]>;
  /** Block indexes by start offset. */
  readonly blockIndexes: ReadonlyMap<number, number>;
  topDefinitions?: readonly VariableDefinition[];
  producers?: ReadonlyMap<string, number>;
}

const fileIndexCache = new WeakMap<KafkaFile, FileIndex>();

function getFileIndex(file: KafkaFile): FileIndex {
  const fileIndex = fileIndexCache.get(file) ?? {
    topPragmas: Map.groupBy(pragmasAbove(file, 0), ({ name }) => name.text),
    blockIndexes: new Map(file.blocks.map(({ start }, index) => [start, index])),
  };
  fileIndexCache.set(file, fileIndex);
  return fileIndex;
}
