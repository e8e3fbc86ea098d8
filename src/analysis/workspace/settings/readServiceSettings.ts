/** Selects the sources of a service's settings by its framework. */
import { readComposeEnvironments } from './composeEnvironments.ts';
import { readMavenProperty } from './mavenProperties.ts';
import { readQuarkusSources } from './quarkusSources.ts';
import { ServiceSettings, type SettingsDocument } from './serviceSettings.ts';
import { getBaseName, joinPath, type SettingsFiles } from './settingsFiles.ts';
import { type JvmApplication, type PropertySource, readSpringSources } from './springSources.ts';

const maxProfiles = 32;
const buildFiles = ['pom.xml', 'build.gradle', 'build.gradle.kts'];
const configFolders = ['.', 'config', 'configs', 'conf', 'etc', 'src/config', 'internal/config'];
/** The last name has the highest precedence. */
const configNames = [
  /^(?:appsettings|config|configuration|default|settings|app)\.(?:ya?ml|json|ini|properties)$/i,
  /^(?:(?:appsettings|config|settings)[._-])?(?:dev|development|local)\.(?:ya?ml|json)$/i,
];
const envNames = ['app.env', '.env', '.env.development', '.env.local'];
const exampleNames = ['.env.example', '.env.sample', '.env.template', '.env.dist', '.env.dev'];

/**
 * @param libraries the folders of the modules that the service uses, in the order of the classpath
 * @param selectedProfiles the user's selection, which excludes all other profiles
 */
export function readServiceSettings(
  files: SettingsFiles,
  folder: string,
  libraries: readonly string[] = [],
  propertySources: readonly PropertySource[] = [],
  selectedProfiles?: readonly string[],
): ServiceSettings {
  const classpath = [folder, ...libraries]
    .map((module) => joinPath(module, 'src/main/resources'))
    .filter((root) => files.resourceFolders.has(root));
  const build = buildFiles.map((name) => files.readText(joinPath(folder, name))).join('');
  const paths = [folder, ...classpath]
    .flatMap((root) => ['.', 'config', 'META-INF'].flatMap((name) => files.listFolder(joinPath(root, name))))
    .filter((path) => /^(?:application|bootstrap|microprofile-config)\b/.test(getBaseName(path)));
  if (build === '' && paths.length + propertySources.length === 0) return readPlainSettings(files, folder);
  const keys = paths.flatMap((path) => [...(files.read(path)[0]?.keys() ?? [])]);
  const isQuarkus =
    build.includes('io.quarkus') || keys.some((key) => /^(?:%|quarkus\.|mp\.messaging\.)/.test(key));
  const getBuildProperty = (name: string) => readMavenProperty(files, folder, name);
  const application: JvmApplication = { files, folder, classpath, propertySources, getBuildProperty };
  const read = isQuarkus ? readQuarkusSources : readSpringSources;
  const selection = selectedProfiles && (selectedProfiles.join() || 'default');
  const sources = read(application, [], selection);
  const ownSelection = sources.profiles === 'unknown' ? undefined : sources.profiles?.join() || undefined;
  const otherProfiles = selection === undefined ? [...sources.declaredProfiles] : [];
  const listVariants = (): readonly ServiceSettings[] => {
    const profiles = otherProfiles.filter((name) => name !== 'test').slice(0, maxProfiles);
    const environments = [...readComposeEnvironments(files, folder), ...readNearest(files, folder, envNames)];
    const examples = environments.length === 0 ? readNearest(files, folder, exampleNames) : [];
    return [
      ...profiles.map((profile) => read(application, [], profile)),
      ...environments.map((environment) => read(application, [environment], selection)),
      // An example overrides nothing, so it selects a profile only if no other file does.
      ...examples.map((example) => ({
        ...read(application, [example], selection ?? ownSelection),
        environment: [],
        examples: [example],
      })),
    ].map((variant) => new ServiceSettings(variant));
  };
  return new ServiceSettings({ ...sources, listVariants });
}

function readPlainSettings(files: SettingsFiles, folder: string): ServiceSettings {
  // A Go program in `cmd/NAME` runs in the folder above `cmd`.
  const roots = new Set([joinPath(folder.replace(/(?:^|\/)cmd(?:\/.*)?$/, '')), folder]);
  const paths = [...roots].flatMap((root) =>
    configFolders.flatMap((name) => files.listFolder(joinPath(root, name))),
  );
  const documents = configNames
    .flatMap((pattern) => paths.filter((path) => pattern.test(getBaseName(path))))
    .flatMap((path) => files.read(path));
  const environment = readNearest(files, folder, envNames);
  const sources = { documents, environment, hasShellDefaults: true };
  const containers = readComposeEnvironments(files, folder);
  const examples = readNearest(files, folder, exampleNames);
  const listVariants = (): readonly ServiceSettings[] => {
    if (containers.length === 0)
      return examples.map((example) => new ServiceSettings({ ...sources, examples: [example] }));
    return containers.map(
      (variables) =>
        new ServiceSettings({
          ...sources,
          examples,
          profiles: ['local'],
          environment: [...environment, variables],
        }),
    );
  };
  return new ServiceSettings({ ...sources, listVariants });
}

/** Reads the named files of the nearest folder that has one, from the service's folder upwards. */
function readNearest(
  files: SettingsFiles,
  folder: string,
  names: readonly string[],
): readonly SettingsDocument[] {
  const documents = names.flatMap((name) => files.read(joinPath(folder, name)));
  const isRoot = folder === '.' || folder.startsWith('..');
  return documents.length > 0 || isRoot ? documents : readNearest(files, joinPath(folder, '..'), names);
}
