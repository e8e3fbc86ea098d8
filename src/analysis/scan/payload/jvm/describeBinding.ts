/**
 * Describes the messages of a Spring Cloud Stream binding or a MicroProfile channel. Their topic is in a
 * configuration file, and only the name of the binding leads to the code.
 */
import { relaxKey } from '../../../../base/settings/settingKeys.ts';
import type { PayloadSite, TopicSite } from '../payloadType.ts';
import { type Annotated, findAnnotation, hasAnnotation, listValues } from './annotations.ts';
import { type ClientProperties, getSerializerClass } from './clientProperties.ts';
import { describeAcceptedMessages } from './describeAcceptedMessages.ts';
import { describeMessage } from './describeMessage.ts';
import { evaluateText } from './evaluateText.ts';
import { readPayloadParameter } from './findListeners.ts';
import { findApplicationMapper } from './findMapper.ts';
import { usesSpringJson } from './findTypeId.ts';
import type { JvmClass, JvmMethod } from './jvmClass.ts';
import type { JvmType } from './jvmType.ts';
import { readKey } from './readParts.ts';
import { getLambdaParameter } from './resolveCall.ts';
import type { ServiceConfig } from './serviceConfig.ts';
import { unwrapMessage } from './unwrapMessage.ts';

/** The function of a Cloud Stream binding. */
interface BoundFunction {
  readonly method: JvmMethod;
  readonly type: JvmType | undefined;
  readonly variables: readonly string[];
}

const functionTypePattern = /^(?:Bi)?(?:Function|Consumer)$|^Supplier$/;

export function describeBinding({ topic }: TopicSite, config: ServiceConfig): readonly PayloadSite[] {
  const keys = config.settings.siteKeys;
  // A YAML file in flow style can have several bindings on one line.
  const ownKeys =
    keys.length > 1 ? keys.filter((key) => config.settings.get(key)?.split(',').includes(topic)) : keys;
  return ownKeys.flatMap((key) => {
    const binding = /^spring\.cloud\.stream\.bindings\.(.+)\.destination$/.exec(key)?.[1];
    if (binding !== undefined) return describeFunction(binding, topic, config);
    const [, direction, channel] = /mp\.messaging\.(incoming|outgoing)\.("[^"]+"|[^.]+)/.exec(key) ?? [];
    return direction === undefined || channel === undefined
      ? []
      : describeChannel(direction, channel, config);
  });
}

export function describeChannel(
  direction: string,
  channel: string,
  config: ServiceConfig,
): readonly PayloadSite[] {
  const { index } = config;
  const values = config.settings.getBelow([
    'kafka',
    'mp.messaging.connector.smallrye-kafka',
    `mp.messaging.${direction}.${channel}`,
  ]);
  const properties = { values, methods: [] };
  const isBound = (target: Annotated, annotationName: string, owner: JvmClass): boolean =>
    target.annotations
      .filter(({ name }) => name === annotationName)
      .some(
        (annotation) =>
          evaluateText(listValues(annotation, 'value')[0], owner, index) === channel.replaceAll('"', ''),
      );
  const listMethods = (name: string) =>
    config
      .findClasses(name, /./)
      .flatMap(({ methods }) => methods.filter((method) => isBound(method, name, method.owner)));
  if (direction === 'incoming') {
    const listener = {
      properties,
      isBatch: values.get('batch') === 'true',
      mapper: findApplicationMapper(config),
    };
    return listMethods('Incoming').flatMap((method) =>
      describeAcceptedMessages({ ...listener, method, ...readPayloadParameter(method) }, config),
    );
  }
  const emitters = config
    .findClasses('Channel', /Emitter/)
    .flatMap((owner) =>
      [...owner.fields, ...owner.constructors.flatMap(({ parameters }) => parameters)]
        .filter((variable) => isBound(variable, 'Channel', owner))
        .map(({ node, type }) => ({ owner, node, type })),
    );
  const producers = listMethods('Outgoing').map(({ owner, node, returnType }) => ({
    owner,
    node,
    type: returnType,
  }));
  return [...producers, ...emitters].flatMap(({ owner, node, type }) =>
    describeOutput(type, index.locate(owner, node), properties, config),
  );
}

function describeFunction(binding: string, topic: string, config: ServiceConfig): readonly PayloadSite[] {
  const [, name = '', direction, position = '0'] =
    /^(.+)-(in|out)-(\d+)$/.exec(resolveAlias(binding, config)) ?? [];
  if (direction === undefined) return [];
  // `clean|pack` has the bindings `cleanpack-in-0` and `clean|pack-in-0`.
  const definitions = (
    config.settings.get('spring.cloud.function.definition') ??
    config.settings.get('spring.cloud.stream.function.definition') ??
    ''
  ).split(';');
  const steps = (
    definitions.find(
      (text) => relaxKey(text).replaceAll(/[|\s]/g, '') === relaxKey(name).replaceAll('|', ''),
    ) ?? name
  ).split('|');
  const bound = findFunction(steps.at(direction === 'in' ? 0 : -1)?.trim() ?? '', config);
  if (bound?.type === undefined) return [];
  const { method, type, variables } = bound;
  const client = direction === 'in' ? 'consumer' : 'producer';
  const properties = readBindingProperties(binding, client, config);
  const inputCount = type.name === 'Supplier' ? 0 : type.name.startsWith('Bi') ? 2 : 1;
  const [inputs, outputs] = [type.arguments.slice(0, inputCount), type.arguments.slice(inputCount)];
  const candidates = (direction === 'in' ? inputs : outputs).flatMap((item) =>
    /^Tuple\d$/.test(item.name) ? item.arguments : item,
  );
  const messageType = candidates[Number(position)];
  const settings = config.settings.getBelow([
    'spring.cloud.stream.default',
    `spring.cloud.stream.bindings.${binding}`,
  ]);
  if (/avro|protobuf/.test(settings.get('contenttype') ?? '')) return [];
  if (direction === 'out')
    return describeOutput(messageType, config.index.locate(method.owner, method.node), properties, config);
  const listener = {
    method,
    type: messageType,
    variables: candidates.length === 1 ? variables : [],
    properties,
    isBatch: settings.get('consumer.batchmode') === 'true',
    mapper: usesSpringJson(properties, 'deserializer') ? {} : findApplicationMapper(config),
    sharedTopic: settings.get('destination')?.includes(',') ? topic : undefined,
  };
  return describeAcceptedMessages(listener, config);
}

/** `spring.cloud.stream.function.bindings.ship-in-0=orders` gives a binding another name. */
function resolveAlias(binding: string, config: ServiceConfig): string {
  const aliases = [...config.settings.getBelow(['spring.cloud.stream.function.bindings'])];
  return aliases.find(([, alias]) => alias === binding)?.[0].replace(/(in|out)(\d+)$/, '-$1-$2') ?? binding;
}

function readBindingProperties(binding: string, client: string, config: ServiceConfig): ClientProperties {
  const kafka = 'spring.cloud.stream.kafka';
  const values = config.settings.getBelow([
    'spring.kafka.properties',
    `spring.kafka.${client}.properties`,
    `${kafka}.binder.configuration`,
    `${kafka}.binder.${client}-properties`,
    `${kafka}.default.${client}.configuration`,
    `${kafka}.bindings.${binding}.${client}.configuration`,
  ]);
  return { values, methods: [] };
}

/** Finds a `@Bean` method, or a component that implements the function. Relaxed keys have lost their case. */
function findFunction(beanName: string, config: ServiceConfig): BoundFunction | undefined {
  const hasName = (target: Annotated & { readonly name: string }, owner: JvmClass): boolean => {
    const [name] = listValues(findAnnotation(target, 'Bean', 'Component', 'Service'), 'value', 'name');
    return relaxKey(evaluateText(name, owner, config.index) ?? target.name) === relaxKey(beanName);
  };
  const namePattern = new RegExp(beanName.replaceAll(/\W/g, '.?'), 'i');
  const className = beanName.charAt(0).toUpperCase() + beanName.slice(1);
  const classes = ['Bean', beanName, className].flatMap((word) => config.findClasses(word, namePattern));
  const found = [...new Set(classes)].flatMap((owner): readonly BoundFunction[] => {
    const implemented = owner.interfaces.find(({ name }) => functionTypePattern.test(name));
    const handler = owner.methods.find(({ name }) => /^(?:accept|apply|get|invoke)$/.test(name));
    if (implemented !== undefined && handler !== undefined && hasName(owner, owner))
      return [{ method: handler, type: implemented, variables: readPayloadParameter(handler).variables }];
    return owner.methods
      .filter((method) => hasAnnotation(method, 'Bean') && hasName(method, owner))
      .filter(({ returnType }) => functionTypePattern.test(returnType?.name ?? ''))
      .map((method) => {
        const [lambda] = method.body?.descendants(['lambda_expression', 'lambda_literal']) ?? [];
        return { method, type: method.returnType, variables: lambda ? [getLambdaParameter(lambda)] : [] };
      });
  });
  // With several beans of this name, the profile of the configuration file selects one.
  const isInProfile = ({ method }: BoundFunction): boolean =>
    method.owner.file.packageName.split('.').includes(config.profile ?? '.') ||
    [method, method.owner]
      .flatMap((target) => listValues(findAnnotation(target, 'Profile'), 'value'))
      .some(({ text }) => text === `"${config.profile}"`);
  const selected = found.length > 1 ? found.filter(isInProfile) : found;
  return selected.length === 1 ? selected[0] : undefined;
}

function describeOutput(
  type: JvmType | undefined,
  site: PayloadSite['site'],
  properties: ClientProperties,
  config: ServiceConfig,
): readonly PayloadSite[] {
  const { index } = config;
  const message = unwrapMessage(type, index);
  if (message.value === undefined) return [];
  const key = readKey([], message.key, getSerializerClass(properties, 'key', 'serializer'), index);
  const mapper = usesSpringJson(properties, 'serializer') ? {} : findApplicationMapper(config);
  return describeMessage(message.value, mapper, { role: 'writes', site, key, properties }, index);
}
