/**
 * Finds the clusters in a configuration file. Each combination of Spring profile and client (such as producer
 * or consumer) is a candidate for import. Combinations with the same connection settings are listed once.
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

/** A cluster as a file describes it, with unresolved placeholders. */
export interface ImportCandidate {
  readonly profile: string | undefined;
  readonly role: SpringClientRole | undefined;
  readonly settings: ConfigDocument;
  /** All active settings of the file, which placeholders can refer to. */
  readonly file: ConfigDocument;
}

/** Opens a `spring.config.import` location. Returns undefined if it cannot be read. */
export type OpenImport = (location: string, where: string) => Promise<ConfigFile | undefined>;

/**
 * Returns the possible base files of a profile file, in search order. Spring reads `application.yml` before
 * `application-prod.yml`.
 */
export function baseFileNames(name: string): readonly string[] {
  return profileFromFileName(name) === undefined
    ? []
    : ['application.yml', 'application.yaml', 'application.properties'];
}

/**
 * @param base the file that this one extends
 * @param onSkipped called for each document with Kafka settings that is active only on a cloud platform
 * @throws {Error} if a file cannot be parsed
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

/** Limits the recursion, because files may import each other. */
const maxImportDepth = 5;

/**
 * Returns the documents of a file and of the files that it imports. Imported documents come after the
 * document that imports them, so they override it, as in Spring.
 */
async function readDocuments(
  file: ConfigFile,
  open: OpenImport,
  onSkipped: (platform: SettingValue) => void,
  depth = 0,
): Promise<readonly ConfigDocument[]> {
  const documents = /\.ya?ml$/i.test(file.name) ? await readYaml(file) : readProperties(file);
  const activeDocuments: ConfigDocument[] = [];
  for (const document of documents) {
    const platform = requiredCloudPlatform(document);
    if (platform !== undefined) {
      if (hasSpringKafkaSettings([document])) onSkipped(platform);
      continue;
    }
    activeDocuments.push(document);
    for (const { location, where, condition } of depth < maxImportDepth ? listConfigImports(document) : []) {
      const imported = await open(location, where);
      const importedDocuments =
        imported === undefined ? [] : await readDocuments(imported, open, onSkipped, depth + 1);
      activeDocuments.push(
        ...importedDocuments.map((importedDocument) => restrictToProfiles(condition, importedDocument)),
      );
    }
  }
  return activeDocuments;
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
