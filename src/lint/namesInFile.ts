/** The topic names of one file: chooses the recogniser, and parses for it if it needs a tree. */
import type { TopicUse } from '../naming/source/code/findNames.ts';
import { isGenerated } from '../naming/source/generated.ts';
import type { Example, Found, Occurrence, Recogniser, Source } from '../naming/source/recogniser.ts';
import { recogniserOf } from '../naming/source/recognisers.ts';
import { moved } from '../naming/source/text/names.ts';
import type { FolderPrograms, SaidByOthers } from './folderPrograms.ts';
import type { Parser } from './grammars.ts';
import type { Sayings } from './hearsay.ts';

const nothing: Found = { names: [] };
const always = (): boolean => true;
const unsaid: SaidByOthers = { questions: [], modules: [] };

/** In UTF-16 units, for kinds of files that have no smaller limit of their own. */
const largestText = 2 * 1024 * 1024;

/** Why a text that may hold names is not looked at. */
export type PassedBy = 'generated' | 'large';

export interface FoundInFile extends Found, Partial<Sayings> {
  readonly uses?: readonly TopicUse[];
  readonly passedBy?: PassedBy;
}

/** The folder that a program is read in. */
export interface Neighbours {
  readonly programs: FolderPrograms;
  /** Undefined where others say nothing of the file: then it names topics only where it says so itself. */
  readonly said: SaidByOthers | undefined;
}

/** `path` is relative to the folder that is looked through; a file of no kind that can hold a name has none. */
export async function namesInFile(
  parser: Parser,
  source: Omit<Source, 'tree'>,
  neighbours?: Neighbours,
): Promise<FoundInFile> {
  const recogniser = recogniserOf(source.path);
  if (recogniser === undefined) return nothing;
  const { grammar, find, gate, language, mayName = always, readsProperties = false } = recogniser;
  const isAskedFor = (readsProperties && source.topicProperties.size > 0) || neighbours?.said !== undefined;
  if (!isAskedFor && !(gate.test(source.text) && mayName(source.text))) return nothing;
  const passedBy = whyPassedBy(recogniser, source.text);
  if (passedBy !== undefined) return { names: [], passedBy };
  if (language !== undefined && neighbours !== undefined) {
    const { programs, said = unsaid } = neighbours;
    return programs.find(source.path, source.text, language, said);
  }
  const found = find(
    grammar === undefined ? source : { ...source, tree: await parser.parse(grammar, source.text) },
  );
  const examples = await Promise.all((found.examples ?? []).map((one) => namesInExample(parser, one)));
  return { ...found, names: [...found.names, ...examples.flat()].sort((a, b) => a.start - b.start) };
}

function whyPassedBy({ grammar, largest = largestText }: Recogniser, text: string): PassedBy | undefined {
  if (text.length > largest) return 'large';
  return grammar !== undefined && isGenerated(text) ? 'generated' : undefined;
}

async function namesInExample(
  parser: Parser,
  { path, text, start: by }: Example,
): Promise<readonly Occurrence[]> {
  const { names } = await namesInFile(parser, { path, text, topicProperties: new Set() });
  return names.map((name) => ({ ...moved(name, by), mention: true }));
}
