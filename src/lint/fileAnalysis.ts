/** Analyses one file in its context, and converts the offsets of the result to lines and columns. */
import { LineIndex } from '../base/lineIndex.ts';
import type { ParsedFile, Project } from '../scan/code/crossFileResolver.ts';
import type { TopicUse } from '../scan/code/findings.ts';
import { type FileContext, type FileExports, findNames } from '../scan/code/findNames.ts';
import type { Dialect } from '../scan/code/rules.ts';
import { WorkBudget } from '../scan/code/workBudget.ts';
import { GrammarNotLoaded, type Grammars } from './grammars.ts';
import type { FileFindings, TextSkipReason } from './namesInFile.ts';
import { type LocatedName, locateNames } from './placedName.ts';
import { findTopicSettings, type TopicSetting, withSettingKeys } from './topicSettings.ts';

/** A use whose topic may still have to be looked up in the configuration. */
export interface UnresolvedUse extends Omit<TopicUse, 'at'> {
  readonly path: string;
  /** Starts at 0. */
  readonly line: number;
  /** The name is written in configuration or in a script. */
  readonly isConfiguration?: true;
}

/** Plain data, which the scan cache stores on disk. */
export interface FileAnalysis extends FileExports {
  readonly names: readonly LocatedName[];
  readonly uses: readonly UnresolvedUse[];
  readonly settings: readonly TopicSetting[];
  readonly topicProperties: readonly string[];
  readonly dependencies: readonly string[];
  readonly passedBy: TextSkipReason | undefined;
  readonly isIncomplete: boolean;
}

/** Also returns the steps that the analysis took. */
export async function analyseProgram(
  { view, program }: ParsedFile,
  dialect: Dialect,
  context: FileContext,
  {
    project,
    grammars,
    maxSteps,
  }: { readonly project: Project; readonly grammars: Grammars; readonly maxSteps: number },
): Promise<FileFindings & { readonly steps: number }> {
  for (;;) {
    const budget = new WorkBudget(maxSteps);
    try {
      return { ...findNames(program, dialect, { ...context, view, project, budget }), steps: budget.steps };
    } catch (error) {
      // The analysis is synchronous, and loading is not. This repeats at most once for each grammar.
      if (!(error instanceof GrammarNotLoaded)) throw error;
      await grammars.load(error.grammar);
    }
  }
}

export function toFileAnalysis(path: string, text: string, result: FileFindings): FileAnalysis {
  const {
    names,
    uses,
    topicProperties = [],
    dependencies = [],
    elsewhere = [],
    sinks = [],
    shared = [],
  } = result;
  const lines = new LineIndex(text);
  const locatedNames = locateNames(text, names);
  const nonMentions = names.filter(({ mention }) => mention !== true);
  // The clone releases the text, which its substrings would otherwise keep in memory.
  return structuredClone({
    names: topicProperties.length === 0 ? locatedNames : withSettingKeys(text, locatedNames),
    uses:
      uses?.map(({ at, ...use }): UnresolvedUse => ({ ...use, path, line: lines.lineAt(at) })) ??
      nonMentions.map(
        ({ name, start, role }): UnresolvedUse => ({
          name,
          role,
          path,
          line: lines.lineAt(start),
          isConfiguration: true,
        }),
      ),
    settings: uses === undefined ? findTopicSettings(path, text, nonMentions) : [],
    topicProperties,
    dependencies,
    elsewhere,
    sinks,
    shared,
    passedBy: result.skipReason,
    isIncomplete: result.isIncomplete === true,
  });
}
