/**
 * Resolves the IDs of one service with the precedence of its framework. If the code does not connect a
 * listener with a group, the group is inferred only if all of the service's candidates agree.
 */
import type { CodeValue } from '../../scan/code/codeValue.ts';
import type { FactoryBean } from '../../scan/code/ids/factoryBeans.ts';
import type { ClientUse, IdDeclaration } from '../../scan/code/ids/findIds.ts';
import type { IdKind } from '../../scan/code/ids/idSites.ts';
import type { ConfiguredId } from '../analysis/findConfiguredIds.ts';
import { type Fact, getValue, type InferenceReason, type SourceLine } from '../model/fact.ts';
import type { DeclaredIds } from '../model/ids.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';
import { linkCodeValue } from './linkCodeValue.ts';

type Id = Fact<string>;
type Declaration = IdDeclaration & SourceLine;
type Factory = FactoryBean & SourceLine;

export interface IdSources {
  readonly settings: ServiceSettings;
  readonly declarations: readonly Declaration[];
  readonly factories: readonly Factory[];
  /** The settings of any profile whose keys look like those of IDs. */
  readonly configured: readonly ConfiguredId[];
  readonly readArtifactName: () => string | undefined;
}

const unknown: Id = { kind: 'unknown' };
const stream = 'spring.cloud.stream';
const defaultFactory = 'kafkaListenerContainerFactory';
const springGroupKeys = ['consumer.properties.group.id', 'consumer.group-id', 'properties.group.id'].map(
  (key) => `spring.kafka.${key}`,
);
/** Such a group applies only to the listeners of one container factory. */
const containerOption = /containerProperties/i;
const nestClient = /Client|register/;
const nestOptions = / consumer$/;

export class ServiceIdLinker {
  readonly #sources: IdSources;
  readonly #resolved = new Map<Declaration, readonly Id[]>();
  /** The results of `#get`, because all listeners and publishers look up the same keys. */
  readonly #settingIds = new Map<string, Id | undefined>();

  constructor(sources: IdSources) {
    this.#sources = sources;
  }

  /** Returns the distinct IDs that have a value. */
  list(listenerGroups: readonly Id[]): DeclaredIds {
    const list = (kind: IdKind) => [
      ...this.#getDeclarations(kind).flatMap((declaration) => this.#resolve(declaration)),
      ...this.#getConfigured(kind).map((id) => infer(id)),
    ];
    const name = this.#getApplicationName('spring') ?? this.#getApplicationName('quarkus');
    return {
      groupIds: distinct([
        ...listenerGroups,
        ...this.#listNestGroups('-client'),
        ...list('group'),
        ...list('application'),
      ]),
      clientIds: distinct([...list('client'), name]),
      transactionalIds: distinct(list('transaction')),
    };
  }

  findClientId(use: ClientUse & SourceLine): Id | undefined {
    return (
      this.#findInCode(use, this.#getDeclarations('client')) ??
      infer(agree(this.#getConfigured('client'))) ??
      this.#getApplicationName('spring')
    );
  }

  /** @param topicKey the key of the setting that contains the listener's topic */
  findGroupId(use: ClientUse & SourceLine, topicKey: string): Id | undefined {
    const own = this.#link(use.groupId, use);
    if (own !== undefined && getValue(own) !== '') return own;
    if (use.framework === 'spring') return this.#findSpringGroup(use);
    if (use.framework === 'streams') return this.#findStreamsGroup(use);
    const binding = /^spring\.cloud\.stream\.bindings\.(.+)\.destination$/.exec(topicKey)?.[1];
    if (binding !== undefined) return this.#findBindingGroup(binding);
    const channel =
      getValue(this.#link(use.channel, use)) ?? /mp\.messaging\.incoming\.(.+)\.\w+$/.exec(topicKey)?.[1];
    if (channel !== undefined) return this.#findChannelGroup(channel);
    const groups = this.#getDeclarations('group');
    if (use.framework === 'nest') return agree(this.#listNestGroups('-server'));
    const plainGroups = groups.filter(({ context }) => !context.endsWith(' options consumer'));
    return this.#findInCode(use, plainGroups) ?? infer(agree(this.#getConfigured('group')));
  }

  neverAcknowledges({ framework, missingAck, containerFactory }: ClientUse): boolean {
    if (framework !== 'spring' || missingAck === undefined) return false;
    if (missingAck === 'unused') return true;
    // A container factory of the project can ignore the setting.
    if (containerFactory || this.#sources.factories.some(({ kind }) => kind === 'container')) return false;
    return /^manual/i.test(getValue(this.#get('spring.kafka.listener.ack-mode')) ?? '');
  }

  #listNestGroups(side: '-server' | '-client'): readonly Id[] {
    const resolve = (kind: IdKind) =>
      this.#getDeclarations(kind)
        .filter(({ context }) => nestClient.test(context) === (side === '-client'))
        .filter(({ context }) => kind === 'postfix' || nestOptions.test(context))
        .flatMap((declaration) => this.#resolve(declaration));
    const postfix = agree(resolve('postfix'));
    if (postfix?.kind === 'unknown') return [unknown];
    return resolve('group').map((id) =>
      id.kind === 'unknown' ? id : { ...id, value: id.value + (postfix?.value ?? side) },
    );
  }

  #findSpringGroup(use: ClientUse & SourceLine): Id | undefined {
    const { factories } = this.#sources;
    const name = use.containerFactory ? getValue(this.#link(use.containerFactory, use)) : defaultFactory;
    const containers = factories.filter((bean) => bean.kind === 'container' && bean.name === name);
    if (containers.length > 0) return this.#findFactoryGroup(containers);
    if (name !== defaultFactory) return undefined;
    // Spring Boot's own container factory accepts only a `ConsumerFactory<Object, Object>`.
    const acceptedType = /ConsumerFactory(?:<(?:(?:Object|Any|[?*]),?\s*)+>)?$/;
    return this.#findFactoryGroup(factories.filter(({ type }) => acceptedType.test(type)));
  }

  #findFactoryGroup(beans: readonly Factory[]): Id | undefined {
    const configured = this.#get(...springGroupKeys);
    const groups = beans.map((bean) => {
      if (bean.groupId?.kind === 'texts') return this.#link(bean.groupId, bean);
      if (bean.groupId === undefined && bean.properties === 'settings') return configured;
      if (bean.groupId !== undefined || bean.properties === 'code' || bean.kind === 'consumer')
        return this.#findInCode(bean, this.#getDeclarations('group'));
      const consumers = this.#sources.factories.filter(({ kind }) => kind === 'consumer');
      const named = consumers.filter(({ name }) => bean.injectedNames.includes(name));
      if (consumers.length > 0) return this.#findFactoryGroup(named.length > 0 ? named : consumers);
      // A helper in another file may create the consumer factory.
      const shared = this.#getDeclarations('group').filter(({ context }) => !containerOption.test(context));
      const inCode = this.#findInCode(bean, shared);
      return agree([configured, inCode].filter((id) => id !== undefined));
    });
    return agree(groups.map((id) => id ?? unknown)) ?? configured;
  }

  #findStreamsGroup(use: ClientUse & SourceLine): Id | undefined {
    return (
      this.#findInCode(use, this.#getDeclarations('application')) ??
      this.#get('spring.kafka.streams.properties.application.id', 'spring.kafka.streams.application-id') ??
      infer(agree(this.#getConfigured('application'))) ??
      this.#getApplicationName('spring') ??
      this.#getApplicationName('quarkus')
    );
  }

  /** A binding without a group gets a random one, unless it belongs to the Kafka Streams binder. */
  #findBindingGroup(binding: string): Id | undefined {
    const id = this.#get(
      `${stream}.kafka.streams.binder.functions.${binding.replace(/-in-\d+$/, '')}.application-id`,
      `${stream}.kafka.streams.bindings.${binding}.consumer.application-id`,
      `${stream}.bindings.${binding}.group`,
      `${stream}.kafka.streams.binder.application-id`,
      `${stream}.default.group`,
    );
    if (id !== undefined || this.#sources.settings.getBelow(`${stream}.kafka.streams`).size === 0) return id;
    return infer(agree(this.#getConfigured('application'))) ?? this.#getApplicationName('spring');
  }

  #findChannelGroup(channel: string): Id | undefined {
    const prefixes = [`mp.messaging.incoming.${channel}`, 'mp.messaging.connector.smallrye-kafka', 'kafka'];
    const id =
      this.#get(...prefixes.map((prefix) => `${prefix}.group.id`)) ?? this.#getApplicationName('quarkus');
    if (id !== undefined) return id;
    const value = this.#sources.readArtifactName();
    return value === undefined ? undefined : { kind: 'inferred', value, reason: 'application-name' };
  }

  /** Prefers the declarations of the use's own client, and then those of its file. */
  #findInCode(
    { path, offsets }: ClientUse & SourceLine,
    declarations: readonly Declaration[],
  ): Id | undefined {
    const resolve = (selected: readonly Declaration[]) =>
      agree(selected.flatMap((item) => this.#resolve(item)));
    const inFile = declarations.filter((declaration) => declaration.path === path);
    const own = inFile.filter(({ offset }) => offsets?.includes(offset));
    return resolve(own) ?? infer(resolve(inFile) ?? resolve(declarations));
  }

  /** Returns each possible value. */
  #resolve(declaration: Declaration): readonly Id[] {
    const cached = this.#resolved.get(declaration);
    if (cached !== undefined) return cached;
    // A circular reference contributes no value.
    this.#resolved.set(declaration, []);
    const { kind, value, suppliedBy, isSetting } = declaration;
    let ids: readonly (Id | undefined)[] = this.#getDeclarations(kind)
      .filter(({ supplies = '' }) => suppliedBy.includes(supplies))
      .flatMap((supplier) => this.#resolve(supplier));
    if (value.kind === 'texts')
      ids = value.texts.map((text) => this.#link({ ...value, texts: [text] }, declaration));
    if (ids.length === 0) ids = [isSetting ? infer(agree(this.#getConfigured(kind))) : unknown];
    const result = [...new Set(ids.map((id) => id ?? unknown))];
    this.#resolved.set(declaration, result);
    return result;
  }

  #getDeclarations(kind: IdKind): readonly Declaration[] {
    return this.#sources.declarations.filter((declaration) => declaration.kind === kind);
  }

  #getConfigured(kind: IdKind): readonly Id[] {
    const settings = this.#sources.configured.filter((setting) => setting.kind === kind);
    return settings.flatMap((setting) => this.#link({ kind: 'texts', texts: [setting.text] }, setting) ?? []);
  }

  #getApplicationName(framework: string): Id | undefined {
    return infer(this.#get(`${framework}.application.name`), 'application-name');
  }

  /** Returns the first of the settings that a file of the project sets. */
  #get(...keys: readonly string[]): Id | undefined {
    const cacheKey = keys.join();
    if (!this.#settingIds.has(cacheKey)) this.#settingIds.set(cacheKey, this.#readSetting(keys));
    return this.#settingIds.get(cacheKey);
  }

  #readSetting(keys: readonly string[]): Id | undefined {
    const { settings } = this.#sources;
    const key = keys.find((candidate) => settings.find(candidate) !== undefined);
    return key === undefined
      ? keys.flatMap((candidate) => settings.get(candidate) ?? [])[0]
      : settings.get(key);
  }

  #link(value: CodeValue | undefined, { path, line }: SourceLine): Id | undefined {
    if (value === undefined) return undefined;
    const { settings } = this.#sources;
    const id = linkCodeValue(value, settings, { path, line });
    if (id.kind === 'known' && value.kind === 'texts' && value.isAssignable)
      return infer(id, 'assignable-field');
    if (id.kind !== 'unknown' || settings.isComplete) return id;
    return infer(linkCodeValue(value, settings.withoutUnreadable(), { path, line }), 'placeholder-default');
  }
}

function agree(ids: readonly Id[]): Id | undefined {
  return new Set(ids.map(getValue)).size > 1 ? unknown : ids[0];
}

function infer(id: Id | undefined, reason: InferenceReason = 'only-value-in-service'): Id | undefined {
  return id?.kind === 'known' ? { kind: 'inferred', value: id.value, reason } : id;
}

function distinct(ids: readonly (Id | undefined)[]): readonly Id[] {
  const byValue = new Map(ids.toReversed().map((id) => [getValue(id), id]));
  return [...byValue].flatMap(([value, id]) => (value && id ? [id] : []));
}
