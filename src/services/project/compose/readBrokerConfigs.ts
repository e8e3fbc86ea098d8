/** Reads the settings of a broker from its variables, files and command line, by Kafka's config names. */
import { posix } from 'node:path';
import { parseProperties } from '../../../base/settings/properties.ts';
import {
  type BrokerImage,
  redpandaImage,
  registryListeners,
  toConfigName,
  unknownImage,
} from './brokerImages.ts';
import type { ComposeService } from './composeService.ts';
import { type Command, findMountedFile } from './listCommands.ts';
import type { ImportNotes, ProjectFolder } from './projectFolder.ts';
import { hideSecret, unknownText } from './variables.ts';

export interface ConfigSource extends ComposeService {
  readonly conventions: BrokerImage;
  readonly commands: readonly Command[];
}

const maxCandidatePaths = 10;

const redpandaSettings = new Map([
  ['auto_create_topics_enabled', 'auto.create.topics.enable'],
  ['default_topic_partitions', 'num.partitions'],
  ['default_topic_replications', 'default.replication.factor'],
  ['kafka_batch_max_bytes', 'message.max.bytes'],
  ['log_retention_ms', 'log.retention.ms'],
]);

const redpandaFlags = {
  listeners: '--kafka-addr',
  'advertised.listeners': '--advertise-kafka-addr',
  [registryListeners]: '--schema-registry-addr',
  'pandaproxy.listeners': '--pandaproxy-addr',
  'redpanda.rpc': '--advertise-rpc-addr',
  'redpanda.seeds': '--seeds',
};

export const splitSetting = (setting: string) => setting.split(/=(.*)/s);

/** Returns the configs that the project sets, without the defaults of the image. */
export function readBrokerConfigs(
  service: ConfigSource,
  project: ProjectFolder,
  notes: ImportNotes,
): Map<string, string> {
  if (service.conventions === redpandaImage) return readRedpandaConfigs(service, project, notes);
  const { conventions, commands, mounts } = service;
  const startArguments = commands.flatMap((command) => {
    const index = command.findIndex((word) => word.includes('kafka-server-start'));
    return index < 0 ? [] : command.slice(index + 1);
  });
  const namedPaths = startArguments
    .filter((word) => word.endsWith('.properties'))
    // The working folder of the image is not known. This one is the most common.
    .flatMap((path) => [path, posix.resolve('/opt/kafka', path)]);
  const imagePaths =
    conventions === unknownImage
      ? [...mounts.keys()].filter((path) => posix.basename(path) === 'server.properties')
      : (conventions.propertiesPaths ?? []);
  const namedFile = readProperties(findFile(service, namedPaths, project), project, notes);
  const imageFile = readProperties(findFile(service, imagePaths, project), project, notes);
  const ignoresVariables = conventions.ignoresVariablesWithFile === true && imageFile.length > 0;
  const configs = new Map([...imageFile, ...namedFile, ...(ignoresVariables ? [] : readVariables(service))]);
  for (const [name = '', value = ''] of readFlag(commands.flat(), '--override').map(splitSetting))
    configs.set(name, value);
  return configs;
}

/** Adds the defaults of the image, and converts the host and port configs of Kafka 2 into listeners. */
export function addDefaults(
  service: ConfigSource,
  declared: ReadonlyMap<string, string>,
): Map<string, string> {
  const configs = new Map(declared);
  const setDefault = (name: string, value: string | undefined) => {
    if (value !== undefined && !configs.get(name)) configs.set(name, value);
  };
  for (const [name, value] of Object.entries(service.conventions.defaults?.(declared, service) ?? {}))
    setDefault(name, value);
  const port = configs.get('port') || '9092';
  if (configs.has('port')) setDefault('listeners', `PLAINTEXT://:${port}`);
  const host = configs.get('advertised.host.name');
  const advertisedPort = configs.get('advertised.port');
  if (host || advertisedPort)
    setDefault('advertised.listeners', `PLAINTEXT://${host ?? ''}:${advertisedPort || port}`);
  return configs;
}

function readVariables({ environment, conventions }: ConfigSource): readonly [string, string][] {
  const { prefixes, aliases = {}, hasEscapes = false } = conventions;
  const prefixed = prefixes.flatMap((prefix) =>
    [...environment.keys()]
      .filter((variable) => /^KAFKA_(?:CFG_)?/.exec(variable)?.[0] === prefix)
      .map((variable) => [variable, toConfigName(variable.slice(prefix.length), hasEscapes)] as const),
  );
  return [...prefixed, ...Object.entries(aliases)].flatMap(([variable, name]): [string, string][] => {
    // wurstmeister's image replaces `_{NAME_COMMAND}` with the output of a command.
    const value = environment.get(variable)?.replace(/_\{\w{1,64}_COMMAND\}/g, unknownText);
    return value === undefined ? [] : [[name, value.trim()]];
  });
}

/** Returns the host path of the first file that is mounted. A mounted folder often holds only data. */
function findFile(service: ComposeService, paths: readonly string[], project: ProjectFolder) {
  for (const path of paths.slice(0, maxCandidatePaths)) {
    const file = findMountedFile(service, path);
    if (file !== undefined && (service.mounts.has(path) || project.hasFile(file))) return file;
  }
  return undefined;
}

function readProperties(
  file: string | undefined,
  project: ProjectFolder,
  notes: ImportNotes,
): readonly [string, string][] {
  if (file === undefined) return [];
  return parseProperties(project.tryRead(file, notes) ?? '').map(({ key, value }) => [
    key,
    hideSecret(key.replaceAll('.', '_'), value.trim()),
  ]);
}

function readRedpandaConfigs(
  service: ConfigSource,
  project: ProjectFolder,
  notes: ImportNotes,
): Map<string, string> {
  for (const path of ['/etc/redpanda/redpanda.yaml', '/etc/redpanda/.bootstrap.yaml']) {
    const file = findFile(service, [path], project);
    if (file === undefined) continue;
    notes.add((l10n) =>
      l10n.t(
        '{0}: {1} was not read. Compare its addresses and settings with the cluster file.',
        service.name,
        project.relative(file),
      ),
    );
  }
  // An entry point of the project often passes its arguments on to the one of the image, which splits them.
  const words = service.commands.flat().flatMap((word) => word.split(/\s+/));
  const configs = new Map<string, string>();
  for (const [setting = '', value = ''] of readFlag(words, '--set').map(splitSetting)) {
    const name = setting.replace(/^redpanda\./, '');
    configs.set(redpandaSettings.get(name) ?? name, value);
  }
  for (const [name, flag] of Object.entries(redpandaFlags)) {
    const values = readFlag(words, flag);
    if (values.length > 0) configs.set(name, values.join(','));
  }
  return configs;
}

function readFlag(words: Command, flag: string): readonly string[] {
  return words.flatMap((word, index) => {
    if (word === flag) return words[index + 1] ?? [];
    return word.startsWith(`${flag}=`) ? word.slice(flag.length + 1) : [];
  });
}
