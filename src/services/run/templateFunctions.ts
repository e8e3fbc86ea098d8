/**
 * Exposes the faker library as template functions. Its methods are discovered by reflection, and templates
 * can call only the discovered methods. The caller passes in the faker instance, because faker is a separate
 * bundle (see `templates.ts`).
 */
import type { Faker, Randomizer } from '@faker-js/faker';
import type { TemplateFunctions } from '../../formats/kafkaFile/template.ts';

/**
 * Limits the work of one call. Each function has its own arguments for counts and lengths, but each generated
 * item needs a random number.
 */
const maxRandomNumbers = 3_000_000;
const maxResultLength = 10_000_000;
const tooLargeReason = 'The result is too large. Use a smaller count or length.';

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
      const result = limitRandomNumbers(faker, () => Reflect.apply(run, owner, values));
      if (typeof result === 'string' && result.length > maxResultLength) throw new Error(tooLargeReason);
      return result;
    },
  };
}

function limitRandomNumbers(faker: Faker, generate: () => unknown): unknown {
  const { randomizer }: { readonly randomizer: Randomizer } = Reflect.get(faker, 'fakerCore');
  const { next } = randomizer;
  let count = 0;
  randomizer.next = () => {
    if (++count > maxRandomNumbers) throw new Error(tooLargeReason);
    return next.call(randomizer);
  };
  try {
    return generate();
  } finally {
    randomizer.next = next;
  }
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
