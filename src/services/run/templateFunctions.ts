/**
 * Exposes the faker library as template functions. Its methods are discovered by reflection, and templates
 * can call only the discovered methods. The caller passes in the faker instance, because faker is a separate
 * bundle (see `templates.ts`).
 */
import type { Faker } from '@faker-js/faker';
import type { TemplateFunctions } from '../../formats/kafkaFile/template.ts';

/** Wraps faker's modules and methods. Calling an unlisted method throws. */
export function createTemplateFunctions(faker: Faker): TemplateFunctions {
  const modules = new Map<string, ReadonlySet<string>>();
  for (const [name, module] of Object.entries(faker)) {
    const methods = listMethods(module);
    if (methods.size > 0 && !internalModules.has(name)) {
      modules.set(name, methods);
    }
  }
  return {
    modules,
    seed: (seed) => {
      faker.seed(seed);
    },
    call: (module, method, values) => {
      const owner: unknown =
        modules.get(module)?.has(method) === true ? Reflect.get(faker, module) : undefined;
      const run: unknown = owner === undefined ? undefined : Reflect.get(Object(owner), method);
      if (typeof run !== 'function') {
        throw new Error(`${module}.${method} is not a template function`);
      }
      return Reflect.apply(run, owner, values);
    },
  };
}

/** Properties of faker that hold its settings and definitions instead of generating data. */
const internalModules = new Set(['definitions', 'fakerCore', 'rawDefinitions']);

function listMethods(module: unknown): ReadonlySet<string> {
  const methods = new Set<string>();
  let owner: unknown = module;
  while (typeof owner === 'object' && owner !== null && owner !== Object.prototype) {
    for (const name of Object.getOwnPropertyNames(owner)) {
      if (name !== 'constructor' && /^[a-zA-Z]\w*$/.test(name) && isMethod(owner, name)) {
        methods.add(name);
      }
    }
    owner = Object.getPrototypeOf(owner);
  }
  return methods;
}

function isMethod(owner: object, name: string): boolean {
  return typeof Object.getOwnPropertyDescriptor(owner, name)?.value === 'function';
}
