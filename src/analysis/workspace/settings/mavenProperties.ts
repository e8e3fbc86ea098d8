/** Resolves the `@name@` placeholders that Maven replaces when it copies the resources. */
import { joinPath, type SettingsFiles } from './settingsFiles.ts';

const nestedSections =
  /<(parent|dependencies|build|profiles|licenses|developers|organization|\w*[rR]epositories)>.*?<\/\1>/gs;

export function readMavenProperty(files: SettingsFiles, folder: string, name: string): string | undefined {
  const pom = files.readText(joinPath(folder, 'pom.xml')).replace(/<!--.*?-->/gs, '');
  const project = pom.replace(nestedSections, '');
  const element = /^(?:project\.|pom\.)?(artifactId|groupId|version|name)$/.exec(name)?.[1];
  if (element === 'name') return readElement(project, element) ?? readElement(project, 'artifactId');
  if (element) return readElement(project, element) ?? readElement(readElement(pom, 'parent'), element);
  const profiles = pom.split('</profile>').filter((part) => readElement(part, 'activeByDefault') === 'true');
  const sections = [...profiles.map((part) => part.slice(part.indexOf('<profile>'))).reverse(), project];
  const [value] = sections.flatMap((section) => readElement(readElement(section, 'properties'), name) ?? []);
  if (value !== undefined) return value.replace(/\$\{([\w.-]+)\}/g, '@$1@');
  return folder !== '.' && pom.includes('<parent>')
    ? readMavenProperty(files, joinPath(folder, '..'), name)
    : undefined;
}

function readElement(xml: string | undefined, name: string): string | undefined {
  return xml?.split(`<${name}>`)[1]?.split(`</${name}>`)[0]?.trim();
}
