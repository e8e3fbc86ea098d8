/** Recognises the brokers, controllers and schema registries among the services, and reads their settings. */
import { applyDockerfile } from './applyDockerfile.ts';
import { findBrokerImage, removeVersion, unknownImage } from './brokerImages.ts';
import type { ComposeService } from './composeService.ts';
import { createScriptBudget, listCommands, type ScriptBudget } from './listCommands.ts';
import type { ImportNotes, ProjectFolder } from './projectFolder.ts';
import { addDefaults, type ConfigSource, readBrokerConfigs } from './readBrokerConfigs.ts';

export { registryListeners } from './brokerImages.ts';

export interface ClassifiedService extends ConfigSource {
  /** `coordinator` is ZooKeeper or a dedicated KRaft controller. */
  readonly role: 'broker' | 'coordinator' | 'registry' | undefined;
  /** True for a tool that only displays or manages a cluster. It is a client, so it has no `role`. */
  readonly isKafkaUi: boolean;
  /** The host paths of the scripts whose commands are in `commands`. */
  readonly followedScripts: ReadonlySet<string>;
  /**
   * The settings of a broker or controller by Kafka's config names, such as `listeners`,
   * `advertised.listeners`, `listener.security.protocol.map`, `controller.quorum.voters` and
   * `zookeeper.connect`.
   */
  readonly configs: ReadonlyMap<string, string>;
}

/** Matches the last part of an image's name, so that mirrors and forks are recognised too. */
const uiImage =
  /^(?:(?:kafka|kafbat)-(?:ui|topics-ui|manager|map|magic)|schema-registry-ui|kafdrop|akhq|kafkahq|kowl|kouncil|kpow(?:-ce)?|cmak|conduktor-(?:console|platform)|cp-enterprise-control-center(?:-next-gen)?)$/;
const startCommand =
  /kafka-server-start|\/docker\/(?:run|launch)|kafka\/run\.sh|start-kafka|(?:redpanda|rpk) start|^start\b/;

/** Returns the name of the image without its registry, owner and version. */
export function imageName({ image = '' }: ComposeService): string {
  return removeVersion(image).split('/').at(-1) ?? '';
}

export function classifyServices(
  services: readonly ComposeService[],
  project: ProjectFolder,
  notes: ImportNotes,
): readonly ClassifiedService[] {
  const budget = createScriptBudget();
  const classified = services.map((service) => classifyService(service, project, notes, budget));
  // An application that shares an env file with a broker has the broker's variables too.
  const addressOf = ({ configs }: ClassifiedService) => configs.get('advertised.listeners');
  const brokers = classified.filter(({ role }) => role === 'broker');
  const knownAddresses = new Set(brokers.filter(hasBrokerImage).map(addressOf));
  return classified.map((service) => {
    const isCopy =
      service.role === 'broker' && !hasBrokerImage(service) && knownAddresses.has(addressOf(service));
    return isCopy ? { ...service, role: undefined } : service;
  });
}

function classifyService(
  service: ComposeService,
  project: ProjectFolder,
  notes: ImportNotes,
  budget: ScriptBudget,
): ClassifiedService {
  const built = applyDockerfile(service, project);
  const conventions = findBrokerImage(built.image);
  // Problems with the scripts of other services, such as a database, do not affect the import.
  const isRelevant =
    conventions !== unknownImage || /kafka|redpanda|topic/i.test(`${service.name} ${service.image}`);
  let { command } = built;
  if (built.entrypoint === undefined && command?.length)
    command = conventions.expandCommand?.(command) ?? command;
  const scriptNotes: ImportNotes = isRelevant ? notes : new Set();
  const { commands, followedScripts } = listCommands({ ...built, command }, project, scriptNotes, budget);
  const source = { ...built, conventions, commands };
  const configNotes: ImportNotes = new Set();
  const declared = readBrokerConfigs(source, project, configNotes);
  const role = findRole(source, declared);
  if (role === 'broker') for (const note of configNotes) notes.add(note);
  const configs = role === undefined ? declared : addDefaults(source, declared);
  const isKafkaUi = uiImage.test(imageName(service)) || /redpandadata\/console\b/.test(service.image ?? '');
  return { ...service, image: built.image, conventions, commands, followedScripts, configs, isKafkaUi, role };
}

function hasBrokerImage({ image = '', conventions }: ConfigSource): boolean {
  return conventions !== unknownImage || conventions.pattern.test(removeVersion(image));
}

function findRole(service: ConfigSource, configs: ReadonlyMap<string, string>): ClassifiedService['role'] {
  const image = imageName(service);
  const lines = service.commands.map((command) => command.join(' '));
  const hasCommand = Boolean(service.entrypoint?.length || service.command?.length);
  const runs = (script: string) => lines.some((line) => line.includes(script));
  const runsKafka = runs('kafka-server-start');
  if (!runsKafka && (/zookeeper$/.test(image) || runs('zookeeper-server-start'))) return 'coordinator';
  if (/^(?:cp-)?schema-registry$/.test(image)) {
    const startsRegistry = !hasCommand || lines.some((line) => /\/run\b|schema-registry-start/.test(line));
    return startsRegistry ? 'registry' : undefined;
  }
  const isAdvertised = configs.has('advertised.listeners') || configs.has('advertised.host.name');
  const startsBroker = !hasCommand || lines.some((line) => startCommand.test(line));
  // Init containers and tools use a broker's image with a command of their own.
  const isClient = lines.some((line) => /kafka-topics|rpk /.test(line));
  const isBroker = startsBroker
    ? runsKafka || isAdvertised || hasBrokerImage(service)
    : isAdvertised && !isClient;
  if (!isBroker) return undefined;
  return configs.get('process.roles') === 'controller' ? 'coordinator' : 'broker';
}
