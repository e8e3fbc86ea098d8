/**
 * Decides from the files of a workspace whether a Spring listener rejects a type ID. It names a cause, so
 * every doubt gives no result.
 */

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { readSmallFile } from '../../base/readSmallFile.ts';
import { getPackageName, isTrustedType } from '../../base/springTypeSettings.ts';
import { readTypeSettings } from '../settings/readTypeSettings.ts';
import { readDependencies, readServiceFiles } from './serviceFiles.ts';

const maxServices = 100;
/** Code with one of these words can replace or configure the deserializer that the files declare. */
const customConsumerPattern =
  /ConsumerFactory|JsonDeserializer|VALUE_DESERIALIZER|value\.deserializer|spring\.json\.|@PropertySource|containerFactory\s*=(?!\s*"kafkaListenerContainerFactory")/;
/** The output folders of Maven and Gradle. They also contain generated classes. */
const classFolders = ['target/classes', 'build/classes/java/main', 'build/classes/kotlin/main'];

/** @param moduleFolders the absolute paths of the modules that use topics */
export async function checkTypeId(
  listener: { readonly file: string; readonly folder: string; readonly groupId: string },
  typeId: string,
  moduleFolders: readonly string[],
): Promise<
  { readonly reason: 'untrusted' | 'missing'; readonly localClass: string | undefined } | undefined
> {
  if (!(await readSmallFile(listener.file)).includes('@KafkaListener')) return undefined;
  const { folder, groupId } = listener;
  const files = await readServiceFiles(folder);
  if (files === undefined || files.hasOverrides) return undefined;
  const { sources, settings: service } = files;
  if (sources.some((text) => customConsumerPattern.test(text))) return undefined;
  // A service outside the workspace can read the same topic.
  const declaresGroup =
    sources.some((text) => text.includes(`"${groupId}"`)) ||
    [service, ...service.variants]
      .flatMap((variant) => variant.list())
      .some(({ text = '' }) => text.split(/[:}]/).includes(groupId));
  const settings = declaresGroup ? readTypeSettings(service) : undefined;
  if (settings === undefined || settings.mappings.has(typeId)) return undefined;

  const sameNameClasses = listClasses(sources, typeId);
  const hasClass =
    sameNameClasses.includes(typeId) ||
    classFolders.some((name) => existsSync(join(folder, name, `${typeId.replaceAll('.', '/')}.class`)));
  const onlyMatch = sameNameClasses.length === 1 ? sameNameClasses[0] : undefined;
  const localClass = hasClass ? typeId : onlyMatch;
  if (!isTrustedType(typeId, settings)) return { localClass, reason: 'untrusted' };
  if (hasClass || (await mayComeFromDependency(typeId, folder, moduleFolders))) return undefined;
  return { localClass, reason: 'missing' };
}

/** Returns the full names of the declared classes that have the simple name of `typeId`. */
function listClasses(sources: readonly string[], typeId: string): readonly string[] {
  const simpleName = typeId.slice(typeId.lastIndexOf('.') + 1);
  // A nested class is named `Outer$Inner`.
  const parts = simpleName.split('$');
  return sources.flatMap((text) => {
    const declarations = text.matchAll(/\b(?:class|record|interface|object|enum(?: class)?)\s+(\w+)/g);
    const declared = Array.from(declarations, ([, name]) => name);
    if (!parts.every((part) => declared.includes(part))) return [];
    const packageName = /^package\s+([\w.]+)/m.exec(text)?.[1];
    return packageName === undefined ? simpleName : `${packageName}.${simpleName}`;
  });
}

/**
 * Returns false in two cases. The ID has no package, so it is a token of the producer's mapping. Or the class
 * belongs to another module of the workspace, and the service depends on no module of that organization.
 */
async function mayComeFromDependency(
  typeId: string,
  folder: string,
  moduleFolders: readonly string[],
): Promise<boolean> {
  const packageName = getPackageName(typeId);
  if (packageName === '') return false;
  const path = typeId.replace(/\$.*/, '').replaceAll('.', '/');
  const owner = [...new Set(moduleFolders)]
    .slice(0, maxServices)
    .find((other) =>
      [`java/${path}.java`, `kotlin/${path}.kt`].some((file) => existsSync(join(other, 'src/main', file))),
    );
  const dependencies = await readDependencies(folder);
  if (owner === undefined || dependencies === undefined) return true;
  const ownerPom = (await readSmallFile(join(owner, 'pom.xml'))).split(/<dependencies>|<build>/)[0] ?? '';
  const ownerGroups = Array.from(ownerPom.matchAll(/<groupId>(.+?)</g), ([, group = '']) => group);
  const signs = [
    packageName.split('.').slice(0, 2).join('.'),
    basename(owner),
    ...ownerGroups.filter((group) => group !== 'org.springframework.boot'),
  ];
  return (
    /project\s*\(|projects\.|files\(|fileTree|<groupId>\$|<systemPath>/.test(dependencies) ||
    signs.some((sign) => dependencies.includes(sign))
  );
}
