/** Loads the services of Compose files, with their variables, anchors, `include` and `extends` resolved. */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { parseDocument } from 'yaml';
import { isObject } from '../../base/isObject.ts';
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
import { ComposeError, type ImportNotes, type ProjectFolder } from './projectFolder.ts';
import { interpolate, parseEnvFile, type Variables } from './variables.ts';

const maxReferenceDepth = 10;
const maxServices = 500;
const maxYamlDepth = 50;
/** The limit for all files together, after aliases and variables are expanded. */
const maxExpandedSize = 16 * 1024 * 1024;

/** Returns the variables of the `.env` file in a folder. The process's environment is not used. */
export function readDotEnv(project: ProjectFolder, folder: string, notes: ImportNotes): Variables {
  const path = join(folder, '.env');
  return parseEnvFile((existsSync(path) && project.tryRead(path, notes)) || '');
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
  const loader = new ServiceLoader((await import('yaml')).parseDocument);
  loader.loadProject(paths, { project, notes, folder: project.root, variables: new Map() }, 0);
  return [...loader.services.values()];
}

class ServiceLoader {
  readonly services = new Map<string, ComposeService>();
  readonly #parseDocument: typeof parseDocument;
  readonly #documents = new Map<string, Attributes>();
  #expandedSize = 0;

  constructor(parse: typeof parseDocument) {
    this.#parseDocument = parse;
  }

  /** The first file determines the folder of `.env` and of relative paths. */
  loadProject(paths: readonly string[], outer: ServiceContext, depth: number): void {
    const folder = dirname(paths[0] ?? '');
    const variables = new Map([...readDotEnv(outer.project, folder, outer.notes), ...outer.variables]);
    const context = { ...outer, folder, variables };
    for (const path of paths) {
      const document = this.#parse(path, context, depth);
      for (const entry of asList(this.#expand(document.include, variables))) {
        const included = asList(asAttributes(entry).path ?? entry).map((item) =>
          resolve(folder, String(item)),
        );
        if (included.every((item) => outer.project.tryRead(item, outer.notes) !== undefined))
          this.loadProject(included, context, depth + 1);
      }
      for (const name of Object.keys(asAttributes(document.services))) {
        const service = this.#loadService(path, name, context, depth);
        this.services.set(name, mergeServices(this.services.get(name), service));
        if (this.services.size > maxServices)
          throw new ComposeError((l10n) =>
            l10n.t('The Compose project has more than {0} services.', maxServices),
          );
      }
    }
  }

  #loadService(path: string, name: string, context: ServiceContext, depth: number): ComposeService {
    const definition = asAttributes(this.#parse(path, context, depth).services)[name];
    const attributes = asAttributes(this.#expand(definition, context.variables));
    const service = readService(name, attributes, context);
    const { file, service: baseName = attributes.extends } = asAttributes(attributes.extends);
    if (typeof baseName !== 'string') return service;
    const basePath = asText(file) === undefined ? path : resolve(context.folder, String(file));
    const folder = basePath === path ? context.folder : dirname(basePath);
    return mergeServices(this.#loadService(basePath, baseName, { ...context, folder }, depth + 1), service);
  }

  #parse(path: string, { project }: ServiceContext, depth: number): Attributes {
    const name = project.relative(path);
    if (depth > maxReferenceDepth)
      throw new ComposeError((l10n) =>
        l10n.t('{0}: "include" or "extends" is circular or nested too deeply.', name),
      );
    const cached = this.#documents.get(path);
    if (cached !== undefined) return cached;
    // Scalars stay strings, because configs such as 9223372036854775807 do not fit in a number.
    const options = { schema: 'failsafe' as const, customTags: ['null' as const], merge: true };
    const document = this.#parseDocument(project.read(path), { ...options, uniqueKeys: false });
    const [error] = document.errors;
    if (error !== undefined)
      throw new ComposeError((l10n) =>
        l10n.t('{0}:{1}: invalid YAML ({2}).', name, error.linePos?.[0].line ?? 1, error.code),
      );
    try {
      const content = asAttributes(document.toJS({ maxAliasCount: 10_000 }));
      this.#documents.set(path, content);
      return content;
    } catch {
      throw new ComposeError((l10n) =>
        l10n.t('{0}: an alias has no anchor, or the aliases expand to too much data.', name),
      );
    }
  }

  #expand(value: unknown, variables: Variables, depth = 0): unknown {
    const text = typeof value === 'string' ? interpolate(value, (name) => variables.get(name)) : undefined;
    this.#expandedSize += 16 + (text?.length ?? 0);
    if (depth > maxYamlDepth || this.#expandedSize > maxExpandedSize)
      throw new ComposeError((l10n) =>
        l10n.t('The Compose file is nested too deeply, or expands to more than 16 MiB.'),
      );
    if (Array.isArray(value)) return value.map((item) => this.#expand(item, variables, depth + 1));
    if (!isObject(value)) return text;
    const entries = Object.entries(value);
    return Object.fromEntries(entries.map(([key, item]) => [key, this.#expand(item, variables, depth + 1)]));
  }
}
