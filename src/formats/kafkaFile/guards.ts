/**
 * Finds mistakes in cluster guards. A guard is a `-- @cluster:` line, which lets a block run only on the
 * named cluster. A guard does not protect the intended block if it is misspelled, if it is parsed as part of
 * the CONSUMER block above, or if it comes after the last block.
 */
import { pragmasAbove } from './outerPragmas.ts';
import { readPragma } from './parse.ts';
import { checkMalformedPragma, guessPragmaName, pragmaProblems } from './pragmaProblems.ts';
import {
  createProblem,
  type KafkaFile,
  type KafkaFileProblem,
  type PositionedBlock,
  shiftProblem,
} from './syntax.ts';

const malformedGuardCache = new WeakMap<KafkaFile, readonly KafkaFileProblem[]>();

/**
 * Finds a misspelled `-- @cluster:` line at the top of the file, above the block or inside the block. If
 * there is one, the block must not run. Offsets are relative to the block.
 */
export function findMalformedGuard(
  file: KafkaFile,
  positionedBlock: PositionedBlock,
): KafkaFileProblem | undefined {
  const guards = malformedGuardCache.get(file) ?? findMalformedGuards(file);
  malformedGuardCache.set(file, guards);
  if (guards.length === 0) return undefined;
  const firstBlockStart = file.blocks[0]?.start ?? 0;
  const from = file.blocks.findLast(({ start }) => start < positionedBlock.start)?.end ?? 0;
  const valueLineStart =
    positionedBlock.block.kind === 'producer' ? positionedBlock.block.valueLineStart : undefined;
  const to = valueLineStart === undefined ? positionedBlock.end : positionedBlock.start + valueLineStart;
  const guard = guards.find(({ start }) => start < firstBlockStart || (from <= start && start < to));
  return guard && shiftProblem(guard, -positionedBlock.start);
}

function findMalformedGuards({ text }: KafkaFile): readonly KafkaFileProblem[] {
  return [...text.matchAll(/^(\uFEFF?)[^\w\r\n@]{0,40}@ *([\w-]+)/gm)].flatMap(
    ({ index, 0: line, 1: byteOrderMark = '', 2: name = '' }) => {
      if (guessPragmaName(name) !== 'cluster') return [];
      const [start, end] = [index + byteOrderMark.length, index + line.length];
      const pragma = readPragma(text, start, end);
      return pragma
        ? pragmaProblems([pragma], 'outside')
        : (checkMalformedPragma({ text: text.slice(start, end), start, end }) ?? []);
    },
  );
}

/**
 * Reports `-- @cluster:` lines between an empty line and a block header that are parsed as part of the
 * preceding CONSUMER block. They look as if they applied to the block below.
 */
export function misattachedGuardProblems({ text, blocks }: KafkaFile): readonly KafkaFileProblem[] {
  if (!text.includes('@cluster')) return [];
  return blocks.flatMap(({ start, block }, index) => {
    const next = blocks[index + 1];
    if (block.kind !== 'consumer' || next === undefined) return [];
    const trailingComments = /\n\r?\n((?:--.*\r?\n)+)$/.exec(text.slice(start, next.start))?.[1] ?? '';
    const guardMatch = /^--\s*@cluster\b/m.exec(trailingComments);
    if (guardMatch === null) return [];
    const commentsStart = next.start - trailingComments.length;
    const span = {
      start: commentsStart + guardMatch.index,
      end: commentsStart + guardMatch.index + guardMatch[0].length,
    };
    const template =
      '"@{0}" applies to the CONSUMER above. To apply it to the next block, add a ### line before it.';
    const fix = {
      start: commentsStart,
      end: commentsStart,
      newText: '###\n',
      title: 'Insert ### above',
      values: [],
    };
    return { ...createProblem('pragma', 'warning', span, template, 'cluster'), fix };
  });
}

export function trailingGuardProblems(file: KafkaFile): readonly KafkaFileProblem[] {
  if (file.blocks.length === 0) return [];
  const template = '"@{0}" has no block below it. Move it to the top of the file, or into a block.';
  return pragmasAbove(file, file.blocks.length)
    .filter(({ name }) => name.text === 'cluster')
    .map(({ name }) => createProblem('pragma-unused', 'warning', name, template, name.text));
}
