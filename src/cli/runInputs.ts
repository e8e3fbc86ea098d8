/**
 * Loads the files for `run` with their variables and schemas. All files are loaded before the first one runs.
 */
import { readdir, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { englishLocalizer } from '../base/localizer.ts';
import { callsFunctions } from '../kafkaFile/diagnose.ts';
import { parseKafkaFile } from '../kafkaFile/parse.ts';
import type { KafkaFile } from '../kafkaFile/syntax.ts';
import { clusterAt } from '../kafkaFile/variables/definitions.ts';
import { isVariableName } from '../kafkaFile/variables/reference.ts';
import { environmentsPath, readEnvironments, selectEnvironment } from '../run/environments.ts';
import type { RunContext } from '../run/runContext.ts';
import { TemplateFunctionLoader } from '../run/templates.ts';
import { readTextFile } from '../run/textFile.ts';
import { createRunVariables } from '../run/variables.ts';
import { UsageError } from '../server/usageError.ts';
import { findNearestChoices } from './schemaOptions.ts';

export interface RunInput extends Pick<RunContext, 'variables' | 'choices' | 'folder'> {
  readonly path: string;
  readonly file: KafkaFile;
  /** The cluster names in the file's `-- @cluster:` lines. */
  readonly clusters: readonly string[];
  readonly hasEnvironment: boolean;
}

const templates = new TemplateFunctionLoader();

/**
 * @param name the name of the environment
 * @throws {UsageError}
 */
export async function readInputs(
  targets: readonly string[],
  name: string | undefined,
  assignments: readonly string[],
): Promise<readonly RunInput[]> {
  if (targets.length === 0)
    throw new UsageError('missing FILE: specify a .kafka file, or a folder that contains .kafka files');
  const overrides = new Map(assignments.map(parseAssignment));
  const inputs: RunInput[] = [];
  for (const target of targets) {
    const isFolder = (await stat(target).catch(() => undefined))?.isDirectory();
    const paths = isFolder ? await findKafkaFiles(target) : [target];
    if (paths.length === 0) throw new UsageError(`${target} has no .kafka file`);
    for (const path of paths) inputs.push(await readInput(path, name, overrides));
  }
  if (name !== undefined && !inputs.some((input) => hasName(input, name))) {
    throw new UsageError(`--env ${name}: neither ${environmentsPath} nor a "@cluster:" line has this name`);
  }
  return inputs;
}

function hasName({ hasEnvironment, clusters }: RunInput, name: string): boolean {
  return (
    hasEnvironment ||
    ['embedded', ...clusters].some((cluster) => cluster.toLowerCase() === name.toLowerCase())
  );
}

async function readInput(
  path: string,
  name: string | undefined,
  overrides: ReadonlyMap<string, string>,
): Promise<RunInput> {
  const result = await readTextFile(path, undefined, englishLocalizer);
  if ('failure' in result) throw new UsageError(result.failure);
  const file = parseKafkaFile(result.text);
  const folder = dirname(resolve(path));
  const [environments, choices] = await Promise.all([
    readEnvironments(folder, englishLocalizer),
    findNearestChoices(folder),
  ]);
  const [problem] = [...environments.problems, ...choices.problems];
  if (problem !== undefined) throw new UsageError(problem);
  const environment = selectEnvironment(environments, ...(name === undefined ? [] : [name]));
  const functions = callsFunctions(file) ? await templates.load() : undefined;
  return {
    path,
    file,
    clusters: [undefined, ...file.blocks].flatMap((block) => clusterAt(file, block) ?? []),
    hasEnvironment: environment.name !== undefined,
    folder,
    choices,
    variables: createRunVariables({ environment, overrides, functions, processEnvironment: process.env }),
  };
}

async function findKafkaFiles(folder: string): Promise<readonly string[]> {
  const paths: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
    if (entry.isDirectory()) paths.push(...(await findKafkaFiles(path)));
    else if (path.endsWith('.kafka')) paths.push(path);
  }
  return paths.sort();
}

/**
 * Parses `name=value`. The error message does not quote the argument, because the argument may contain a
 * secret.
 */
function parseAssignment(text: string): readonly [string, string] {
  const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  if (!isVariableName(name))
    throw new UsageError('--var: expected name=value, with a name of letters, digits, _ and -');
  return [name, value];
}
