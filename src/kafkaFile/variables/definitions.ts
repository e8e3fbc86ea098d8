/**
 * What a file defines for a block. `-- @var` and `-- @cluster:` above the first block hold for all; above or
 * inside any other block, for that one. Offsets count in the file.
 */
import { pragmasAbove } from '../outerPragmas.ts';
import {
  type KafkaFile,
  type PlacedBlock,
  type Pragma,
  placed,
  problem,
  type Read,
  type Text,
} from '../syntax.ts';
import { isVariableName } from './reference.ts';

export interface Definition {
  readonly name: Text;
  /** A template. */
  readonly value: Text;
}

export const invalidName =
  '"{0}" is not a valid variable name. Start with a letter, and use letters, digits, _ and -. The names env and row are reserved.';

/** `-- @var region = eu` */
export function readDefinition(pragma: Pragma): Read<Definition> {
  const { text, start, end } = pragma.value;
  const equals = text.indexOf('=');
  if (equals < 1)
    return {
      problem: problem('variable', 'error', pragma, 'Write a variable as "{0}".', '-- @var name = value'),
    };
  const [left, right] = [text.slice(0, equals).trimEnd(), text.slice(equals + 1).trimStart()];
  const name = { text: left, start, end: start + left.length };
  return isVariableName(left)
    ? {
        value: { name, value: { text: right, start: end - right.length, end } },
      }
    : { problem: problem('variable', 'error', name, invalidName, left) };
}

/** In the order of the text; without a block, those of the file. */
export function definitionsAt(file: KafkaFile, block?: PlacedBlock): readonly Definition[] {
  return pragmasAt(file, block, 'var').flatMap((pragma) => {
    const read = readDefinition(pragma);
    return 'value' in read ? [read.value] : [];
  });
}

/** The cluster that a block insists on; without a block, that the file does. */
export function clusterAt(file: KafkaFile, block?: PlacedBlock): string | undefined {
  return pragmasAt(file, block, 'cluster').findLast(({ value }) => value.text !== '')?.value.text;
}

/** The pragmas of a name that hold for a block, those of the file first. */
export function pragmasAt(file: KafkaFile, at: PlacedBlock | undefined, name: string): readonly Pragma[] {
  const { top, indexes } = outlineOf(file);
  const isWanted = (pragma: Pragma): boolean => pragma.name.text === name;
  if (at === undefined) return top.filter(isWanted);
  const { start, block } = at;
  const index = indexes.get(start) ?? 0;
  const inside = block.pragmas.filter(isWanted).map((pragma) => ({
    ...placed(pragma, start),
    name: placed(pragma.name, start),
    value: placed(pragma.value, start),
  }));
  return [...top, ...(index === 0 ? [] : pragmasAbove(file, index)), ...inside].filter(isWanted);
}

/** Where the first PRODUCER block of each name starts. */
export function producerNames(file: KafkaFile): ReadonlyMap<string, number> {
  const outline = outlineOf(file);
  outline.producers ??= new Map(
    file.blocks
      .flatMap(({ start, block }) => (block.kind === 'producer' ? [[block.label.text, start] as const] : []))
      .reverse(),
  );
  return outline.producers;
}

/** What would else be looked for once for each block. */
interface Outline {
  readonly top: readonly Pragma[];
  /** Of the blocks, by where they start. */
  readonly indexes: ReadonlyMap<number, number>;
  producers?: ReadonlyMap<string, number>;
}

const outlines = new WeakMap<KafkaFile, Outline>();

function outlineOf(file: KafkaFile): Outline {
  const outline = outlines.get(file) ?? {
    top: pragmasAbove(file, 0),
    indexes: new Map(file.blocks.map(({ start }, index) => [start, index])),
  };
  outlines.set(file, outline);
  return outline;
}
