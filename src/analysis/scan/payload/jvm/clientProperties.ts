/**
 * Collects the properties of the Kafka client behind a listener or a publisher, from configuration files and
 * code. Setters and constructor arguments are translated to the properties that have the same effect.
 */

import { isTestPath } from '../../../../base/files/projectPaths.ts';
import { relaxKey } from '../../../../base/settings/settingKeys.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { type Annotation, findAnnotation, listValues } from './annotations.ts';
import { evaluateText } from './evaluateText.ts';
import { findVariable, getCode, type JvmCall, listCalls, readClassLiteral } from './expressions.ts';
import { type JvmClass, type JvmMethod, listClasses } from './jvmClass.ts';
import type { ServiceConfig } from './serviceConfig.ts';

export interface ClientProperties {
  /** The values by relaxed key. `unknownValue` represents a value that is not constant. */
  readonly values: ReadonlyMap<string, string>;
  /** The methods that create the client. */
  readonly methods: readonly JvmMethod[];
  /** True for a Spring listener whose deserializer is configured outside the workspace, or at run time. */
  readonly mayUseSpringJson?: boolean;
}

export const unknownValue = '?';
const maxMethods = 20;
const clientPatterns = {
  consumer: {
    createsFactory: /DefaultKafkaConsumerFactory\s*[<(]/,
    readsFiles: /build(?:Consumer)?Properties/,
    otherClientType: /(?:ProducerFactory|KafkaTemplate|KafkaOperations)$/,
  },
  producer: {
    createsFactory: /DefaultKafkaProducerFactory\s*[<(]/,
    readsFiles: /build(?:Producer)?Properties/,
    otherClientType: /ConsumerFactory$/,
  },
};
const propertiesByConstant = new Map([
  ['KEY_DESERIALIZER_CLASS_CONFIG', 'key.deserializer'],
  ['VALUE_DESERIALIZER_CLASS_CONFIG', 'value.deserializer'],
  ['KEY_SERIALIZER_CLASS_CONFIG', 'key.serializer'],
  ['VALUE_SERIALIZER_CLASS_CONFIG', 'value.serializer'],
  ['KEY_DESERIALIZER_CLASS', 'spring.deserializer.key.delegate.class'],
  ['VALUE_DESERIALIZER_CLASS', 'spring.deserializer.value.delegate.class'],
  ['TRUSTED_PACKAGES', 'spring.json.trusted.packages'],
  ['TYPE_MAPPINGS', 'spring.json.type.mapping'],
  ['VALUE_DEFAULT_TYPE', 'spring.json.value.default.type'],
  ['VALUE_TYPE_METHOD', 'spring.json.value.type.method'],
  ['USE_TYPE_INFO_HEADERS', 'spring.json.use.type.headers'],
  ['ADD_TYPE_INFO_HEADERS', 'spring.json.add.type.headers'],
]);

/** Returns the properties of a `@KafkaListener`. */
export function readListenerProperties(
  listener: Annotation,
  owner: JvmClass,
  config: ServiceConfig,
): ClientProperties {
  const evaluate = (node: SyntaxNode | undefined) => evaluateText(node, owner, config.index);
  const factoryName =
    evaluate(listValues(listener, 'containerFactory')[0]) ?? 'kafkaListenerContainerFactory';
  const beans = listBeanMethods(config, ['ConcurrentKafkaListenerContainerFactory', 'ConsumerFactory']);
  const hasName = (method: JvmMethod): boolean => {
    const names = listValues(findAnnotation(method, 'Bean'), 'value', 'name');
    if (names.length === 0) return method.name === factoryName;
    return names.some((name) => evaluateText(name, method.owner, config.index) === factoryName);
  };
  // Spring Boot's own container factory injects only a `ConsumerFactory<Object, Object>`.
  const isInjected = ({ returnType }: JvmMethod): boolean =>
    returnType?.name.endsWith('ConsumerFactory') === true &&
    returnType.arguments.every(({ name }) => name === 'Object' || name === 'Any');
  const factory = beans.find(hasName) ?? beans.find(isInjected);
  const roots = factory === undefined ? listConverterBeans(config) : [factory];
  const { values, methods } = readSpringClient('consumer', roots, beans, config);
  for (const node of listValues(listener, 'properties')) {
    const [, key, value = ''] =
      /^([^=:\s]+)\s*[=:\s]\s*(.*)$/s.exec(config.settings.expand(evaluate(node) ?? '')) ?? [];
    if (key !== undefined) values.set(relaxKey(key), value);
  }
  const code = methods.map(({ body }) => getCode(body)).join('\n');
  const hasConverter = code.includes('MessageConverter');
  // A converter infers the type from the parameter, unless it is set to read the header like the
  // deserializer.
  if (hasConverter && /\bTYPE_ID\b/.test(code)) values.set('value.deserializer', 'JsonDeserializer');
  const deserializer = getSerializerClass({ values, methods }, 'value', 'deserializer') ?? unknownValue;
  return { values, methods, mayUseSpringJson: !hasConverter && !/^[\w.$]+$/.test(deserializer) };
}

/** Spring Boot sets such a bean on its own container factory. */
function listConverterBeans(config: ServiceConfig): readonly JvmMethod[] {
  const pattern = /JsonMessageConverter/;
  return [...config.findClasses('Bean', pattern), ...config.findClasspathClasses('Bean', pattern)]
    .flatMap(({ methods }) => methods)
    .filter(({ returnType }) => /(?:Record|Json)MessageConverter$/.test(returnType?.name ?? ''));
}

/**
 * Returns the properties of a `KafkaTemplate`. They are unknown if the module has several producer factories.
 */
export function readTemplateProperties(config: ServiceConfig): ClientProperties {
  const beans = listBeanMethods(config, ['ProducerFactory']);
  const all = beans.filter(({ returnType }) => returnType?.name.endsWith('ProducerFactory'));
  const own = all.filter(({ owner }) => config.contains(owner.file.path));
  const factories = own.length > 0 ? own : all;
  if (factories.length > 1) return { values: new Map(), methods: [] };
  return readSpringClient('producer', factories, beans, config);
}

/** Returns the properties that a class sets for its own `KafkaConsumer`. */
export function readOwnProperties(owner: JvmClass, config: ServiceConfig): ClientProperties {
  const methods = [...owner.constructors, ...owner.methods];
  const values = new Map<string, string>();
  for (const method of methods) addCodeProperties(method, values, config);
  return { values, methods };
}

/** Returns the class of a serializer or deserializer, or the class that an error handler wraps. */
export function getSerializerClass(
  { values }: ClientProperties,
  side: 'key' | 'value',
  kind: 'serializer' | 'deserializer',
): string | undefined {
  const className = values.get(`${side}.${kind}`) ?? values.get(side + kind);
  if (!className?.includes('ErrorHandlingDeserializer')) return className;
  return values.get(`spring.deserializer.${side}.delegate.class`);
}

/** Returns the methods of the configuration classes. Those of this module precede those of its libraries. */
function listBeanMethods(config: ServiceConfig, typeNames: readonly string[]): readonly JvmMethod[] {
  let classes = [
    ...typeNames.flatMap((name) => config.findClasses(name, /@Bean/)),
    ...typeNames.flatMap((name) => config.findClasspathClasses(name, /@Bean/)),
  ];
  const hasSettings = [...config.settings.getBelow(['spring.kafka']).keys()].some((key) =>
    key.endsWith('serializer'),
  );
  // A build script can add a library in a way that the scan cannot read. Its name is then the only evidence.
  const isShared = (path: string): boolean =>
    !isTestPath(path) && /(?:common|shared|core|lib)[^/]*\/(?:.*\/)?src\//.test(path);
  if (classes.length === 0 && !hasSettings)
    classes = typeNames
      .flatMap((name) => config.index.findFiles(name, /@Bean/, isShared))
      .flatMap(listClasses);
  return [...new Set(classes)].flatMap(({ methods }) => methods);
}

function readSpringClient(
  client: 'consumer' | 'producer',
  roots: readonly JvmMethod[],
  beans: readonly JvmMethod[],
  config: ServiceConfig,
) {
  const { createsFactory, readsFiles, otherClientType } = clientPatterns[client];
  // A container factory can also create a producer, for dead letters or replies. Its settings do not apply.
  const methods = listDependencies(roots, beans, otherClientType);
  const code = methods.map(({ node }) => getCode(node)).join('\n');
  const ignoresFiles = createsFactory.test(code) && !readsFiles.test(code);
  const prefixes = ['spring.kafka.properties', `spring.kafka.${client}`, `spring.kafka.${client}.properties`];
  const values = config.settings.getBelow(ignoresFiles ? [] : prefixes);
  for (const method of methods.toReversed()) addCodeProperties(method, values, config);
  // A shared helper gets the class as a parameter: `createFactory(Order.class)`.
  if (values.get('spring.json.value.default.type') === unknownValue) {
    const literals = methods.flatMap(({ body, owner }) =>
      listCalls(body)
        .filter((call) => methods.some(({ name }) => name === call.name))
        .flatMap((call) => call.arguments.filter((argument) => readClassLiteral(argument, owner)))
        .map((literal) => evaluateText(literal, owner, config.index)),
    );
    if (literals.length === 1) values.set('spring.json.value.default.type', literals[0] ?? unknownValue);
  }
  return { values, methods };
}

/** Adds the methods of the same class that the roots call, and the beans that they get as parameters. */
function listDependencies(
  roots: readonly JvmMethod[],
  beans: readonly JvmMethod[],
  skippedType: RegExp,
): readonly JvmMethod[] {
  const found = new Set(roots);
  const add = (method: JvmMethod): void => {
    if (!skippedType.test(method.returnType?.name ?? '')) found.add(method);
  };
  for (const method of found) {
    if (found.size > maxMethods) break;
    for (const { name, receiver } of listCalls(method.body)) {
      const isOwn = receiver === undefined || receiver.text === 'this';
      const called = isOwn ? method.owner.methods.filter((candidate) => candidate.name === name) : [];
      for (const callee of called) add(callee);
    }
    for (const { name, type } of method.parameters) {
      const ofType = beans.filter(({ returnType }) => type !== undefined && returnType?.name === type.name);
      const bean = ofType.length === 1 ? ofType[0] : ofType.find((candidate) => candidate.name === name);
      if (bean !== undefined) add(bean);
    }
  }
  return [...found];
}

function addCodeProperties(method: JvmMethod, values: Map<string, string>, config: ServiceConfig): void {
  const evaluate = (node: SyntaxNode | undefined): string =>
    config.settings.expand(evaluateText(node, method.owner, config.index) ?? unknownValue);
  const append = (key: string, item: string) => values.set(key, `${values.get(key) ?? ''},${item}`);
  const hasTypeMapper = /[iI]dClassMapping/.test(getCode(method.body));
  const keyTypes = ['identifier', 'field_access', 'navigation_expression', 'string_literal'];
  for (const node of method.body?.descendants(keyTypes) ?? []) {
    const value = findEntryValue(node);
    if (value === undefined) continue;
    const literalKey = /^"((?:spring|key|value)\.[\w.]+)"$/.exec(node.text)?.[1];
    const key = literalKey ?? propertiesByConstant.get(node.text.split('.').at(-1) ?? '');
    if (key !== undefined) values.set(key, evaluate(value));
    else if (hasTypeMapper && readClassLiteral(value, method.owner) !== undefined)
      append('spring.json.type.mapping', `${evaluate(node)}:${evaluate(value)}`);
  }
  for (const call of listCalls(method.body)) {
    const [first] = call.arguments;
    if (/^(?:addT|t)rustedPackages$/.test(call.name))
      append('spring.json.trusted.packages', call.arguments.map(evaluate).join(','));
    else if (call.name === 'ignoreTypeHeaders') values.set('spring.json.use.type.headers', 'false');
    else if (call.name === 'setUseTypeHeaders') values.set('spring.json.use.type.headers', evaluate(first));
    else if (call.name === 'noTypeInfo') values.set('spring.json.add.type.headers', 'false');
    else if (call.name === 'setAddTypeInfo') values.set('spring.json.add.type.headers', evaluate(first));
    else if (/^(?:setT|t)ype(?:Function|Resolver)$/.test(call.name))
      values.set('spring.json.value.type.method', unknownValue);
    else if (/^(?:Jackson)?JsonDeserializer$/.test(call.name)) {
      if (first !== undefined && !/mapper/i.test(first.text))
        values.set('spring.json.value.default.type', evaluate(first));
      if (call.arguments.at(-1)?.text === 'false') values.set('spring.json.use.type.headers', 'false');
    } else addSerializerArguments(call, method, values);
  }
}

/** Returns the value in `put(key, value)`, `Map.of(key, value, …)`, `key to value` and `map[key] = value`. */
function findEntryValue(key: SyntaxNode): SyntaxNode | undefined {
  const { parent } = key;
  if (parent?.type === 'index_expression')
    return parent.named[0] === key ? undefined : parent.parent?.field('right');
  if (parent?.type === 'infix_expression') return parent.named[0] === key ? parent.named[2] : undefined;
  if (parent?.type === 'value_argument') return parent.next?.next?.named.at(-1);
  return parent?.type === 'argument_list' ? key.next?.next : undefined;
}

/** Reads `new DefaultKafkaConsumerFactory<>(properties, keyDeserializer, valueDeserializer)`. */
function addSerializerArguments(call: JvmCall, method: JvmMethod, values: Map<string, string>): void {
  const client = /^(?:Default)?Kafka(Consumer|Producer)(?:Factory)?$/.exec(call.name)?.[1];
  if (client === undefined) return;
  const kind = client === 'Consumer' ? 'deserializer' : 'serializer';
  for (const [position, side] of ['key', 'value'].entries()) {
    const argument = call.arguments[position + 1];
    if (argument !== undefined) values.set(`${side}.${kind}`, findCreatedClass(argument, method, 0));
  }
}

/** Returns the class of the serializer that an expression creates, inside any error handler. */
function findCreatedClass(node: SyntaxNode, method: JvmMethod, depth: number): string {
  const variable = findVariable(node, method);
  const calls = listCalls(variable?.initializer ?? node);
  const created = calls.find(({ name }) => /^[A-Z]\w*(?:Des|S)erializer$/.test(name));
  const wrapped = created?.name.startsWith('ErrorHandling') ? created.arguments[0] : undefined;
  if (wrapped !== undefined && depth === 0) return findCreatedClass(wrapped, method, depth + 1);
  const factory = method.owner.methods.find(({ name }) => name === calls[0]?.name);
  const name = created?.name ?? (variable?.type ?? factory?.returnType)?.name ?? unknownValue;
  return method.owner.file.imports.get(name) ?? name;
}
