/** Loads faker once, on first use. It is half a megabyte, and most sessions never need it. */
import type { TemplateFunctions } from '../../formats/kafkaFile/template.ts';
import { createTemplateFunctions } from './templateFunctions.ts';

export class TemplateFunctionLoader {
  #functions: TemplateFunctions | undefined;
  #loading: Promise<TemplateFunctions> | undefined;

  /** The functions, or undefined if they are not loaded yet. */
  get loaded(): TemplateFunctions | undefined {
    return this.#functions;
  }

  load(): Promise<TemplateFunctions> {
    this.#loading ??= this.#load();
    return this.#loading;
  }

  async #load(): Promise<TemplateFunctions> {
    const { faker } = await import('@faker-js/faker/locale/en');
    this.#functions = createTemplateFunctions(faker);
    return this.#functions;
  }
}
