/** Reports lines outside of blocks that look like a block header or part of a block. Such lines never run. */

import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { readPragma } from './parse.ts';
import { checkMalformedPragma, pragmaProblems } from './pragmaProblems.ts';
import {
  createProblem,
  type KafkaFile,
  type KafkaFileProblem,
  shiftProblem,
  shiftSpan,
  type TextSpan,
  truncateText,
} from './syntax.ts';
import { normalizeLookalikes, readNamedLine } from './typos.ts';
import { consumerProperties, producerProperties } from './vocabulary.ts';

const keywords = ['PRODUCER', 'CONSUMER'] as const;
const properties = [...new Set([...producerProperties, ...consumerProperties])];

/**
 * Free text is allowed between blocks. That text is only checked if it matches this pattern, which finds
 * parts of keywords, `@` and full-width letters.
 */
const suspiciousText = /produc|consum|ducer|sumer|topic|@|[\uff21-\uff5a]/i;

export function orphanLineProblems({ text, blocks }: KafkaFile): readonly KafkaFileProblem[] {
  const problems: KafkaFileProblem[] = [];
  let at = 0;
  const checkGap = (end: number): void => {
    const gap = text.slice(at, end);
    if (suspiciousText.test(gap)) {
      for (const gapProblem of gapProblems(gap)) problems.push(shiftProblem(gapProblem, at));
    }
  };
  for (const { start, end } of blocks) {
    if (start - at >= keywords[0].length) checkGap(start);
    at = end;
  }
  checkGap(text.length);
  return problems;
}

function gapProblems(gap: string): readonly KafkaFileProblem[] {
  const problems: KafkaFileProblem[] = [];
  let previousHeaderProblem: KafkaFileProblem | undefined;
  let isInBlock = false;
  for (const { index, 0: text } of gap.matchAll(/[^\r\n\uFEFF]+/g)) {
    const line = { text, start: index, end: index + text.length };
    const pragma = readPragma(gap, line.start, line.end);
    const malformed = checkMalformedPragma(line);
    if (pragma !== undefined) problems.push(...pragmaProblems([pragma], 'outside'));
    else if (malformed !== undefined) problems.push(malformed);
    if (text.startsWith('--') || text.trim() === '') continue;
    const mistypedHeader = checkMistypedHeader(line);
    // A line that starts with seven capital letters is not prose, so it is always reported. Other mistyped
    // headers are only reported if a property follows.
    const isClearlyHeader = mistypedHeader !== undefined && /^[A-Z]{7}/.test(text);
    if (isClearlyHeader) problems.push(mistypedHeader);
    const name = mistypedHeader === undefined ? readNamedLine(text)?.name : undefined;
    const isProperty = name !== undefined && findSimilarName(name, properties)?.isCertain === true;
    if (isProperty && !isInBlock) {
      const missingHeader =
        previousHeaderProblem ?? (text.startsWith('topic:') ? outsideBlockProblem(line) : undefined);
      if (missingHeader !== undefined) problems.push(missingHeader);
    }
    isInBlock = isProperty || isClearlyHeader;
    previousHeaderProblem = mistypedHeader;
  }
  return problems;
}

/** Reports a mistyped block header, such as `producer x`, `  PRODUCER` or `### PRODUCER`. */
export function checkMistypedHeader(line: TextSpan): KafkaFileProblem | undefined {
  const match = /^(###)?\W*([a-z]+)/i.exec(normalizeLookalikes(line.text.slice(0, 100)));
  const [matched, separator, word] = match ?? [];
  const keyword = word === undefined ? undefined : findSimilarName(word, keywords)?.name;
  if (matched === undefined || keyword === undefined) return undefined;
  const span = shiftSpan({ start: 0, end: matched.length }, line.start);
  const template =
    'No block starts here, so it cannot be run: write "{0}" in capital letters at the start of the line.';
  const newText = separator === undefined ? keyword : `###\n${keyword}`;
  const fix = { ...span, newText, title: 'Change to {0}', values: [keyword] };
  return { ...createProblem('block-keyword', 'error', span, template, keyword), fix };
}

function outsideBlockProblem(line: TextSpan): KafkaFileProblem {
  const template = '"{0}" is outside of a block. Write PRODUCER or CONSUMER above it.';
  const fix = {
    start: line.start,
    end: line.start,
    newText: 'PRODUCER\n',
    title: 'Insert PRODUCER above',
    values: [],
  };
  return {
    ...createProblem('block-keyword', 'warning', line, template, truncateText(line.text.trim())),
    fix,
  };
}
