/**
 * Decides whether a module can get the classes of another in a way that the module graph does not show, such
 * as a published artifact of the same organization. Every doubt gives true.
 */
import { basename, join } from 'node:path';
import { listFiles } from '../../../base/files/listFiles.ts';
import { readSmallFileSync } from '../../../base/files/readSmallFile.ts';

const maxFileBytes = 1_000_000;
const opaqueDependency = /project\s*\(|projects\.|files\(|fileTree|<groupId>\$|<systemPath>/;

/** The folders are absolute. `packageName` is a package of `owner`. */
export function mayDependOn(folder: string, owner: string, packageName: string): boolean {
  const dependencies = readMavenDependencies(folder) ?? readGradleScripts(folder);
  if (dependencies === undefined || opaqueDependency.test(dependencies)) return true;
  const [header = ''] = readSmallFileSync(join(owner, 'pom.xml'), maxFileBytes).split(
    /<dependencies>|<build>/,
  );
  const groups = Array.from(header.matchAll(/<groupId>(.+?)</g), ([, group = '']) => group);
  return [packageName.split('.').slice(0, 2).join('.'), basename(owner), ...groups].some(
    (name) => name !== 'org.springframework.boot' && dependencies.includes(name),
  );
}

/** Returns undefined if the POM is missing, or inherits from one that is not in the parent folder. */
function readMavenDependencies(folder: string): string | undefined {
  let text = '';
  for (const path of ['pom.xml', '../pom.xml']) {
    const pom = readSmallFileSync(join(folder, path), maxFileBytes);
    if (pom === '') break;
    const inherited = pom.replaceAll(/<dependencyManagement>.*?<\/dependencyManagement>/gs, '');
    text += (inherited.match(/<dependency>.*?<\/dependency>/gs) ?? []).join('\n');
    const parent = /<parent>.*?<\/parent>/s.exec(pom)?.[0];
    if (parent === undefined || parent.includes('spring-boot-starter-parent')) return text;
  }
  return undefined;
}

function readGradleScripts(folder: string): string | undefined {
  const scripts = ['.', '..', 'gradle', '../gradle']
    .flatMap((name) => listFiles(join(folder, name), { maxFolders: 1 }))
    .filter((path) => /^build\.gradle(?:\.kts)?$|\.versions\.toml$/.test(basename(path)))
    .map((path) => readSmallFileSync(path, maxFileBytes));
  // The project's own group is not a dependency.
  return scripts.length === 0 ? undefined : scripts.join('\n').replaceAll(/^[ \t]*group\b.*/gm, '');
}
