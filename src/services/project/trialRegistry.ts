/** Eddy's schema registry without I/O. It shows what a new cluster would do with a schema. */
import { createHash } from 'node:crypto';
import type { NewSchema, SubjectVersion } from '../../client/schemas/registryService.ts';
import { readConfig } from '../../cluster/registry/model.ts';
import { configRecord, versionTombstone } from '../../cluster/registry/records.ts';
import { RegistryStore } from '../../cluster/registry/registryStore.ts';
import { handleRegistryRequest } from '../../cluster/registry/routes.ts';

export class TrialRegistry {
  /** The versions that were created, oldest first. */
  readonly created: SubjectVersion[] = [];
  readonly #store = new RegistryStore();

  constructor(compatibilityLevel: string | undefined) {
    this.#store.replay(configRecord(null, readConfig({ compatibilityLevel })));
  }

  async version(subject: string, version: number | 'latest'): Promise<SubjectVersion | undefined> {
    const found = this.#store
      .versions(subject)
      .findLast((stored) => [stored.version, 'latest'].includes(version));
    return found && { ...found, kind: found.schemaType, text: found.schema };
  }

  /** `registerSource` does not look up schemas. */
  lookUp(): Promise<never> {
    throw new Error('A trial registry supports no lookup.');
  }

  async register(subject: string, schema: NewSchema): Promise<SubjectVersion> {
    const kinds = await import('../../formats/schema/kinds.ts');
    const digest = (text: string): string => createHash('sha256').update(text).digest('hex');
    const request = {
      method: 'POST',
      path: `/subjects/${encodeURIComponent(subject)}/versions`,
      query: new URLSearchParams(),
      body: JSON.stringify({ schemaType: schema.kind, schema: schema.text, references: schema.references }),
    };
    const { response, records = [] } = handleRegistryRequest(request, this.#store, { kinds, digest });
    const { id, version } = response as SubjectVersion;
    const registered = { ...schema, subject, id, version };
    for (const record of records) this.#store.replay(record);
    if (records.length > 0) this.created.push(registered);
    return registered;
  }

  /** Deletes all versions except the first `count`. */
  truncate(count: number): void {
    for (const { subject, version } of this.created.splice(count))
      this.#store.replay(versionTombstone(this.#store.version(subject, version)));
  }
}
