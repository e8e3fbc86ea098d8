/**
 * Decides whether a Spring listener rejects a type ID. It names a cause, so every doubt gives no result. It
 * therefore also considers the settings and compiled classes that Git ignores.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { listFolder } from '../../../base/files/listFiles.ts';
import { isTestPath } from '../../../base/files/projectPaths.ts';
import {
  getPackageName,
  isTrustedType,
  type TypeSettings,
} from '../../../base/settings/springTypeSettings.ts';
import { ClassIndex } from '../../scan/payload/jvm/classIndex.ts';
import {
  configuresConsumer,
  consumerSetupPattern,
  hasOnlyDefaultListeners,
} from '../../scan/payload/jvm/defaultConsumer.ts';
import { getBinaryName, type JvmClass, listClasses } from '../../scan/payload/jvm/jvmClass.ts';
import type { TypeIdQuery, TypeIdRejection } from '../model/typeIdCheck.ts';
import { mayDependOn } from '../modules/mayDependOn.ts';
import { readServiceSettings } from '../settings/readServiceSettings.ts';
import { readTypeSettings } from '../settings/readTypeSettings.ts';
import { getBaseName, joinPath, SettingsFiles } from '../settings/settingsFiles.ts';
import type { FolderSettings } from './folderSettings.ts';
import type { Grammars } from './grammars.ts';
import { readSources, type ScannedFiles } from './payloadWorkspace.ts';

type Scan = ScannedFiles & { readonly settings: FolderSettings };

const maxSources = 5_000;
/** The output folders of Maven and Gradle. They also contain generated classes. */
const classFolders = ['target/classes', 'build/classes/java/main', 'build/classes/kotlin/main'];
const settingsFolders = ['..', '.', 'config', 'src/main/resources', 'src/main/resources/config'];
const environmentName = /^\.env|\.env$|compose.*\.ya?ml$|^Dockerfile/;
const overridePattern = /spring[._]json[._]|consumer[._](?:properties[._])?value[._-]?deserializer/i;

export async function checkTypeId(
  query: TypeIdQuery,
  scan: Scan,
  grammars: Grammars,
): Promise<TypeIdRejection | undefined> {
  const { root, serviceFolder, typeId } = query;
  const { modules } = scan.settings;
  const settings = readLocalTypeSettings(query, scan.settings);
  if (settings === undefined || settings.mappings.has(typeId)) return undefined;
  const hasHeader = typeId !== '';
  if (!hasHeader && settings.defaultTypes.length > 0) return undefined;
  const classpath = [serviceFolder, ...modules.listLibraries(serviceFolder)];
  const isOwn = (path: string) => classpath.includes(modules.findModule(path)) && !isTestPath(path);
  const sources = scan.files.filter(({ family, path }) => family === 'jvm' && isOwn(path));
  if (sources.length > maxSources) return undefined;
  const setupFiles = sources.filter((file) => consumerSetupPattern.test(file.readText()));
  const classes = await readSources(scan, grammars, (workspace) => {
    const index = new ClassIndex(workspace, query.path);
    const listener = index.readFile(query.path);
    if (listener === undefined || !hasOnlyDefaultListeners(listener)) return undefined;
    const setups = setupFiles.map(({ path }) => index.readFile(path));
    if (setups.some((file) => file === undefined || configuresConsumer(file))) return undefined;
    const found = hasHeader ? findSameNameClasses(typeId, index) : [];
    return workspace.isExhausted ? undefined : found;
  });
  if (classes === undefined) return undefined;
  if (!hasHeader) return { localClass: undefined, reason: 'missing' };

  const ownNames = classes.filter(({ file }) => isOwn(file.path)).map(getBinaryName);
  const hasClass =
    ownNames.includes(typeId) || classpath.some((folder) => isCompiled(typeId, join(root, folder)));
  const onlyMatch = ownNames.length === 1 ? ownNames[0] : undefined;
  const localClass = hasClass ? typeId : onlyMatch;
  if (!isTrustedType(typeId, settings)) return { localClass, reason: 'untrusted' };
  if (hasClass) return undefined;
  // An ID without a package is a token of the producer's mapping.
  if (getPackageName(typeId) === '') return { localClass, reason: 'missing' };
  const file = classes.find((declared) => getBinaryName(declared) === typeId)?.file;
  if (file === undefined) return undefined;
  const owner = join(root, modules.findModule(file.path));
  const mayHaveClass = classpath.some((folder) => mayDependOn(join(root, folder), owner, file.packageName));
  return mayHaveClass ? undefined : { localClass, reason: 'missing' };
}

function readLocalTypeSettings(
  { root, serviceFolder }: TypeIdQuery,
  { files, modules, profiles }: FolderSettings,
): TypeSettings | undefined {
  const localPaths = settingsFolders.flatMap((folder) =>
    listFolder(join(root, serviceFolder, folder)).map(({ name }) => joinPath(serviceFolder, folder, name)),
  );
  const environments = [
    ...files.composePaths,
    ...localPaths.filter((path) => environmentName.test(getBaseName(path))),
  ];
  if (environments.some((path) => overridePattern.test(files.readText(path)))) return undefined;
  const allFiles = new SettingsFiles([...new Set([...files.paths, ...localPaths])], files.readText);
  const libraries = modules.listLibraries(serviceFolder);
  return readTypeSettings(
    readServiceSettings(allFiles, serviceFolder, libraries, [], profiles.get(serviceFolder)),
  );
}

/** Searches all modules and packages. The name of a nested class is `Outer$Inner`. */
function findSameNameClasses(typeId: string, index: ClassIndex): readonly JvmClass[] {
  const name = typeId.slice(typeId.lastIndexOf('.') + 1);
  const outerName = /^\w*/.exec(name)?.[0] ?? '';
  return index
    .findFiles(outerName, new RegExp(`\\b(?:class|interface|enum|record|object)\\s+${outerName}\\b`))
    .flatMap(listClasses)
    .filter((declared) => `.${getBinaryName(declared)}`.endsWith(`.${name}`));
}

function isCompiled(typeId: string, module: string): boolean {
  return classFolders.some((name) => existsSync(join(module, name, `${typeId.replaceAll('.', '/')}.class`)));
}
