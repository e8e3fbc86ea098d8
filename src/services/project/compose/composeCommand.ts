/** The command that starts the user's Compose project with the override. */
import { dirname, join } from 'node:path';
import { quoteArgument } from '../../../base/process/quoteArgument.ts';
import { overridePath } from './composeOverride.ts';
import { type ComposeService, splitWords } from './composeService.ts';
import { findEnvFiles, readEnvFiles } from './dotEnv.ts';
import { isProductionName } from './fileNames.ts';
import type { ProjectFolder } from './projectFolder.ts';
import { findTaskCommand } from './taskCommands.ts';

/**
 * Returns the command for the project's root. The first file determines the project's folder and default
 * name, as it does without the override.
 * @param paths the absolute paths of the Compose files
 * @param brokers the replaced brokers, which must start
 */
export function formatComposeCommand(
  project: ProjectFolder,
  paths: readonly string[],
  brokers: readonly ComposeService[],
): string {
  const envFiles = findEnvFiles(project, paths);
  const activeProfiles = readEnvFiles(project, envFiles, new Set()).get('COMPOSE_PROFILES') ?? '';
  // With `-f`, Compose reads only the `.env` next to the first file.
  const needsEnvFiles = envFiles.some((path) => path !== join(dirname(paths[0] ?? ''), '.env'));
  const projectName = findTaskCommand(project.root, paths)?.projectName;
  const formatPaths = (option: string, files: readonly string[]) =>
    files.map((path) => `${option} ${quoteArgument(project.relative(path))}`);
  return [
    projectName === undefined ? 'docker compose' : `docker compose -p ${projectName}`,
    ...formatPaths('--env-file', needsEnvFiles ? envFiles : []),
    ...selectProfiles(brokers, activeProfiles).map((profile) => `--profile ${quoteArgument(profile)}`),
    ...formatPaths('-f', [...paths, overridePath]),
    'up',
  ].join(' ');
}

/** Returns the user's Compose files in the command at the top of a generated override. */
export function readCommandFiles(override: string): readonly string[] {
  const words = splitWords(
    /^#\s+docker compose .* -f .* up$|^#\s+docker compose -f .* up$/m.exec(override)?.[0] ?? '',
  );
  return words.filter((word, index) => words[index - 1] === '-f' && word !== overridePath);
}

/** `--profile` turns off `COMPOSE_PROFILES`, so the result either is empty or repeats those profiles. */
function selectProfiles(brokers: readonly ComposeService[], variable: string): readonly string[] {
  const active: readonly string[] = variable.match(/[^\s,]+/g) ?? [];
  const selected = [...active];
  for (const { profiles } of brokers) {
    if (selected.some((profile) => profile === '*' || profiles.includes(profile))) continue;
    const profile = profiles.find((name) => !isProductionName(name)) ?? profiles[0];
    if (profile !== undefined) selected.push(profile);
  }
  return selected.length > active.length ? selected : [];
}
