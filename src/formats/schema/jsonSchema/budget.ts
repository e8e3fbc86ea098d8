/** Limits the work spent on a JSON Schema. A few `$ref`s can make it exponential or infinite. */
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

  /** Runs the work for one subschema, and limits the nesting depth. */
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
