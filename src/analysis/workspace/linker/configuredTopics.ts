/**
 * Resolves the topics of JVM code with the settings of its service: placeholders, their defaults, and
 * MicroProfile channels.
 */

import { isTestPath } from '../../../base/files/projectPaths.ts';
import { getLanguageFamily } from '../../scan/code/resolve/outline.ts';
import { destinationKey } from '../../scan/text/streamBindings.ts';
import type { FileAnalysis, UnresolvedUse } from '../analysis/fileAnalysis.ts';
import type { FolderSettings } from '../analysis/folderSettings.ts';
import type { ModuleBinders } from '../analysis/moduleBinders.ts';
import { type Fact, getValue } from '../model/fact.ts';
import type { ModuleGraph } from '../modules/moduleGraph.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';

export class ConfiguredTopics {
  readonly #settings: FolderSettings;
  readonly #binders: ModuleBinders;
  /** The service, role and name of each channel annotation. */
  readonly #channelEnds = new Set<string>();
  /** The same for the topic settings that are uses themselves, and that a channel must not repeat. */
  readonly #configuredUses = new Set<string>();

  constructor(
    analyses: readonly FileAnalysis[],
    modules: ModuleGraph,
    settings: FolderSettings,
    binders: ModuleBinders,
  ) {
    this.#settings = settings;
    this.#binders = binders;
    for (const { isChannel, isConfiguration, path, role, name } of analyses.flatMap(({ uses }) => uses)) {
      if (role === undefined || !(isChannel || isConfiguration) || isTestPath(path)) continue;
      const keys = isChannel ? this.#channelEnds : this.#configuredUses;
      for (const service of modules.findServices(path)) keys.add(`${service} ${role} ${name}`);
    }
  }

  /** Returns undefined if the settings do not determine the topics. An empty name is an unknown topic. */
  resolve(use: UnresolvedUse, service: string): readonly string[] | undefined {
    const { name, setting, template, defaultOf, isChannel, tentative, path } = use;
    // `expandDestinations` has resolved this use.
    if (use.isConfiguration && setting !== undefined) return [name];
    if (isChannel && tentative === 'binding') return this.#resolveAnnotatedBinding(use, service);
    if (isChannel) return name === '' ? undefined : this.#resolveChannel(use, service);
    if (name !== '' && defaultOf === undefined && this.isKafkaBinding(use))
      return this.#resolveBinding(name, service);
    const key = defaultOf ?? template ?? setting;
    if (key === undefined || tentative !== undefined || getLanguageFamily(path) !== 'jvm') return undefined;
    const settings = this.#settings.getSettings(service);
    if (defaultOf !== undefined) return isOverridden(defaultOf, use, settings) ? [] : undefined;
    const names = toTopicNames(template === undefined ? settings.get(key) : settings.expand(template, use));
    // Values in other files must not replace a setting that only the environment can complete.
    const needsEnvironment = /\$\{[^:}]*\}/.test(settings.find(setting ?? key)?.text ?? '');
    return names ?? (needsEnvironment ? [] : undefined);
  }

  /** Returns true for the use of a binding in a module whose only binder is Kafka. */
  isKafkaBinding({ tentative, path }: UnresolvedUse): boolean {
    return tentative === 'binding' && this.#binders.hasOnlyKafkaConnector(path);
  }

  hasDefaultTopic(service: string): boolean {
    return Boolean(getValue(this.#settings.getSettings(service).get('spring.kafka.template.default-topic')));
  }

  #resolveBinding(name: string, service: string): readonly string[] | undefined {
    const destination = this.#settings.getSettings(service).get(destinationKey(name));
    // A name such as `ship-out-0` is meant to get its destination from a setting.
    return destination === undefined && !/-out-\d+$/.test(name) ? [name] : toTopicNames(destination);
  }

  /** Resolves `@Input` or `@Output`, unless the destination setting already shows that direction. */
  #resolveAnnotatedBinding(use: UnresolvedUse, service: string): readonly string[] | undefined {
    // With several binders, the topic settings show which destinations belong to Kafka.
    if (!this.isKafkaBinding(use)) return undefined;
    return this.#omitConfigured(this.#resolveBinding(use.name, service), service, use.role);
  }

  #omitConfigured(
    names: readonly string[] | undefined,
    service: string,
    role: UnresolvedUse['role'],
  ): readonly string[] {
    return names?.filter((name) => !this.#configuredUses.has(`${service} ${role} ${name}`)) ?? [''];
  }

  #resolveChannel({ name, role, path }: UnresolvedUse, service: string): readonly string[] {
    const settings = this.#settings.getSettings(service);
    const prefix = `mp.messaging.${role === 'reads' ? 'incoming' : 'outgoing'}`;
    const read = (key: string) =>
      settings.get(`${prefix}.${name}.${key}`) ?? settings.get(`${prefix}."${name}".${key}`);
    const connector = getValue(read('connector'));
    const isInMemory = ['reads', 'writes'].every((end) => this.#channelEnds.has(`${service} ${end} ${name}`));
    // Quarkus attaches a channel without a counterpart to the only connector of the application.
    const isKafka =
      connector?.includes('kafka') ?? (!isInMemory && this.#binders.hasOnlyKafkaConnector(path));
    if (!isKafka) return [];
    if (getValue(read('pattern')) === 'true') return [''];
    const topic = read('topics') ?? read('topic');
    if (topic === undefined) return [name];
    return this.#omitConfigured(toTopicNames(topic), service, role);
  }
}

function isOverridden(key: string, use: UnresolvedUse, settings: ServiceSettings): boolean {
  return settings.find(key) !== undefined || Boolean(getValue(settings.expand(`\${${key}:}`, use)));
}

export function toTopicNames(fact: Fact<string> | undefined): readonly string[] | undefined {
  const value = getValue(fact);
  if (value === undefined || /[{}%]/.test(value)) return undefined;
  return value.match(/[^,\s](?:[^,]*[^,\s])?/g) ?? undefined;
}
