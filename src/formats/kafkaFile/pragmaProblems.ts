/**
 * Reports pragmas that have no effect because they are mistyped or misplaced. For `@cluster`, `@expect` and
 * `@do`, the problem is an error, because the block could run on the wrong cluster or a test could pass
 * without its check.
 */

import { findSimilarName } from '../../base/text/findSimilarName.ts';
import {
  createProblem,
  type KafkaFileProblem,
  type Pragma,
  replacementFix,
  type TextSpan,
} from './syntax.ts';
import { normalizeLookalikes } from './typos.ts';
import { pragmaTerms, type SyntaxLocation } from './vocabulary.ts';

const pragmaNames = pragmaTerms.map(({ name }) => name);
const criticalPragmas = /^(?:cluster|expect|do$)/;

const misplacedPragmaMessages: Readonly<Record<SyntaxLocation, string>> = {
  producer: '"@{0}" has no effect here. Move it into a PRODUCER block, above the value.',
  consumer: '"@{0}" has no effect here. Move it into a CONSUMER block.',
  outside: '"@{0}" has no effect here. Move it between blocks, below a ### line.',
};

export function pragmaProblems(
  parsedPragmas: readonly Pragma[],
  location: SyntaxLocation,
): readonly KafkaFileProblem[] {
  return parsedPragmas.flatMap(({ name }) => {
    const locations = pragmaTerms.find((term) => term.name === name.text)?.locations;
    if (locations === undefined) return unknownPragmaProblem(name);
    if (locations.includes(location)) return [];
    const severity = criticalPragmas.test(name.text) ? 'error' : 'warning';
    return createProblem(
      'pragma',
      severity,
      name,
      misplacedPragmaMessages[locations[0] ?? location],
      name.text,
    );
  });
}

/**
 * Reports lines such as `# @cluster: prod` and `@expect-none`, and pragmas with whitespace before `--`. A
 * line that starts with `-- -- @` is not reported, because that is how users comment out a pragma.
 */
export function checkMalformedPragma({ text, start }: TextSpan): KafkaFileProblem | undefined {
  if (!text.includes('@')) return undefined;
  const [, prefix, name = ''] = /^([\s#/-]*@\s*)([\w-]+)/.exec(normalizeLookalikes(text.slice(0, 100))) ?? [];
  const intended = guessPragmaName(name);
  if (prefix === undefined || intended === undefined || /^--\s*(?:@[a-z]|--\s*@)/i.test(text))
    return undefined;
  const span = { start, end: start + prefix.length + name.length };
  const template = '"@{0}" has no effect here. Write "-- @{0}" at the start of the line.';
  const severity = criticalPragmas.test(intended) ? 'error' : 'warning';
  return {
    ...createProblem('pragma', severity, span, template, intended),
    fix: replacementFix(span, `-- @${intended}`),
  };
}

/**
 * Reports an unknown pragma. If it resembles no known one, like `-- @author Kim`, it is only a warning and
 * the line remains a comment.
 */
function unknownPragmaProblem(name: TextSpan): KafkaFileProblem {
  const intended = guessPragmaName(name.text);
  if (intended === undefined) {
    return createProblem(
      'pragma-unknown',
      'warning',
      name,
      'Unknown pragma "@{0}". The line is read as a comment.',
      name.text,
    );
  }
  const template = 'Unknown pragma "@{0}". Did you mean "@{1}"?';
  return {
    ...createProblem('pragma', 'error', name, template, name.text, intended),
    fix: replacementFix(name, intended),
  };
}

export function guessPragmaName(input: string): string | undefined {
  const hasSamePrefix = (name: string): boolean =>
    /^(?:cluster|expect)$/.test(name) && input.toLowerCase().startsWith(name.slice(0, 5));
  return findSimilarName(input, pragmaNames)?.name ?? pragmaNames.find(hasSamePrefix);
}
