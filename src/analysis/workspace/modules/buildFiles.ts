/** The build files of one scan. Each file is read at most once. Paths are relative to the scanned folder. */
import { join, posix } from 'node:path';
import { readSmallFileSync } from '../../../base/files/readSmallFile.ts';
import { isManifest } from '../model/services.ts';

const maxFileBytes = 256 * 1024;
const layoutFile = /\.gradle(?:\.kts)?$|(?:^|\/)(?:nest-cli\.json|Dockerfile)$/;

export class BuildFiles {
  /** The folders with a manifest. */
  readonly projects = new Set<string>();
  readonly #root: string;
  readonly #paths = new Set<string>();
  readonly #texts = new Map<string, string>();

  constructor(root: string) {
    this.#root = root;
  }

  /** Ignores a file that is not a build file. */
  add(path: string): void {
    if (isManifest(path)) this.projects.add(posix.dirname(path));
    else if (!layoutFile.test(path)) return;
    this.#paths.add(path);
  }

  list(fileName: RegExp): readonly string[] {
    return [...this.#paths].filter((path) => fileName.test(posix.basename(path)));
  }

  has(folder: string, name: string): boolean {
    return this.#paths.has(posix.join(folder, name));
  }

  /** Returns '' for a file that is missing, too large or unreadable. */
  read(path: string): string {
    const text = this.#texts.get(path) ?? readSmallFileSync(join(this.#root, path), maxFileBytes);
    this.#texts.set(path, text);
    return text;
  }

  /** Returns the text of a module's Maven and Gradle files. */
  readJvmBuild(folder: string): string {
    const names = ['pom.xml', 'build.gradle', 'build.gradle.kts'].filter((name) => this.has(folder, name));
    return names.map((name) => this.read(posix.join(folder, name))).join('\n');
  }
}
