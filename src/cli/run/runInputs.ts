/**
 * Loads the files for `run` with their variables and schemas. All files are loaded before the first one runs.
 */
import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { listFiles } from '../../base/files/listFiles.ts';
import { isVariableName } from '../../formats/kafkaFile/variables/reference.ts';
import { environmentsPath } from '../../services/run/environments.ts';
import { type RunInput, readRunInput } from '../../services/run/readRunInput.ts';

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
    const paths = isFolder ? findKafkaFiles(target) : [target];
    if (paths.length === 0) throw new UsageError(`${target} has no .kafka file`);
    for (const path of paths) {
      const input = await readRunInput(path, name, overrides);
      if ('failure' in input) throw new UsageError(input.failure);
      inputs.push(input);
    }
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

/** A run must not pass because it missed a file, so the search is complete or fails. */
function findKafkaFiles(folder: string): readonly string[] {
  const paths = listFiles(folder, { maxFolders: Infinity, throwsIfUnreadable: true });
  return paths.filter((path) => path.endsWith('.kafka') && !basename(path).startsWith('.')).sort();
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
