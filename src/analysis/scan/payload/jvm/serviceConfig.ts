/** The settings and classes of the Maven or Gradle module that contains a site. */

import { isTestPath } from '../../../../base/files/projectPaths.ts';
import type { SiteSettings, SourceWorkspace, TopicSite } from '../payloadType.ts';
import { listValues, readAnnotation } from './annotations.ts';
import { ClassIndex } from './classIndex.ts';
import { evaluateText } from './evaluateText.ts';
import { type JvmClass, listClasses } from './jvmClass.ts';

export const configFilePattern = /\.(?:ya?ml|properties)$/;
const profilePattern = /(?:application|bootstrap)-([^/]+)\.\w+$/;

export class ServiceConfig {
  readonly index: ClassIndex;
  readonly topic: string;
  /** The profile in the name of the file with the topic, such as `dev` in `application-dev.yml`. */
  readonly profile: string | undefined;
  readonly #origin: string;
  readonly #module: string;
  readonly settings: SiteSettings;

  constructor(index: ClassIndex, site: TopicSite) {
    const origin = site.path;
    this.index = index;
    this.topic = site.topic;
    this.profile = profilePattern.exec(origin)?.[1];
    this.#origin = origin;
    this.#module = this.#findModule(origin);
    this.settings = index.workspace.getSettings(site);
  }

  /** Returns true for a file of the same module. Test files count only for a site in a test. */
  contains(path: string): boolean {
    return this.#findModule(path) === this.#module && (!isTestPath(path) || isTestPath(this.#origin));
  }

  /** Returns the classes of the module in the files that contain an identifier and match a pattern. */
  findClasses(identifier: string, textPattern: RegExp): readonly JvmClass[] {
    return this.index.findFiles(identifier, textPattern, (path) => this.contains(path)).flatMap(listClasses);
  }

  /** Returns the matching classes of the other modules that run with this one. */
  findClasspathClasses(identifier: string, textPattern: RegExp): readonly JvmClass[] {
    const modules = this.index.workspace.listClasspath(this.#origin);
    const isOnClasspath = (path: string): boolean =>
      !isTestPath(path) && !this.contains(path) && modules.includes(this.#findModule(path) || '.');
    return this.index.findFiles(identifier, textPattern, isOnClasspath).flatMap(listClasses);
  }

  #findModule(path: string): string {
    const folders = this.index.workspace.projects.filter((folder) => path.startsWith(`${folder}/`));
    return folders.reduce((longest, folder) => (folder.length > longest.length ? folder : longest), '');
  }
}

/** Returns the locations in a file's `@PropertySource` annotations. An unresolved one is undefined. */
export function findPropertySources(path: string, workspace: SourceWorkspace) {
  const index = new ClassIndex(workspace, path);
  return [index.readFile(path) ?? []]
    .flat()
    .flatMap(listClasses)
    .flatMap((owner) =>
      owner.annotations
        .flatMap((outer) =>
          outer.name === 'PropertySources' ? listValues(outer, 'value').map(readAnnotation) : outer,
        )
        .filter(({ name }) => name === 'PropertySource')
        .flatMap((annotation) => listValues(annotation, 'value'))
        .map((node) => ({ ...index.locate(owner, node), location: evaluateText(node, owner, index) })),
    );
}
