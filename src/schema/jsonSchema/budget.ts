/** Ends work on a JSON Schema that would take long: a few `$ref`s can make it exponential, or endless. */
import { SchemaError, schemaLimits } from '../schema.ts';

export class StepBudget {
  #steps = 0;
  #depth = 0;

  spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > schemaLimits.nodes) {
      throw new SchemaError(
        `JSON Schema: the check needs more than ${schemaLimits.nodes} steps. Simplify the schema or the value.`,
      );
    }
  }

  /** Work on one subschema. */
  nested<T>(work: () => T): T {
    this.spend(4);
    if (++this.#depth > 4 * schemaLimits.depth) {
      throw new SchemaError('JSON Schema: too many nested schemas. Check for a "$ref" that leads to itself.');
    }
    const result = work();
    this.#depth--;
    return result;
  }
}
