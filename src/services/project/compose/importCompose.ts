/**
 * Imports the Kafka of a Compose project. The result is a cluster file, and an override that connects to it.
 */

import { dirname, posix, resolve } from 'node:path';
import { englishLocalizer, type LocalizableText, type Localizer } from '../../../base/localizer.ts';
import type { ClusterFile } from '../clusterFile.ts';
import { parseClusterFile } from '../parseClusterFile.ts';
import { type ConfigRules, convertBrokerConfigs, convertTopics } from './clusterSettings.ts';
import { formatComposeCommand } from './composeCommand.ts';
import { formatOverride } from './composeOverride.ts';
import { describeUnreadScripts } from './describeUnreadScripts.ts';
import { describeUnservedAddresses } from './describeUnservedAddresses.ts';
import { isHarmless } from './harmless.ts';
import { listUnstoredBrokers } from './listUnstoredBrokers.ts';
import { loadProject } from './loadServices.ts';
import { listMountedFiles } from './mountedFiles.ts';
import { needsContainers } from './needsContainers.ts';
import { ComposeError, type ImportNotes, ProjectFolder } from './projectFolder.ts';
import { findRelatedFiles } from './relatedFiles.ts';
import { replaceCluster } from './replaceCluster.ts';
import { classifyServices } from './serviceRoles.ts';

export interface ComposeImport {
  /** The Compose files that were read, relative to the project's root. */
  readonly files: readonly string[];
  readonly content: ClusterFile;
  /**
   * The warnings: one line for each thing that will not work as before. No line contains a config's value.
   */
  readonly notImported: readonly string[];
  /** The differences that require no action. */
  readonly harmlessNotes: readonly string[];
  /** The warning for an offer of further topics, if a script creates topics that `content` may lack. */
  readonly scriptWarning: string | undefined;
  /** The warning for the advertised loopback addresses on which `content` has no listener. */
  readonly unservedWarning: string | undefined;
  /** False if the project has only Kafka, ZooKeeper, the registry, set-up jobs and a Kafka UI. */
  readonly needsContainers: boolean;
  /** The brokers whose data is deleted when the override replaces their containers. */
  readonly unstoredBrokers: readonly string[];
  /** The text of `.eddy/compose.override.yaml`. */
  readonly override: string;
  /** Returns the text of the override for a cluster file that was edited after the import. */
  formatOverrideFor(content: ClusterFile): string;
  /** The command that starts the project with the override, from the project's root. */
  readonly command: string;
}

/**
 * @param root the folder that contains `.eddy`. No file outside it is read.
 * @param paths the Compose files, in the order of `-f`. For a single file, related files are added.
 * @throws {ComposeError}
 */
export async function importCompose(
  root: string,
  paths: readonly string[],
  rules: ConfigRules,
  l10n: Localizer = englishLocalizer,
): Promise<ComposeImport> {
  try {
    return await convertProject(root, paths, rules, l10n);
  } catch (error) {
    throw error instanceof ComposeError ? new ComposeError(error.text, l10n) : error;
  }
}

async function convertProject(
  root: string,
  paths: readonly string[],
  rules: ConfigRules,
  l10n: Localizer,
): Promise<ComposeImport> {
  const project = new ProjectFolder(root);
  const notes: ImportNotes = new Set();
  const [first = '', ...others] = paths.map((path) => resolve(root, path));
  const absolutePaths = others.length > 0 ? [first, ...others] : await findRelatedFiles(project, first);
  const files = absolutePaths.map((path) => project.relative(path));
  const bundle = await import('../../../analysis/workspace/settingsBundle.ts');
  const findIgnored = (candidates: readonly string[]) => bundle.findIgnoredFiles(root, candidates);
  const loaded = await loadProject(project, absolutePaths, notes, findIgnored);
  const allServices = classifyServices(loaded.services, project, notes);
  const allBrokers = allServices.filter(({ role }) => role === 'broker');
  if (allBrokers.length === 0)
    throw new ComposeError((l10n) =>
      l10n.t('{0}: no service is a Kafka or Redpanda broker. Select another file.', files.join(', ')),
    );
  const ignoredFiles = await findIgnored(allBrokers.flatMap((broker) => listMountedFiles(broker, project)));
  const replacement = replaceCluster(
    allServices,
    root,
    notes,
    bundle.findConfiguredPorts(root),
    ignoredFiles,
  );
  const { services, ownServices, disabled, assignForwarders } = replacement;
  const brokers = services.filter(({ role }) => role === 'broker');
  const topics = convertTopics(ownServices, brokers.length, rules, notes);
  const { schemaRegistry, users, containers, ...hostKeys } = replacement.content;
  const content: ClusterFile = {
    ...hostKeys,
    configs: convertBrokerConfigs(brokers, rules, notes),
    ...(Object.keys(topics).length > 0 && { topics }),
    ...(schemaRegistry && { schemaRegistry }),
    ...(users && { users }),
    ...(containers && { containers }),
  };
  const [problem] = parseClusterFile(JSON.stringify(content), l10n).problems;
  if (problem !== undefined)
    throw new ComposeError((l10n) =>
      l10n.t('{0} cannot be imported. {1}', files.join(', '), problem.message),
    );
  const command = formatComposeCommand(project, absolutePaths, brokers);
  const forwarders = assignForwarders(content);
  const unstoredBrokers = listUnstoredBrokers(brokers);
  const formatOverrideFor = (file: ClusterFile) =>
    formatOverride({
      forwarders: assignForwarders(file),
      disabled,
      services,
      rootPath: posix.relative(`/${project.relative(dirname(absolutePaths[0] ?? ''))}`, '/'),
      command,
      unstoredBrokers,
    });
  const translate = (texts: readonly LocalizableText[]) => [
    ...new Set(texts.map((text) => removeControlCharacters(text(l10n)))),
  ];
  return {
    files,
    content,
    notImported: translate([...notes].filter((note) => !isHarmless(note))),
    harmlessNotes: translate([...notes].filter(isHarmless)),
    scriptWarning: describeUnreadScripts(ownServices, root, l10n),
    unservedWarning: describeUnservedAddresses(brokers, content, l10n),
    needsContainers: needsContainers(services.filter(({ name }) => !forwarders.has(name))),
    unstoredBrokers,
    override: formatOverrideFor(content),
    formatOverrideFor,
    command,
  };
}

const removeControlCharacters = (text: string) => text.replace(/[\p{Cc}\uFFFD]/gu, '*');
