/**
 * Finds the `docker compose … up` with which a project's Makefile or scripts start a Compose file. Projects
 * with one file per part depend on its `-f`, `-p` and `--env-file`.
 */
import { resolve } from 'node:path';
import { splitWords } from './composeService.ts';
import { defaultNames, isProductionName, testName } from './fileNames.ts';
import { ProjectFolder } from './projectFolder.ts';

/** All paths are absolute. */
export interface TaskCommand {
  readonly paths: readonly string[];
  readonly envFiles: readonly string[];
  readonly projectName: string | undefined;
}

export const taskFiles = ['Makefile', 'justfile', 'Taskfile.yml', 'Taskfile.yaml', 'package.json'];

const maxLines = 2_000;
const maxLineLength = 2_000;
const maxVariableDepth = 4;
/** Matches only the options that `TaskCommand` can hold, and only values without a variable. */
const upCommand =
  /docker[ -]compose((?:\s+(?:-f|--file|-p|--project-name|--env-file)(?:=|\s+)[\w./-]+){1,20})\s+up\b/g;

/**
 * Returns the command that starts all of `paths`. Of several, it returns the one with the most files. A file
 * that Compose finds by itself has no such command, because users also start it without the task.
 */
export function findTaskCommand(root: string, paths: readonly string[]): TaskCommand | undefined {
  const project = new ProjectFolder(root);
  if (paths.some((path) => defaultNames.includes(project.relative(path)))) return undefined;
  const isSuitable = (path: string) => {
    const name = project.relative(path);
    return paths.includes(path) || (project.hasFile(path) && !isProductionName(name) && !testName.test(name));
  };
  return taskFiles
    .flatMap((name) => expandMakeVariables(project.tryRead(name, new Set()) ?? ''))
    .flatMap((line) => [...line.matchAll(upCommand)])
    .map(([, options = '']) => readOptions(project, options))
    .filter(
      (command) => paths.every((path) => command.paths.includes(path)) && command.paths.every(isSuitable),
    )
    .sort((a, b) => b.paths.length - a.paths.length)[0];
}

/** Returns the lines. An unknown or recursive variable stays as it is. */
function expandMakeVariables(text: string): readonly string[] {
  const lines = text.replaceAll('\\\n', ' ').split('\n', maxLines);
  const variables = new Map<string, string>();
  for (const line of lines) {
    const [, name, value = ''] = /^(\w+) *[:?]?= *(.*)/.exec(line) ?? [];
    if (name !== undefined) variables.set(name, value.slice(0, maxLineLength));
  }
  return lines.map((line) => {
    let expanded = line.slice(0, maxLineLength);
    for (let depth = 0; depth < maxVariableDepth; depth++) {
      expanded = expanded
        .replace(/\$[({](\w+)[)}]/g, (reference, name: string) => variables.get(name) ?? reference)
        .slice(0, maxLineLength);
    }
    return expanded;
  });
}

function readOptions(project: ProjectFolder, options: string): TaskCommand {
  const words = splitWords(options.replaceAll('=', ' '));
  const valuesOf = (...names: readonly string[]) =>
    words.filter((_, index) => index % 2 === 1 && names.includes(words[index - 1] ?? ''));
  const toPath = (name: string) => resolve(project.root, name);
  return {
    // Users add Eddy's override to their task.
    paths: valuesOf('-f', '--file')
      .map(toPath)
      .filter((path) => !project.relative(path).startsWith('.eddy/')),
    envFiles: valuesOf('--env-file').map(toPath),
    projectName: valuesOf('-p', '--project-name').at(-1),
  };
}
