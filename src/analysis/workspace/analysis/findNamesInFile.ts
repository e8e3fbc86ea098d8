/**
 * Finds the topic names in a single file, without cross-file analysis. It selects the recogniser for the file
 * type, and parses the text if the recogniser needs a syntax tree.
 */
import type { ProgramFindings } from '../../scan/code/findNames.ts';
import { isGenerated } from '../../scan/generated.ts';
import type { Recogniser } from '../../scan/recogniser.ts';
import type { RecogniserInput } from '../../scan/recogniserInput.ts';
import type { CodeExample, NameOccurrence, RecogniserResult } from '../../scan/recogniserResult.ts';
import { findRecogniser } from '../../scan/recognisers.ts';
import { shiftOccurrence } from '../../scan/text/names.ts';
import type { Parser } from './grammars.ts';

/** The default limit in UTF-16 code units. Some file types have a smaller one. */
const maxTextLength = 2 * 1024 * 1024;

/** The reason why a text is skipped, although it may contain topic names. */
export type TextSkipReason = 'generated' | 'large';

export interface FileFindings
  extends RecogniserResult,
    Partial<Omit<ProgramFindings, keyof RecogniserResult>> {
  readonly skipReason?: TextSkipReason | undefined;
}

/**
 * Returns the names in the file and in its code examples. `source.path` is relative to the scanned folder.
 */
export async function findNamesInFile(
  parser: Parser,
  source: Omit<RecogniserInput, 'tree'>,
): Promise<FileFindings> {
  const recogniser = findRecogniser(source.path);
  if (recogniser === undefined) return { names: [] };
  const { grammar, find, readsProperties = false } = recogniser;
  const maySetProperties = readsProperties && source.topicProperties.size > 0;
  if (!maySetProperties && !mayNameTopics(recogniser, source.text)) return { names: [] };
  const skipReason = getSkipReason(recogniser, source.text);
  if (skipReason !== undefined) return { names: [], skipReason };
  const result = find(
    grammar === undefined ? source : { ...source, tree: await parser.parse(grammar, source.text) },
  );
  const examples = await Promise.all(
    (result.examples ?? []).map((example) => findNamesInExample(parser, example)),
  );
  return { ...result, names: [...result.names, ...examples.flat()].sort((a, b) => a.start - b.start) };
}

/**
 * A cheap prefilter. If it returns false, the text alone does not reveal any topic. A name in the text can
 * still turn out to be a topic, if another file uses it as one.
 */
export function mayNameTopics({ prefilter, mayContainNames }: Recogniser, text: string): boolean {
  return prefilter.test(text) && (mayContainNames?.(text) ?? true);
}

export function getSkipReason(
  { grammar, maxLength = maxTextLength }: Recogniser,
  text: string,
): TextSkipReason | undefined {
  if (text.length > maxLength) return 'large';
  return grammar !== undefined && isGenerated(text) ? 'generated' : undefined;
}

async function findNamesInExample(
  parser: Parser,
  { path, text, start: offset }: CodeExample,
): Promise<readonly NameOccurrence[]> {
  const { names } = await findNamesInFile(parser, { path, text, topicProperties: new Set() });
  return names.map((name) => ({ ...shiftOccurrence(name, offset), mention: true }));
}
