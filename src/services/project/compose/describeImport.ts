/** Describes the result of an import and the next step, for `eddy init` and the editor. */
import { existsSync } from 'node:fs';
import { dirname, join, posix, resolve } from 'node:path';
import { englishLocalizer, type Localizer } from '../../../base/localizer.ts';
import { overridePath } from './composeOverride.ts';
import { findDevContainers } from './devContainers.ts';
import { findEnvFiles, readEnvFiles } from './dotEnv.ts';
import { isProductionName } from './fileNames.ts';
import { findCompanionFiles, hasOtherServices } from './findComposeFiles.ts';
import type { ComposeImport } from './importCompose.ts';
import { ProjectFolder } from './projectFolder.ts';
import { taskFiles } from './taskCommands.ts';

export interface ImportReport {
  readonly summary: string;
  /** The command that starts the services. It is undefined if the user need not run Compose. */
  readonly command: string | undefined;
  /** Set if starting the services deletes data. It must be shown before `command` and `instructions`. */
  readonly lossWarning?: string | undefined;
  /** The steps besides the start of the cluster and `command`. */
  readonly instructions: readonly string[];
  readonly warnings: readonly string[];
}

const maxListedNames = 5;
/** The options that select another project name or other variables. */
const projectOption = /^(?:-p|--project-name|--env-file)$/;

export function describeImport(
  root: string,
  imported: ComposeImport,
  l10n: Localizer = englishLocalizer,
): ImportReport {
  const { files, content, notImported, needsContainers } = imported;
  const project = new ProjectFolder(root);
  const topicCount = Object.keys(content.topics ?? {}).length;
  const summary = l10n.t(
    'Imported {0} (brokers: {1}, topics: {2}).',
    files.join(', '),
    content.brokers ?? 1,
    topicCount,
  );
  const productionWarnings = files
    .filter(isProductionName)
    .map((file) => l10n.t('{0} seems to be for production. Check it before you start its services.', file));
  const warnings = [...productionWarnings, ...notImported];
  const companions = findCompanionFiles(project, files);
  if (!needsContainers && companions.length === 0 && !hasOtherServices(project, files)) {
    const instruction = l10n.t(
      'This project no longer needs containers, because Eddy replaces its services.',
    );
    return { summary, command: undefined, instructions: [instruction], warnings };
  }
  const lossWarning = describeLoss(imported, l10n);
  const instructions = describeDevContainers(project, files, l10n);
  // The editor starts such a project under another name, so the command would start a second one.
  if (instructions.length > 0 && files.some((file) => file.startsWith('.devcontainer/')))
    return { summary, command: undefined, lossWarning, instructions, warnings };
  if (companions.length > 0)
    instructions.push(
      l10n.t(
        'If you start {0} together with Kafka, use your usual command, with "-f {1}" after the other files.',
        companions.slice(0, maxListedNames).join(', '),
        overridePath,
      ),
    );
  warnings.push(...checkRootEnvFile(project, files, l10n), ...checkTaskFiles(project, imported, l10n));
  return { summary, command: imported.command, lossWarning, instructions, warnings };
}

function describeLoss({ unstoredBrokers }: ComposeImport, l10n: Localizer): string | undefined {
  if (unstoredBrokers.length === 0) return undefined;
  return l10n.t(
    'The data of {0} is outside a volume. Starting your services with Eddy replaces that container, and deletes its topics and messages. Export the messages that you need first.',
    unstoredBrokers.join(', '),
  );
}

function describeDevContainers(project: ProjectFolder, files: readonly string[], l10n: Localizer): string[] {
  const paths = files.map((file) => resolve(project.root, file));
  const containers = findDevContainers(project).filter(({ composeFiles }) =>
    composeFiles.some((file) => paths.includes(file)),
  );
  return containers.map(({ path, composeFiles }) => {
    const name = project.relative(path);
    const override = posix.relative(`/${posix.dirname(name)}`, `/${overridePath}`);
    // The override's mount is relative to the folder of the first file.
    if (dirname(composeFiles[0] ?? '') !== dirname(paths[0] ?? ''))
      return l10n.t(
        'For the dev container of {0}, import the files of its "dockerComposeFile" instead.',
        name,
      );
    return l10n.t(
      'In {0}, add "{1}" to the end of the list "dockerComposeFile". Start Eddy outside the dev container, then rebuild the container.',
      name,
      override,
    );
  });
}

/**
 * Reports the variables of the root's `.env` that files in a subfolder use. Compose does not read that file.
 */
function checkRootEnvFile(project: ProjectFolder, files: readonly string[], l10n: Localizer): string[] {
  const paths = files.map((file) => resolve(project.root, file));
  const known = readEnvFiles(project, findEnvFiles(project, paths), new Set());
  const text = paths.map((path) => project.tryRead(path, new Set())).join('\n');
  const used = new Set([...text.matchAll(/(?<!\$)\$\{?(\w+)/g)].map(([, name]) => name));
  const inRoot = readEnvFiles(project, [join(project.root, '.env')], new Set());
  const names = [...inRoot.keys()].filter((name) => used.has(name) && !known.has(name));
  if (names.length === 0) return [];
  return [
    l10n.t(
      'The command and the import do not read .env in the root folder, which sets: {0}. If you use it, add "--env-file .env" to the command, and check the ports in the cluster file.',
      names.slice(0, maxListedNames).join(', '),
    ),
  ];
}

/** Reports the options with which the project's own tasks run Compose, and which the command lacks. */
function checkTaskFiles(
  project: ProjectFolder,
  { files, command }: ComposeImport,
  l10n: Localizer,
): string[] {
  return taskFiles.flatMap((name) => {
    if (!existsSync(join(project.root, name))) return [];
    const calls =
      project.tryRead(name, new Set())?.match(/docker[ -]compose(?: +-[^\s=]+[ =]\S+){1,20}/g) ?? [];
    const options = calls
      .filter((call) => !/ (?:-f|--file)\b/.test(call) || files.some((file) => call.includes(file)))
      .flatMap((call) => call.split(/[ =]+/))
      .filter((word) => projectOption.test(word) && !command.includes(` ${word} `));
    if (options.length === 0) return [];
    return l10n.t(
      '{0} runs Compose with {1}. Add the same to the command, or the project may get another name or other variables.',
      name,
      [...new Set(options)].join(', '),
    );
  });
}
