/** Paths of the stores that `fixtures/generate.sh` creates. Their password is `changeit`, unless noted there. */
import { join } from 'node:path';

export function fixture(name: string): string {
  return join(import.meta.dirname, 'fixtures', name);
}
