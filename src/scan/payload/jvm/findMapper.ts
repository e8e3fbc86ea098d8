/**
 * Finds the settings of the mapper that parses a message. `spring.jackson.*` configures only the mapper that
 * Spring Boot creates as a bean. Spring Kafka's `JsonDeserializer` has its own mapper, unless the code passes
 * one.
 */
import { hasAnnotation } from './annotations.ts';
import type { ClientProperties } from './clientProperties.ts';
import { findVariable, getCode, type JvmCall, listCalls } from './expressions.ts';
import type { JsonMapper } from './jsonBinder.ts';
import type { JvmClass, JvmMethod } from './jvmClass.ts';
import { findNamingStrategy } from './namingStrategy.ts';
import type { ServiceConfig } from './serviceConfig.ts';

const creationPattern = /\b(?:ObjectMapper|jacksonObjectMapper|JsonMapper\s*\.builder|Gson|GsonBuilder)\s*\(/;
const namingPattern =
  /(?:Naming(?:Strategy|Strategies|Policy)|LowerCaseWithUnderscoresStrategy)\s*\.\s*(\w+)/;
const namingKeys = ['spring.jackson', 'quarkus.jackson', 'jackson'].map(
  (key) => `${key}.property-naming-strategy`,
);

/** Returns the mapper that the framework injects. */
export function findApplicationMapper(config: ServiceConfig): JsonMapper {
  const beans = ['ObjectMapper', 'JsonMapper', 'Jackson2ObjectMapperBuilderCustomizer']
    .flatMap((name) => config.findClasses(name, /@Bean[^{=]*Mapper|ObjectMapperCustomizer/))
    .flatMap(({ methods }) => methods)
    .filter(
      (method) =>
        method.name === 'customize' ||
        (hasAnnotation(method, 'Bean') && /Mapper/.test(method.returnType?.name ?? '')),
    );
  const code = beans.map(({ body }) => getCode(body)).join('\n');
  const configured = creationPattern.test(code)
    ? undefined
    : namingKeys.map((key) => config.settings.get(key)).find(Boolean);
  return { naming: findNamingStrategy(namingPattern.exec(code)?.[1] ?? configured) };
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
    return hasOwnMapper ? readOwnMapper(helper) : findApplicationMapper(config);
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
export function findClientMapper({ methods }: ClientProperties, config: ServiceConfig): JsonMapper {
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
export function readOwnMapper({ node, file }: JvmClass): JsonMapper {
  const code = getCode(node);
  const isJackson2 = file.imports.get('ObjectMapper')?.startsWith('com.fasterxml.') === true;
  return {
    naming: findNamingStrategy(namingPattern.exec(code)?.[1]),
    isGson: /\bGson(?:Builder)?\s*\(/.test(code) && !code.includes('ObjectMapper'),
    rejectsJavaTime:
      isJackson2 && /\bObjectMapper\(\)\s*[;.\n]/.test(code) && !/Module|\(\s*\w*mapper\s*\)/i.test(code),
  };
}
