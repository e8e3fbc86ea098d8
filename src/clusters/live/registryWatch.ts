/**
 * What the tree knows of the selected cluster's schema registry. The registry is not polled: it is read once
 * for each connection, when its topic `_schemas` has grown, and on request. It knows no VS Code.
 */
import {
  type RegistryAdmin,
  RegistryError,
  type SubjectVersion,
} from '../../client/schemas/registryService.ts';

export interface KnownRegistry {
  readonly url: string;
  /** Undefined until it was read; it stays while the registry does not answer. */
  readonly list?: SubjectList;
  readonly failure?: Error | undefined;
  readonly details: ReadonlyMap<string, SubjectDetail | Error>;
}

interface SubjectList {
  readonly subjects: readonly string[];
  /** Softly. */
  readonly deleted: readonly string[];
  /** The default compatibility level. */
  readonly level: string | undefined;
}

export interface SubjectDetail {
  /** The newest first. */
  readonly versions: readonly KnownVersion[];
  /** Its own compatibility level. */
  readonly level: string | undefined;
}

export interface KnownVersion {
  readonly version: number;
  readonly isDeleted: boolean;
  /** Of the newest versions only. */
  readonly schema: SubjectVersion | undefined;
}

export const schemasTopic = '_schemas';

/** Each takes requests of its own, and hosted registries limit their rate. */
const mostUnopenedSubjects = 20;
const mostSchemasOfSubject = 20;
/** Milliseconds until a registry that could not be reached is tried again. */
const retryDelay = 10_000;

export class RegistryWatch {
  readonly #changed: () => void;
  /** Rows stay open when the connection changes; undefined is the list itself. */
  readonly #opened = new Set<string | undefined>();
  #registry: RegistryAdmin | undefined;
  #known: KnownRegistry | undefined;
  /** The newest reading: what an older one brings is dropped. */
  #reading: { isDone: boolean; readonly at: number } | undefined;
  #endOffset: number | undefined;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  get known(): KnownRegistry | undefined {
    return this.#known;
  }

  connect(registry: RegistryAdmin | undefined): void {
    if (registry === this.#registry) return;
    this.#registry = registry;
    this.#known = registry && { url: registry.url, details: new Map() };
    this.#reading = undefined;
  }

  /** Reads if there is a reason to. @param endOffset of `_schemas`, where the cluster has that topic */
  async look(endOffset: number | undefined, now = Date.now()): Promise<void> {
    const last = this.#reading;
    if (last?.isDone === false) return;
    const failure = this.#known?.failure;
    const isAway = failure instanceof RegistryError && failure.failure === 'unreachable';
    const isDue =
      last === undefined || endOffset !== this.#endOffset || (isAway && now - last.at >= retryDelay);
    this.#endOffset = endOffset;
    if (isDue) await this.refresh();
  }

  async refresh(): Promise<void> {
    if (this.#registry === undefined) return;
    const reading = { isDone: false, at: Date.now() };
    this.#reading = reading;
    const list = await readList(this.#registry).catch((error: Error) => error);
    if (reading !== this.#reading) return;
    if (list instanceof Error) this.#update({ failure: list });
    else {
      const wanted = this.#wanted(list);
      const details = new Map(
        [...(this.#known?.details ?? [])].filter(([subject]) => wanted.includes(subject)),
      );
      this.#update({ list, details, failure: undefined });
      await this.#readDetails(wanted);
    }
    reading.isDone = true;
  }

  /** The row of a subject is open, or that of the list: from now on it is read. */
  async open(subject?: string): Promise<void> {
    if (this.#opened.has(subject)) return;
    this.#opened.add(subject);
    await (subject === undefined ? this.refresh() : this.#readDetails([subject]));
  }

  #wanted({ subjects }: SubjectList): readonly string[] {
    const wantsAll = this.#opened.has(undefined) && subjects.length <= mostUnopenedSubjects;
    return subjects.filter((subject) => wantsAll || this.#opened.has(subject));
  }

  async #readDetails(subjects: readonly string[]): Promise<void> {
    const [registry, reading] = [this.#registry, this.#reading];
    if (registry === undefined) return;
    for (const subject of subjects) {
      const isOpen = this.#opened.has(subject);
      const detail = await readDetail(registry, subject, isOpen ? mostSchemasOfSubject : 1).catch(
        (error: Error) => error,
      );
      if (reading !== this.#reading) return;
      // Opened since: more of it is on its way.
      if (isOpen === this.#opened.has(subject))
        this.#update({ details: new Map(this.#known?.details).set(subject, detail) });
    }
  }

  #update(change: Partial<KnownRegistry>): void {
    this.#known &&= { ...this.#known, ...change };
    this.#changed();
  }
}

/** Many a login may read schemas, but no levels and nothing deleted. */
async function readList(registry: RegistryAdmin): Promise<SubjectList> {
  const subjects = await registry.subjects();
  const [all, level] = await Promise.all([
    registry.subjects(true).catch(() => []),
    registry.level().catch(() => undefined),
  ]);
  // One that was registered between the two requests is not deleted.
  const present = new Set(all.length > subjects.length ? await registry.subjects() : subjects);
  return { subjects: [...present].sort(), deleted: all.filter((one) => !present.has(one)).sort(), level };
}

async function readDetail(registry: RegistryAdmin, subject: string, schemas: number): Promise<SubjectDetail> {
  const [all, level] = await Promise.all([
    registry.versions(subject, true).catch(() => []),
    registry.level(subject).catch(() => undefined),
  ]);
  const present = (await registry.versions(subject)).toSorted(newestFirst);
  const read = await Promise.all(
    present.slice(0, schemas).map((version) => registry.version(subject, version)),
  );
  const versions = [...new Set([...present, ...all])].sort(newestFirst).map((version) => ({
    version,
    isDeleted: !present.includes(version),
    schema: read.find((one) => one?.version === version),
  }));
  return { versions, level };
}

function newestFirst(one: number, other: number): number {
  return other - one;
}
