/** The API versions that tests iterate over: all that Eddy declares, which are those of Apache Kafka 4.4. */
import type { Api } from '../../../src/formats/protocol/schema.ts';

/** @param from the lowest version to include */
export function versionsOf(api: Api, from = api.minVersion): readonly number[] {
  return Array.from({ length: api.maxVersion - from + 1 }, (_, index) => from + index);
}
