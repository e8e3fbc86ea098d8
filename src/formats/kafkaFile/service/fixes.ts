/**
 * Computes the quick fixes for a problem, with the preferred one first. Most problems already contain their
 * fix. For the other problems, the fix is computed from the surrounding text.
 */

import { findSimilarName } from '../../../base/text/findSimilarName.ts';
import { type KafkaFile, type KafkaFileProblem, type QuickFix, replacementFix } from '../syntax.ts';
import type { TemplateFunctions } from '../template.ts';
import { getCompletions } from './complete.ts';
import { getCursorContext } from './cursorContext.ts';

export function getQuickFixes(
  file: KafkaFile,
  problem: KafkaFileProblem,
  functions?: TemplateFunctions,
): readonly QuickFix[] {
  return [problem.fix ?? fixInContext(file, problem, functions), problem.keepFix].filter(
    (fix) => fix !== undefined,
  );
}

function fixInContext(
  file: KafkaFile,
  { code, start, end }: KafkaFileProblem,
  functions?: TemplateFunctions,
): QuickFix | undefined {
  const context = getCursorContext(file, file.text.startsWith('{{', start) ? start + 2 : start);
  const { kind, line, part } = context;
  if (code === 'topic-missing' && kind === 'keyword') {
    return { start: line.end, end: line.end, newText: '\ntopic: ', title: 'Add "{0}"', values: ['topic:'] };
  }
  if (kind !== 'template' && code !== 'format' && code !== 'encoding') return undefined;
  // Look for a similar name among the completions at this position.
  const span = kind === 'template' ? part : { start, end };
  const typed = file.text.slice(span.start, span.end);
  const intended = findSimilarName(
    typed,
    getCompletions(context, { functions }).map(({ label }) => label),
  )?.name;
  return intended === undefined || intended === typed ? undefined : replacementFix(span, intended);
}
