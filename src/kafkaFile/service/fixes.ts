/**
 * The edits that repair a problem, the preferred one first. Most problems bring their own; the others need
 * the text around them.
 */
import { changeTo, type Fix, type KafkaFile, type Problem } from '../syntax.ts';
import type { TemplateFunctions } from '../template.ts';
import { meantName } from '../typed.ts';
import { complete } from './complete.ts';
import { contextAt } from './context.ts';

export function fixes(file: KafkaFile, found: Problem, functions?: TemplateFunctions): readonly Fix[] {
  return [found.fix ?? fixInContext(file, found, functions), found.keep].filter((fix) => fix !== undefined);
}

function fixInContext(
  file: KafkaFile,
  { code, start, end }: Problem,
  functions?: TemplateFunctions,
): Fix | undefined {
  const context = contextAt(file, file.text.startsWith('{{', start) ? start + 2 : start);
  const { kind, line, part } = context;
  if (code === 'topic-missing' && kind === 'keyword') {
    return { start: line.end, end: line.end, newText: '\ntopic: ', title: 'Add "{0}"', values: ['topic:'] };
  }
  if (kind !== 'template' && code !== 'format' && code !== 'encoding') return undefined;
  // What is misspelt is near to something that completion offers there.
  const span = kind === 'template' ? part : { start, end };
  const written = file.text.slice(span.start, span.end);
  const meant = meantName(
    written,
    complete(context, { functions }).map(({ label }) => label),
  )?.name;
  return meant === undefined || meant === written ? undefined : changeTo(span, meant);
}
