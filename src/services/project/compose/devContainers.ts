/** Finds the dev containers of a project that are started with Compose. */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { listFolder } from '../../../base/files/listFiles.ts';
import type { ProjectFolder } from './projectFolder.ts';

export interface DevContainer {
  /** The absolute path of `devcontainer.json`. */
  readonly path: string;
  /** The absolute paths in `dockerComposeFile`. */
  readonly composeFiles: readonly string[];
}

const maxConfigurations = 20;

export function findDevContainers(project: ProjectFolder): readonly DevContainer[] {
  const folder = join(project.root, '.devcontainer');
  const subfolders = listFolder(folder).filter((entry) => entry.isDirectory());
  const paths = [
    join(project.root, '.devcontainer.json'),
    join(folder, 'devcontainer.json'),
    ...subfolders.slice(0, maxConfigurations).map(({ name }) => join(folder, name, 'devcontainer.json')),
  ];
  return paths.filter(existsSync).map((path) => {
    const names = readComposeFileNames(project.tryRead(path, new Set()) ?? '');
    return { path, composeFiles: names.map((name) => resolve(dirname(path), name)) };
  });
}

/** The file may have comments and trailing commas, so `JSON.parse` cannot read it. */
function readComposeFileNames(text: string): readonly string[] {
  const json = text.replace(/("[^"\n]*")|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g, '$1');
  const [, value = ''] = /"dockerComposeFile"\s*:\s*("[^"]*"|\[[^\]]*)/.exec(json) ?? [];
  return [...value.matchAll(/"([^"]+)"/g)].map(([, name = '']) => name);
}
