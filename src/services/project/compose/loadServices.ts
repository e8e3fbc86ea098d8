/** Loads the services of Compose files, with their variables, anchors, `include` and `extends` resolved. */
import { dirname, join, resolve } from 'node:path';
import type * as Yaml from 'yaml';
import { isObject } from '../../../base/json/isObject.ts';
import { describeYamlError } from '../../savedClusters/import/describeYamlError.ts';
import {
  type Attributes,
  asAttributes,
  asList,
  asText,
  type ComposeService,
  mergeServices,
  readService,
  type ServiceContext,
} from './composeService.ts';
import { findEnvFiles, readEnvFiles } from './dotEnv.ts';
import { type KeyPath, omitPath, unwrapTaggedValues, wrapTaggedValues } from './mergeTags.ts';
import { ComposeError, type ImportNotes, type ProjectFolder } from './projectFolder.ts';
import { interpolate, unknownText } from './variables.ts';

const maxReferenceDepth = 10;
const maxServices = 500;
const maxLayers = 100;
const maxYamlDepth = 50;
/** The limit for all files together, after aliases and variables are expanded. */
const maxExpandedSize = 16 * 1024 * 1024;

/** One definition of a service. Other files and `extends` add further ones. */
interface Layer {
  readonly path: string;
  readonly attributes: unknown;
  /** The `environment` attribute, expanded without the values of `.env`. */
  readonly literalEnvironment: unknown;
  readonly context: ServiceContext;
}

/**
 * Merges the files in order, like `docker compose -f A -f B`.
 * @param paths absolute paths
 * @throws {ComposeError}
 */
export async function loadServices(
  project: ProjectFolder,
  paths: readonly string[],
  notes: ImportNotes,
): Promise<readonly ComposeService[]> {
  return (await loadProject(project, paths, notes)).services;
}

/**
 * Like `loadServices`, but also returns the paths of all Compose files that were read.
 * @param findIgnored selects the files whose secrets must stay unknown, like those of `.env`
 */
export async function loadProject(
  project: ProjectFolder,
  paths: readonly string[],
  notes: ImportNotes,
  findIgnored?: (paths: readonly string[]) => Promise<ReadonlySet<string>>,
): Promise<{ readonly services: readonly ComposeService[]; readonly paths: readonly string[] }> {
  const loader = new ServiceLoader(await import('yaml'));
  const variables = readEnvFiles(project, findEnvFiles(project, paths), notes);
  loader.loadFiles(paths, { project, notes, folder: dirname(paths[0] ?? ''), variables }, 0);
  const ignored = await findIgnored?.([...loader.documents.keys()]);
  const services = [...loader.layers].map(([name, layers]) =>
    layers
      .map(({ path, attributes, context, literalEnvironment }) =>
        readService(name, asAttributes(attributes), context, ignored?.has(path) ? {} : literalEnvironment),
      )
      .reduce(mergeServices),
  );
  return { services, paths: [...loader.documents.keys()] };
}

class ServiceLoader {
  /** The definitions by service name. No list is empty. */
  readonly layers = new Map<string, readonly Layer[]>();
  readonly documents = new Map<string, Attributes>();
  readonly #yaml: typeof Yaml;
  #expandedSize = 0;

  constructor(yaml: typeof Yaml) {
    this.#yaml = yaml;
  }

  loadFiles(paths: readonly string[], context: ServiceContext, depth: number): void {
    for (const path of paths) {
      const document = this.#parse(path, context, depth);
      for (const entry of asList(this.#expand(document.include, (name) => context.variables.get(name))))
        this.#include(entry, context, depth + 1);
      for (const name of Object.keys(asAttributes(document.services))) {
        const layers = this.#addLayers(this.layers.get(name) ?? [], path, name, context, depth);
        if (layers.length > maxLayers)
          throw new ComposeError((l10n) =>
            l10n.t('{0} defines a service more than {1} times.', context.project.relative(path), maxLayers),
          );
        if (layers.length === 0) this.layers.delete(name);
        else this.layers.set(name, layers);
        if (this.layers.size > maxServices)
          throw new ComposeError((l10n) =>
            l10n.t('The Compose project has more than {0} services.', maxServices),
          );
      }
    }
  }

  /** An included project has its own folder and env files. The variables of the outer one have precedence. */
  #include(entry: unknown, outer: ServiceContext, depth: number): void {
    const { project, notes } = outer;
    const { path = entry, project_directory, env_file } = asAttributes(entry);
    const toPaths = (value: unknown) =>
      asList(value).map((item) => resolve(outer.folder, asText(item) ?? ''));
    const paths = toPaths(path);
    if (paths.some((item) => project.tryRead(item, notes) === undefined)) return;
    const [folder = dirname(paths[0] ?? '')] = toPaths(project_directory);
    const own = readEnvFiles(project, toPaths(env_file ?? join(folder, '.env')), notes);
    this.loadFiles(paths, { ...outer, folder, variables: new Map([...own, ...outer.variables]) }, depth);
  }

  /** Returns the earlier layers, followed by those of the service in this file. */
  #addLayers(
    earlier: readonly Layer[],
    path: string,
    name: string,
    context: ServiceContext,
    depth: number,
  ): readonly Layer[] {
    const { variables } = context;
    const definition = asAttributes(this.#parse(path, context, depth).services)[name];
    const discarded: KeyPath[] = [];
    const expanded = this.#expand(definition, (variable) => variables.get(variable));
    const attributes = unwrapTaggedValues(expanded, discarded);
    const isReplaced = discarded.some((keys) => keys.length === 0);
    if (isReplaced && attributes === undefined) return [];
    // The expansion above has checked the size and depth of the definition.
    const { environment } = asAttributes(unwrapTaggedValues(definition, []));
    const literalEnvironment = this.#expand(
      environment,
      (variable) => variables.get(variable) && unknownText,
    );
    const inherited = this.#loadBase(asAttributes(attributes).extends, path, context, depth + 1);
    const layers = (isReplaced ? inherited : [...earlier, ...inherited]).map((layer) => ({
      ...layer,
      attributes: discarded.filter((keys) => keys.length > 0).reduce(omitPath, layer.attributes),
    }));
    return [...layers, { path, attributes, literalEnvironment, context }];
  }

  #loadBase(reference: unknown, path: string, context: ServiceContext, depth: number): readonly Layer[] {
    const { file, service = reference } = asAttributes(reference);
    if (typeof service !== 'string') return [];
    const basePath = asText(file) === undefined ? path : resolve(context.folder, String(file));
    const folder = basePath === path ? context.folder : dirname(basePath);
    return this.#addLayers([], basePath, service, { ...context, folder }, depth);
  }

  #parse(path: string, { project }: ServiceContext, depth: number): Attributes {
    const name = project.relative(path);
    if (depth > maxReferenceDepth)
      throw new ComposeError((l10n) =>
        l10n.t('{0}: "include" or "extends" is circular or nested too deeply.', name),
      );
    const cached = this.documents.get(path);
    if (cached !== undefined) return cached;
    const text = project.read(path);
    const document = this.#parseYaml(text, name);
    const [error] = document.errors;
    if (error !== undefined)
      throw new ComposeError((l10n) =>
        l10n.t(
          '{0}:{1}: invalid YAML. {2}',
          name,
          text.slice(0, error.pos[0]).split('\n').length,
          describeYamlError(error.code, l10n),
        ),
      );
    try {
      wrapTaggedValues(this.#yaml, document);
      const content = asAttributes(document.toJS({ maxAliasCount: 10_000 }));
      this.documents.set(path, content);
      return content;
    } catch {
      throw new ComposeError((l10n) =>
        l10n.t('{0}: an alias has no anchor, or the aliases expand to too much data.', name),
      );
    }
  }

  #parseYaml(text: string, fileName: string): Yaml.Document {
    // Scalars stay strings, because configs such as 9223372036854775807 do not fit in a number.
    const options = { schema: 'failsafe' as const, customTags: ['null' as const], merge: true };
    // The library's messages contain file content, and formatting them takes quadratic time.
    const quiet = { prettyErrors: false, logLevel: 'error' as const };
    try {
      return this.#yaml.parseDocument(text, { ...options, ...quiet, uniqueKeys: false });
    } catch (error) {
      // The parser is recursive, so it overflows the stack.
      if (!(error instanceof RangeError)) throw error;
      throw new ComposeError((l10n) => l10n.t('{0} is nested too deeply.', fileName));
    }
  }

  #expand(value: unknown, lookUp: (name: string) => string | undefined, depth = 0): unknown {
    const text = typeof value === 'string' ? interpolate(value, lookUp) : undefined;
    this.#expandedSize += 16 + (text?.length ?? 0);
    if (depth > maxYamlDepth || this.#expandedSize > maxExpandedSize)
      throw new ComposeError((l10n) =>
        l10n.t('The Compose file is nested too deeply, or expands to more than 16 MiB.'),
      );
    if (Array.isArray(value)) return value.map((item) => this.#expand(item, lookUp, depth + 1));
    if (!isObject(value)) return text;
    const entries = Object.entries(value);
    return Object.fromEntries(entries.map(([key, item]) => [key, this.#expand(item, lookUp, depth + 1)]));
  }
}
