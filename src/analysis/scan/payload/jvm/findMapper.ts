/**
 * Finds the settings of the mapper that parses a message. `spring.jackson.*` configures only the mapper that
 * Spring Boot creates as a bean. Spring Kafka's `JsonDeserializer` has its own mapper, unless the code passes
 * one.
 */
import { hasAnnotation } from './annotations.ts';
import { type ClientProperties, getSerializerClass } from './clientProperties.ts';
import { findVariable, getCode, type JvmCall, listCalls } from './expressions.ts';
import type { JsonMapper } from './jsonBinder.ts';
import type { JvmClass, JvmMethod } from './jvmClass.ts';
import { findNamingStrategy } from './namingStrategy.ts';
import type { ServiceConfig } from './serviceConfig.ts';

const creationPattern =
  /\b(?:ObjectMapper|jacksonObjectMapper|JsonMapper(?:\s*\.builder)?|Gson|GsonBuilder)\s*\(/;
const namingPattern =
  /(?:Naming(?:Strategy|Strategies|Policy)|LowerCaseWithUnderscoresStrategy)\s*\.\s*(\w+)/;
const namingKeys = ['spring.jackson', 'quarkus.jackson', 'jackson'].map(
  (key) => `${key}.property-naming-strategy`,
);

const beanTypes = [
  'ObjectMapper',
  'JsonMapper',
  'Jackson2ObjectMapperBuilderCustomizer',
  'JsonMapperBuilderCustomizer',
];
const beanFilePattern = /@Bean[^{=]*Mapper|Mapper(?:Builder)?Customizer/;

/** Returns the mapper that the framework injects. */
export function findApplicationMapper(config: ServiceConfig): JsonMapper {
  let beans = listMapperBeans(beanTypes.flatMap((name) => config.findClasses(name, beanFilePattern)));
  if (beans.length === 0)
    beans = listMapperBeans(beanTypes.flatMap((name) => config.findClasspathClasses(name, beanFilePattern)));
  const code = beans.map(({ body }) => getCode(body)).join('\n');
  // The settings do not apply to a mapper that a bean creates itself.
  const getSetting = (key: string) => (creationPattern.test(code) ? undefined : config.settings.get(key));
  let enumSetting = getSetting('spring.jackson.datatype.enum.read-enums-using-to-string');
  if (getSetting('spring.jackson.use-jackson2-defaults') === 'true') enumSetting ??= 'false';
  let readsEnumsByToString = readEnumFeature(beans.flatMap(({ body }) => listCalls(body)));
  if (enumSetting !== undefined) readsEnumsByToString ??= enumSetting === 'true';
  return {
    naming: findNamingStrategy(namingPattern.exec(code)?.[1] ?? namingKeys.map(getSetting).find(Boolean)),
    isJackson3: beans.some(({ owner }) => importsJackson3(owner)),
    readsEnumsByToString,
  };
}

function listMapperBeans(classes: readonly JvmClass[]): readonly JvmMethod[] {
  const isMapperBean = (method: JvmMethod): boolean =>
    hasAnnotation(method, 'Bean') && /Mapper/.test(method.returnType?.name ?? '');
  return classes
    .flatMap(({ methods }) => methods)
    .filter((method) => method.name === 'customize' || isMapperBean(method));
}

function importsJackson3({ file }: JvmClass): boolean {
  return [...file.imports.values(), ...file.wildcardImports].some((name) =>
    name.startsWith('tools.jackson.'),
  );
}

/** Reads `enable(feature)`, `disable(feature)` and `configure(feature, state)`. */
function readEnumFeature(calls: readonly JvmCall[]): boolean | undefined {
  const call = calls.find((candidate) =>
    candidate.arguments.some(({ text }) => text.endsWith('READ_ENUMS_USING_TO_STRING')),
  );
  return call && !/disable/i.test(call.name) && call.arguments[1]?.text !== 'false';
}

/** Returns the mapper on which a call such as `readValue` is made. */
export function findCallMapper(call: JvmCall, method: JvmMethod, config: ServiceConfig): JsonMapper {
  const root = call.receiver?.descendants(['identifier'])[0];
  const variable = findVariable(call.receiver, method) ?? findVariable(root, method);
  const isGson = /gson/i.test(`${call.receiver?.text} ${variable?.type?.name}`);
  const isInjected = variable !== undefined && variable.initializer === undefined;
  const assignment = new RegExp(`\\b${variable?.name}\\s*=\\s*(?:new\\s+)?${creationPattern.source}`);
  if (!isGson && isInjected && !assignment.test(getCode(method.owner.node))) {
    const helper = variable.type && config.index.resolve(variable.type);
    const hasOwnMapper = helper !== undefined && creationPattern.test(getCode(helper.node));
    if (hasOwnMapper) return readOwnMapper(helper);
    return { ...findApplicationMapper(config), isJackson3: importsJackson3(helper ?? method.owner) };
  }
  // A static helper, as in `Json.read(text, Order.class)`.
  const helper = variable
    ? undefined
    : root && config.index.resolve({ name: root.text, scope: method.owner });
  const mapper = readOwnMapper(helper ?? method.owner);
  return isGson ? { naming: mapper.naming, isGson } : mapper;
}

/**
 * Returns the mapper that configuration code passes to a serializer, a deserializer or a message converter.
 */
export function findClientMapper(properties: ClientProperties, config: ServiceConfig): JsonMapper {
  const classNames = [
    getSerializerClass(properties, 'value', 'deserializer'),
    getSerializerClass(properties, 'value', 'serializer'),
    ...properties.methods.flatMap(({ body }) => listCalls(body)).map(({ name }) => name),
  ];
  // Spring Kafka's classes for Jackson 3 have `JacksonJson` in their names.
  const isJackson3 = classNames.some((name) => name?.includes('JacksonJson'));
  return { ...findPassedMapper(properties, config), isJackson3 };
}

function findPassedMapper({ methods }: ClientProperties, config: ServiceConfig): JsonMapper {
  for (const method of methods) {
    const passed = listCalls(method.body)
      .filter(({ name }) => /Json(?:Serializer|Deserializer|MessageConverter)$/.test(name))
      .flatMap((call) => call.arguments)
      .find(({ text }) => /mapper/i.test(text));
    if (passed === undefined) continue;
    const variable = findVariable(passed, method);
    const isInjected = variable !== undefined && variable.initializer === undefined;
    return isInjected ? findApplicationMapper(config) : readOwnMapper(method.owner);
  }
  return {};
}

/** Reads the settings of the mapper that a class creates. */
export function readOwnMapper(owner: JvmClass): JsonMapper {
  const { node, file } = owner;
  const code = getCode(node);
  const isJackson2 = file.imports.get('ObjectMapper')?.startsWith('com.fasterxml.') === true;
  return {
    naming: findNamingStrategy(namingPattern.exec(code)?.[1]),
    isGson: /\bGson(?:Builder)?\s*\(/.test(code) && !code.includes('ObjectMapper'),
    isJackson3: importsJackson3(owner),
    readsEnumsByToString: readEnumFeature(listCalls(node)),
    rejectsJavaTime:
      isJackson2 && /\bObjectMapper\(\)\s*[;.\n]/.test(code) && !/Module|\(\s*\w*mapper\s*\)/i.test(code),
  };
}
