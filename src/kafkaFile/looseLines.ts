/** Lines outside of all blocks that were meant to begin one, or to belong to one: nothing of them runs. */

import { readPragma } from './parse.ts';
import { lostPragma, pragmaProblems } from './pragmaProblems.ts';
import { type KafkaFile, type Problem, placed, problem, shifted, shortened, type Text } from './syntax.ts';
import { meantName, plain, readNamedLine } from './typed.ts';
import { consumerProperties, producerProperties } from './vocabulary.ts';

const keywords = ['PRODUCER', 'CONSUMER'] as const;
const properties = [...new Set([...producerProperties, ...consumerProperties])];

/**
 * Notes may stand outside of blocks: a stretch without such a word, or full-width letters, is not looked at
 * closely.
 */
const mayBeMeant = /produc|consum|ducer|sumer|topic|@|[\uff21-\uff5a]/i;

export function looseLines({ text, blocks }: KafkaFile): readonly Problem[] {
  const problems: Problem[] = [];
  let at = 0;
  const look = (end: number): void => {
    const stretch = text.slice(at, end);
    if (mayBeMeant.test(stretch)) {
      for (const found of problemsIn(stretch)) problems.push(shifted(found, at));
    }
  };
  for (const { start, end } of blocks) {
    if (start - at >= keywords[0].length) look(start);
    at = end;
  }
  look(text.length);
  return problems;
}

function problemsIn(stretch: string): readonly Problem[] {
  const problems: Problem[] = [];
  let header: Problem | undefined;
  let isInBlock = false;
  for (const { index, 0: text } of stretch.matchAll(/[^\r\n\uFEFF]+/g)) {
    const line = { text, start: index, end: index + text.length };
    const pragma = readPragma(stretch, line.start, line.end);
    const lost = lostPragma(line);
    if (pragma !== undefined) problems.push(...pragmaProblems([pragma], 'outside'));
    else if (lost !== undefined) problems.push(lost);
    if (text.startsWith('--') || text.trim() === '') continue;
    const meant = meantHeader(line);
    // Prose does not begin so. Any other spelling counts only above a property.
    const isCertain = meant !== undefined && /^[A-Z]{7}/.test(text);
    if (isCertain) problems.push(meant);
    const name = meant === undefined ? readNamedLine(text)?.name : undefined;
    const isProperty = name !== undefined && meantName(name, properties)?.isCertain === true;
    if (isProperty && !isInBlock) {
      const found = header ?? (text.startsWith('topic:') ? outside(line) : undefined);
      if (found !== undefined) problems.push(found);
    }
    isInBlock = isProperty || isCertain;
    header = meant;
  }
  return problems;
}

/** `producer x`, `  PRODUCER`, `### PRODUCER`: the start of a block, but for how it is written. */
export function meantHeader(line: Text): Problem | undefined {
  const match = /^(###)?\W*([a-z]+)/i.exec(plain(line.text.slice(0, 100)));
  const [written, separator, word] = match ?? [];
  const keyword = word === undefined ? undefined : meantName(word, keywords)?.name;
  if (written === undefined || keyword === undefined) return undefined;
  const span = placed({ start: 0, end: written.length }, line.start);
  const template =
    'No block starts here, so it cannot be run: write "{0}" in capital letters at the start of the line.';
  const newText = separator === undefined ? keyword : `###\n${keyword}`;
  const fix = { ...span, newText, title: 'Change to {0}', values: [keyword] };
  return { ...problem('block-keyword', 'error', span, template, keyword), fix };
}

function outside(line: Text): Problem {
  const template = '"{0}" is outside of a block. Write PRODUCER or CONSUMER above it.';
  const fix = {
    start: line.start,
    end: line.start,
    newText: 'PRODUCER\n',
    title: 'Insert PRODUCER above',
    values: [],
  };
  return { ...problem('block-keyword', 'warning', line, template, shortened(line.text.trim())), fix };
}
