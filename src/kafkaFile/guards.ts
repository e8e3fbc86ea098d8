/**
 * `-- @cluster:` where it does not guard what it seems to: misspelt, taken by the consumer above, or below
 * all blocks.
 */
import { pragmasAbove } from './outerPragmas.ts';
import { readPragma } from './parse.ts';
import { lostPragma, meantPragma, pragmaProblems } from './pragmaProblems.ts';
import { type KafkaFile, type PlacedBlock, type Problem, problem, shifted } from './syntax.ts';

const known = new WeakMap<KafkaFile, readonly Problem[]>();

/**
 * A misspelt guard at the top of the file, above the block or in it. Its offsets count from the block, which
 * must not run.
 */
export function brokenGuard(file: KafkaFile, at: PlacedBlock): Problem | undefined {
  const all = known.get(file) ?? brokenGuards(file);
  known.set(file, all);
  if (all.length === 0) return undefined;
  const top = file.blocks[0]?.start ?? 0;
  const from = file.blocks.findLast(({ start }) => start < at.start)?.end ?? 0;
  const valueLine = at.block.kind === 'producer' ? at.block.valueLine : undefined;
  const to = valueLine === undefined ? at.end : at.start + valueLine;
  const found = all.find(({ start }) => start < top || (from <= start && start < to));
  return found && shifted(found, -at.start);
}

function brokenGuards({ text }: KafkaFile): readonly Problem[] {
  return [...text.matchAll(/^(\uFEFF?)[^\w\r\n@]{0,40}@ *([\w-]+)/gm)].flatMap(
    ({ index, 0: line, 1: mark = '', 2: name = '' }) => {
      if (meantPragma(name) !== 'cluster') return [];
      const [start, end] = [index + mark.length, index + line.length];
      const pragma = readPragma(text, start, end);
      return pragma
        ? pragmaProblems([pragma], 'outside')
        : (lostPragma({ text: text.slice(start, end), start, end }) ?? []);
    },
  );
}

/** Below an empty line of a consumer, and directly on the next header. */
export function takenGuards({ text, blocks }: KafkaFile): readonly Problem[] {
  if (!text.includes('@cluster')) return [];
  return blocks.flatMap(({ start, block }, index) => {
    const next = blocks[index + 1];
    if (block.kind !== 'consumer' || next === undefined) return [];
    const lead = /\n\r?\n((?:--.*\r?\n)+)$/.exec(text.slice(start, next.start))?.[1] ?? '';
    const guard = /^--\s*@cluster\b/m.exec(lead);
    if (guard === null) return [];
    const at = next.start - lead.length;
    const span = { start: at + guard.index, end: at + guard.index + guard[0].length };
    const template =
      '"@{0}" applies to the CONSUMER above. To apply it to the next block, add a ### line before it.';
    const fix = { start: at, end: at, newText: '###\n', title: 'Insert ### above', values: [] };
    return { ...problem('pragma', 'warning', span, template, 'cluster'), fix };
  });
}

export function trailingGuards(file: KafkaFile): readonly Problem[] {
  if (file.blocks.length === 0) return [];
  const template = '"@{0}" has no block below it. Move it to the top of the file, or into a block.';
  return pragmasAbove(file, file.blocks.length)
    .filter(({ name }) => name.text === 'cluster')
    .map(({ name }) => problem('pragma-unused', 'warning', name, template, name.text));
}
