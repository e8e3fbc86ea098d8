/** Analyses one file in its context, and converts the offsets of the result to lines and columns. */

import { LineIndex } from '../../../base/text/lineIndex.ts';
import type { TopicDeclaration } from '../../scan/code/declared/findTopicDeclarations.ts';
import type { TopicUse } from '../../scan/code/findingsCollector.ts';
import { type FileContext, type FileExports, findNames } from '../../scan/code/findNames.ts';
import type { ParsedFile, Project } from '../../scan/code/resolve/project.ts';
import type { LanguageRules } from '../../scan/code/rules.ts';
import { WorkBudget } from '../../scan/code/workBudget.ts';
import type { SourceLine } from '../model/fact.ts';
import type { FileFindings, TextSkipReason } from './findNamesInFile.ts';
import { findTopicSettings, type TopicSetting, withSettingKeys } from './findTopicSettings.ts';
import { GrammarNotLoaded, type Grammars } from './grammars.ts';
import { type LocatedName, locateNames } from './locatedName.ts';

/** A use of a topic. The topic name may still have to be looked up in the configuration files. */
export interface UnresolvedUse extends Omit<TopicUse, 'offset'> {
  readonly path: string;
  /** The zero-based line. */
  readonly line: number;
  /** True if the name is in a configuration file or a script. */
  readonly isConfiguration?: true;
}

export type LocatedDeclaration = Omit<TopicDeclaration, 'offset'> & SourceLine;

/** The result for one file. It must be plain data, because the scan cache stores it on disk. */
export interface FileAnalysis extends FileExports {
  readonly names: readonly LocatedName[];
  readonly uses: readonly UnresolvedUse[];
  readonly settings: readonly TopicSetting[];
  readonly declarations: readonly LocatedDeclaration[];
  readonly topicProperties: readonly string[];
  readonly dependencies: readonly string[];
  readonly skipReason: TextSkipReason | undefined;
  readonly isIncomplete: boolean;
  readonly ids: FileFindings['ids'];
}

/** Finds the names in a parsed program, and counts the steps of the analysis. */
export async function analyseProgram(
  { importContext, program }: ParsedFile,
  language: LanguageRules,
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
      return {
        ...findNames(program, language, { ...context, importContext, project, budget }),
        steps: budget.steps,
      };
    } catch (error) {
      // The analysis is synchronous, so load the missing grammar and retry. This happens at most once per
      // grammar.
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
    externalLiterals = [],
    sinks = [],
    sinkLinks = [],
    contradictedSinks = [],
    projectWideModules = [],
  } = result;
  const lines = new LineIndex(text);
  const locatedNames = locateNames(text, names);
  const nonMentions = names.filter(({ mention }) => mention !== true);
  // Substrings keep the whole source text in memory. Cloning them releases it.
  return structuredClone({
    names: topicProperties.length === 0 ? locatedNames : withSettingKeys(text, locatedNames),
    uses:
      uses?.map(({ offset, ...use }): UnresolvedUse => ({ ...use, path, line: lines.lineAt(offset) })) ??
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
    externalLiterals,
    sinks,
    sinkLinks,
    contradictedSinks,
    projectWideModules,
    ids: result.ids,
    declarations: (result.declarations ?? []).map(({ offset, ...topic }) => ({
      ...topic,
      path,
      line: lines.lineAt(offset),
    })),
    skipReason: result.skipReason,
    isIncomplete: result.isIncomplete === true,
  });
}
