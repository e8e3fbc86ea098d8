/**
 * A configuration file that names a Kafka cluster, or several: one for each profile and client that connects
 * in its own way. Pure.
 */
import { readProperties } from './propertiesFile.ts';
import type { ConfigFile, Document, Written } from './settings.ts';
import { heldBy, importsOf, isSpring, platformOf, type Role, springClients } from './springConfig.ts';
import { readYaml } from './yamlFile.ts';

/** One cluster as a file describes it, placeholders as they are. */
export interface Candidate {
  readonly profile: string | undefined;
  readonly role: Role | undefined;
  readonly settings: Document;
  /** Everything that holds beside: placeholders may refer to it. */
  readonly file: Document;
}

/** Opens what `spring.config.import` names; undefined when it cannot be read here. */
export type OpenImport = (location: string, where: string) => Promise<ConfigFile | undefined>;

/**
 * Spring reads `application.yml` before `application-prod.yml`: the files that a file builds on, in the order
 * to look for them.
 */
export function baseFiles(name: string): readonly string[] {
  return profileOf(name) === undefined
    ? []
    : ['application.yml', 'application.yaml', 'application.properties'];
}

/**
 * @param base the file that this one builds on
 * @param leaveOut hears of the parts with settings of Kafka that hold on a cloud platform only
 * @throws {Error} when it cannot be read
 */
export async function readCandidates(
  file: ConfigFile,
  base?: ConfigFile,
  open: OpenImport = async () => undefined,
  leaveOut: (platform: Written) => void = () => {},
): Promise<readonly Candidate[]> {
  const own = await documentsOf(file, open, leaveOut);
  const profile = profileOf(file.name);
  const under = base === undefined ? [] : await documentsOf(base, open, leaveOut);
  if (!isSpring([...own, ...under])) return [clientOf(own)].filter(({ settings }) => hasServers(settings));
  if (profile === undefined) return springClients(own);
  const clients = springClients([...under, ...own.map((document) => heldBy(profile, document))]);
  const ofProfile = clients.filter((client) => client.profile?.split(',').includes(profile));
  return ofProfile.length === 0 ? clients : ofProfile;
}

/** Files may import each other. */
const deepestImport = 5;

/** What a document imports comes behind it, and so counts more, as in Spring. */
async function documentsOf(
  file: ConfigFile,
  open: OpenImport,
  leaveOut: (platform: Written) => void,
  depth = 0,
): Promise<readonly Document[]> {
  const documents = /\.ya?ml$/i.test(file.name) ? await readYaml(file) : readProperties(file);
  const all: Document[] = [];
  for (const document of documents) {
    const platform = platformOf(document);
    if (platform !== undefined) {
      if (isSpring([document])) leaveOut(platform);
      continue;
    }
    all.push(document);
    for (const { location, where, condition } of depth < deepestImport ? importsOf(document) : []) {
      const imported = await open(location, where);
      const inner = imported === undefined ? [] : await documentsOf(imported, open, leaveOut, depth + 1);
      all.push(...inner.map((one) => heldBy(condition, one)));
    }
  }
  return all;
}

function clientOf(documents: readonly Document[]): Candidate {
  const settings = new Map(documents.flatMap((document) => [...document]));
  return { profile: undefined, role: undefined, settings, file: settings };
}

function hasServers(settings: Document): boolean {
  return settings.has('bootstrap.servers') || settings.has('metadata.broker.list');
}

function profileOf(name: string): string | undefined {
  return /^application-(.+)\.(?:ya?ml|properties)$/i.exec(name)?.[1];
}
