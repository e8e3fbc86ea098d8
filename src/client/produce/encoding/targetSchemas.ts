/** Looks up schemas in the registry of the cluster that receives an export. Results are cached. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { DecodedPayload } from '../../../formats/messages/decoded.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import type { RecordSide, SchemaIdentifier } from '../../../formats/schema/wire.ts';
import { loadEncoder, type TopicEncoder } from '../../schemas/encoder.ts';
import { RegistryError, type RegistryService } from '../../schemas/registryService.ts';
import { SchemaDecoder } from '../../schemas/schemaDecoder.ts';
import { noChoices } from '../../schemas/topicChoices.ts';

/** Each version costs one request, and hosted registries are rate limited. */
const maxVersionsPerSubject = 20;
const maxCachedLookups = 1_000;

interface VersionEncoder {
  readonly encoder: TopicEncoder;
  /** Set if the version has a rule that Eddy cannot apply. */
  readonly problem?: string;
}

export class TargetSchemas {
  readonly #topic: string;
  readonly #registry: RegistryService;
  readonly #l10n: Localizer;
  readonly #decoder: SchemaDecoder;
  readonly #knownIds = new BoundedMap<string, boolean>(maxCachedLookups);
  readonly #encoders = new BoundedMap<string, readonly VersionEncoder[]>(maxCachedLookups);

  constructor(topic: string, registry: RegistryService, l10n: Localizer) {
    this.#topic = topic;
    this.#registry = registry;
    this.#l10n = l10n;
    this.#decoder = new SchemaDecoder({ registry, choices: {}, l10n });
  }

  /** @throws {RegistryError} */
  async hasSchema(identifier: SchemaIdentifier, side: RecordSide): Promise<boolean> {
    const key = side + JSON.stringify(identifier);
    let exists = this.#knownIds.get(key);
    if (exists === undefined) {
      exists = (await this.#registry.findSchema(identifier, `${this.#topic}-${side}`)) !== undefined;
      this.#knownIds.set(key, exists);
    }
    return exists;
  }

  /** @throws {RegistryError} */
  async isInSubject(identifier: SchemaIdentifier, subject: string): Promise<boolean> {
    const key = JSON.stringify([identifier, subject]);
    let isRegistered = this.#knownIds.get(key);
    if (isRegistered === undefined) {
      isRegistered = (await this.#registry.findSchema(identifier, subject))?.subject === subject;
      this.#knownIds.set(key, isRegistered);
    }
    return isRegistered;
  }

  /** Decodes a key or value as the topic's consumers would. */
  decode({ key, value, headers = [] }: MessageToSend, side: RecordSide): Promise<DecodedPayload | undefined> {
    return this.#decoder.decode({ topic: this.#topic, key: key ?? null, value, headers }, side);
  }

  /**
   * Yields the encoders for a type, with the newest version of each subject first. After `subjects`, it
   * searches the subjects of `TopicRecordNameStrategy` and `RecordNameStrategy`.
   * @param name the full name of the type. If undefined, every version matches.
   * @throws {RegistryError}
   */
  async *findEncoders(name: string | undefined, subjects: readonly string[]): AsyncGenerator<TopicEncoder> {
    const recordSubjects = name === undefined ? [] : [`${this.#topic}-${name}`, name];
    for (const subject of new Set([...subjects, ...recordSubjects])) {
      for (const { encoder, problem } of this.#encoders.get(subject) ?? (await this.#loadSubject(subject))) {
        const typed = name === undefined ? encoder : encoder.forType(name);
        if (typed === undefined) continue;
        // An older version without the rule would store the same fields unprotected.
        if (problem !== undefined) throw new RegistryError('rejected', problem);
        yield typed;
      }
    }
  }

  async #loadSubject(subject: string): Promise<readonly VersionEncoder[]> {
    const context = { registry: this.#registry, choices: noChoices, folder: '.', l10n: this.#l10n };
    const request = { topic: this.#topic, side: 'value', kind: undefined, message: undefined } as const;
    const versions = (await this.#registry.versions(subject)).toSorted((left, right) => right - left);
    const encoders: VersionEncoder[] = [];
    for (const version of versions.slice(0, maxVersionsPerSubject)) {
      const loaded = await loadEncoder(
        { ...request, origin: { type: 'subject', subject, version } },
        context,
      );
      if (loaded.failure?.cause === 'registry') throw new RegistryError('rejected', loaded.failure.message);
      if (loaded.failure === undefined) encoders.push(loaded);
      else if (loaded.local !== undefined)
        encoders.push({ encoder: loaded.local, problem: loaded.failure.message });
    }
    this.#encoders.set(subject, encoders);
    return encoders;
  }
}
