/** Loads a saved `.kafka` file with its variables and schemas, for `run` and for a project's seed files. */
import { dirname, resolve } from 'node:path';
import { englishLocalizer } from '../../base/localizer.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { callsFunctions } from '../../formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../formats/kafkaFile/parse.ts';
import type { KafkaFile } from '../../formats/kafkaFile/syntax.ts';
import { clusterAt } from '../../formats/kafkaFile/variables/definitions.ts';
import { readEnvironments, selectEnvironment } from './environments.ts';
import type { RunContext } from './runContext.ts';
import { TemplateFunctionLoader } from './templates.ts';
import { readTextFile } from './textFile.ts';
import { createRunVariables } from './variables.ts';

export interface RunInput extends Pick<RunContext, 'variables' | 'choices' | 'folder'> {
  readonly path: string;
  readonly file: KafkaFile;
  /** The cluster names in the file's `-- @cluster:` lines. */
  readonly clusters: readonly string[];
  readonly hasEnvironment: boolean;
}

const templates = new TemplateFunctionLoader();

/**
 * Returns the input, or an error message if the file or one of its `.eddy` files is invalid.
 * @param name the name of the environment
 * @param root If set, the run is restricted. It reads no file outside of this folder, and no environment
 * variable of the process, so it has no secrets either.
 */
export async function readRunInput(
  path: string,
  name: string | undefined,
  overrides: ReadonlyMap<string, string> = new Map(),
  root?: string,
): Promise<RunInput | { readonly failure: string }> {
  const result = await readTextFile(path, root, englishLocalizer);
  if ('failure' in result) return result;
  const file = parseKafkaFile(result.text);
  const folder = dirname(resolve(path));
  const [environments, choices] = await Promise.all([
    readEnvironments(folder, englishLocalizer, root),
    findNearestChoices(folder, root),
  ]);
  const [problem] = [...environments.problems, ...choices.problems];
  if (problem !== undefined) return { failure: problem };
  const environment = selectEnvironment(environments, ...(name === undefined ? [] : [name]));
  const functions = callsFunctions(file) ? await templates.load() : undefined;
  const readable = root === undefined ? { env: process.env, fileText: file.text } : undefined;
  return {
    path,
    file,
    clusters: [undefined, ...file.blocks].flatMap((block) => clusterAt(file, block) ?? []),
    hasEnvironment: environment.name !== undefined,
    folder,
    choices,
    variables: createRunVariables({ environment, overrides, functions, process: readable }),
  };
}
