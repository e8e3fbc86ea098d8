/** Joins the analyses of a folder's files with its modules and settings. */

import { posix } from 'node:path';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import type { TextEncoding } from '../../../base/text/textEncoding.ts';
import { isOwnConfiguration } from '../../scan/text/settingRoles.ts';
import type { FileAnalysis } from '../analysis/fileAnalysis.ts';
import type { FolderAnalysis } from '../analysis/folderAnalysis.ts';
import { FolderSettings, readPropertySources } from '../analysis/folderSettings.ts';
import type { Grammars } from '../analysis/grammars.ts';
import type { LocatedName, LocatedUse } from '../analysis/locatedName.ts';
import type { NameOrigins } from '../analysis/nameOrigins.ts';
import type { SourceFile } from '../analysis/sourceFile.ts';
import type { Corrections } from '../files/readCorrections.ts';
import type { DeclaredTopic } from '../model/declaredTopic.ts';
import type { Service } from '../model/service.ts';
import type { BuildFiles } from '../modules/buildFiles.ts';
import type { ModuleGraph } from '../modules/moduleGraph.ts';
import { readModules } from '../modules/readModules.ts';
import type { ParsedSettings } from '../settings/settingsFiles.ts';
import { addMainClasses } from './addMainClasses.ts';
import { ConfiguredTopics } from './configuredTopics.ts';
import { Corrector } from './corrector.ts';
import { expandDestinations } from './expandDestinations.ts';
import { FolderLinker } from './folderLinker.ts';
import { IdLinker } from './idLinker.ts';
import { linkDeclaredTopics } from './linkDeclaredTopics.ts';
import { ProfileFilter } from './profileFilter.ts';
import { ServiceAssigner } from './serviceAssigner.ts';
import { UnusedSettings } from './unusedSettings.ts';

export interface FileNames {
  /** The path relative to the folder, with forward slashes. */
  readonly path: string;
  readonly names: readonly LocatedName[];
  /** Set if the file is not Unicode. An editor may use another encoding, which changes the columns. */
  readonly encoding?: TextEncoding;
}

export interface LinkedFacts {
  /** The files that contain names, ordered by folder. */
  readonly files: readonly FileNames[];
  /** The uses of topics. The name of a topic may be declared in a different file than its use. */
  readonly uses: readonly LocatedUse[];
  /** The service of each folder that contains names. A shared library maps to its own folder. */
  readonly folderServices: readonly (readonly [folder: string, service: string])[];
  /** The services that use or name a topic, and those that the user has declared. */
  readonly services: readonly Service[];
  readonly declaredTopics: readonly DeclaredTopic[];
  /** The names and uses before `Corrector`. Undefined if the user has stated and denied nothing. */
  readonly uncorrected?: Pick<LinkedFacts, 'files' | 'uses'> | undefined;
}

export interface LinkedFolder {
  readonly modules: ModuleGraph;
  readonly facts: LinkedFacts;
  readonly settings: FolderSettings;
  readonly fileLinker: FileLinker;
  readonly profiles: ProfileFilter;
}

/** Links one analysis, which can be that of an unsaved text, with the rest of the folder. */
export interface FileLinker {
  linkNames(
    path: string,
    names: readonly LocatedName[],
    labelledNames: readonly LocatedName[],
    text?: string,
  ): readonly LocatedName[];
  /** @param text the text in an editor, which replaces the saved one */
  linkUses(path: string, analysis: FileAnalysis, text?: string): readonly LocatedUse[];
}

interface AnalysedFolder {
  readonly root: string;
  readonly files: readonly SourceFile[];
  readonly build: BuildFiles;
  readonly analysis: FolderAnalysis;
  readonly connectorRules: NameOrigins['connectorRules'];
  readonly grammars: Grammars;
  readonly parsedSettings: ParsedSettings;
  readonly corrections: Corrections;
}

export async function linkFolder(folder: AnalysedFolder): Promise<LinkedFolder> {
  const { root, files, build, grammars, corrections, analysis } = folder;
  const modules = readModules(
    build,
    files,
    [...analysis.results.values()].flatMap(({ uses }) => uses),
  );
  await readPropertySources(files, grammars);
  const settings = new FolderSettings(root, files, modules, folder.parsedSettings, corrections.services);
  const candidates = files.filter(
    (file) => analysis.results.has(file) || file.record.labelledNames.length > 0,
  );
  const profiles = new ProfileFilter(settings, grammars);
  await profiles.prepare(candidates);
  const results = new Map(
    [...analysis.results].map(([file, result]) => [file, profiles.filterAnalysis(file.path, result)]),
  );
  const { linker, ids, assigner } = await createLinkers(folder, results, settings);
  const foundUses = candidates.flatMap((file) => {
    const result = results.get(file);
    return result === undefined ? [] : linker.linkUses(file.path, result);
  });
  const corrector = new Corrector(corrections, modules, foundUses);
  const linkActiveNames: FileLinker['linkNames'] = (path, names, labelledNames, text) => {
    const linked = linker.linkNames(path, names, labelledNames);
    const isActive = profiles.getFilter(path, text);
    return isActive === undefined ? linked : linked.filter(isActive);
  };
  const fileLinker: FileLinker = {
    linkNames: (path, names, labelledNames, text) =>
      corrector.correctNames(path, linkActiveNames(path, names, labelledNames, text)),
    linkUses: (path, result, text) =>
      corrector.correctFileUses(
        path,
        linker.linkUses(path, profiles.filterAnalysis(path, result, text), text),
      ),
  };
  const declaredTopics = linkDeclaredTopics(
    [...results.values()],
    foundUses,
    assigner.assign,
    settings.getSettings,
  );
  const linkFiles = (linkNames: FileLinker['linkNames']): readonly FileNames[] =>
    candidates.flatMap((file) => linkFileNames(file, results.get(file), linkNames) ?? []);
  const isCorrected = corrections.services.length + corrections.denials.length > 0;
  const facts: LinkedFacts = {
    files: linkFiles(fileLinker.linkNames),
    uses: corrector.uses,
    folderServices: candidates.map(({ path }) => [posix.dirname(path), corrector.findOwner(path)]),
    services: addMainClasses(corrector.listServices(ids), modules, files),
    declaredTopics: corrector.correctDeclarations(declaredTopics),
    uncorrected: isCorrected ? { files: linkFiles(linkActiveNames), uses: foundUses } : undefined,
  };
  return { facts, modules, settings, fileLinker, profiles };
}

/** Creates the linkers whose results `Corrector` receives. */
async function createLinkers(
  { root, files, build, connectorRules, grammars, analysis: { binders } }: AnalysedFolder,
  results: ReadonlyMap<SourceFile, FileAnalysis>,
  settings: FolderSettings,
): Promise<{ readonly linker: FileLinker; readonly ids: IdLinker; readonly assigner: ServiceAssigner }> {
  const analyses = [...results.values()];
  const unresolvedUses = analyses.flatMap(({ uses }) => uses);
  const { modules, getSettings } = settings;
  const configured = new ConfiguredTopics(analyses, modules, settings, binders);
  const listeners = unresolvedUses.filter(({ role, path }) => role === 'reads' && !isTestPath(path));
  const assigner = new ServiceAssigner({ modules, build, files, listeners, grammars, getSettings });
  const declarations = analyses.flatMap((analysis) => analysis.declarations);
  for (const source of [...unresolvedUses, ...declarations]) await assigner.prepare(source);
  const topics = new FolderLinker({
    analyses,
    modules,
    connectorRules,
    assignServices: assigner.assign,
    projects: build.projects,
    configured,
    unused: new UnusedSettings(analyses, files, modules, getSettings),
  });
  const ids = new IdLinker({ root, build, files, results, modules, getSettings });
  const expand = (path: string, analysis: FileAnalysis, text: string | undefined): FileAnalysis => {
    if (!isOwnConfiguration(path) || !binders.hasOnlyKafkaConnector(path)) return analysis;
    const own = text === undefined ? getSettings(modules.findOwner(path)) : settings.readWithText(path, text);
    return expandDestinations(path, analysis, own);
  };
  const linker: FileLinker = {
    linkNames: topics.linkNames.bind(topics),
    linkUses: (path, analysis, text) => {
      const expanded = expand(path, analysis, text);
      const assign = text === undefined ? assigner.assign : assigner.forText(path, text);
      return ids.linkUses(topics.linkUses(expanded.uses, assign), expanded);
    },
  };
  return { linker, ids, assigner };
}

function linkFileNames(
  { path, record: { labelledNames, encoding } }: SourceFile,
  analysis: FileAnalysis | undefined,
  linkNames: FileLinker['linkNames'],
): FileNames | undefined {
  const names = linkNames(path, analysis?.names ?? [], labelledNames);
  if (names.length === 0) return undefined;
  return encoding === undefined ? { path, names } : { path, names, encoding };
}
