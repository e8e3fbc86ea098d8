/**
 * Finds the Spring settings that have no effect, because the application lacks the code for them. Any mention
 * of that code counts, so only a setting that is certainly unused loses its direction.
 */
import type { FileAnalysis, UnresolvedUse } from '../analysis/fileAnalysis.ts';
import type { ModuleGraph } from '../modules/moduleGraph.ts';
import { groupSources, type ListSources, type ModuleSource, mentions } from '../modules/moduleSources.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';

const defaultTopicKey = /^spring\.kafka\.template\.default-?topic$/i;
const functionInputKey = /^spring\.cloud\.stream\.bindings\.(\w+)-in-\d+\.destination$/;
/** A `Message` without a topic header also goes to the default topic. */
const defaultTopicWords = [
  'sendDefault',
  'getDefaultTopic',
  'defaultTopic',
  'MessageBuilder',
  'GenericMessage',
  'KafkaItemWriter',
  'KafkaItemWriterBuilder',
  'outboundChannelAdapter',
  'KafkaProducerMessageHandler',
];

export class UnusedSettings {
  readonly #modules: ModuleGraph;
  readonly #listSources: ListSources;
  readonly #getSettings: (service: string) => ServiceSettings;
  /** The keys of the topic settings, by file and line. */
  readonly #keys: ReadonlyMap<string, string>;

  constructor(
    analyses: readonly FileAnalysis[],
    files: readonly ModuleSource[],
    modules: ModuleGraph,
    getSettings: (service: string) => ServiceSettings,
  ) {
    this.#modules = modules;
    this.#listSources = groupSources(files, new Set(modules.folders));
    this.#getSettings = getSettings;
    this.#keys = new Map(
      analyses.flatMap(({ settings }) => settings).map(({ path, line, key }) => [`${path}:${line}`, key]),
    );
  }

  has(use: UnresolvedUse, service: string): boolean {
    if (use.role === undefined) return false;
    const words = this.#listCodeWords(use, service);
    if (words.length === 0 || !this.#modules.isApplication(service)) return false;
    const sources = [service, ...this.#modules.listLibraries(service)].flatMap(this.#listSources);
    return sources.length > 0 && !sources.some((file) => mentions(file, words));
  }

  /** Returns the words of which the code must contain one, or none if the use needs no further code. */
  #listCodeWords(
    { isDefaultTopic, isConfiguration, setting, path, line }: UnresolvedUse,
    service: string,
  ): readonly string[] {
    const key = isConfiguration ? (setting ?? this.#keys.get(`${path}:${line}`) ?? '') : '';
    if (isDefaultTopic || defaultTopicKey.test(key)) return defaultTopicWords;
    const bean = functionInputKey.exec(key)?.[1];
    if (bean === undefined || bean === 'functionRouter') return [];
    // A listed function may be composed of others, or come from a dependency.
    const settings = this.#getSettings(service);
    if (['function', 'stream.function'].some((part) => settings.find(`spring.cloud.${part}.definition`)))
      return [];
    return [bean, bean.charAt(0).toUpperCase() + bean.slice(1)];
  }
}
