/**
 * Pragmas that have no effect because of how or where they are written. A guard, an expectation or a step
 * that is lost so is an error: the block would run on the wrong cluster, or a test would pass without its
 * check.
 */
import { changeTo, type Pragma, type Problem, problem, type Text } from './syntax.ts';
import { meantName, plain } from './typed.ts';
import { type Place, pragmas } from './vocabulary.ts';

const names = pragmas.map(({ name }) => name);
const essential = /^(?:cluster|expect|do$)/;

const misplaced: Readonly<Record<Place, string>> = {
  producer: '"@{0}" has no effect here. Move it into a PRODUCER block, above the value.',
  consumer: '"@{0}" has no effect here. Move it into a CONSUMER block.',
  outside: '"@{0}" has no effect here. Move it between blocks, below a ### line.',
};

export function pragmaProblems(written: readonly Pragma[], place: Place): readonly Problem[] {
  return written.flatMap(({ name }) => {
    const places = pragmas.find((word) => word.name === name.text)?.places;
    if (places === undefined) return unknown(name);
    if (places.includes(place)) return [];
    const severity = essential.test(name.text) ? 'error' : 'warning';
    return problem('pragma', severity, name, misplaced[places[0] ?? place], name.text);
  });
}

/** `# @cluster: prod`, `@expect-none`, or blanks before `--`. With a second `--`, it is commented out. */
export function lostPragma({ text, start }: Text): Problem | undefined {
  if (!text.includes('@')) return undefined;
  const [, lead, name = ''] = /^([\s#/-]*@\s*)([\w-]+)/.exec(plain(text.slice(0, 100))) ?? [];
  const meant = meantPragma(name);
  if (lead === undefined || meant === undefined || /^--\s*(?:@[a-z]|--\s*@)/i.test(text)) return undefined;
  const span = { start, end: start + lead.length + name.length };
  const template = '"@{0}" has no effect here. Write "-- @{0}" at the start of the line.';
  const severity = essential.test(meant) ? 'error' : 'warning';
  return { ...problem('pragma', severity, span, template, meant), fix: changeTo(span, `-- @${meant}`) };
}

/** `-- @author Kim` is near to none, and stays a comment. */
function unknown(name: Text): Problem {
  const meant = meantPragma(name.text);
  if (meant === undefined) {
    return problem(
      'pragma',
      'warning',
      name,
      'Unknown pragma "@{0}". The line is read as a comment.',
      name.text,
    );
  }
  const template = 'Unknown pragma "@{0}". Did you mean "@{1}"?';
  return { ...problem('pragma', 'error', name, template, name.text, meant), fix: changeTo(name, meant) };
}

export function meantPragma(written: string): string | undefined {
  const beginsAlike = (name: string): boolean =>
    /^(?:cluster|expect)$/.test(name) && written.toLowerCase().startsWith(name.slice(0, 5));
  return meantName(written, names)?.name ?? names.find(beginsAlike);
}
