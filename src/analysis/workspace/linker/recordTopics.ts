/** Connects `send(record)` and `sendDefault`, which name no topic, with the uses that may provide it. */
import type { UnresolvedUse } from '../analysis/fileAnalysis.ts';
import type { ConfiguredTopics } from './configuredTopics.ts';
import type { ServiceAssignment } from './serviceAssigner.ts';
import type { UnusedSettings } from './unusedSettings.ts';

type ServiceUse = UnresolvedUse & ServiceAssignment;

export class RecordTopics {
  readonly #configured: ConfiguredTopics;
  readonly #unused: UnusedSettings;
  readonly #servicesWithDefault = new Set<string>();
  /** The services with a file that creates a record for another file to send. */
  readonly #servicesWithRecord = new Set<string>();

  constructor(uses: readonly ServiceUse[], configured: ConfiguredTopics, unused: UnusedSettings) {
    this.#configured = configured;
    this.#unused = unused;
    const senders = new Set(uses.filter(({ record }) => record === 'sent').map(({ path }) => path));
    for (const { record, isDefaultTopic, path, serviceFolder } of uses) {
      if (isDefaultTopic) this.#servicesWithDefault.add(serviceFolder);
      if (record === 'created' && !senders.has(path)) this.#servicesWithRecord.add(serviceFolder);
    }
  }

  isReportedElsewhere(use: ServiceUse, usesInFile: readonly UnresolvedUse[]): boolean {
    const { record, serviceFolder: service } = use;
    if (record === undefined || record === 'created') return false;
    const hasDefault = this.#servicesWithDefault.has(service) || this.#configured.hasDefaultTopic(service);
    if (record === 'sentToDefault') return hasDefault;
    if (hasDefault && !this.#unused.has({ ...use, isDefaultTopic: true }, service)) return true;
    return this.#servicesWithRecord.has(service) || usesInFile.some((other) => other.record === 'created');
  }
}
