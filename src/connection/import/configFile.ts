/**
 * A configuration file that names a Kafka cluster, or several: one for each profile and client that connects
 * in its own way. Pure.
 */
import { readProperties } from './propertiesFile.ts';
import type { ConfigDocument, ConfigFile, SettingValue } from './settings.ts';
import {
  findSpringClients,
  hasSpringKafkaSettings,
  listConfigImports,
  requiredCloudPlatform,
  restrictToProfiles,
  type SpringClientRole,
} from './springConfig.ts';
import { readYaml } from './yamlFile.ts';

/** One cluster as a file describes it, placeholders as they are. */
export interface ImportCandidate {
  readonly profile: string | undefined;
  readonly role: SpringClientRole | undefined;
  readonly settings: ConfigDocument;
  /** Everything that holds beside: placeholders may refer to it. */
  readonly file: ConfigDocument;
}

/** Opens what `spring.config.import` names; undefined when it cannot be read here. */
export type OpenImport = (location: string, where: string) => Promise<ConfigFile | undefined>;

/**
 * Spring reads `application.yml` before `application-prod.yml`: the files that a file builds on, in the order
 * to look for them.
 */
export function baseFileNames(name: string): readonly string[] {
  return profileFromFileName(name) === undefined
    ? []
    : ['application.yml', 'application.yaml', 'application.properties'];
}

/**
 * @param base the file that this one builds on
 * @param onSkipped hears of the parts with settings of Kafka that hold on a cloud platform only
 * @throws {Error} when it cannot be read
 */
export async function readCandidates(
  file: ConfigFile,
  base?: ConfigFile,
  open: OpenImport = async () => undefined,
  onSkipped: (platform: SettingValue) => void = () => {},
): Promise<readonly ImportCandidate[]> {
  const documents = await readDocuments(file, open, onSkipped);
  const profile = profileFromFileName(file.name);
  const baseDocuments = base === undefined ? [] : await readDocuments(base, open, onSkipped);
  if (!hasSpringKafkaSettings([...documents, ...baseDocuments]))
    return [toPlainClient(documents)].filter(({ settings }) => hasServers(settings));
  if (profile === undefined) return findSpringClients(documents);
  const clients = findSpringClients([
    ...baseDocuments,
    ...documents.map((document) => restrictToProfiles(profile, document)),
  ]);
  const profileClients = clients.filter((client) => client.profile?.split(',').includes(profile));
  return profileClients.length === 0 ? clients : profileClients;
}

/** Files may import each other. */
const maxImportDepth = 5;

/** What a document imports comes behind it, and so counts more, as in Spring. */
async function readDocuments(
  file: ConfigFile,
  open: OpenImport,
  onSkipped: (platform: SettingValue) => void,
  depth = 0,
): Promise<readonly ConfigDocument[]> {
  const documents = /\.ya?ml$/i.test(file.name) ? await readYaml(file) : readProperties(file);
  const all: ConfigDocument[] = [];
  for (const document of documents) {
    const platform = requiredCloudPlatform(document);
    if (platform !== undefined) {
      if (hasSpringKafkaSettings([document])) onSkipped(platform);
      continue;
    }
    all.push(document);
    for (const { location, where, condition } of depth < maxImportDepth ? listConfigImports(document) : []) {
      const imported = await open(location, where);
      const inner = imported === undefined ? [] : await readDocuments(imported, open, onSkipped, depth + 1);
      all.push(...inner.map((importedDocument) => restrictToProfiles(condition, importedDocument)));
    }
  }
  return all;
}

function toPlainClient(documents: readonly ConfigDocument[]): ImportCandidate {
  const settings = new Map(documents.flatMap((document) => [...document]));
  return { profile: undefined, role: undefined, settings, file: settings };
}

function hasServers(settings: ConfigDocument): boolean {
  return settings.has('bootstrap.servers') || settings.has('metadata.broker.list');
}

function profileFromFileName(name: string): string | undefined {
  return /^application-(.+)\.(?:ya?ml|properties)$/i.exec(name)?.[1];
}
