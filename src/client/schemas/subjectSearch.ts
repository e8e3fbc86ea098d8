/**
 * Finds the subjects of a schema file, from `.eddy/schemas.json` or by searching a registry for its type
 * name. It does not depend on VS Code.
 */
import { basename, relative } from 'node:path';
import { isPattern } from '../../base/text/wildcard.ts';
import { SchemaError, type SchemaSource } from '../../formats/schema/schema.ts';
import { RegistryError, type RegistryService } from './registryService.ts';
import type { TopicChoices } from './topicChoices.ts';

/**
 * Returns the subjects of the `.eddy/schemas.json` entries that use this file, or undefined if no entry uses
 * it. An entry with a topic pattern, such as `orders-*`, is skipped unless it specifies a subject.
 */
export function chosenSubjects({ choices }: TopicChoices, path: string): readonly string[] | undefined {
  const matching = choices.filter(({ file }) => file !== undefined && relative(file, path) === '');
  if (matching.length === 0) return undefined;
  return matching.flatMap(
    ({ subject, topic, side, format }) =>
      subject ?? (isPattern(topic) || format !== undefined ? [] : `${topic}-${side}`),
  );
}

/** Each subject costs a request, and hosted registries are rate limited. */
const maxSubjectsToRead = 20;

/** Results are cached. Create a new instance when the registry may have changed. */
export class SubjectSearch {
  readonly #registry: RegistryService;
  readonly #names = new Map<string, Promise<string | undefined>>();
  #subjects: Promise<readonly string[]> | undefined;

  constructor(registry: RegistryService) {
    this.#registry = registry;
  }

  /**
   * Returns the subjects whose latest version has the same type name as `source`. In a large registry, a
   * subject is checked only if its name contains the type name or the file name.
   */
  async find(source: SchemaSource, path: string): Promise<readonly string[]> {
    const name = await readTypeName(source);
    if (name === undefined) return [];
    this.#subjects ??= this.#registry.subjects();
    const allSubjects = await this.#subjects;
    const words = [name.split(/[:.]/).at(-1), basename(path).split('.')[0]].map(normalizeName);
    const candidates = allSubjects.filter(
      (subject) =>
        allSubjects.length <= maxSubjectsToRead ||
        words.some((word) => normalizeName(subject).includes(word)),
    );
    const matches: string[] = [];
    for (const subject of candidates.sort((a, b) => a.length - b.length).slice(0, maxSubjectsToRead)) {
      if (!this.#names.has(subject)) this.#names.set(subject, this.#read(subject));
      if ((await this.#names.get(subject)) === name) matches.push(subject);
    }
    return matches;
  }

  /** Skips unreadable subjects, because a user may be allowed to list subjects that they cannot read. */
  async #read(subject: string): Promise<string | undefined> {
    try {
      const latest = await this.#registry.version(subject, 'latest');
      return latest && (await readTypeName(await this.#registry.loadSource(latest)));
    } catch (error) {
      if (error instanceof RegistryError && error.failure !== 'unreachable') return undefined;
      throw error;
    }
  }
}

/** Returns a name such as `AVRO:shop.Order`. */
async function readTypeName(source: SchemaSource): Promise<string | undefined> {
  const { readSchema } = await import('../../formats/schema/kinds.ts');
  try {
    const { kind, name } = readSchema(source);
    return name ? `${kind}:${name}` : undefined;
  } catch (error) {
    if (error instanceof SchemaError) return undefined;
    throw error;
  }
}

function normalizeName(text = ''): string {
  return text.toLowerCase().replaceAll(/[-_. ]/g, '');
}
